using System.Text.Json;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Cli;

/// <summary>Tests the output and side effects of the check subcommand on real clusters.</summary>
public sealed class CheckTests
{
    /// <summary>A busy machine can cause warnings. <see cref="HealthyCheckTests"/> runs alone and allows none.</summary>
    [EtcdFact]
    [Trait("Run", "quick")]
    [Trait("Run", "each-release")]
    public async Task Cluster_without_faults_has_matching_hashes_and_no_critical_finding()
    {
        await using var etcd = await EtcdCluster.StartAsync();

        var (code, output, errors) = await ExporterProcess.RunAsync(
            ["check", "--hash", "--endpoints", etcd.Endpoints, "--probe.timeout", ExporterProcess.LongTimeout, "--fail-on", "critical"]);

        (code, errors).Should().Be((0, ""), output);
        output.Should().ContainAll(etcd.Members.Select(m => m.Endpoint)).And.NotContain("\e");
        output.Split('\n').Count(line => line.StartsWith("ENDPOINT", StringComparison.Ordinal)).Should().Be(
            2, "neither table is split when the output is piped");
    }

    [EtcdFact]
    [Trait("Run", "quick")]
    public async Task Write_mode_none_leaves_the_revision_unchanged()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var file = new ConfigurationFile(
            $"clusters: [{{name: a, endpoints: [{etcd.Endpoints}], probe: {{write: none, timeout: {ExporterProcess.LongTimeout}}}}}]");
        var before = await etcd.GetRevisionAsync();

        var (code, output, _) = await ExporterProcess.RunAsync(["check", "--config.file", file.Path, "--fail-on", "critical"]);

        code.Should().Be(0, output);
        output.Should().Contain("writes not probed");
        (await etcd.GetRevisionAsync()).Should().Be(before);
    }

    [EtcdFact]
    public async Task Frozen_member_is_reported_as_unresponsive()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var frozen = await etcd.GetFollowerAsync();
        await frozen.FreezeAsync();

        var (code, output, _) = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, "--probe.timeout", "4s"]);

        code.Should().Be(1);
        output.Should()
            .Contain($"{frozen.Endpoint} (").And.Contain("is unresponsive").And.Contain("tolerates 0 failures");
    }

    /// <param name="useDiscovery">Whether only one follower is configured and the other members are discovered.</param>
    [EtcdTheory("strace")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Leader_with_stalled_WAL_is_reported_as_stale_along_with_the_new_leader(bool useDiscovery)
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var oldLeader = await etcd.WaitForLeaderAsync();
        await using var hang = await oldLeader.DelayWalFsyncAsync(TimeSpan.FromMinutes(5));
        var other = etcd.Members.First(m => m != oldLeader);
        await etcd.WaitForEtcdctlAsync(["--command-timeout=1s", "put", "a", "b"], other); // This succeeds after the election.

        string[] endpoints = useDiscovery ? ["--discover", "--endpoints", other.Endpoint] : ["--endpoints", etcd.Endpoints];
        var (code, output, _) = await ExporterProcess.RunAsync(["check", "-o", "json", .. endpoints, "--probe.timeout", "3s"]);

        code.Should().Be(1);
        using var json = JsonDocument.Parse(output);
        var cluster = json.RootElement.GetProperty("clusters")[0];
        cluster.GetProperty("split_brain").GetProperty("verdict").GetString().Should().Be("stale_leader");
        cluster.GetProperty("writable").GetBoolean().Should().BeTrue();
        cluster.GetProperty("leader").GetProperty("endpoint").GetString().Should().NotBe(oldLeader.Endpoint);
        var findings = cluster.GetProperty("findings").EnumerateArray()
            .Select(f => $"{f.GetProperty("level").GetString()}: {f.GetProperty("text").GetString()}").ToList();
        findings[0].Should().StartWith($"critical: {oldLeader.Endpoint} (").And.Contain("is not completing writes (write_stalled)");
        findings.Should().ContainSingle(f => f.Contains("is a stale leader at term", StringComparison.Ordinal)).Which
            .Should().StartWith($"warning: {oldLeader.Endpoint} (").And.Contain("and the cluster follows");
    }

    [EtcdFact]
    [Trait("Run", "quick")]
    public async Task Two_killed_members_are_reported_as_quorum_loss()
    {
        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);
        var survivor = await etcd.WaitForLeaderAsync();
        foreach (var member in etcd.Members.Where(m => m != survivor))
        {
            await member.KillAsync();
        }

        var (code, output, _) = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, "--probe.timeout", "10s"]);

        code.Should().Be(1);
        output.Should()
            .Contain("NOT WRITABLE").And.Contain(
                "quorum lost: 1 of 3 voting members responds, and quorum requires 2. It needs").And.Contain(" is down");
    }
}
