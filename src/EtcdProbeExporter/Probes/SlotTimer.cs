using System.Diagnostics.CodeAnalysis;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Starts one probe per slot, never two at once: a slot whose predecessor still runs is reported as skipped at the moment it was due, so
/// that a hang shows while it lasts, and one that we are a whole interval late for is not made up for.
/// </summary>
/// <param name="part">Gets what a slot throws; the next slot starts as if nothing had happened.</param>
/// <param name="skipped">Gets each slot that found its predecessor running, passed while the process stood still, or is given up.</param>
[SuppressMessage("Design", "CA1001", Justification = "The timer is disposed of where it ends, and a source without one holds nothing.")]
internal sealed class SlotTimer(
    SupervisedPart part, Func<Slot, CancellationToken, Task> probe, Action<Slot, SkipReason> skipped, TimeProvider time)
{
    private const int MostGivenUpInARow = 7;

    /// <summary>A call waits for a thread several times, and each time as long as its slot did.</summary>
    private static readonly TimeSpan TooLate = TimeSpan.FromMilliseconds(50);

    private readonly Pauses _pauses = Pauses.Of(time);
    private readonly Lock _lock = new();
    private SlotSchedule _schedule;
    private ITimer? _timer;
    private long _next; // the number of the first slot that has not come
    private int _givenUp; // how many slots before it were, one after the other
    private bool _hasEnded;
    private volatile CancellationTokenSource? _stop; // of the probe that runs; null: none does
    private volatile Task? _running;

    /// <summary>A loop of what is no probe: slots that are not used are not counted.</summary>
    public static void AddTo(LoopGroup loops, SupervisedPart part, SlotPace pace, Func<CancellationToken, Task> body, TimeProvider time) =>
        loops.Add(part, stopping => new SlotTimer(part, (_, token) => body(token), static (_, _) => { }, time)
            .RunAsync(SlotSchedule.Create(time, pace.Interval, pace.Phase), stopping));

    /// <summary>Runs until cancelled; ends when the last probe has ended. To be called once.</summary>
    public async Task RunAsync(SlotSchedule schedule, CancellationToken cancellationToken)
    {
        // Each slot is a call of the timer, and no step of a method that waits for it: that is noted in objects as old as the timer, and
        // looking through old objects that were changed is what the garbage collector takes longest for.
        _schedule = schedule;
        _timer = time.CreateTimer(static slots => ((SlotTimer)slots!).Ring(), this, Timeout.InfiniteTimeSpan, schedule.Interval);
        Ring();
        await Task.Delay(Timeout.InfiniteTimeSpan, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (_lock)
        {
            _hasEnded = true;
            _timer.Dispose();
        }

        await (_stop?.CancelAsync() ?? Task.CompletedTask);
        await (_running ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private void Ring() => part.Run(() =>
    {
        lock (_lock)
        {
            while (!_hasEnded)
            {
                var due = _schedule.At(_next);
                if (due - time.Now() is { Ticks: > 0 } left)
                {
                    _timer!.Change(left, _schedule.Interval);
                    return;
                }

                Use(new Slot(_next++, due));
            }
        }
    });

    private void Use(Slot slot)
    {
        var now = time.Now();
        var missed = _schedule.At(_next) <= now || GivesUp(now - slot.Due);
        _givenUp = missed ? _givenUp + 1 : 0;
        if (missed || _stop is not null)
        {
            Skip(slot, missed ? SkipReason.Paused : SkipReason.InFlight);
            return;
        }

        // Not the token of all slots: whoever waits for one is noted in it, and what notes that in an old one costs the collector more than
        // a new one.
        var stop = new CancellationTokenSource();
        _stop = stop;
        _running = ProbeAsync(slot, stop.Token);
    }

    /// <summary>
    /// If an exporter that has more to do than it manages used all slots, every answer would wait in it until it looks like a timeout of
    /// etcd, and what follows from that would be more work still.
    /// </summary>
    private bool GivesUp(TimeSpan late) => late > TooLate && _givenUp < MostGivenUpInARow && _pauses.IsBacklogged;

    // A method of its own: its closure would be made for every slot otherwise.
    private void Skip(Slot slot, SkipReason reason) => part.Run(() => skipped(slot, reason));

    private async Task ProbeAsync(Slot slot, CancellationToken cancellationToken)
    {
        try
        {
            await probe(slot, cancellationToken);
        }
        catch (Exception e) when (e is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            part.Failed(e);
        }

        // Both would be kept until the next slot, and what lives for an interval is what costs the collector most.
        (_running, _stop) = (null, null);
    }
}
