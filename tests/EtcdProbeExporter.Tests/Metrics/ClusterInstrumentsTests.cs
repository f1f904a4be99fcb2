using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Tests.Metrics;

/// <summary>Verifies that each event changes exactly the expected series. The tests compare all series before and after.</summary>
public sealed class ClusterInstrumentsTests : IDisposable
{
    private const string Labels = "etcd_cluster=prod,etcd_endpoint=m1:2379";

    private static readonly EndpointAddress[] Endpoints = [new("http", "m1", 2379), new("http", "m2", 2379), new("http", "m3", 2379)];

    private readonly ProductMetrics _metrics = new(TimeProvider.System, ("1", "2"), TestParts.Errors());
    private readonly ClusterInstruments _instruments;

    public ClusterInstrumentsTests()
    {
        _instruments = new ClusterInstruments(
            _metrics,
            new ClusterConfiguration { Name = "prod", Endpoints = Endpoints });
        _instruments.Happened(Endpoints[0], new ProbeEvent.Opened(EndpointProber.OperationsOf(new()), Endpoints[0]));
    }

    public void Dispose() => _instruments.Dispose();

    [Fact]
    public async Task Everything_exists_at_zero_from_the_start()
    {
        var series = (await SeriesAsync()).Where(s => s.Key.Contains(Labels, StringComparison.Ordinal)).ToDictionary();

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
    public async Task A_started_slot_shows_its_lag_and_is_no_attempt_before_it_has_ended() =>
        (await ChangesAsync(new ProbeEvent.Started(ProbeOperation.Put, TimeSpan.FromSeconds(0.25)))).Should().BeEquivalentTo(
            new Dictionary<string, double> { ["etcd_probe_exporter_scheduler_lag_seconds{}"] = 1 });

    [Fact]
    public async Task A_success_is_an_attempt_and_a_duration_and_nothing_else() =>
        (await ChangesAsync(new ProbeEvent.Finished(Result(ProbeOperation.Get, null)))).Should().BeEquivalentTo(
            new Dictionary<string, double>
            {
                [$"etcd_probe_attempts_total{{{Labels},operation=get}}"] = 1,
                [$"etcd_probe_duration_seconds{{{Labels},operation=get}}"] = 1,
            });

    [Fact]
    public async Task A_failure_is_counted_by_its_reason_and_has_no_duration()
    {
        foreach (var reason in EnumLabels.All<FailureReason>())
        {
            (await ChangesAsync(new ProbeEvent.Finished(Result(ProbeOperation.Status, reason)))).Should().BeEquivalentTo(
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
    internal void A_series_is_there_for_what_can_happen(string scheme, string host, FailureReason reason, bool isThere) =>
        Possible.Has(reason, ProbeOperation.Get, new EndpointAddress(scheme, host, 2379)).Should().Be(isThere);

    [Fact]
    public async Task A_skipped_slot_is_counted_by_its_reason_and_is_no_attempt()
    {
        foreach (var reason in EnumLabels.All<SkipReason>())
        {
            (await ChangesAsync(new ProbeEvent.Skipped(ProbeOperation.GetLocal, reason))).Should().BeEquivalentTo(
                new Dictionary<string, double>
                {
                    [$"etcd_probe_skipped_total{{{Labels},operation=get_local,reason={reason.Label()}}}"] = 1,
                });
        }
    }

    [Fact]
    public async Task Only_phases_that_happened_are_seen()
    {
        var attempt = new ConnectAttempt(null, TimeSpan.FromSeconds(1), null, ConnectPhase.Tls, null);

        (await ChangesAsync(new ProbeEvent.Connected(attempt))).Should().BeEquivalentTo(
            new Dictionary<string, double> { [$"etcd_probe_connect_duration_seconds{{{Labels},phase=connect}}"] = 1 });
    }

    [Fact]
    public async Task A_due_event_is_an_attempt_of_the_watch_its_delivery_a_latency_and_its_loss_a_failure()
    {
        (await ChangesAsync(new ProbeEvent.Finished(Result(ProbeOperation.Watch, null)))).Should().BeEquivalentTo(
            new Dictionary<string, double>
            {
                [$"etcd_probe_attempts_total{{{Labels},operation=watch}}"] = 1,
                [$"etcd_probe_watch_delivery_seconds{{{Labels}}}"] = 1,
            });
        (await ChangesAsync(new ProbeEvent.Finished(Result(ProbeOperation.Watch, FailureReason.Timeout)))).Should().BeEquivalentTo(
            new Dictionary<string, double>
            {
                [$"etcd_probe_attempts_total{{{Labels},operation=watch}}"] = 1,
                [$"etcd_probe_failures_total{{{Labels},operation=watch,reason=timeout}}"] = 1,
            });
        (await ChangesAsync(new ProbeEvent.Skipped(ProbeOperation.Watch, SkipReason.Paused))).Should().BeEquivalentTo(
            new Dictionary<string, double> { [$"etcd_probe_skipped_total{{{Labels},operation=watch,reason=paused}}"] = 1 });
    }

    [Fact]
    public async Task A_term_that_rose_is_counted_where_it_was_seen_as_long_as_the_endpoint_is_probed()
    {
        var rose = new RoundNews(LeadershipChanges.None with { TermRoseOn = ["m1:2379"] }, []);
        _instruments.Happened(Endpoints[1], new ProbeEvent.Opened(EndpointProber.OperationsOf(new()), Endpoints[1]));

        Report(rose);
        (await TermChangesAsync()).Should().BeEquivalentTo(new Dictionary<string, double> { ["m1"] = 1, ["m2"] = 0 });

        _instruments.Happened(Endpoints[0], new ProbeEvent.Closed());
        Report(rose);
        (await TermChangesAsync()).Should().BeEquivalentTo(new Dictionary<string, double> { ["m2"] = 0 });

        async Task<Dictionary<string, double>> TermChangesAsync() => (await SeriesAsync())
            .Where(s => s.Key.StartsWith("etcd_probe_member_term_changes_total", StringComparison.Ordinal))
            .ToDictionary(s => s.Key.Split("etcd_endpoint=")[1].Split(':')[0], s => s.Value);
    }

    [Fact]
    public async Task What_rounds_find_moves_its_counter_and_adds_up()
    {
        var violation = new Violation(ViolationKind.LostWrite, "gone");
        Report(new RoundNews(new LeadershipChanges(true, true, TimeSpan.FromSeconds(2), []), [violation, violation]));
        Report(new RoundNews(LeadershipChanges.None, [new Violation(ViolationKind.HashMismatch, "different data")]));

        var series = await SeriesAsync();

        series["etcd_probe_cluster_leader_changes_total{etcd_cluster=prod}"].Should().Be(1);
        series["etcd_probe_cluster_term_changes_total{etcd_cluster=prod}"].Should().Be(1);
        series["etcd_probe_cluster_leaderless_seconds_total{etcd_cluster=prod}"].Should().Be(2);
        series["etcd_probe_consistency_violations_total{etcd_cluster=prod,kind=lost_write}"].Should().Be(2);
        series["etcd_probe_consistency_violations_total{etcd_cluster=prod,kind=hash_mismatch}"].Should().Be(1);
        series["etcd_probe_consistency_violations_total{etcd_cluster=prod,kind=revision_regression}"].Should().Be(0);
    }

    [Fact]
    public async Task Where_nobody_is_a_member_nothing_is_said_of_a_cluster()
    {
        var report = Reported.Cluster([Reported.Endpoint(1, null) with { Kind = EndpointKind.Proxy }]);

        _instruments.Show(report);

        var series = (await SeriesAsync()).Keys;
        series.Should().NotContainMatch("etcd_probe_cluster_*leader*{*").And.NotContainMatch("etcd_probe_*term*{*")
            .And.NotContainMatch("etcd_probe_cluster_split_brain{*").And.NotContainMatch("etcd_probe_consistency_violations_total{*")
            .And.NotContainMatch("etcd_probe_cluster_member*{*").And.Contain("etcd_probe_cluster_writable{etcd_cluster=prod}");
    }

    [Fact]
    public async Task A_round_that_cannot_be_shown_fails_scrapes_until_one_can()
    {
        _instruments.Show(null!);
        _metrics.Invoking(m => m.Refresh()).Should().Throw<InvalidOperationException>().WithInnerException<NullReferenceException>();

        Report(RoundNews.None);

        _metrics.Refresh();
        (await SeriesAsync()).Should().Contain($"etcd_probe_in_flight_seconds{{{Labels},operation=put}}", 0);
    }

    [Fact]
    public async Task Nothing_is_left_when_the_endpoint_goes()
    {
        Report(RoundNews.None);
        _metrics.Refresh();

        _instruments.Happened(Endpoints[0], new ProbeEvent.Closed());
        _instruments.Happened(Endpoints[0], new ProbeEvent.Finished(Result(ProbeOperation.Get, null)));

        (await SeriesAsync()).Keys.Should().NotContain(k => k.Contains(Labels, StringComparison.Ordinal)).And.NotBeEmpty();
    }

    [Fact]
    public void Histograms_have_the_published_edges() =>
        EndpointMetrics.DurationBounds.Should().Contain([0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5]);

    private static ProbeResult Result(ProbeOperation operation, FailureReason? failure) => new()
    {
        Operation = operation,
        EndedAt = DateTimeOffset.UnixEpoch,
        Duration = TimeSpan.FromMilliseconds(3),
        Failure = failure,
        Detail = "",
    };

    private void Report(RoundNews news) => _instruments.Show(Reported.HungLeader() with { News = news });

    /// <summary>Reports an event and returns the change in each affected series. A histogram is represented by its count.</summary>
    private async Task<Dictionary<string, double>> ChangesAsync(ProbeEvent happened)
    {
        var before = await SeriesAsync();
        _instruments.Happened(Endpoints[0], happened);
        return (await SeriesAsync()).Where(s => s.Value != before.GetValueOrDefault(s.Key))
            .ToDictionary(s => s.Key, s => s.Value - before.GetValueOrDefault(s.Key));
    }

    private Task<Dictionary<string, double>> SeriesAsync()
    {
        _instruments.Refresh();
        return _metrics.Registry.SeriesAsync();
    }
}
