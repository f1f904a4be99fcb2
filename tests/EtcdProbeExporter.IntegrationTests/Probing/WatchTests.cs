using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Probing;

/// <summary>Tests the watch on the cluster probe key through every endpoint.</summary>
[Trait("Run", "each-release")]
public sealed class WatchTests
{
    [EtcdFact]
    [Trait("Run", "quick")]
    public async Task Every_acknowledged_cluster_put_is_delivered_through_every_endpoint()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout);

        var scrape = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => CountDeliveredEvents(s, m) >= 5 && s.Attempts(m, "watch") - CountDeliveredEvents(s, m) is 0 or 1
                && s.Success(m, "watch") == 1),
            "five events per endpoint have arrived, and at most one is in flight");

        etcd.Members.Should().OnlyContain(m => CountWatchFailures(scrape, m) == 0);
    }

    [EtcdFact]
    public async Task Watch_through_a_frozen_member_times_out_and_resumes_after_recovery()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, "2s");
        var frozen = await etcd.GetFollowerAsync();
        var before = await exporter.EventuallyAsync(s => etcd.Members.All(m => CountDeliveredEvents(s, m) >= 2), "watch events arrive");

        await frozen.FreezeAsync();
        var during = await exporter.EventuallyAsync(s => s.Failures(frozen, "watch", "timeout") >= 3, "watch events time out");

        during.Success(frozen, "watch").Should().Be(0);
        foreach (var other in etcd.Members.Where(m => m != frozen))
        {
            CountWatchFailures(during, other).Should().Be(CountWatchFailures(before, other));
            CountDeliveredEvents(during, other).Should().BeGreaterThan(CountDeliveredEvents(before, other));
        }

        await frozen.ThawAsync();
        await exporter.EventuallyAsync(
            s => s.Success(frozen, "watch") == 1 && CountDeliveredEvents(s, frozen) > CountDeliveredEvents(during, frozen) + 2,
            "watch events arrive again");
    }

    [EtcdFact]
    public async Task Watch_resumes_after_a_leader_kill_and_a_compaction()
    {
        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);
        await using var exporter = await ExporterProcess.StartAsync(etcd, "2s");
        await exporter.EventuallyAsync(s => etcd.Members.All(m => CountDeliveredEvents(s, m) >= 2), "watch events arrive");
        var killed = await etcd.WaitForLeaderAsync();

        await killed.KillAsync();
        var down = await exporter.EventuallyAsync(s => CountWatchFailures(s, killed) >= 2, "its watch probe fails");
        down.Failures(killed, "watch", "connect").Should().BeGreaterThan(0, "the failure reason is that of the broken stream");

        // While the member is down, compact the revisions that its watch has missed.
        var revision = await etcd.GetRevisionAsync();
        await etcd.EtcdctlAsync(["compact", revision.ToString(System.Globalization.CultureInfo.InvariantCulture)],
            string.Join(',', etcd.Members.Where(m => m != killed).Select(m => m.Endpoint)));
        killed.Start();

        await exporter.EventuallyAsync(s =>
                etcd.Members.All(
                    m => s.Success(m, "watch") == 1 && CountDeliveredEvents(s, m) > CountDeliveredEvents(down, m) + 2),
                "events arrive through all endpoints again");
    }

    [EtcdFact]
    public async Task Watch_resumes_from_the_lower_revision_after_a_restore()
    {
        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await using var recorder = ScrapeRecorder.Start(exporter);
        var snapshot = await ClusterRestore.SaveSnapshotAsync(etcd);
        await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], "ahead of the snapshot", 300);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => CountDeliveredEvents(s, m) >= 2), "watch events arrive");
        await ClusterRestore.RestoreAsync(etcd, snapshot);
        var restored = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy again");
        var restoredRevision = await etcd.GetRevisionAsync();
        await exporter.EventuallyAsync(
            s => etcd.Members.All(m => CountDeliveredEvents(s, m) >= CountDeliveredEvents(restored, m) + 3 && s.Success(m, "watch") == 1),
            "watch events arrive again");

        (await etcd.GetRevisionAsync()).Should()
            .BeLessThan(restoredRevision + 200, "the test must finish before the revision catches up with the one from before the restore");
        etcd.Members.SelectMany(recorder.GetStates).Should().NotContain("watch_stalled");
    }

    [EtcdFact]
    public async Task Exporter_that_was_cut_off_does_not_make_etcd_replay_its_history()
    {
        const int MissedEvents = 300;
        await using var etcd = await EtcdCluster.StartAsync(members: 1);
        var member = etcd.Members[0];
        await using var relay = new TcpRelay(RelayMode.Forward, member.ClientPort);
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", relay.Endpoint, "--probe.interval", "1s", "--probe.timeout", ExporterProcess.LongTimeout]);
        double CountDelivered(Scrape s) => s.Text.Value("etcd_probe_watch_delivery_seconds_count", ("etcd_endpoint", relay.Endpoint)) ?? 0;
        await exporter.EventuallyAsync(s => CountDelivered(s) >= 1, "a watch event arrives");

        await relay.SetModeAsync(RelayMode.Refuse);
        var cutOff = await exporter.ScrapeAsync();
        await BulkKeys.PutRepeatedlyAsync(member, "/etcd-probe/cluster", MissedEvents);
        var outage = await exporter.EventuallyAsync(
            s => s.ClusterFailures("get") >= cutOff.ClusterFailures("get") + 18, "the last event is too old to resume from");
        await relay.SetModeAsync(RelayMode.Forward);
        await exporter.EventuallyAsync(s => CountDelivered(s) > CountDelivered(outage), "watch events arrive again");

        var metrics = ExpositionText.Parse(await PlainHttp.TryGetAsync($"http://{member.Endpoint}/metrics") ?? "");
        metrics.Value("etcd_debugging_mvcc_events_total").Should().BeLessThan(MissedEvents, "etcd must not send the missed events");
    }

    private static double CountDeliveredEvents(Scrape scrape, EtcdMember member) =>
        scrape.Text.Value("etcd_probe_watch_delivery_seconds_count", ("etcd_endpoint", member.Endpoint)) ?? 0;

    private static double CountWatchFailures(Scrape scrape, EtcdMember member) => scrape.Text.Samples("etcd_probe_failures_total")
        .Where(s => s.Has(("etcd_endpoint", member.Endpoint), ("operation", "watch"))).Sum(s => s.Value);
}
