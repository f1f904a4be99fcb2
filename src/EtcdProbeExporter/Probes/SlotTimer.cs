using System.Diagnostics.CodeAnalysis;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Starts one attempt per tick of a fixed schedule, and never two at once. If the previous attempt is still in flight, the tick is reported
/// as skipped when it is due, so that a hang is visible while it lasts. A tick that is a full interval late is skipped instead of run late.
/// </summary>
/// <remarks>
/// In production, the ticks come from <see cref="PreciseTimeProvider"/>. With standard .NET timers, one run with 9 endpoints at a 100 ms
/// interval showed 50% higher put latency and four times the lag.
/// </remarks>
/// <param name="part">Receives exceptions from an attempt. They do not affect the next tick.</param>
/// <param name="skipped">Called for each tick that is skipped because of an in-flight attempt, an exporter pause or overload.</param>
[SuppressMessage("Design", "CA1001", Justification = "RunAsync disposes the timer, and the token sources hold no resources.")]
internal sealed class SlotTimer(
    SupervisedPart part, Func<Slot, CancellationToken, Task> probe, Action<Slot, SkipReason> skipped, TimeProvider time)
{
    private const int MostGivenUpInARow = 7;

    /// <summary>
    /// The lag above which a tick is skipped during overload. A call waits for a thread several times, each time about as long as its tick
    /// did.
    /// </summary>
    private static readonly TimeSpan TooLate = TimeSpan.FromMilliseconds(50);

    private readonly Pauses _pauses = Pauses.Of(time);
    private readonly Lock _lock = new();
    private SlotSchedule _schedule;
    private ITimer? _timer;
    private long _next; // The number of the next tick.
    private int _givenUp; // The number of consecutive ticks skipped because of a pause or overload.
    private bool _hasEnded;
    private volatile CancellationTokenSource? _stop; // Cancels the in-flight attempt. Null if there is none.
    private volatile Task? _running;

    /// <summary>Adds a periodic task that is not a probe to a loop group. Its skipped ticks are not counted.</summary>
    public static void AddTo(LoopGroup loops, SupervisedPart part, SlotPace pace, Func<CancellationToken, Task> body, TimeProvider time) =>
        loops.Add(part, stopping => new SlotTimer(part, (_, token) => body(token), static (_, _) => { }, time)
            .RunAsync(SlotSchedule.Create(time, pace.Interval, pace.Phase), stopping));

    /// <summary>Runs until canceled, and then waits for the in-flight attempt. Must be called only once.</summary>
    public async Task RunAsync(SlotSchedule schedule, CancellationToken cancellationToken)
    {
        // Each tick is a timer callback rather than an iteration of an async loop. A loop would store new references in a long-lived state
        // machine, and scanning modified gen2 objects is the most expensive part of a GC. The timer is reused for the same reason.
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

        // Each attempt gets a new token source. Registering on a long-lived token creates gen2-to-gen0 references, which cost the GC more
        // than this allocation.
        var stop = new CancellationTokenSource();
        _stop = stop;
        _running = ProbeAsync(slot, stop.Token);
    }

    /// <summary>
    /// Returns whether to skip a tick to shed load. If an overloaded exporter ran every tick, responses would queue inside it until they
    /// looked like etcd timeouts, and handling those would add even more load.
    /// </summary>
    private bool GivesUp(TimeSpan late) => late > TooLate && _givenUp < MostGivenUpInARow && _pauses.IsBacklogged;

    // This is a separate method so that the closure is not allocated on every tick.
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

        // Release both now. Objects that survive for one interval are the most expensive to collect.
        (_running, _stop) = (null, null);
    }
}
