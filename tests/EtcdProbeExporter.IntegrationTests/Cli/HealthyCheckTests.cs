using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Cli;

/// <summary>Tests that the check subcommand finds no problems in a healthy cluster.</summary>
[Collection(ExclusiveTests.Name)]
public sealed class HealthyCheckTests
{
    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Healthy_cluster_exits_with_0_and_reports_no_problems()
    {
        await using var etcd = await EtcdCluster.StartAsync();

        var (code, output, errors) = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints]);

        (code, errors).Should().Be((0, ""));
        output.Should().ContainAll("No problems found.", "covers 3 of 3 voting members.\n", "tolerates 1 failure").And.NotContain("\e");
        (code, _, errors) = await ExporterProcess.RunAsync(["check", "--hash", "--endpoints", etcd.Endpoints]);
        (code, errors).Should().Be((0, ""), "all members have the same data");
        (await etcd.EtcdctlAsync(["get", "/etcd-probe/", "--prefix", "--keys-only"])).Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Should().HaveCount(4, "one key per endpoint and one for the cluster");
    }

    [EtcdFact]
    public async Task Check_of_one_endpoint_says_that_it_covers_one_of_three_voting_members()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var leader = await etcd.WaitForLeaderAsync();
        await (await etcd.GetFollowerAsync()).KillAsync();

        var (code, output, _) = await ExporterProcess.RunAsync(["check", "--endpoints", leader.Endpoint, "--fail-on", "critical"]);

        code.Should().Be(0, output);
        output.Should().StartWith("default (saw only 1 of 3 voting members): ");
    }

    [EtcdFact]
    public async Task Discovery_finds_all_members_from_one_endpoint()
    {
        await using var etcd = await EtcdCluster.StartAsync();

        var (code, output, errors) = await ExporterProcess.RunAsync(
            ["check", "--endpoints", etcd.Members[0].Endpoint, "--discover", "-o", "table"]);

        errors.Should().StartWith("writing one small key per endpoint under /etcd-probe/");

        code.Should().Be(0, output);
        output.Should().ContainAll(etcd.Members.Select(m => m.Endpoint)).And.Contain("No problems found.");
    }
}
