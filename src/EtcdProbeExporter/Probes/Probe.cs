using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Runs one operation on a fixed schedule. On each tick, it checks <see cref="IsDue"/> and <see cref="Refusal"/>, invokes
/// <see cref="Call"/> and records the result in <see cref="State"/>. The class knows nothing about etcd: its owner supplies those three
/// delegates.
/// </summary>
internal sealed class Probe(OperationState state, SlotPace pace, SupervisedPart part, TimeProvider time)
{
    /// <summary>Returns whether the operation currently applies. If it does not, the tick counts as neither started nor skipped.</summary>
    public Func<bool> IsDue { private get; init; } = static () => true;

    /// <summary>Returns the reason to skip a tick, or null to run it.</summary>
    public Func<Slot, SkipReason?> Refusal { private get; init; } = static _ => null;

    /// <summary>
    /// Performs one attempt. Any exception, except cancellation through the supplied token, is recorded with the failure reason
    /// <c>internal</c>.
    /// </summary>
    public required Func<Slot, CancellationToken, Task<ProbeResult>> Call { private get; init; }

    /// <summary>The results so far.</summary>
    public OperationState State => state;

    /// <summary>Creates the schedule and runs the probe until canceled.</summary>
    public Task RunAsync(CancellationToken cancellationToken)
    {
        var slots = new SlotTimer(part, ProbeAsync, (_, reason) => state.Skip(reason), time);
        return slots.RunAsync(SlotSchedule.Create(time, pace.Interval, pace.Phase), cancellationToken);
    }

    /// <summary>Runs one tick immediately, outside any schedule. Must not be combined with <see cref="RunAsync"/>.</summary>
    public Task ProbeNowAsync(long number, CancellationToken cancellationToken) =>
        ProbeAsync(new Slot(number, time.Now()), cancellationToken);

    /// <summary>Runs one tick. Calls must not overlap.</summary>
    internal async Task ProbeAsync(Slot slot, CancellationToken cancellationToken)
    {
        if (!IsDue())
        {
            state.LeaveOut();
            return;
        }

        if (Refusal(slot) is { } reason)
        {
            state.Skip(reason);
            return;
        }

        var began = time.Now();
        state.Begin(began, lag: (began - slot.Due).AtLeast(TimeSpan.Zero));
        ProbeResult result;
        try
        {
            result = await Call(slot, cancellationToken);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            state.Abandon();
            throw;
        }
        catch (Exception e)
        {
            part.Failed(e);
            result = ProbeResult.Defect(e);
        }

        if (result.IsUnsupported)
        {
            state.Abandon(); // An unsupported operation is not a failure.
            return;
        }

        state.End(result, began, time.Now());
    }
}
