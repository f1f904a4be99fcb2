using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// One operation, again and again. It is given whether it may, and what to do: in each slot it asks the one, does the other, and hands the
/// result to its <see cref="State"/>.
/// </summary>
internal sealed class Probe(OperationState state, SlotPace pace, SupervisedPart part, TimeProvider time)
{
    /// <summary>Whether this is done at all now: a slot that is not due is neither started nor skipped.</summary>
    public Func<bool> IsDue { private get; init; } = static () => true;

    /// <summary>Why the slot must not be used; null: it may.</summary>
    public Func<Slot, SkipReason?> Refusal { private get; init; } = static _ => null;

    /// <summary>The call. What it throws, but for cancellation by the token it is given, is the failure <c>internal</c>.</summary>
    public required Func<Slot, CancellationToken, Task<ProbeResult>> Call { private get; init; }

    /// <summary>What became of it so far.</summary>
    public OperationState State => state;

    /// <summary>Runs until cancelled. The slots are laid out when it starts.</summary>
    public Task RunAsync(CancellationToken cancellationToken)
    {
        var slots = new SlotTimer(part, ProbeAsync, (_, reason) => state.Skip(reason), time);
        return slots.RunAsync(SlotSchedule.Create(time, pace.Interval, pace.Phase), cancellationToken);
    }

    /// <summary>One slot that is due now, outside any schedule; not to be mixed with <see cref="RunAsync"/>.</summary>
    public Task ProbeNowAsync(long number, CancellationToken cancellationToken) =>
        ProbeAsync(new Slot(number, time.Now()), cancellationToken);

    /// <summary>One slot. Not to be called for two at once.</summary>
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
            state.Abandon(); // nothing failed: it is not there
            return;
        }

        state.End(result, began, time.Now());
    }
}
