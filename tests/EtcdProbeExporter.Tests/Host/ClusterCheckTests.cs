using System.Collections.Concurrent;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Host;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Tests.Host;

/// <summary>Tests which members a one-off check queries, and which it queries again.</summary>
public sealed class ClusterCheckTests : IAsyncLifetime, IDisposable
{
    private readonly ManualTime _time = new();
    private readonly RecordingLoggerFactory _logger = new();
    private readonly RecordingObserver _observer = new();
    private AnsweringMember _first = null!;
    private AnsweringMember _second = null!;

    public async Task InitializeAsync()
    {
        (_first, _second) = (await AnsweringMember.StartAsync(1), await AnsweringMember.StartAsync(2));
        _second.Leader = 1;
        _first.Names = _second.Names = [_first, _second];
    }

    public void Dispose() => _logger.Dispose();

    [Fact]
    public async Task A_member_that_the_list_names_is_checked_as_well_if_that_is_configured()
    {
        using var monitor = Monitor(discover: true, _first);

        var (report, ended) = await CheckAsync(monitor);

        ended.Should().Equal(_first.Address, _second.Address);
        report.Endpoints.Select(e => (e.Probes.Address, e.Probes.Source, e.State)).Should().Equal(
            (_first.Address, EndpointSource.Configured, EndpointState.Healthy), (
                _second.Address, EndpointSource.Discovered, EndpointState.Healthy));
        _second.Asked("Put").Should().BePositive();
        Lines("endpoint=").Should()
            .Equal($"level=info msg=\"endpoint discovered\" logger=Discovery endpoint={_second.Address.Label} cluster=c");
        Lines("leader=").Should().Equal("level=info msg=\"leader changed\" logger=Health leader=m1 member_id=1 cluster=c term=7");
    }

    [Fact]
    public async Task Probing_health_and_discovery_log_under_their_own_categories()
    {
        _first.PutRefusal = "put is not supported";
        using var monitor = Monitor(discover: true, _first);

        await CheckAsync(monitor);

        _logger.Entries.Select(fields => $"{fields["logger"]}: {fields["msg"]}").Should().Contain(
            ["Probing: operation not supported by the server", "Health: leader changed", "Discovery: endpoint discovered"]);
    }

    [Fact]
    public async Task Otherwise_only_those_that_are_configured_are_asked()
    {
        using var monitor = Monitor(discover: false, _first);

        var (report, ended) = await CheckAsync(monitor);

        ended.Should().Equal(_first.Address);
        report.Endpoints.Should().ContainSingle();
        _second.Requests.Should().BeEmpty();
    }

    [Fact]
    public async Task An_endpoint_has_one_connection_for_all_that_is_asked_and_one_that_shows_whether_another_member_is_behind_it()
    {
        using var monitor = Monitor(discover: false, _first);

        await CheckAsync(monitor);

        var connections = _first.Requests.GroupBy(r => r.Connection, r => r.Method).OrderBy(c => c.Count()).ToList();
        connections.Should().HaveCount(2);
        connections[0].Should().Equal("Range");
    }

    [Fact]
    public async Task A_discovered_member_that_the_list_names_no_more_is_dropped_with_its_series()
    {
        using var monitor = Monitor(discover: true, _first);
        await CheckAsync(monitor);
        _first.Names = [_first];
        _second.Names = [_first];

        for (var round = 0; round <= Discovery.RoundsUntilGone; round++)
        {
            await CheckAsync(monitor);
        }

        monitor.Newest.Endpoints.Select(e => e.Probes.Address).Should().Equal(_first.Address);
        _observer.EndpointsClosed.Should().Equal(_second.Address);
        Lines("no longer in the member list").Should().ContainSingle();
    }

    [Fact]
    public async Task Near_the_quota_nothing_is_written_and_the_round_is_done_all_the_same()
    {
        _first.Quota = 1001;
        using var monitor = Monitor(discover: false, _first);

        var (report, _) = await CheckAsync(monitor);

        _first.Asked("Put").Should().Be(0);
        report.Probes.Endpoints.Single().Operation(ProbeOperation.Put)!.Last.Should().BeNull();
        monitor.RoundDone.Should().BeTrue("a put that the quota guard skips counts as a completed tick");
    }

    /// <summary>kine returns this error before 0.14.4.</summary>
    [Fact]
    public async Task A_server_that_has_no_put_is_judged_by_the_rest_and_nothing_is_said_of_writes()
    {
        _first.PutRefusal = "put is not supported";
        using var monitor = Monitor(discover: false, _first);

        await CheckAsync(monitor);
        var (report, _) = await CheckAsync(monitor);

        report.Endpoints.Single().State.Should().Be(EndpointState.Healthy);
        report.Probes.Writable.Should().BeNull();
        report.Probes.Operations.Concat(report.Probes.Endpoints.Single().Operations).Select(o => o.Operation).Should()
            .NotContain(ProbeOperation.Put);
        monitor.RoundDone.Should().BeTrue();
        _observer.Events.Select(e => e.Happened).OfType<ProbeEvent.Finished>().Should().OnlyContain(f => f.Result.Succeeded);
        Lines("does not support put").Should().ContainSingle();
        Diagnosis.Of(report).Findings.Where(f => f.Level != Severity.Info).Should().BeEmpty();
        Diagnosis.Of(report).Findings.Select(f => f.Text).Should()
            .ContainMatch("* does not support put (\"put is not supported\"). *");
    }

    [Fact]
    public async Task Where_one_has_no_put_the_cluster_is_written_to_through_the_others()
    {
        _first.PutRefusal = "put is not supported";
        using var monitor = Monitor(discover: false, _first, _second);

        await CheckAsync(monitor);
        var (report, _) = await CheckAsync(monitor);

        report.Probes.Writable.Should().BeTrue();
        report.Probes.Operations.Should().OnlyContain(o => o.Last!.Value.Succeeded);
    }

    /// <summary>An election is transient and worth a retry, but a partitioned member stays without a leader.</summary>
    [Fact]
    public async Task Who_withholds_its_status_and_sees_no_leader_is_asked_for_it_once()
    {
        (_first.WithholdsStatus, _first.Leader) = (true, 0);
        using var monitor = Monitor(discover: false, _first);

        var (report, _) = await CheckAsync(monitor);

        report.Endpoints.Single().State.Should().Be(EndpointState.NoLeader);
        _observer.Events.Select(e => e.Happened).OfType<ProbeEvent.Finished>().Count(f => f.Result.Operation == ProbeOperation.Status)
            .Should().Be(1);
    }

    [Fact]
    public async Task A_round_that_was_done_stays_done_when_a_member_is_discovered()
    {
        using var answer = new ManualResetEventSlim();
        using var stop = new CancellationTokenSource();
        using var monitor = Monitor(discover: true, _first);
        _first.Names = [_first];
        var running = monitor.RunAsync(stop.Token);
        await PassUntilAsync(() => monitor.RoundDone, "the first round is done");

        _second.Holds = answer;
        _first.Names = [_first, _second];
        await PassUntilAsync(() => !monitor.Newest.Probes.RoundDone, "the new member is discovered but not yet probed");

        monitor.RoundDone.Should().BeTrue();
        answer.Set();
        await stop.CancelAsync();
        await Condition.EventuallyAsync(() => running.IsCompleted, "the monitor stops");

        Task PassUntilAsync(Func<bool> reached, string what) => Condition.EventuallyAsync(
            () =>
            {
                _time.Advance(TimeSpan.FromMilliseconds(50));
                return reached();
            },
            what);
    }

    [Fact]
    public async Task While_two_claim_to_lead_both_are_asked_again_up_to_four_times()
    {
        using var calm = Monitor(discover: false, _first, _second);
        await CheckAsync(calm);
        var before = (First: _first.Asked("Status"), Second: _second.Asked("Status"));

        (_second.Leader, _second.Term) = (2, 8);
        using var strange = Monitor(discover: false, _first, _second);
        var (report, _) = await CheckAsync(strange);

        // Puts also request the status to verify the connection, either once each or once for both. The counts of the two checks can differ
        // by that much without any recheck.
        (_first.Asked("Status") - (2 * before.First)).Should().BeInRange(0, 5);
        (_second.Asked("Status") - (2 * before.Second)).Should().BeInRange(0, 5);
        (_first.Asked("Status") + _second.Asked("Status")).Should().BeGreaterThan(2 * (before.First + before.Second));
        report.SplitBrain.State.Should().Be(SplitBrainState.StaleLeader);
    }

    [Fact]
    public async Task They_are_asked_no_more_when_the_second_look_shows_that_it_is_over()
    {
        using var calm = Monitor(discover: false, _first, _second);
        await CheckAsync(calm);
        var before = _first.Asked("Status");

        (_second.Leader, _second.Term) = (2, 8);
        _first.Later = ((2 * before) + 1, 2, 8);
        using var strange = Monitor(discover: false, _first, _second);
        var (report, _) = await CheckAsync(strange);

        _first.Asked("Status").Should().BeInRange((2 * before) + 1, (2 * before) + 2); // Puts also request the status.
        (report.SplitBrain.State, report.View.Leader!.MemberId).Should().Be((SplitBrainState.None, 2));
    }

    [Fact]
    public async Task A_term_that_rose_is_told_for_each_endpoint_whose_member_shows_it()
    {
        using var monitor = Monitor(discover: false, _first, _second);
        await CheckAsync(monitor);
        _observer.Rounds.Should().OnlyContain(r => r.News.Leadership.TermRoseOn.Count == 0);
        (_first.Leader, _first.Term, _second.Leader, _second.Term) = (2, 8, 2, 8);

        await CheckAsync(monitor);

        _observer.Rounds.SelectMany(r => r.News.Leadership.TermRoseOn).Should()
            .BeEquivalentTo(_first.Address.Label, _second.Address.Label);
    }

    public async Task DisposeAsync()
    {
        await _first.DisposeAsync();
        await _second.DisposeAsync();
    }

    private ClusterMonitor Monitor(bool discover, params AnsweringMember[] configured)
    {
        var cluster = new ClusterConfiguration
        {
            Name = "c",
            Endpoints = [.. configured.Select(m => m.Address)],
            Discover = discover,
            Probe = new ProbeConfiguration { Timeout = TimeSpan.FromMinutes(5) },
        };
        var context = TestParts.Context(cluster, _time, _logger);
        return new ClusterMonitor(context, _observer.Complete, _observer.Happened);
    }

    private async Task<(Round Report, IReadOnlyList<EndpointAddress> Ended)> CheckAsync(ClusterMonitor monitor)
    {
        var ended = new ConcurrentQueue<EndpointAddress>();
        var checking = monitor.CheckAsync(ended.Enqueue, CancellationToken.None);
        await Condition.EventuallyAsync(
            () =>
            {
                // Freeze the clock while a probe is in flight. Otherwise, the check could stop waiting for the status and send different
                // requests.
                if (Events<ProbeEvent.Started>() == Events<ProbeEvent.Finished>())
                {
                    _time.Advance(TimeSpan.FromMilliseconds(10));
                }

                return checking.IsCompleted;
            },
            "the check ends");
        return (await checking, [.. ended]);
    }

    private int Events<T>() => _observer.Events.Count(e => e.Happened is T);

    private IEnumerable<string> Lines(string with) => _logger.Lines.Where(m => m.Contains(with, StringComparison.Ordinal));
}
