using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>
/// Stalls one component of a real follower or leader, and checks the reported state, stall location, failure tolerance and messages. The
/// member must not be misclassified at any point.
/// </summary>
[Trait("Category", "faults")]
public sealed class StallTests
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(90);

    /// <summary>The text of the incident headline for each stall location.</summary>
    private static readonly Dictionary<string, string> Told = new()
    {
        ["log"] = "cannot write its WAL to disk",
        ["database"] = "cannot commit to its backend database",
        ["defragmentation"] = "is defragmenting its database",
    };

    [EtcdTheory("strace")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_log_that_hangs_counts_for_no_quorum(bool leads) => await HangsAsync(
        leads, m => m.DelayLogSyncAsync(Long), ["write_stalled"], "log", tolerance: 0,
        "critical EtcdEndpointWriteStalled", "is not completing writes (write_stalled)",
        "its raft index has stopped advancing, so a WAL write is likely blocked");

    [EtcdTheory("strace")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_database_that_hangs_alone_counts(bool leads) => await HangsAsync(
        leads, m => m.DelayDatabaseSyncAsync(Long), ["write_stalled"], "database", tolerance: 1,
        "critical EtcdEndpointWriteStalled", "is not completing writes (write_stalled)",
        "its metrics show WAL writes but no backend commits",
        "The member still counts toward quorum");

    [EtcdTheory("strace")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_defragmentation_is_said_to_be_one_and_pages_nobody(bool leads)
    {
        Task? defragmentation = null;
        await HangsAsync(
            leads,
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
            "is defragmenting its database: requests that need the backend are blocked until it finishes",
            "The member still counts toward quorum");
        await defragmentation!;
    }

    [EtcdFact("strace")]
    public async Task Where_metrics_cannot_be_had_the_words_leave_it_open()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var file = new ConfigurationFile(
            $"clusters: [{{ name: c, endpoints: [{etcd.Endpoints}], metrics_url: \"http://{{host}}:{Ports.Next()}\", probe: {{ interval: "
                + "1s, timeout: 3s } }]");
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);
        await HealthyAsync(exporter, etcd);
        var hung = await etcd.FollowerAsync();

        await using (await hung.DelayDatabaseSyncAsync(Long))
        {
            await exporter.EventuallyAsync(s => s.Stall(hung) == "backend", "the stall is located in the backend", 40);
            await Condition.ThroughoutAsync(
                TimeSpan.FromSeconds(8), async () => (await exporter.ScrapeAsync()).Stall(hung).Should().Be("backend"));
            (await exporter.FindingsAsync()).Should()
                .Contain(f =>
                f.Contains(
                    "its backend is blocked, likely by a defragmentation, a snapshot or the disk. "
                        + "Its metrics would show which, but they are unavailable (",
                    StringComparison.Ordinal));
        }

        await HealthyAsync(exporter, etcd);
    }

    [EtcdTheory("strace")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_slow_disk_is_slow_and_does_not_flap(bool leads)
    {
        await using var etcd = await EtcdCluster.StartAsync();
        // A put through the slow follower takes three to four seconds. Several consecutive timeouts would count as a stall.
        await using var exporter = await ExporterProcess.StartAsync(etcd, "10s");
        await HealthyAsync(exporter, etcd);
        var slow = leads ? await etcd.LeaderAsync() : await etcd.FollowerAsync();

        await using var witnessed = Witnessed.Start(exporter);
        await using (await slow.DelayFdatasyncAsync(TimeSpan.FromMilliseconds(600)))
        {
            await exporter.EventuallyAsync(s => s.State(slow) == "slow", "the member is slow", 60);
            await Condition.ThroughoutAsync(TimeSpan.FromSeconds(20), async () =>
            {
                var scrape = await exporter.ScrapeAsync();
                scrape.State(slow).Should().Be("slow");
                scrape.Cluster("failure_tolerance").Should().Be(1);
            });
            if (!leads) // A slow leader may make other members slow before it is reported itself.
            {
                await Story.EventuallyAsync(exporter, slow, "slow", "is slow");
            }

            (await exporter.FindingsAsync()).Should().Contain(f => f.StartsWith("warning EtcdProbeSlowWrites: ", StringComparison.Ordinal)
                && f.Contains($"s through {slow.Endpoint} ({slow.Name})", StringComparison.Ordinal)
                    && f.Contains(" of the last 10 scheduled probes were skipped", StringComparison.Ordinal));
        }

        await HealthyAsync(exporter, etcd);
        witnessed.States(slow).Should().BeEquivalentTo("healthy", "slow");
    }

    private static async Task HangsAsync(
        bool leads, Func<EtcdMember, Task<IAsyncDisposable>> hang, string[] states, string where, int tolerance, params string[] words)
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await HealthyAsync(exporter, etcd);
        var hung = leads ? await etcd.LeaderAsync() : await etcd.FollowerAsync();
        await using var witnessed = Witnessed.Start(exporter);

        await using (await hang(hung))
        {
            var during = await exporter.EventuallyAsync(s =>
                    s.Stall(hung) == where && s.Cluster("failure_tolerance") == tolerance && s.Cluster("has_leader") == 1
                    && s.Cluster("writable") == 1, $"the stall location is {where}", 40);
            states.Should().Contain(during.State(hung));
            var story = await Story.EventuallyAsync(exporter, hung, during.State(hung), Told[where]);
            story.Cause.Stall.Should().Be(where);
            story.Cost.NotWritableSeconds.Should().BeLessThan(leads ? 15 : 0.001, "writes fail only until a new leader is elected");
            (await exporter.FindingsAsync()).Should()
                .Contain(f =>
                words.All(w => f.Contains(w, StringComparison.Ordinal))
                && f.Contains($"{hung.Endpoint} ({hung.Name})", StringComparison.Ordinal));
        }

        await HealthyAsync(exporter, etcd);
        witnessed.States(hung).Should().BeSubsetOf(["healthy", "slow", .. states]);
    }

    private static Task<Scrape> HealthyAsync(ExporterProcess exporter, EtcdCluster etcd) => exporter.EventuallyAsync(s =>
            etcd.Members.All(m => s.State(m) == "healthy") && s.Cluster("failure_tolerance") == 1
            && s.Cluster("writable") == 1, "the cluster is healthy", 60);
}
