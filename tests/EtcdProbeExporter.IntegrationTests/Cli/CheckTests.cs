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
        await using var etcd = await EtcdCluster.StartAsync(1);
        await using var file = new ConfigurationFile(
            $"clusters: [{{name: a, endpoints: [{etcd.Endpoints}], probe: {{write: none, timeout: {ExporterProcess.LongTimeout}}}}}]");
        var before = await etcd.GetRevisionAsync();

        var (code, output, _) = await ExporterProcess.RunAsync(["check", "--config.file", file.Path, "--fail-on", "critical"]);

        code.Should().Be(0, output);
        output.Should().Contain("writes not probed");
        (await etcd.GetRevisionAsync()).Should().Be(before);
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

    /// <summary>Only one follower is configured, so the hung leader must be discovered.</summary>
    [EtcdFact("strace")]
    public async Task Leader_with_stalled_WAL_is_reported_as_stale_along_with_the_new_leader()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var oldLeader = await etcd.WaitForLeaderAsync();
        await using var hang = await oldLeader.DelayWalFsyncAsync(TimeSpan.FromMinutes(5));
        var other = etcd.Members.First(m => m != oldLeader);
        await etcd.WaitForEtcdctlAsync(["--command-timeout=1s", "put", "a", "b"], other); // This succeeds after the election.

        var (code, output, _) = await ExporterProcess.RunAsync(
            ["check", "-o", "json", "--discover", "--endpoints", other.Endpoint, "--probe.timeout", "3s"]);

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
}
