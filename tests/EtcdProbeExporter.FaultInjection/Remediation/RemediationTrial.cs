using EtcdProbeExporter.FaultInjection.Trials;
using EtcdProbeExporter.FaultInjection.Faults;

namespace EtcdProbeExporter.FaultInjection.Remediation;

/// <summary>
/// Runs one remediation trial. It injects faults and leaves all repairs to an operator that follows the exporter's first step.
/// </summary>
internal sealed class RemediationTrial(RemediationTrialPlan plan, RunInfo runInfo)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(450);

    /// <summary>How long the trial waits without progress. No fault that ends by itself lasts longer.</summary>
    private static readonly TimeSpan ProgressTimeout = TimeSpan.FromSeconds(40);

    /// <summary>How long the trial waits without progress while the first step is to wait.</summary>
    private static readonly TimeSpan WaitStepTimeout = TimeSpan.FromMinutes(2.5);

    private static readonly TimeSpan MaxDuration = TimeSpan.FromMinutes(5);

    /// <summary>How long an injection may block the operator. One that takes longer may need the operator to act first.</summary>
    private static readonly TimeSpan MaxInjectionWait = TimeSpan.FromSeconds(5);

    private readonly Queue<PlannedFault> _faults = new(plan.Trial.Faults);
    private readonly List<Task> _injections = [];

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
            return (result with { InconclusiveReason = e.Message.Split('\n')[0] }, e.ToString());
        }
        catch (Exception e) when (AbortedTrial.IsInfrastructureError(e))
        {
            // A cleanup failure does not discard a completed result.
        }

        return outcome!.Value;
    }

    private async Task<(RemediationResult Result, string Evidence)> RunAndEvaluateAsync(TrialFixture fixture, RemediationResult result)
    {
        await fixture.WaitUntilHealthyAsync("at the start");
        await fixture.WarmUpAsync();
        var automatedOperator = new AutomatedOperator(fixture.Context);
        var failureReason = await RunUntilRecoveredAsync(fixture, automatedOperator);
        fixture.FaultLog.Write(failureReason is null ? "RECOVERED" : "NOT RECOVERED: " + failureReason);
        await fixture.Context.Exporter.StopScrapingAsync();
        await CleanUpAsync(fixture);
        result = result with
        {
            DurationSeconds = Math.Round(fixture.Clock.Now.TotalSeconds),
            FailureReason = failureReason ?? fixture.Context.Exporter.Failures.Select(p => "exporter: " + p).FirstOrDefault(),
            Harms = [.. automatedOperator.Harms.Distinct()],
            Steps = automatedOperator.Steps,
            SkippedFaults = fixture.SkippedFaults,
        };
        return (result, TrialEvidenceFormatter.Format(fixture, ("plan", [plan.ToString()]), ("harm", result.Harms)));
    }

    /// <summary>
    /// Runs until the cluster is healthy and no step remains. Returns null on recovery, or else the reason for the failure.
    /// </summary>
    private async Task<string?> RunUntilRecoveredAsync(TrialFixture fixture, AutomatedOperator automatedOperator)
    {
        var clock = fixture.Clock;
        var (nextFaultAt, lastProgressAt) = ((TimeSpan?)clock.Now, clock.Now);
        TimeSpan? healthySince = null;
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

            if (clock.Now > lastProgressAt + (automatedOperator.IsWaiting ? WaitStepTimeout : ProgressTimeout) + plan.Gap
                || clock.Now > MaxDuration)
            {
                return $"{(healthySince is null ? "cluster is unhealthy" : "cluster is healthy")}; first step: "
                    + $"{automatedOperator.CurrentStepText}";
            }

            await Task.Delay(PollInterval);
        }

        bool IsStable(TimeSpan? since) => since + plan.Trial.Deadline < clock.Now;
    }

    private static bool IsHealthy(TrialFixture fixture) => !fixture.Context.Conditions.Any(a => a.EndedAt is null && a.NeedsRepair)
        && fixture.Context.CorruptedMembers.Count == 0
        && fixture.Client.IsHealthyFor(TimeSpan.FromSeconds(1.5), TimeSpan.FromSeconds(1));

    // The operator does not act during an injection, unless the injection takes long.
    private async Task InjectAsync(TrialFixture fixture, PlannedFault fault)
    {
        var injection = fixture.InjectAsync(fault);
        _injections.Add(fault.Fault.EndsByItself ? EndAfterDurationAsync(fixture, fault, injection) : injection);
        if (!fault.Fault.HasLongInjection)
        {
            await Task.WhenAny(injection, Task.Delay(MaxInjectionWait));
        }
    }

    private static async Task EndAfterDurationAsync(TrialFixture fixture, PlannedFault fault, Task<RepairAction> injection)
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
        foreach (var condition in fixture.Context.Conditions.Where(
            a => a.EndedAt is null && a.Location is (FaultLocation.Disk or FaultLocation.Maintenance)).ToList())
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

        await Task.WhenAll(_injections).WaitAsync(TimeSpan.FromMinutes(1));
    }
}
