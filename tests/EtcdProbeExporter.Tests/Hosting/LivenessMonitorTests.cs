using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Hosting;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Metrics;
using EtcdProbeExporter.Tests.Web;

namespace EtcdProbeExporter.Tests.Hosting;

/// <summary>Runs liveness checks against clusters whose probes and evaluations run only when a test triggers them.</summary>
public sealed class LivenessMonitorTests : IDisposable
{
    private readonly ClosedPort _port = new();
    private readonly ManualTimeProvider _time = new();
    private readonly MetricsCollector _metrics = TestDependencies.CreateMetrics(FeatureMetrics.Definitions);
    private readonly RecordingLogger<LivenessMonitor> _logger = new();
    private readonly List<ClusterReporter> _clusters = [];
    private readonly LivenessMonitor _monitor;
    private long _pendingWorkItems;
    private bool _wasAlive;

    public LivenessMonitorTests() => _monitor = new LivenessMonitor(
        () => _clusters, () => _wasAlive = true, new PauseDetector(_time, () => _pendingWorkItems), TestDependencies.CreateErrorReporter(),
        _logger);

    [Fact]
    public async Task One_cluster_that_is_never_evaluated_fails_the_check_after_a_minute_until_it_recovers()
    {
        var (running, stuck) = (Add("running"), Add("stuck"));

        (await RunAsync(60, running)).Should().BeTrue();
        (await RunAsync(10, running)).Should().BeFalse();

        (running.Liveness.Error, stuck.Liveness.Error).Should().Be((null, "no evaluation has completed for over a minute"));
        (await RunAsync(10, running, stuck)).Should().BeTrue();
        _logger.Entries.Should().HaveCount(2, "each change is logged once");
    }

    [Fact]
    public async Task Stuck_timers_that_look_like_a_pause_remove_the_gauges_and_keep_the_counters()
    {
        var cluster = Add("c");
        cluster.Context.Pauses.RecordHeartbeat();
        await RunAsync(30);
        (await GetSeriesAsync()).Should().ContainMatch("etcd_probe_cluster_split_brain{*");

        (await RunAsync(40)).Should().BeFalse();

        (await GetSeriesAsync()).Should().ContainMatch("etcd_probe_cluster_attempts_total{*")
            .And.NotContainMatch("etcd_probe_cluster_split_brain{*").And.NotContainMatch("etcd_probe_endpoint_state{*");
        cluster.Latest.Diagnosis.Findings.Should().ContainSingle().Which.Runbook.Should().Be("EtcdProbeInternalError");
    }

    [Theory]
    [InlineData(5, 74, true)]
    [InlineData(5, 80, false)]
    [InlineData(600, 660, true)]
    [InlineData(600, 680, false)]
    public async Task Attempt_that_never_completes_fails_the_check_a_minute_after_the_next_is_due(int interval, int seconds, bool isAlive)
    {
        var cluster = Add("c", interval);

        (await RunAsync(seconds, new ProbeEvent.Skipped(ProbeOperation.Put, SkipReason.InFlight), cluster)).Should().Be(isAlive);
    }

    [Theory]
    [InlineData(SkipReason.Paused)]
    [InlineData(SkipReason.QuotaGuard)]
    internal async Task Deliberately_skipped_ticks_pass_the_check(SkipReason reason) =>
        (await RunAsync(200, new ProbeEvent.Skipped(ProbeOperation.Put, reason), Add("c"))).Should().BeTrue();

    [Fact]
    public async Task Shard_without_clusters_passes_the_check() => (await RunAsync(200)).Should().BeTrue();

    [Fact]
    public async Task Paused_process_passes_the_check()
    {
        await RunAsync(10, Add("c"));

        _time.SimulatePause(TimeSpan.FromHours(1));

        (await RunAsync(10)).Should().BeTrue();
    }

    [Fact]
    public async Task Long_queue_fails_the_check_only_if_no_cluster_makes_progress()
    {
        var running = Add("running");
        Add("waiting");
        _pendingWorkItems = 10_000;

        (await RunAsync(200, running)).Should().BeTrue();
        (await RunAsync(70)).Should().BeFalse();
    }

    [Fact]
    public async Task Cluster_whose_endpoint_is_down_passes_the_check()
    {
        var cluster = Add("c", time: TimeProvider.System, interval: 0.1);
        await cluster.StartAsync();

        for (var check = 0; check < 40; check++)
        {
            var previous = cluster.Monitor.Latest;
            await Condition.EventuallyAsync(() => !ReferenceEquals(previous, cluster.Monitor.Latest), "the cluster is evaluated");
            _monitor.Check();
        }

        await cluster.StopAsync();
        _logger.Entries.Should().BeEmpty();
    }

    public void Dispose()
    {
        _monitor.Dispose();
        _clusters.ForEach(cluster => cluster.Dispose());
        _port.Dispose();
    }

    private ClusterReporter Add(string name, double interval = 5, TimeProvider? time = null)
    {
        var configuration = new ClusterConfiguration
        {
            Name = name,
            Endpoints = [new EndpointAddress("http", "127.0.0.1", _port.Number)],
            Probe = new ProbeConfiguration { Interval = TimeSpan.FromSeconds(interval), Timeout = TimeSpan.FromSeconds(5) },
        };
        var context = TestDependencies.CreateClusterContext(configuration, time ?? _time);
        _clusters.Add(new ClusterReporter(context, _metrics, new IncidentStore(context.Time), new ExporterFindings()));
        return _clusters[^1];
    }

    private Task<bool> RunAsync(int seconds, params ClusterReporter[] running) =>
        RunAsync(seconds, new ProbeEvent.Started(TimeSpan.Zero), running);

    /// <summary>Before each check, evaluates the running clusters and sends them the tick. Returns the last result.</summary>
    private async Task<bool> RunAsync(int seconds, ProbeEvent tick, params ClusterReporter[] running)
    {
        for (var elapsed = TimeSpan.Zero; elapsed.TotalSeconds < seconds; elapsed += LivenessMonitor.CheckInterval)
        {
            _time.Advance(LivenessMonitor.CheckInterval);
            foreach (var cluster in running)
            {
                cluster.Liveness.OnProbeEvent(null, tick);
                await cluster.Monitor.RunEvaluationAsync(default);
            }

            _wasAlive = false;
            _monitor.Check();
        }

        return _wasAlive;
    }

    private async Task<IEnumerable<string>> GetSeriesAsync()
    {
        _metrics.Refresh();
        return (await _metrics.Registry.GetSeriesAsync()).Keys;
    }
}
