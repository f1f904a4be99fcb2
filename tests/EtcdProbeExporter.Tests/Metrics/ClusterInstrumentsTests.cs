using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Health.Consistency;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Quota;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Probing;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Metrics;

/// <summary>Verifies that each event changes exactly the expected series. The tests compare all series before and after.</summary>
public sealed class ClusterInstrumentsTests : IDisposable
{
    private const string Labels = "etcd_cluster=prod,etcd_endpoint=m1:2379";
    private const string PutsPaused = "etcd_probe_cluster_puts_paused{etcd_cluster=prod}";

    private static readonly EndpointAddress[] Endpoints = [new("http", "m1", 2379), new("http", "m2", 2379), new("http", "m3", 2379)];

    private readonly MetricsCollector _metrics = TestDependencies.CreateMetrics();
    private readonly ClusterInstruments _instruments;

    public ClusterInstrumentsTests()
    {
        _instruments = new ClusterInstruments(
            _metrics,
            new ClusterConfiguration { Name = "prod", Endpoints = Endpoints });
        _instruments.OnProbeEvent(Endpoints[0], new ProbeEvent.ProbingStarted(EndpointProber.GetOperations(new()), Endpoints[0]));
    }

    public void Dispose() => _instruments.Dispose();

    [Fact]
    public async Task Endpoint_series_are_initialized_to_zero()
    {
        var series = (await GetSeriesAsync()).Where(s => s.Key.Contains(Labels, StringComparison.Ordinal)).ToDictionary();

        series.Keys.Count(k => k.StartsWith("etcd_probe_failures_total{", StringComparison.Ordinal)).Should()
            .Be(16 + 15 + 10 + 9 + 10 + 16, "impossible label combinations have no series");
        series.Keys.Count(k => k.StartsWith("etcd_probe_skipped_total{", StringComparison.Ordinal)).Should()
            .Be(4 + (4 * 2) + 1, "only puts are suppressed, and only a pause invalidates a watch event");
        series.Keys.Count(k => k.StartsWith("etcd_probe_attempts_total{", StringComparison.Ordinal)).Should().Be(6);
        series.Keys.Count(k => k.StartsWith("etcd_probe_duration_seconds{", StringComparison.Ordinal)).Should().Be(5);
        series.Keys.Count(k => k.StartsWith("etcd_probe_connect_duration_seconds{", StringComparison.Ordinal)).Should().Be(2, "no TLS");
        series.Values.Should().OnlyContain(value => value == 0);
    }

    [Fact]
    public async Task Started_probe_records_scheduler_lag_but_no_attempt() =>
        (await GetDeltasAsync(new ProbeEvent.Started(TimeSpan.FromSeconds(0.25)))).Should().BeEquivalentTo(
            new Dictionary<string, double> { ["etcd_probe_exporter_scheduler_lag_seconds{}"] = 1 });

    [Fact]
    public async Task Successful_probe_records_only_an_attempt_and_a_duration() =>
        (await GetDeltasAsync(new ProbeEvent.Finished(CreateResult(ProbeOperation.Get, null)))).Should().BeEquivalentTo(
            new Dictionary<string, double>
            {
                [$"etcd_probe_attempts_total{{{Labels},operation=get}}"] = 1,
                [$"etcd_probe_duration_seconds{{{Labels},operation=get}}"] = 1,
            });

    [Fact]
    public async Task Failed_probe_is_counted_by_reason_without_a_duration()
    {
        foreach (var reason in EnumLabels.All<FailureReason>())
        {
            (await GetDeltasAsync(new ProbeEvent.Finished(CreateResult(ProbeOperation.Status, reason)))).Should().BeEquivalentTo(
                new Dictionary<string, double>
                {
                    [$"etcd_probe_attempts_total{{{Labels},operation=status}}"] = 1,
                    [$"etcd_probe_failures_total{{{Labels},operation=status,reason={reason.Label()}}}"] = 1,
                });
        }
    }

    [Theory]
    [InlineData("http", "10.0.0.1", FailureReason.Dns, false)]
    [InlineData("http", "m1", FailureReason.Dns, true)]
    [InlineData("http", "m1", FailureReason.Tls, false)]
    [InlineData("https", "m1", FailureReason.Tls, true)]
    [InlineData("http", "m1", FailureReason.NoSpace, false)]
    [InlineData("http", "m1", FailureReason.Timeout, true)]
    internal void Failure_reason_has_a_series_only_if_it_can_occur(string scheme, string host, FailureReason reason, bool expected) =>
        ValidLabelSets.CanOccur(reason, ProbeOperation.Get, new EndpointAddress(scheme, host, 2379)).Should().Be(expected);

    [Fact]
    public async Task Skipped_probe_is_counted_by_reason_and_not_as_an_attempt()
    {
        foreach (var reason in EnumLabels.All<SkipReason>())
        {
            (await GetDeltasAsync(new ProbeEvent.Skipped(ProbeOperation.GetLocal, reason))).Should().BeEquivalentTo(
                new Dictionary<string, double>
                {
                    [$"etcd_probe_skipped_total{{{Labels},operation=get_local,reason={reason.Label()}}}"] = 1,
                });
        }
    }

    [Fact]
    public async Task Connect_duration_is_recorded_only_for_completed_phases()
    {
        var attempt = new ConnectAttempt(null, TimeSpan.FromSeconds(1), null, ConnectPhase.Tls, null);

        (await GetDeltasAsync(new ProbeEvent.ConnectAttempted(attempt))).Should().BeEquivalentTo(
            new Dictionary<string, double> { [$"etcd_probe_connect_duration_seconds{{{Labels},phase=connect}}"] = 1 });
    }

    [Fact]
    public async Task Watch_events_are_counted_as_deliveries_failures_or_skips()
    {
        (await GetDeltasAsync(new ProbeEvent.Finished(CreateResult(ProbeOperation.Watch, null)))).Should().BeEquivalentTo(
            new Dictionary<string, double>
            {
                [$"etcd_probe_attempts_total{{{Labels},operation=watch}}"] = 1,
                [$"etcd_probe_watch_delivery_seconds{{{Labels}}}"] = 1,
            });
        (await GetDeltasAsync(new ProbeEvent.Finished(CreateResult(ProbeOperation.Watch, FailureReason.Timeout)))).Should().BeEquivalentTo(
            new Dictionary<string, double>
            {
                [$"etcd_probe_attempts_total{{{Labels},operation=watch}}"] = 1,
                [$"etcd_probe_failures_total{{{Labels},operation=watch,reason=timeout}}"] = 1,
            });
        (await GetDeltasAsync(new ProbeEvent.Skipped(ProbeOperation.Watch, SkipReason.Paused))).Should().BeEquivalentTo(
            new Dictionary<string, double> { [$"etcd_probe_skipped_total{{{Labels},operation=watch,reason=paused}}"] = 1 });
    }

    [Fact]
    public async Task Term_change_is_counted_per_endpoint_while_the_endpoint_is_probed()
    {
        var termChange = new StateChanges(LeadershipChanges.None with { TermIncreasedEndpoints = ["m1:2379"] }, []);
        _instruments.OnProbeEvent(Endpoints[1], new ProbeEvent.ProbingStarted(EndpointProber.GetOperations(new()), Endpoints[1]));

        ReportChanges(termChange);
        (await GetTermChangesAsync()).Should().BeEquivalentTo(new Dictionary<string, double> { ["m1"] = 1, ["m2"] = 0 });

        _instruments.OnProbeEvent(Endpoints[0], new ProbeEvent.ProbingStopped());
        ReportChanges(termChange);
        (await GetTermChangesAsync()).Should().BeEquivalentTo(new Dictionary<string, double> { ["m2"] = 0 });

        async Task<Dictionary<string, double>> GetTermChangesAsync() => (await GetSeriesAsync())
            .Where(s => s.Key.StartsWith("etcd_probe_member_term_changes_total", StringComparison.Ordinal))
            .ToDictionary(s => s.Key.Split("etcd_endpoint=")[1].Split(':')[0], s => s.Value);
    }

    [Fact]
    public async Task Leadership_changes_and_violations_accumulate_across_evaluations()
    {
        ReportChanges(new StateChanges(new LeadershipChanges(true, true, TimeSpan.FromSeconds(2), []), []));
        var state = TestClusters.Healthy();
        _instruments.Update(
            state with { ViolationCounts = state.ViolationCounts.Add(ViolationKind.LostWrite, 2).Add(ViolationKind.HashMismatch, 1) });

        var series = await GetSeriesAsync();

        series["etcd_probe_cluster_leader_changes_total{etcd_cluster=prod}"].Should().Be(1);
        series["etcd_probe_cluster_term_changes_total{etcd_cluster=prod}"].Should().Be(1);
        series["etcd_probe_cluster_leaderless_seconds_total{etcd_cluster=prod}"].Should().Be(2);
        series["etcd_probe_consistency_violations_total{etcd_cluster=prod,kind=lost_write}"].Should().Be(2);
        series["etcd_probe_consistency_violations_total{etcd_cluster=prod,kind=hash_mismatch}"].Should().Be(1);
        series["etcd_probe_consistency_violations_total{etcd_cluster=prod,kind=revision_regression}"].Should().Be(0);
    }

    [Fact]
    public async Task Puts_paused_is_1_only_while_the_probe_history_is_excessive()
    {
        var healthy = TestClusters.Healthy();
        var excess = new ExcessRevisions(new ProbeRevisions(Bytes: 300_000_000, CompactRevision: null), Quota: null);

        _instruments.Update(healthy with { Probes = healthy.Probes with { ExcessRevisions = excess } });
        (await GetSeriesAsync()).Should().Contain(PutsPaused, 1);

        _instruments.Update(healthy);
        (await GetSeriesAsync()).Should().Contain(PutsPaused, 0);
    }

    [Theory]
    [InlineData("Put", true)]
    [InlineData("Commit", false)]
    [InlineData("None", false)]
    public async Task Puts_paused_is_present_before_any_response_only_if_the_cluster_is_configured_to_put(string mode, bool isPresent)
    {
        var probe = new ProbeConfiguration { Write = Enum.Parse<WriteMode>(mode) };
        var configuration = new ClusterConfiguration { Name = "prod", Endpoints = Endpoints, Probe = probe };
        using var prober = new ClusterProber(
            TestDependencies.CreateClusterContext(configuration, new ManualTimeProvider()), DelegateObserver.None);

        _instruments.Update(TestClusters.Healthy() with { Probes = prober.GetSnapshot() });

        (await GetSeriesAsync()).ContainsKey(PutsPaused).Should().Be(isPresent);
    }

    [Fact]
    public async Task Cluster_without_members_has_no_leadership_or_membership_series()
    {
        var report = TestClusters.CreateState([TestClusters.CreateEndpoint(1, null) with { Kind = EndpointKind.Proxy }]);

        _instruments.Update(report);

        var series = (await GetSeriesAsync()).Keys;
        series.Should().NotContainMatch("etcd_probe_cluster_*leader*{*").And.NotContainMatch("etcd_probe_*term*{*")
            .And.NotContainMatch("etcd_probe_cluster_split_brain{*").And.NotContainMatch("etcd_probe_consistency_violations_total{*")
            .And.NotContainMatch("etcd_probe_cluster_member*{*").And.Contain("etcd_probe_cluster_writable{etcd_cluster=prod}");
    }

    [Fact]
    public async Task Failed_state_update_removes_only_the_gauges_of_that_cluster_until_a_valid_state_arrives()
    {
        using var other = new ClusterInstruments(_metrics, new ClusterConfiguration { Name = "other", Endpoints = Endpoints });
        other.Update(TestClusters.Healthy());
        ReportChanges(StateChanges.None);
        _metrics.Refresh();

        _instruments.Update(TestClusters.Healthy() with { View = null! });
        _metrics.Refresh();
        _metrics.Refresh();

        (await GetSeriesAsync()).Should().Contain("etcd_probe_exporter_internal_errors_total{where=scrape}", 1)
            .And.ContainKeys("etcd_probe_cluster_writable{etcd_cluster=other}", $"etcd_probe_attempts_total{{{Labels},operation=put}}")
            .And.NotContainKeys(
                "etcd_probe_cluster_writable{etcd_cluster=prod}", $"etcd_probe_in_flight_seconds{{{Labels},operation=put}}");

        ReportChanges(StateChanges.None);

        _metrics.Refresh();
        (await GetSeriesAsync()).Should().Contain($"etcd_probe_in_flight_seconds{{{Labels},operation=put}}", 0);
    }

    [Fact]
    public async Task Failed_feature_update_keeps_the_core_metrics()
    {
        _instruments.Update(TestClusters.Healthy(), _ => throw new InvalidOperationException());
        _metrics.Refresh();
        _metrics.Refresh();

        (await GetSeriesAsync()).Should().Contain("etcd_probe_exporter_internal_errors_total{where=scrape}", 1)
            .And.Contain("etcd_probe_cluster_writable{etcd_cluster=prod}", 1);
    }

    [Fact]
    public async Task Closing_an_endpoint_removes_its_series()
    {
        ReportChanges(StateChanges.None);
        _metrics.Refresh();

        _instruments.OnProbeEvent(Endpoints[0], new ProbeEvent.ProbingStopped());
        _instruments.OnProbeEvent(Endpoints[0], new ProbeEvent.Finished(CreateResult(ProbeOperation.Get, null)));

        // The targets belong to the cluster's state, so they leave with the next evaluation.
        (await GetSeriesAsync()).Keys.Where(k => !k.StartsWith("etcd_probe_target_", StringComparison.Ordinal)).Should()
            .NotContain(k => k.Contains(Labels, StringComparison.Ordinal)).And.NotBeEmpty();
    }

    [Fact]
    public async Task Gauges_are_absent_while_evaluations_have_stopped()
    {
        var time = new ManualTimeProvider();
        using var prober = CreateProber(time);
        var feature = new MetricTable<int>(Label.Cluster)
            .Gauge("etcd_probe_test_feature", "A feature's gauge.", value => value);
        var metrics = TestDependencies.CreateMetrics(feature.Definitions);
        using var instruments = new ClusterInstruments(metrics, new ClusterConfiguration { Name = "prod", Endpoints = Endpoints });
        instruments.Prober = prober;
        instruments.OnProbeEvent(Endpoints[0], new ProbeEvent.ProbingStarted([], Endpoints[0]));
        Evaluate();
        var before = await ScrapeAsync();
        before.Should().Contain(["etcd_probe_cluster_writable", "etcd_probe_success", "etcd_probe_test_feature"]);

        time.Advance(TimeSpan.FromSeconds(16));

        var gauges = MetricsCollector.GetDefinitions(feature.Definitions).Where(d => d.Type == MetricType.Gauge).Select(d => d.Name);
        (await ScrapeAsync()).Should()
            .BeEquivalentTo([.. before.Except(gauges), "etcd_probe_endpoint_configured", "etcd_probe_in_flight_seconds"]);
        Evaluate();
        (await ScrapeAsync()).Should().BeEquivalentTo(before);

        void Evaluate()
        {
            var state = TestClusters.HungLeader();
            instruments.Update(
                state with { Probes = state.Probes with { TakenAt = time.Now() } }, f => f.UpdateCluster(feature, 1));
        }

        async Task<List<string>> ScrapeAsync()
        {
            instruments.Refresh();
            var series = (await metrics.Registry.GetSeriesAsync()).Keys;
            return [.. series.Where(k => k.Contains("etcd_cluster=prod", StringComparison.Ordinal)).Select(k => k.Split('{')[0])
                .Distinct()];
        }
    }

    [Fact]
    public void Duration_histograms_have_the_documented_bounds() =>
        EndpointMetrics.DurationBounds.Should().Contain([0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5]);

    [Fact]
    public async Task In_flight_age_is_read_from_the_prober_at_scrape_time()
    {
        const string Series = $"etcd_probe_in_flight_seconds{{{Labels},operation=put}}";
        var time = new ManualTimeProvider();
        using var prober = CreateProber(time);
        _instruments.Prober = prober;
        _instruments.Update(TestClusters.HungLeader());
        (await GetSeriesAsync()).Should().Contain(Series, 0, "the put that the state saw in flight has completed");

        prober.FindOperation(Endpoints[0], ProbeOperation.Put)!.Begin(time.Now());
        time.Advance(TimeSpan.FromSeconds(2));

        (await GetSeriesAsync()).Should().Contain(Series, 2);
    }

    /// <summary>Creates a prober that is not started, so it opens no connection.</summary>
    private static ClusterProber CreateProber(TimeProvider time) => new(
        TestDependencies.CreateClusterContext(new ClusterConfiguration { Name = "prod", Endpoints = Endpoints }, time),
        DelegateObserver.None);

    private static ProbeResult CreateResult(ProbeOperation operation, FailureReason? failure) => new()
    {
        Operation = operation,
        EndedAtUtc = DateTimeOffset.UnixEpoch,
        Duration = TimeSpan.FromMilliseconds(3),
        Failure = failure,
        Detail = "",
    };

    private void ReportChanges(StateChanges changes) => _instruments.Update(TestClusters.HungLeader() with { Changes = changes });

    /// <summary>Reports an event and returns the change in each affected series. A histogram is represented by its count.</summary>
    private async Task<Dictionary<string, double>> GetDeltasAsync(ProbeEvent probeEvent)
    {
        var before = await GetSeriesAsync();
        _instruments.OnProbeEvent(Endpoints[0], probeEvent);
        return (await GetSeriesAsync()).Where(s => s.Value != before.GetValueOrDefault(s.Key))
            .ToDictionary(s => s.Key, s => s.Value - before.GetValueOrDefault(s.Key));
    }

    private Task<Dictionary<string, double>> GetSeriesAsync()
    {
        _instruments.Refresh();
        return _metrics.Registry.GetSeriesAsync();
    }
}
