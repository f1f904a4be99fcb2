using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Membership;

/// <summary>Tests that a restore from a snapshot is reported neither as split brain nor as a consistency violation.</summary>
public sealed class RestoreTests(ITestOutputHelper output)
{
    /// <summary>
    /// Each case has the member count, whether to bump the revision as recommended for Kubernetes (not supported by 3.4), and the probe
    /// interval.
    /// </summary>
    public static TheoryData<int, bool, string> RestoreCases()
    {
        TheoryData<int, bool, string> rows = new() { { 3, false, "1s" }, { 1, false, "1s" }, { 5, false, "1s" }, { 3, false, "5s" } };
        if (!EtcdRelease.IsOlderThan("3.5"))
        {
            rows.Add(3, true, "1s");
            rows.Add(1, true, "1s");
        }

        return rows;
    }

    /// <summary>The message depends on whether new writes have passed the old revision when the exporter first sees the members.</summary>
    internal static bool IsRestoreLogged(string log) => log.Contains("cluster revision went back", StringComparison.Ordinal)
        || log.Contains("cluster restarted with a new raft log", StringComparison.Ordinal);

    [EtcdTheory]
    [MemberData(nameof(RestoreCases))]
    [Trait("Run", "each-release")]
    public async Task Restore_from_a_snapshot_is_reported_without_consistency_violations(int members, bool bumpRevision, string interval)
    {
        await using var etcd = await EtcdCluster.StartAsync(members, testsElections: true);
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", interval, "--probe.timeout", "3s"]);
        await using var recorder = ScrapeRecorder.Start(exporter);
        var before = await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");
        var snapshot = await ClusterRestore.SaveSnapshotAsync(etcd);
        await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], "key", times: 50);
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
        var after = await exporter.EventuallyAsync(s =>
                etcd.Members.All(
                    m => s.Attempts(m, "get") >= restored.Attempts(m, "get") + 3), "reads have run after the restore");

        output.WriteLine(exporter.Log.Split('\n').First(IsRestoreLogged));
        after.Violations.Should().Be(0, exporter.Log);
        recorder.SplitBrainStates.Should().BeSubsetOf(["none", "stale_leader"]);
        using var page = await exporter.GetAsync("/");
        (await page.Content.ReadAsStringAsync()).Should().Contain(bumpRevision ? "new raft log at" : "revision went back from");
        after.ClusterMetric("rollbacks_total").Should().Be(bumpRevision ? 0 : 1);
    }

    [EtcdFact]
    public async Task Restore_with_staggered_member_starts_is_logged_once_without_violations()
    {
        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await using var recorder = ScrapeRecorder.Start(exporter);
        var before = await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");
        var snapshot = await ClusterRestore.SaveSnapshotAsync(etcd);
        await exporter.EventuallyAsync(
            s => s.Attempts(etcd.Members[0], "put") >= before.Attempts(etcd.Members[0], "put") + 3, "writes follow the snapshot");

        await ClusterRestore.RestoreAsync(etcd, snapshot, betweenStarts: async () =>
        {
            var now = await exporter.ScrapeAsync();
            await exporter.EventuallyAsync(
                s => s.Attempts(etcd.Members[0], "status") >= now.Attempts(etcd.Members[0], "status") + 4, "several probes have run");
        });
        var restored = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy again");
        var after = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.Attempts(m, "get") >= restored.Attempts(m, "get") + 3), "reads have run after the restore");

        after.Violations.Should().Be(0, exporter.Log);
        recorder.SplitBrainStates.Should().BeSubsetOf(["none", "stale_leader"]);
        exporter.Log.Split('\n').Count(IsRestoreLogged).Should().Be(1, exporter.Log);
    }

    [EtcdFact]
    public async Task Total_outage_keeps_the_last_known_membership_and_reports_quorum_loss()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await exporter.EventuallyAsync(s => s.ClusterMetric("failure_tolerance") == 1, "all members are healthy");

        await Task.WhenAll(etcd.Members.Select(m => m.KillAsync()));
        var allDown = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "unreachable") && s.ClusterMetric("writable") == 0,
            "all members are down and the cluster is not writable");

        (
            allDown.ClusterMetric("failure_tolerance"),
            allDown.ClusterMetric("quorum_size"),
            allDown.ClusterMetric("members_answering"),
            allDown.ClusterMetric("members", ("role", "voter"))).Should().Be((-2, 2, 0, 3));
        allDown.ClusterMetric("has_leader").Should().Be(0, "a known cluster whose members are all down has no leader");
        (await IncidentQueries.GetAllAsync(exporter)).Should().ContainSingle().Which.Sentence.Should()
            .MatchRegex(@"^m\d is down\. m\d and m\d have the same problem\. The cluster has lost quorum\. "
                + @"Writes have failed on all endpoints for [^.]+\.$");
        using var page = await exporter.GetAsync("/api/v1/status");
        (await page.Content.ReadAsStringAsync()).Should()
            .Contain(
                "0 of 3 voting members respond, and quorum requires 2. It needs 2 of m0 (down), m1 (down), m2 (down)");
    }
}
