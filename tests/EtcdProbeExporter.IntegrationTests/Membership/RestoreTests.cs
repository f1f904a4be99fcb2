using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Membership;

/// <summary>Tests that a restore from a snapshot is reported neither as split brain nor as a consistency violation.</summary>
public sealed class RestoreTests
{
    /// <summary>Whether to bump the revision, as recommended for Kubernetes. etcd 3.4 cannot.</summary>
    public static TheoryData<bool> RestoreCases => EtcdRelease.IsOlderThan("3.5") ? [false] : [false, true];

    /// <summary>The message depends on whether new writes have passed the old revision when the exporter first sees the members.</summary>
    internal static bool IsRestoreLogged(string log) => log.Contains("cluster revision went back", StringComparison.Ordinal)
        || log.Contains("cluster restarted with a new raft log", StringComparison.Ordinal);

    [EtcdTheory]
    [MemberData(nameof(RestoreCases))]
    [Trait("Run", "each-release")]
    public async Task Restore_from_a_snapshot_is_reported_without_consistency_violations(bool bumpRevision)
    {
        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "1s", "--probe.timeout", "3s"]);
        await using var recorder = ScrapeRecorder.Start(exporter);
        var before = await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");
        var snapshot = await ClusterRestore.SaveSnapshotAsync(etcd);
        await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], "key", times: 300);
        var written = await etcd.GetRevisionAsync();
        await exporter.EventuallyAsync(
            s => s.Attempts(etcd.Members[0], "put") >= before.Attempts(etcd.Members[0], "put") + 3
                && s.Text.Samples("etcd_probe_member_revision").Any(revision => revision.Value >= written),
            "the exporter has seen the writes that follow the snapshot");

        await ClusterRestore.RestoreAsync(etcd, snapshot, bumpRevision ? 1_000_000_000 : 0);
        await Condition.EventuallyAsync(
            () => Task.FromResult(IsRestoreLogged(exporter.Log)),
            TimeSpan.FromSeconds(60),
            "the restore is logged");
        var restored = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy again");
        var after = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.Attempts(m, "get") >= restored.Attempts(m, "get") + 3
                && CountEvents(s, m) >= CountEvents(restored, m) + 3 && s.Success(m, "watch") == 1),
            "reads have run and watch events arrive after the restore");

        exporter.Log.Split('\n').Count(IsRestoreLogged).Should().Be(1, exporter.Log);
        etcd.Members.SelectMany(recorder.GetStates).Should().NotContain("watch_stalled");
        after.Violations.Should().Be(0, exporter.Log);
        recorder.SplitBrainStates.Should().BeSubsetOf(["none", "stale_leader"]);
        using var page = await exporter.GetAsync("/");
        (await page.Content.ReadAsStringAsync()).Should().Contain(bumpRevision ? "new raft log at" : "revision went back from");
        after.ClusterMetric("rollbacks_total").Should().Be(bumpRevision ? 0 : 1);
        if (!bumpRevision)
        {
            (await etcd.GetRevisionAsync()).Should().BeLessThan(written, "the watch must resume before the old revision is reached again");
        }

        static double? CountEvents(Scrape scrape, EtcdMember member) =>
            scrape.Text.Value("etcd_probe_watch_delivery_seconds_count", ("etcd_endpoint", member.Endpoint));
    }
}
