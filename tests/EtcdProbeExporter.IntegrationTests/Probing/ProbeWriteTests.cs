using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Probing;

/// <summary>Tests what the probes write to etcd in each write mode.</summary>
public sealed class ProbeWriteTests
{
    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Commit_mode_goes_through_raft_without_changing_the_revision_or_keys()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var configuration = new ConfigurationFile(
            $"clusters: [{{ endpoints: [{etcd.Endpoints}], probe: {{ interval: 1s, timeout: 10s, write: commit }} }}]");
        var revision = await etcd.GetRevisionAsync();
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", configuration.Path]);

        var after = await exporter.EventuallyAsync(s => etcd.Members.All(m => s.Attempts(m, "put") >= 10), "ten seconds of puts");

        etcd.Members.Should().OnlyContain(m => after.Success(m, "put") == 1 && after.TotalFailures(m) == 0);
        (await etcd.GetRevisionAsync()).Should().Be(revision);
        (await etcd.EtcdctlAsync(["get", "--prefix", "--keys-only", ""])).Trim().Should().BeEmpty();
        after.Text.Samples("etcd_probe_member_raft_index").Max(s => s.Value).Should()
            .BeGreaterThan(30, "the transactions went through raft");
    }

    [EtcdFact]
    [Trait("Run", "quick")]
    public async Task Put_mode_writes_only_the_endpoint_cluster_and_large_value_keys()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout);

        string[] expected = [.. etcd.Members.Select(m => $"/etcd-probe/endpoint/{m.Endpoint}"), "/etcd-probe/cluster", "/etcd-probe/large"];
        var keys = await Condition.EventuallyAsync(
            async () => (await etcd.EtcdctlAsync(["get", "--prefix", "--keys-only", ""]))
                .Split('\n', StringSplitOptions.RemoveEmptyEntries),
            found => !expected.Except(found).Any(),
            Condition.Deadline,
            "every probe has written its key");

        keys.Should().BeEquivalentTo(expected);
    }

    [EtcdFact]
    public async Task Write_mode_none_writes_nothing_and_exposes_no_put_series()
    {
        await using var etcd = await EtcdCluster.StartAsync(members: 1);
        await using var configuration = new ConfigurationFile(
            $"clusters: [{{ endpoints: [{etcd.Endpoints}], probe: {{ interval: 1s, timeout: 2s, write: none }} }}]");
        var revision = await etcd.GetRevisionAsync();
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", configuration.Path]);

        var after = await exporter.EventuallyAsync(
            s => s.Attempts(etcd.Members[0], "get") >= 3 && s.State(etcd.Members[0]) == "healthy", "several probes have succeeded");

        (await etcd.GetRevisionAsync()).Should().Be(revision);
        after.Series.Should().NotContain(s => s.Contains("operation=put", StringComparison.Ordinal));
        after.ClusterMetric("writable").Should().BeNull();
    }

    [EtcdFact]
    public async Task Each_interval_costs_one_proposal_per_endpoint_and_one_for_the_cluster()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        double CountPuts(Scrape s) =>
            etcd.Members.Sum(m => s.Attempts(m, "put")) + (s.ClusterMetric("attempts_total", ("operation", "put")) ?? 0);
        double GetRaftIndex(Scrape s) => s.Text.Samples("etcd_probe_member_raft_index").Max(x => x.Value);
        var first = await exporter.EventuallyAsync(s => etcd.Members.All(m => s.Attempts(m, "put") >= 2), "two puts have run");
        var last = await exporter.EventuallyAsync(
            s => GetRaftIndex(s) >= GetRaftIndex(first) + 80, "twenty more probe intervals have passed");

        // Only the probes write to this cluster. The indexes lag behind the puts, by more on a busy machine. A second proposal for each
        // put would still be far outside the range.
        ((GetRaftIndex(last) - GetRaftIndex(first)) / (CountPuts(last) - CountPuts(first))).Should().BeInRange(0.65, 1.35);
    }
}
