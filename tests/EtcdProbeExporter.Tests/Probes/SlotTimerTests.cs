using EtcdProbeExporter.Common;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Common;

namespace EtcdProbeExporter.Tests.Probes;

public sealed class SlotTimerTests : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly ManualTime _time = new();
    private readonly InternalErrors _errors = TestParts.Errors();
    private readonly CancellationTokenSource _stop = new();

    [Fact]
    public async Task A_probe_starts_in_every_slot_and_is_told_when_it_was_due()
    {
        var started = new List<Slot>();
        var schedule = SlotSchedule.Create(_time, Interval, 0.5);
        var loop = new SlotTimer(TestParts.Part(_errors), Probe, (_, _) => { }, _time).RunAsync(schedule, _stop.Token);

        for (var i = 1; i <= 3; i++)
        {
            await NextSlotAsync();
            await Condition.EventuallyAsync(() => started.Count >= i, $"tick {i} started");
        }

        started.Should().Equal(new Slot(0, schedule.At(0)), new Slot(1, schedule.At(1)), new Slot(2, schedule.At(2)));
        await StopAsync(loop);

        Task Probe(Slot slot, CancellationToken cancellationToken)
        {
            started.Add(slot);
            return Task.CompletedTask;
        }
    }

    [Fact]
    public async Task A_slot_is_reported_as_skipped_while_its_predecessor_runs_and_the_next_keeps_its_time()
    {
        var hang = new TaskCompletionSource();
        var started = new List<long>();
        var skipped = new List<long>();
        var slots = new SlotTimer(TestParts.Part(_errors), Probe, (s, _) => skipped.Add(s.Number), _time);
        var schedule = SlotSchedule.Create(_time, Interval, 0.5);

        // Run outside the test's synchronization context, so that SetResult completes the hung attempt synchronously.
        var loop = Task.Run(() => slots.RunAsync(schedule, _stop.Token));

        await NextSlotAsync();
        await Condition.EventuallyAsync(() => started.Count == 1, "tick 0 started");
        for (var i = 1; i <= 2; i++)
        {
            await NextSlotAsync();
            await Condition.EventuallyAsync(() => skipped.Count == i, $"tick {i} is skipped when it is due");
        }

        hang.SetResult();
        await NextSlotAsync();
        await Condition.EventuallyAsync(() => started.Count == 2, "tick 3 started");

        started.Should().Equal(0, 3);
        skipped.Should().Equal(1, 2);
        await StopAsync(loop);

        Task Probe(Slot slot, CancellationToken cancellationToken)
        {
            started.Add(slot.Number);
            return slot.Number == 0 ? hang.Task : Task.CompletedTask;
        }
    }

    [Fact]
    public async Task Slots_that_passed_while_the_process_stood_still_are_not_made_up_for()
    {
        var started = new List<long>();
        var skipped = new List<(long, SkipReason)>();
        var schedule = new SlotSchedule(_time.Now() - (Interval * 3.5), Interval);

        var loop = new SlotTimer(TestParts.Part(_errors), Probe, (s, reason) => skipped.Add((s.Number, reason)), _time)
            .RunAsync(schedule, _stop.Token);
        await Condition.EventuallyAsync(() => _time.Waiting > 0, "the scheduler is waiting for a tick");

        skipped.Should().Equal((0, SkipReason.Paused), (1, SkipReason.Paused), (2, SkipReason.Paused));
        started.Should().Equal(3);
        await StopAsync(loop);

        Task Probe(Slot slot, CancellationToken cancellationToken)
        {
            started.Add(slot.Number);
            return Task.CompletedTask;
        }
    }

    [Fact]
    public async Task A_defect_in_a_slot_is_reported_and_the_next_slot_starts()
    {
        var loop = new SlotTimer(
            TestParts.Part(_errors),
            (_, _) => Task.FromException(new InvalidOperationException("bug")),
            (_, _) => { },
            _time).RunAsync(SlotSchedule.Create(_time, Interval, 0.5), _stop.Token);

        for (var i = 1; i <= 3; i++)
        {
            await NextSlotAsync();
            await Condition.EventuallyAsync(() => _errors.Count(ExporterPart.Probe) == i, $"tick {i} has failed");
        }

        await StopAsync(loop);
    }

    [Theory]
    [InlineData(51, 301, "-------+-")]
    [InlineData(50, 5000, "+++++++++")]
    [InlineData(400, 300, "+++++++++")]
    public async Task Late_slots_are_given_up_while_there_is_too_much_to_do_but_not_all_of_them(int late, int waiting, string used)
    {
        Pauses.Of(_time).WaitingTasks = () => waiting;
        var seen = "";
        var schedule = SlotSchedule.Create(_time, Interval, 0.5);
        var loop = new SlotTimer(
            TestParts.Part(_errors),
            (_, _) => Task.FromResult(seen += '+'),
            (_, reason) => seen += reason == SkipReason.Paused ? '-' : '?',
            _time).RunAsync(schedule, _stop.Token);

        for (var i = 0; i < used.Length; i++)
        {
            _time.WakeLate(schedule.At(i) + TimeSpan.FromMilliseconds(late) - _time.Now());
            await Condition.EventuallyAsync(() => seen.Length > i, $"tick {i} is handled");
        }

        seen.Should().Be(used);
        await StopAsync(loop);
    }

    [Fact]
    public async Task The_probe_that_runs_is_given_up_when_the_loop_is_stopped()
    {
        var given = new TaskCompletionSource<CancellationToken>(TaskCreationOptions.RunContinuationsAsynchronously);
        var schedule = SlotSchedule.Create(_time, Interval, 0.5);
        var loop = new SlotTimer(TestParts.Part(_errors), Probe, (_, _) => { }, _time).RunAsync(schedule, _stop.Token);
        await NextSlotAsync();
        (await given.Task.WaitAsync(TimeSpan.FromSeconds(10))).IsCancellationRequested.Should().BeFalse();

        await StopAsync(loop);

        (await given.Task).IsCancellationRequested.Should().BeTrue();
        _errors.Count(ExporterPart.Probe).Should().Be(0);

        async Task Probe(Slot slot, CancellationToken cancellationToken)
        {
            given.SetResult(cancellationToken);
            await Task.Delay(Timeout.InfiniteTimeSpan, cancellationToken);
        }
    }

    public void Dispose() => _stop.Dispose();

    private async Task NextSlotAsync()
    {
        await Condition.EventuallyAsync(() => _time.Waiting > 0, "the scheduler is waiting for a tick");
        _time.WakeLate(Interval); // Wakes half an interval after the tick.
    }

    private async Task StopAsync(Task loop)
    {
        await _stop.CancelAsync();
        await loop.WaitAsync(TimeSpan.FromSeconds(10));
    }
}
