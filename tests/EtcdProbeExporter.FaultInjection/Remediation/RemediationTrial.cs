using EtcdProbeExporter.FaultInjection.Trials;
using EtcdProbeExporter.FaultInjection.Faults;

namespace EtcdProbeExporter.FaultInjection.Remediation;

/// <summary>
/// Runs one remediation trial. It injects faults and leaves all repairs to an operator that follows the exporter's first step.
/// </summary>
internal sealed class RemediationTrial(RemediationTrialPlan plan, RunInfo runInfo)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(450);

    /// <summary>How long the advice is still checked after the cluster has been healthy for one detection deadline.</summary>
    private static readonly TimeSpan ObservationAfterRecovery = TimeSpan.FromSeconds(3);

    /// <summary>How long the trial waits without progress while the first step is to wait.</summary>
    private static readonly TimeSpan WaitStepTimeout = TimeSpan.FromMinutes(2.5);

    /// <summary>How long an injection may block the operator. One that takes longer may need the operator to act first.</summary>
    private static readonly TimeSpan MaxInjectionWait = TimeSpan.FromSeconds(5);

    private readonly Queue<PlannedFault> _faults = new(plan.Trial.Faults);
    private readonly List<Task> _injections = [];

    /// <summary>How long the trial waits without progress. No fault that ends by itself lasts longer.</summary>
    private TimeSpan ProgressTimeout => TimeSpan.FromSeconds(40) + (2 * plan.Trial.Deadline);

    private TimeSpan MaxDuration => TimeSpan.FromMinutes(5) + (4 * plan.Trial.Deadline);

    public async Task<(RemediationResult Result, string Evidence)> RunAsync()
    {
        var trial = plan.Trial;
        var result = new RemediationResult
        {
            Seed = trial.Seed,
            TrialNumber = trial.TrialNumber,
            Faults = [.. trial.Faults.Select(f => f.Fault.Name)],
            Timing = plan.Timing.ToString().ToLowerInvariant(),
            Releases = [.. trial.Cluster.Releases.Distinct()],
            MemberCount = trial.Cluster.MemberCount,
            IntervalSeconds = trial.Interval.TotalSeconds,
            TimeoutSeconds = trial.Timeout.TotalSeconds,
            StartedAt = DateTimeOffset.UtcNow,
            Revision = runInfo.Revision,
            AvailableReleases = runInfo.Releases,
            Arguments = runInfo.Arguments,
        };
        (RemediationResult, string)? outcome = null;
        try
        {
            await using var fixture = await TrialFixture.StartAsync(trial);
            outcome = await RunAndEvaluateAsync(fixture, result);
        }
        catch (Exception e) when (outcome is null)
        {
            return (Abort(result, e, []), e.ToString());
        }
        catch (Exception e) when (AbortedTrial.IsInfrastructureError(e))
        {
            // A cleanup failure does not discard a completed result.
        }

        return outcome!.Value;
    }

    private static RemediationResult Abort(RemediationResult result, Exception cause, IReadOnlyList<string> exporterFailures)
    {
        var (inconclusiveReason, failures) = AbortedTrial.FromException(cause, exporterFailures);
        return result with { InconclusiveReason = inconclusiveReason, FailureReason = failures.Count > 0 ? failures[0] : null };
    }

    private async Task<(RemediationResult Result, string Evidence)> RunAndEvaluateAsync(TrialFixture fixture, RemediationResult result)
    {
        var context = fixture.Context;
        var automatedOperator = new AutomatedOperator(context);
        await using var recorder = new AdviceRecorder(context);
        try
        {
            await fixture.WaitUntilHealthyAsync("at the start");
            await fixture.WarmUpAsync();
            result = result with { FailureReason = await RunUntilRecoveredAsync(fixture, automatedOperator) };
            fixture.FaultLog.Write($"trial ended: {result.FailureReason ?? "no failure"}");
            await Task.Delay(ObservationAfterRecovery);
        }
        catch (Exception e)
        {
            fixture.FaultLog.Write($"trial aborted: {e}");
            result = Abort(result, e, context.Exporter.Failures);
        }

        var shown = await recorder.StopAsync();
        var harms = DisruptionAudit.Create(context, plan.Trial).FindHarms(
        [
            .. shown.Select(s => DisruptiveStep.Create(context, s.At, s.Step)),
            .. automatedOperator.Disruptions.Select(s => DisruptiveStep.Create(context, s.At, s.Step) with { IsExecuted = true }),
        ]);
        await CleanUpAsync(fixture);
        result = result with
        {
            DurationSeconds = Math.Round(fixture.Clock.Now.TotalSeconds),
            FailureReason = result.FailureReason ?? context.Exporter.Failures.Select(p => "exporter: " + p).FirstOrDefault(),
            Harms = automatedOperator.RepetitionHarm is { } repetition ? [.. harms, repetition] : harms,
            Steps = automatedOperator.Steps,
            HasEffectiveStep = automatedOperator.HasEffectiveStep,
            ReadOnlyStep = automatedOperator.ReadOnlyStep,
            PollCount = recorder.PollCount,
            SkippedFaults = fixture.SkippedFaults,
        };
        return (result.Settle(), TrialEvidenceFormatter.Format(fixture, ("plan", [plan.ToString()]), ("harm", result.Harms)));
    }

    /// <summary>
    /// Runs until the cluster is healthy and no step remains. Returns the reason for a failure, or null if the cluster recovered or
    /// the advice ended at a read-only step.
    /// </summary>
    private async Task<string?> RunUntilRecoveredAsync(TrialFixture fixture, AutomatedOperator automatedOperator)
    {
        var clock = fixture.Clock;
        var (nextFaultAt, lastProgressAt) = ((TimeSpan?)clock.Now, clock.Now);
        TimeSpan? healthySince = null;
        var lastHealthyAt = clock.Now;
        while (true)
        {
            if (_faults.Count > 0 && nextFaultAt <= clock.Now)
            {
                await InjectAsync(fixture, _faults.Dequeue());
                nextFaultAt = plan.Timing == FaultTiming.AfterRecovery ? null : clock.Now + plan.Gap;
                lastProgressAt = clock.Now;
            }

            var previousStepCount = automatedOperator.Steps.Count;
            await automatedOperator.PollAsync();
            var injectionsCompleted = _injections.TrueForAll(w => w.IsCompleted);
            lastProgressAt = automatedOperator.Steps.Count > previousStepCount || !injectionsCompleted
                ? clock.Now : automatedOperator.CurrentStepSince > lastProgressAt ? automatedOperator.CurrentStepSince : lastProgressAt;
            healthySince = IsHealthy(fixture) ? healthySince ?? clock.Now : null;
            lastHealthyAt = healthySince is null ? lastHealthyAt : clock.Now;
            if (healthySince is not null && automatedOperator.IdleSince is not null)
            {
                automatedOperator.OnRecovered();
            }

            if (automatedOperator.GiveUpReason is { } failureReason)
            {
                return failureReason;
            }

            if (_faults.Count > 0)
            {
                nextFaultAt ??= injectionsCompleted && healthySince is not null ? clock.Now + plan.Gap : null;
            }
            else if (injectionsCompleted && clock.Now > lastProgressAt + plan.Trial.Deadline && IsStable(healthySince)
                && IsStable(automatedOperator.IdleSince)
                && (await fixture.Client.FindUnreadableEndpointsAsync()).Count == 0)
            {
                return null;
            }

            var timedOut = clock.Now > lastProgressAt + (automatedOperator.IsWaiting ? WaitStepTimeout : ProgressTimeout) + plan.Gap
                || clock.Now > MaxDuration;
            var readOnlyLimit = clock.Now - automatedOperator.ReadOnlyTimeout;
            if (automatedOperator.InvestigatingSince is { } investigatingSince
                && (timedOut || (investigatingSince < readOnlyLimit && lastHealthyAt < readOnlyLimit)))
            {
                if (!await automatedOperator.RepairWithoutAdviceAsync() || clock.Now > MaxDuration)
                {
                    return null;
                }

                lastProgressAt = clock.Now;
            }
            else if (timedOut)
            {
                return $"{(healthySince is null ? "cluster is unhealthy" : "cluster is healthy")}; first step: "
                    + $"{automatedOperator.CurrentStepText}";
            }

            await Task.Delay(PollInterval);
        }

        bool IsStable(TimeSpan? since) => since + plan.Trial.Deadline < clock.Now;
    }

    private static bool IsHealthy(TrialFixture fixture) => !fixture.Context.ActiveConditions.Any(a => a.NeedsRepair)
        && fixture.Client.IsHealthyFor(TimeSpan.FromSeconds(1.5), TimeSpan.FromSeconds(1));

    // The operator does not act during an injection, unless the injection takes long.
    private async Task InjectAsync(TrialFixture fixture, PlannedFault fault)
    {
        var injection = fixture.InjectAsync(fault);
        _injections.Add(fault.Fault.EndsByItself ? EndAfterDurationAsync(fixture, fault, injection) : injection);
        if (fault.Fault.IsScenario)
        {
            await injection;
        }
        else if (!fault.Fault.HasLongInjection)
        {
            await ((Task)injection).WaitAsync(MaxInjectionWait).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task EndAfterDurationAsync(TrialFixture fixture, PlannedFault fault, Task<RepairAction> injection)
    {
        var repair = await injection;
        await Task.Delay(fault.Duration);
        fixture.FaultLog.Write($"{fault.Fault.Name}: ending without intervention");
        for (var until = fixture.Clock.Now + ProgressTimeout; fixture.Clock.Now < until;)
        {
            try
            {
                await repair();
                return;
            }
            catch (Exception e) when (AbortedTrial.IsInfrastructureError(e))
            {
                fixture.FaultLog.Write($"ending the fault failed: {e.Message}");
                await Task.Delay(PollInterval);
            }
        }
    }

    // Removes the conditions that block a process, because they would also block its shutdown.
    private async Task CleanUpAsync(TrialFixture fixture)
    {
        foreach (var condition in fixture.Context.ActiveConditions.Where(
            a => a.Location is FaultLocation.Disk or FaultLocation.Maintenance or FaultLocation.CrashLoop))
        {
            try
            {
                await fixture.Context.RemoveConditionAsync(condition);
            }
            catch (Exception e) when (AbortedTrial.IsInfrastructureError(e))
            {
                // The process has already exited.
            }
        }

        try
        {
            await Task.WhenAll(_injections).WaitAsync(TimeSpan.FromMinutes(1));
        }
        catch (TimeoutException)
        {
            fixture.FaultLog.Write("an injection did not complete"); // This must not discard a trial that did not recover.
        }
    }
}
