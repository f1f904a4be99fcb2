using System.Runtime.CompilerServices;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Common;

namespace EtcdProbeExporter.Tests.Probes;

public sealed class ProbeTests : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly ManualTime _time = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly InternalErrors _errors = TestParts.Errors();
    private readonly List<ProbeEvent> _events = [];
    private TaskCompletionSource<ProbeResult> _answer = new();
    private SkipReason? _refusal;
    private bool _isDue = true;

    private IEnumerable<ProbeResult> News => _events.OfType<ProbeEvent.Finished>().Where(e => e.IsNews).Select(e => e.Result);

    [Fact]
    public async Task Latency_is_the_requests_own_whatever_came_before_it()
    {
        var probe = Start();
        await SlotAsync();
        await Condition.EventuallyAsync(() => _events.OfType<ProbeEvent.Started>().Any(), "the attempt starts");
        _time.Advance(TimeSpan.FromMilliseconds(300)); // Simulates work before the request, such as authentication.
        var sent = _time.Now();
        _time.Advance(TimeSpan.FromMilliseconds(20));

        _answer.SetResult(new ProbeResult { Sent = sent, Duration = _time.Now() - sent });

        await Condition.EventuallyAsync(() => _events.OfType<ProbeEvent.Finished>().Any(), "the attempt completes");
        probe.State.Snapshot().Last!.Value.Duration.Should().Be(TimeSpan.FromMilliseconds(20));
    }

    [Fact]
    public async Task Lag_is_reported_apart_from_the_latency()
    {
        var due = _time.Now() - TimeSpan.FromMilliseconds(70);
        _answer.SetResult(new ProbeResult());

        await Operation().ProbeAsync(new Slot(0, due), CancellationToken.None);

        _events.OfType<ProbeEvent.Started>().Single().Lag.Should().Be(TimeSpan.FromMilliseconds(70));
        _events.OfType<ProbeEvent.Finished>().Single().Result.Duration.Should().Be(TimeSpan.Zero);
    }

    [Fact]
    public async Task The_fastest_of_the_probes_that_succeeded_is_known()
    {
        var probe = Operation();
        probe.State.Fastest.Should().Be(TimeSpan.Zero);
        foreach (var (milliseconds, failure) in new[] { (30, null), (20, (FailureReason?)null), (1, FailureReason.Timeout), (40, null) })
        {
            _answer = new TaskCompletionSource<ProbeResult>();
            var sent = _time.Now();
            _time.Advance(TimeSpan.FromMilliseconds(milliseconds));
            _answer.SetResult(new ProbeResult { Failure = failure, Sent = sent, Duration = _time.Now() - sent });
            await probe.ProbeNowAsync(0, CancellationToken.None);
        }

        probe.State.Fastest.Should().Be(TimeSpan.FromMilliseconds(20));
    }

    [Fact]
    public async Task The_age_of_a_running_probe_counts_from_its_start()
    {
        var probe = Start();
        await SlotAsync();
        await Condition.EventuallyAsync(() => _events.OfType<ProbeEvent.Started>().Any(), "the attempt starts");
        _time.Advance(TimeSpan.FromMilliseconds(400));

        probe.State.Snapshot().InFlight.Should().BeCloseTo(TimeSpan.FromMilliseconds(400), TimeSpan.FromMilliseconds(2));
        _answer.SetResult(new ProbeResult());

        await Condition.EventuallyAsync(() => _events.OfType<ProbeEvent.Finished>().Any(), "the attempt completes");
        var result = _events.OfType<ProbeEvent.Finished>().Single().Result;
        result.Duration.Should()
            .BeCloseTo(TimeSpan.FromMilliseconds(400), TimeSpan.FromMilliseconds(2), "the half second of lag is excluded");
        probe.State.Snapshot().Should()
            .Match<OperationSnapshot>(s => s.InFlight == TimeSpan.Zero && s.Last == result && s.LastSuccessAt == result.EndedAt);
        News.Should().BeEmpty("an initial success is not an outcome change");
    }

    [Fact]
    public async Task A_verdict_is_news_when_it_changes_and_only_then()
    {
        Start();
        FailureReason?[] outcomes = [FailureReason.Timeout, FailureReason.Timeout, FailureReason.Connect, null, null];
        for (var i = 0; i < outcomes.Length; i++)
        {
            _answer = new TaskCompletionSource<ProbeResult>();
            _answer.SetResult(new ProbeResult { Failure = outcomes[i] });
            await SlotAsync();
            await Condition.EventuallyAsync(() => _events.OfType<ProbeEvent.Finished>().Count() > i, $"attempt {i} completes");
        }

        News.Select(c => c.Failure).Should().Equal(FailureReason.Timeout, FailureReason.Connect, null);
    }

    [Fact]
    public async Task A_refused_slot_is_told_as_skipped_and_one_that_is_not_due_not_at_all()
    {
        _refusal = SkipReason.Alarm;
        Start();
        await SlotAsync();
        await Condition.EventuallyAsync(() => _events.Count == 1, "the tick is skipped");

        _isDue = false;
        await SlotAsync();
        await Condition.EventuallyAsync(() => _time.Waiting > 0, "the scheduler is waiting for the next tick");

        _events.Should().Equal(new ProbeEvent.Skipped(ProbeOperation.Put, SkipReason.Alarm));
    }

    /// <summary>For example, a promoted learner is healthy before its first put.</summary>
    [Fact]
    public async Task An_operation_that_is_not_due_is_not_waited_for()
    {
        var probe = Operation();
        probe.State.Snapshot().SlotDone.Should().BeFalse();
        _isDue = false;

        await probe.ProbeNowAsync(0, CancellationToken.None);

        probe.State.Snapshot().SlotDone.Should().BeTrue();
    }

    [Theory]
    [InlineData(null, 3000, 3000, false)]
    [InlineData(FailureReason.Timeout, 3000, 3000, false)]
    [InlineData(FailureReason.Connect, 3000, 3000, false)]
    [InlineData(FailureReason.Timeout, 200, 3000, true)]
    [InlineData(FailureReason.Timeout, 900, 3000, true)]
    [InlineData(FailureReason.Timeout, 1100, 3000, false)]
    [InlineData(FailureReason.Timeout, 450, 500, false)]
    [InlineData(null, 100, 100, true)]
    internal async Task A_probe_that_was_under_way_while_we_stood_still_is_skipped(
        FailureReason? failure, int paused, int took, bool counts)
    {
        var pauses = Pauses.Of(_time);
        pauses.Beat();
        var probing = Operation().ProbeAsync(new Slot(0, _time.Now()), CancellationToken.None);
        _time.Advance(TimeSpan.FromMilliseconds(paused));
        if (paused < took)
        {
            pauses.Beat();
            for (var left = took - paused; left > 0; left -= 25)
            {
                _time.Advance(TimeSpan.FromMilliseconds(25));
                pauses.Beat();
            }
        }

        _answer.SetResult(new ProbeResult { Failure = failure });
        await probing;

        _events.OfType<ProbeEvent.Finished>().Any().Should().Be(counts);
        _events.Contains(new ProbeEvent.Skipped(ProbeOperation.Put, SkipReason.Paused)).Should().Be(!counts);
        News.Count().Should().Be(counts && failure is not null ? 1 : 0);
    }

    [Fact]
    public async Task A_probe_that_we_gave_up_ourselves_is_no_result()
    {
        var probe = Start();
        await SlotAsync();
        await Condition.EventuallyAsync(() => _events.OfType<ProbeEvent.Started>().Any(), "the attempt starts");

        await _stop.CancelAsync();
        _answer.SetCanceled(_stop.Token);

        await Condition.EventuallyAsync(() => probe.State.Snapshot().InFlight == TimeSpan.Zero, "the attempt is abandoned");
        probe.State.Snapshot().Last.Should().BeNull();
        _events.OfType<ProbeEvent.Finished>().Should().BeEmpty();
    }

    [Fact]
    public async Task An_unforeseen_exception_is_the_failure_of_its_slot_and_the_next_slot_starts()
    {
        var probe = Start();
        _answer.SetException(new InvalidOperationException("bug"));
        await SlotAsync();
        await Condition.EventuallyAsync(() => _events.OfType<ProbeEvent.Finished>().Any(), "the attempt fails");
        probe.State.Snapshot().Last!.Value.Failure.Should().Be(FailureReason.Internal);
        _errors.Count(ExporterPart.Probe).Should().Be(1);

        _answer = new TaskCompletionSource<ProbeResult>();
        _answer.SetResult(new ProbeResult());
        await SlotAsync();
        await Condition.EventuallyAsync(() => _events.OfType<ProbeEvent.Finished>().Count() == 2, "the next attempt completes");
        probe.State.Snapshot().Last!.Value.Succeeded.Should().BeTrue();
    }

    [Fact]
    public async Task Slots_are_remembered_with_what_became_of_them_but_for_those_that_say_nothing_of_etcd()
    {
        var probe = Start();
        await SlotAsync();
        await Condition.EventuallyAsync(() => _events.OfType<ProbeEvent.Started>().Any(), "the attempt starts");
        await SlotAsync();
        await Condition.EventuallyAsync(() => _events.OfType<ProbeEvent.Skipped>().Any(), "the next tick is skipped");
        _answer.SetResult(ProbeResult.Failed(FailureReason.Timeout, ""));
        await Condition.EventuallyAsync(() => _events.OfType<ProbeEvent.Finished>().Any(), "the attempt times out");
        _refusal = SkipReason.Alarm;
        await SlotAsync();
        await Condition.EventuallyAsync(() => _events.OfType<ProbeEvent.Skipped>().Count() == 2, "the alarm skips a tick");

        probe.State.Snapshot().Slots.Select(s => s.End).Should().Equal(SlotEnd.Skipped, SlotEnd.TimedOut);
        _refusal = null;
        _answer = new TaskCompletionSource<ProbeResult>();
        _answer.SetResult(new ProbeResult());
        for (var i = 1; i <= 11; i++)
        {
            await SlotAsync();
            await Condition.EventuallyAsync(() => _events.OfType<ProbeEvent.Finished>().Count() == i + 1, "the next attempt completes");
        }

        probe.State.Snapshot().Slots.Should().HaveCount(10).And.OnlyContain(s => s.End == SlotEnd.Succeeded);
    }

    [Fact]
    public async Task The_last_sixty_are_remembered_in_order_and_without_their_answers()
    {
        var probe = Operation();
        for (var i = 1; i <= 150; i++)
        {
            _answer = new TaskCompletionSource<ProbeResult>();
            _answer.SetResult(new ProbeResult
            {
                Failure = i % 3 == 0 ? FailureReason.Timeout : null,
                Sent = _time.Now(),
                Duration = TimeSpan.FromMilliseconds(i),
                Answer = new ResponseFacts(1, 2, i, 4),
            });
            await probe.ProbeNowAsync(i, CancellationToken.None);

            var recent = probe.State.Recent();
            recent.Select(p => p.Duration.TotalMilliseconds).Should().Equal(
                Enumerable.Range(Math.Max(1, i - 59), Math.Min(i, 60)).Select(n => (double)n));
            recent.Should().OnlyContain(p => p.Answer == null);
            probe.State.Last!.Value.Answer!.Revision.Should().Be(i);
        }

        probe.State.Fastest.Should().Be(TimeSpan.FromMilliseconds(91));
    }

    /// <summary>An exporter with 1,000 endpoints retains hundreds of thousands of results.</summary>
    [Fact]
    public void A_result_is_small() => Unsafe.SizeOf<ProbeResult>().Should().BeLessThanOrEqualTo(56);

    public void Dispose() => _stop.Dispose();

    private Probe Start()
    {
        var probe = Operation();
        _ = probe.RunAsync(_stop.Token);
        return probe;
    }

    private Probe Operation() => new(
        new OperationState(ProbeOperation.Put, _events.Add, _time), new SlotPace(Interval, 0.5), TestParts.Part(_errors), _time)
    {
        IsDue = () => _isDue,
        Refusal = _ => _refusal,
        Call = (_, _) => _answer.Task,
    };

    /// <summary>Advances the clock to half a second after the next tick.</summary>
    private async Task SlotAsync()
    {
        await Condition.EventuallyAsync(() => _time.Waiting > 0, "the scheduler is waiting for a tick");
        _time.WakeLate(Interval);
    }
}
