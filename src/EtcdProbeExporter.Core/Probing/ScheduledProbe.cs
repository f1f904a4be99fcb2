using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;

namespace EtcdProbeExporter.Probing;

/// <summary>
/// Runs one operation on a fixed schedule and records the results in <see cref="State"/>. The class knows nothing about etcd: its owner
/// supplies the delegates.
/// </summary>
internal sealed class ScheduledProbe(
    OperationState state, TickPace pace, ErrorBoundary errorBoundary, TimeProvider time, PauseDetector pauses)
{
    /// <summary>
    /// Performs one attempt. Any exception, except cancellation through the supplied token, is recorded with the failure reason
    /// <c>internal</c>.
    /// </summary>
    public required Func<Tick, CancellationToken, Task<ProbeResult>> Execute { private get; init; }

    /// <summary>
    /// Returns whether the operation currently applies. If it does not, the tick counts as neither started nor skipped.
    /// </summary>
    public Func<bool>? ShouldRun { private get; init; }

    /// <summary>Returns the reason to skip a tick, or null to run it.</summary>
    public Func<Tick, SkipReason?>? GetSkipReason { private get; init; }

    /// <summary>The results so far.</summary>
    public OperationState State => state;

    /// <summary>Creates the schedule and runs the probe until canceled.</summary>
    public Task RunAsync(CancellationToken cancellationToken)
    {
        var scheduler = new ProbeScheduler(errorBoundary, ProbeAsync, (_, reason) => state.Skip(reason), time, pauses);
        return scheduler.RunAsync(TickSchedule.Create(time, pace.Interval, pace.Phase), cancellationToken);
    }

    /// <summary>Runs one tick immediately, outside any schedule. Must not be combined with <see cref="RunAsync"/>.</summary>
    public Task ProbeNowAsync(long tickNumber, CancellationToken cancellationToken) =>
        ProbeAsync(new Tick(tickNumber, time.Now()), cancellationToken);

    /// <summary>Runs one tick. Calls must not overlap.</summary>
    internal async Task ProbeAsync(Tick tick, CancellationToken cancellationToken)
    {
        if (ShouldRun is not null && !ShouldRun())
        {
            state.MarkNotApplicable();
            return;
        }

        if (GetSkipReason?.Invoke(tick) is { } reason)
        {
            state.Skip(reason);
            return;
        }

        var startedAt = time.Now();
        state.Begin(startedAt, lag: (startedAt - tick.DueAt).AtLeast(TimeSpan.Zero));
        ProbeResult result;
        try
        {
            result = await Execute(tick, cancellationToken);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            state.Abandon();
            throw;
        }
        catch (Exception e)
        {
            errorBoundary.Report(e);
            result = ProbeResult.FromException(e);
        }

        if (result.IsUnsupported)
        {
            state.Abandon(); // An unsupported operation is not a failure.
            return;
        }

        state.End(result, startedAt, time.Now());
    }
}
