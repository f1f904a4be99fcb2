using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Degradation;

/// <summary>
/// Tests disks that are slow but not hung. The delay must show in the latency metrics and must not be reported as split brain.
/// </summary>
[Trait("Run", "each-release")]
public sealed class SlowDiskTests
{
    [EtcdTheory("strace")]
    [InlineData(50, false)]
    [InlineData(50, true)]
    [InlineData(500, false)]
    [InlineData(500, true)]
    [InlineData(2000, false)]
    [InlineData(2000, true)]
    public async Task Slow_disk_shows_in_put_latency_and_never_as_split_brain(int milliseconds, bool isLeader)
    {
        var causesElection = isLeader && milliseconds == 2000;
        await using var etcd = await EtcdCluster.StartAsync(testsElections: causesElection);
        await using var exporter = await ExporterProcess.StartAsync(etcd, "5s");
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");
        var slow = isLeader ? await etcd.WaitForLeaderAsync() : await etcd.GetFollowerAsync();
        var before = await exporter.ScrapeAsync();
        await using var recorder = ScrapeRecorder.Start(exporter);

        await using (await slow.DelayFdatasyncAsync(TimeSpan.FromMilliseconds(milliseconds)))
        {
            // A write through the slow member waits for its WAL fsync, so a bucket bound at or below the delay separates slow puts from
            // fast ones.
            var bucketBound = milliseconds switch { 50 => "0.05", 500 => "0.5", _ => "1.0" };

            // A put that times out is not observed in the histogram. Timeouts are expected only with the longest delay.
            double CountExpectedFailures(Scrape scrape) => milliseconds == 2000 ? scrape.TotalFailures(slow) : 0;
            var baseline = (CountSlowPuts(before, slow, bucketBound) ?? 0) + CountExpectedFailures(before);
            await exporter.EventuallyAsync(
                s => CountSlowPuts(s, slow, bucketBound) + CountExpectedFailures(s) >= baseline + 3,
                "the histogram has observations and three puts were slow");

            // No write succeeds until the election has ended.
            var during = await exporter.EventuallyAsync(s => !causesElection || s.ClusterMetric("writable") == 1, "any election is over");
            during.ClusterMetric("writable").Should().Be(1);
            during.Violations.Should().Be(0);
            if (milliseconds == 2000 && !isLeader) // A slow leader may make other members slow before it is reported itself.
            {
                await Condition.EventuallyAsync(
                    () => IncidentQueries.GetLatestAsync(exporter),
                    i => i?.Cause.Endpoint == slow.Endpoint, // The state is slow, or stalled if queued fsyncs exceed the timeout.
                    Condition.Deadline,
                    "the incident is about the slow member");
            }
        }

        var after = await exporter.EventuallyAsync(s =>
                etcd.Members.All(m => s.State(m) == "healthy") && s.SplitBrain == "none" && s.ClusterMetric("has_leader") == 1
                && s.ClusterMetric("term_spread") == 0, "the cluster has recovered");
        after.Violations.Should().Be(0);
        recorder.SplitBrainStates.Should().BeSubsetOf(["none", "stale_leader"]);
    }

    [EtcdFact("strace")]
    public async Task Step_for_a_slow_leader_is_a_transfer_and_then_moving_its_clients()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, "5s");
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");
        var leader = await etcd.WaitForLeaderAsync();
        var followers = etcd.Members.Where(member => member != leader).ToList();

        await using var first = await followers[0].DelayFdatasyncAsync(TimeSpan.FromMilliseconds(40));
        await using var second = await followers[1].DelayFdatasyncAsync(TimeSpan.FromMilliseconds(40));
        await using var slowest = await leader.DelayFdatasyncAsync(TimeSpan.FromMilliseconds(400));

        var step = await WaitForStepAsync("Transfer leadership to ");
        var successor = followers.First(m => step.StartsWith($"Transfer leadership to {m.Name} ", StringComparison.Ordinal));
        var id = ulong.Parse((await EtcdCluster.GetMemberIdAsync(successor))!, CultureInfo.InvariantCulture);
        await Condition.EventuallyAsync(
            () => exporter.GetPageAsync("/runbooks/EtcdWalFsyncSlow"),
            page => page.Contains($"etcdctl move-leader {id:x} ", StringComparison.Ordinal),
            Condition.Deadline,
            "the runbook has the ID of the member that the step names");
        await etcd.MoveLeaderAsync(successor);
        await WaitForStepAsync($"Move clients that are pinned to member {leader.Name} ");

        Task<string> WaitForStepAsync(string start) => Condition.EventuallyAsync(
            async () => Regex.Match(await exporter.GetPageAsync("/metrics"), "cluster_cause_info.*first_step=\"(.*)\"").Groups[1].Value,
            text => text.StartsWith(start, StringComparison.Ordinal),
            Condition.Deadline,
            $"the step begins with '{start}'");
    }

    /// <summary>Counts the puts above the bucket bound. Returns null if the histogram is empty or has no such bucket.</summary>
    private static double? CountSlowPuts(Scrape scrape, EtcdMember member, string bucketBound)
    {
        (string, string)[] labels = [("etcd_endpoint", member.Endpoint), ("operation", "put")];
        var count = scrape.Text.Value("etcd_probe_duration_seconds_count", labels);
        return count > 0 ? count - scrape.Text.Value("etcd_probe_duration_seconds_bucket", [.. labels, ("le", bucketBound)]) : null;
    }
}
