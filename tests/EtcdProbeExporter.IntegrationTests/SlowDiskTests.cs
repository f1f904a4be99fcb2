using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>
/// Tests disks that are slow but not hung. The delay must show in the latency metrics and must not be reported as split brain.
/// </summary>
[Trait("Category", "faults")]
public sealed class SlowDiskTests
{
    [EtcdTheory("strace")]
    [InlineData(50, false)]
    [InlineData(50, true)]
    [InlineData(500, false)]
    [InlineData(500, true)]
    [InlineData(2000, false)]
    [InlineData(2000, true)]
    public async Task A_slow_disk_shows_in_latency_and_never_as_a_split(int milliseconds, bool leads)
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, "5s");
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");
        var slow = leads ? await etcd.LeaderAsync() : await etcd.FollowerAsync();
        var before = await exporter.ScrapeAsync();
        await using var witnessed = Witnessed.Start(exporter);

        await using (await slow.DelayFdatasyncAsync(TimeSpan.FromMilliseconds(milliseconds)))
        {
            // A write through the slow member waits for its WAL fsync, so a bucket bound at or below the delay separates slow puts from
            // fast ones.
            var edge = milliseconds switch { 50 => "0.05", 500 => "0.5", _ => "1.0" };

            // A put that times out is not observed in the histogram. Timeouts are expected only with the longest delay.
            double Failures(Scrape scrape) => milliseconds == 2000 ? scrape.AllFailures(slow) : 0;
            var baseline = (SlowPuts(before, slow, edge) ?? 0) + Failures(before);
            await exporter.EventuallyAsync(
                s => SlowPuts(s, slow, edge) + Failures(s) >= baseline + 3, "the histogram has observations and three puts were slow", 60);
            var during = await exporter.ScrapeAsync();
            during.Cluster("writable").Should().Be(1);
            during.Violations.Should().Be(0);
            if (milliseconds == 2000 && !leads) // A slow leader may make other members slow before it is reported itself.
            {
                await Condition.EventuallyAsync(
                    () => Story.NewestAsync(exporter),
                    i => i?.Cause.Endpoint == slow.Endpoint, // The state is slow, or stalled if queued fsyncs exceed the timeout.
                    TimeSpan.FromSeconds(20),
                    "the incident is about the slow member");
            }
        }

        var after = await exporter.EventuallyAsync(s =>
                etcd.Members.All(m => s.State(m) == "healthy") && s.Verdict == "none" && s.Cluster("has_leader") == 1
                && s.Cluster("term_spread") == 0, "the cluster has recovered", 60);
        after.Violations.Should().Be(0);
        witnessed.Verdicts.Should().BeSubsetOf(["none", "stale_leader"]);
        if (milliseconds == 50)
        {
            witnessed.Verdicts.Should().Equal("none");
            after.ClusterFailures("put").Should().Be(before.ClusterFailures("put"));
        }

        foreach (var other in etcd.Members.Where(m => m != slow && !leads))
        {
            witnessed.States(other).Should().Equal("healthy");
        }
    }

    /// <summary>Counts the puts above the bucket bound. Returns null if the histogram is empty or has no such bucket.</summary>
    private static double? SlowPuts(Scrape scrape, EtcdMember member, string edge)
    {
        (string, string)[] labels = [("etcd_endpoint", member.Endpoint), ("operation", "put")];
        var count = scrape.Text.Value("etcd_probe_duration_seconds_count", labels);
        return count > 0 ? count - scrape.Text.Value("etcd_probe_duration_seconds_bucket", [.. labels, ("le", edge)]) : null;
    }
}
