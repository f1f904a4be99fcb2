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
    public async Task Healthy_cluster_exits_with_0_and_reports_no_problems_with_and_without_discovery()
    {
        await using var etcd = await EtcdCluster.StartAsync();

        var (code, output, errors) = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints]);

        (code, errors).Should().Be((0, ""));
        output.Should().ContainAll("No problems found.", "covers 3 of 3 voting members.\n", "tolerates 1 failure").And.NotContain("\e");
        (await etcd.EtcdctlAsync(["get", "/etcd-probe/", "--prefix", "--keys-only"])).Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Should().HaveCount(4, "one key per endpoint and one for the cluster");

        (code, output, errors) = await ExporterProcess.RunAsync(
            ["check", "--endpoints", etcd.Members[0].Endpoint, "--discover", "-o", "table"]);

        code.Should().Be(0, output);
        errors.Should().StartWith("writing one small key per endpoint under /etcd-probe/");
        output.Should().ContainAll(etcd.Members.Select(m => m.Endpoint)).And.Contain("No problems found.");
    }
}
