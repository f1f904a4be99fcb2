using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Outages;

/// <summary>
/// Stalls one component of a real follower or leader, and checks the reported state, stall location, failure tolerance and messages. The
/// member must not be misclassified at any point.
/// </summary>
public sealed class StallTests
{
    private static readonly TimeSpan StallDuration = TimeSpan.FromSeconds(90);

    /// <summary>The text of the incident headline for each stall location.</summary>
    private static readonly Dictionary<string, string> HeadlineByLocation = new()
    {
        ["log"] = "cannot write its WAL to disk",
        ["database"] = "has a blocked backend database",
        ["defragmentation"] = "is defragmenting its database",
    };

    [EtcdTheory("strace")]
    [InlineData(false)]
    [InlineData(true)]
    [Trait("Run", "each-release")]
    public async Task Member_with_stalled_WAL_does_not_count_toward_quorum(bool isLeader) => await AssertStallAsync(
        isLeader, m => m.DelayWalFsyncAsync(StallDuration), ["write_stalled"], "log", tolerance: 0,
        "critical EtcdEndpointWriteStalled", "is not completing writes (write_stalled)",
        "raft index stopped at ");

    [EtcdTheory("strace")]
    [InlineData(false)]
    [InlineData(true)]
    [Trait("Run", "each-release")]
    public async Task Member_with_stalled_backend_still_counts_toward_quorum(bool isLeader) => await AssertStallAsync(
        isLeader, m => m.DelayBackendFsyncAsync(StallDuration), ["write_stalled"], "database", tolerance: 1,
        "critical EtcdEndpointWriteStalled", "is not completing writes (write_stalled)",
        "backend blocked; WAL writes continue");

    [EtcdTheory("strace")]
    [InlineData(false)]
    [InlineData(true)]
    [Trait("Run", "each-release")]
    public async Task Defragmentation_is_identified_and_reported_as_a_warning(bool isLeader)
    {
        Task? defragmentation = null;
        await AssertStallAsync(
            isLeader,
            async m =>
            {
                var delay = await m.DelayRenamesAsync(TimeSpan.FromSeconds(25));
                defragmentation = RunningProcess.RunAsync(
                    EtcdRelease.UnderTest.Etcdctl,
                    [
                        "--endpoints", m.Endpoint, "--command-timeout=60s", "defrag",
                    ], new Dictionary<string, string> { ["ETCDCTL_API"] = "3" });
                return delay;
            },
            ["defragmenting"], "defragmentation", tolerance: 1,
            "warning EtcdEndpointDown",
            "is defragmenting its database");
        await defragmentation!;
    }

    [EtcdFact("strace")]
    [Trait("Run", "each-release")]
    public async Task Stall_location_stays_backend_when_member_metrics_are_unavailable()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var file = new ConfigurationFile(
            $"clusters: [{{ name: c, endpoints: [{etcd.Endpoints}], metrics_url: \"http://{{host}}:{Ports.Next()}\", probe: {{ interval: "
                + "1s, timeout: 3s } }]");
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);
        await WaitUntilHealthyAsync(exporter, etcd);
        var hung = await etcd.GetFollowerAsync();

        await using (await hung.DelayBackendFsyncAsync(StallDuration))
        {
            await exporter.EventuallyAsync(s => s.StallLocation(hung) == "backend", "the stall is located in the backend");
            await Condition.ThroughoutAsync(
                TimeSpan.FromSeconds(8), async () => (await exporter.ScrapeAsync()).StallLocation(hung).Should().Be("backend"));
            (await exporter.GetFindingsAsync()).Should()
                .Contain(f => f.Contains("backend blocked; member metrics unavailable (", StringComparison.Ordinal));
        }

        await WaitUntilHealthyAsync(exporter, etcd);
    }

    [EtcdTheory("strace")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Slow_disk_is_classified_as_slow(bool isLeader)
    {
        await using var etcd = await EtcdCluster.StartAsync();
        // A put through the slow follower takes three to four seconds. Several consecutive timeouts would count as a stall.
        await using var exporter = await ExporterProcess.StartAsync(etcd, "10s");
        await WaitUntilHealthyAsync(exporter, etcd);
        var slow = isLeader ? await etcd.WaitForLeaderAsync() : await etcd.GetFollowerAsync();

        await using (await slow.DelayFdatasyncAsync(TimeSpan.FromMilliseconds(600)))
        {
            await exporter.EventuallyAsync(s => s.State(slow) == "slow" && s.ClusterMetric("failure_tolerance") == 1, "the member is slow");
            await Condition.EventuallyAsync(
                () => IncidentQueries.GetLatestAsync(exporter),
                i => i is { Cause.Cause: "slow_disk" }
                    && i.Sentence.StartsWith($"WAL fsync is slow: {slow.Name} ", StringComparison.Ordinal),
                TimeSpan.FromSeconds(60),
                "the incident is about the member's disk");
            await Condition.EventuallyAsync(
                exporter.GetFindingsAsync,
                findings => findings.Any(f => f.StartsWith("warning EtcdProbeSlowWrites: ", StringComparison.Ordinal)
                    && f.Contains($"s through {slow.Endpoint} ({slow.Name})", StringComparison.Ordinal)
                    && f.Contains(" of the last 10 scheduled probes were skipped", StringComparison.Ordinal)),
                TimeSpan.FromSeconds(60),
                "a finding reports the slow writes");
        }

        await WaitUntilHealthyAsync(exporter, etcd);
    }

    private static async Task AssertStallAsync(
        bool isLeader, Func<EtcdMember, Task<IAsyncDisposable>> hang, string[] states, string location, int tolerance,
        params string[] findingFragments)
    {
        // Only a stalled WAL stops a leader's heartbeats.
        var losesLeadership = isLeader && location == "log";
        string[] allowedStates = ["healthy", "slow", .. states];
        await using var etcd = await EtcdCluster.StartAsync(testsElections: losesLeadership);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await WaitUntilHealthyAsync(exporter, etcd);
        var hung = isLeader ? await etcd.WaitForLeaderAsync() : await etcd.GetFollowerAsync();
        await using var recorder = ScrapeRecorder.Start(exporter);

        await using (await hang(hung))
        {
            var during = await exporter.EventuallyAsync(s =>
                    s.StallLocation(hung) == location && s.ClusterMetric("failure_tolerance") == tolerance
                        && s.ClusterMetric("has_leader") == 1
                    && s.ClusterMetric("writable") == 1, $"the stall location is {location}");
            states.Should().Contain(during.State(hung));
            var incident = await IncidentQueries.WaitForCauseAsync(exporter, hung, during.State(hung), HeadlineByLocation[location]);
            incident.Cause.Stall.Should().Be(location);
            (await exporter.GetFindingsAsync()).Should()
                .Contain(f =>
                findingFragments.All(w => f.Contains(w, StringComparison.Ordinal))
                && f.Contains($"{hung.Endpoint} ({hung.Name})", StringComparison.Ordinal));
            recorder.GetStates(hung).Should().BeSubsetOf(allowedStates);
        }

        // A former leader that resumes fails its pending reads with "leader changed" (etcd, linearizableReadLoop in v3_server.go).
        await WaitUntilHealthyAsync(exporter, etcd);
        recorder.GetStates(hung).Should().BeSubsetOf(losesLeadership ? [.. allowedStates, "no_leader"] : allowedStates);
    }

    private static Task<Scrape> WaitUntilHealthyAsync(ExporterProcess exporter, EtcdCluster etcd) => exporter.EventuallyAsync(s =>
            etcd.Members.All(m => s.State(m) == "healthy") && s.ClusterMetric("failure_tolerance") == 1
            && s.ClusterMetric("writable") == 1, "the cluster is healthy");
}
