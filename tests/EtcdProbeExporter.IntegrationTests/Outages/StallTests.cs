using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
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

    [EtcdFact("strace")]
    [Trait("Run", "each-release")]
    public async Task Follower_with_stalled_WAL_does_not_count_toward_quorum() => await AssertStallAsync(
        isLeader: false, m => m.DelayWalFsyncAsync(StallDuration), ["write_stalled"], "log", tolerance: 0,
        "critical EtcdEndpointWriteStalled", "is not completing writes (write_stalled)",
        "raft index stopped at ");

    [EtcdFact("strace")]
    [Trait("Run", "each-release")]
    public async Task Leader_with_stalled_backend_still_counts_toward_quorum() => await AssertStallAsync(
        isLeader: true, m => m.DelayBackendFsyncAsync(StallDuration), ["write_stalled"], "database", tolerance: 1,
        "critical EtcdEndpointWriteStalled", "is not completing writes (write_stalled)",
        "backend blocked; WAL writes continue");

    [EtcdFact("strace")]
    [Trait("Run", "each-release")]
    public async Task Defragmentation_of_the_leader_is_identified_and_reported_as_a_warning()
    {
        Task? defragmentation = null;
        await AssertStallAsync(
            isLeader: true,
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

    private static async Task AssertStallAsync(
        bool isLeader, Func<EtcdMember, Task<IAsyncDisposable>> hang, string[] states, string location, int tolerance,
        params string[] findingFragments)
    {
        string[] allowedStates = ["healthy", "slow", .. states];
        await using var etcd = await EtcdCluster.StartAsync();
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

        await WaitUntilHealthyAsync(exporter, etcd);
        recorder.GetStates(hung).Should().BeSubsetOf(allowedStates);
    }

    private static Task<Scrape> WaitUntilHealthyAsync(ExporterProcess exporter, EtcdCluster etcd) => exporter.EventuallyAsync(s =>
            etcd.Members.All(m => s.State(m) == "healthy") && s.ClusterMetric("failure_tolerance") == 1
            && s.ClusterMetric("writable") == 1, "the cluster is healthy");
}
