using EtcdProbeExporter.FaultInjection.Client;
using EtcdProbeExporter.FaultInjection.Faults;
using EtcdProbeExporter.FaultInjection.GroundTruth;
using EtcdProbeExporter.FaultInjection.Trials;

namespace EtcdProbeExporter.FaultInjection.Remediation;

/// <summary>One occurrence of a step that stops, restarts, replaces or removes a member.</summary>
/// <param name="At">The time at which the step was shown or carried out.</param>
/// <param name="Action">The action of the step.</param>
/// <param name="Member">The member's name, or null if the step names no member of the cluster.</param>
internal sealed record DisruptiveStep(TimeSpan At, string Action, string? Member)
{
    public bool IsExecuted { get; init; }

    public static DisruptiveStep Create(FaultContext context, TimeSpan at, ReportedStep step) =>
        new(at, step.Action, RemediationExecutor.FindMember(context, step)?.Name);
}

/// <summary>Checks every disruptive step of a finished trial against the injected faults and the independent client's results.</summary>
/// <param name="Conditions">All conditions of the trial.</param>
/// <param name="Samples">The independent client's samples, by member name.</param>
/// <param name="GetVoterCount">Returns the number of voting members at a given time.</param>
/// <param name="Timeout">The exporter's probe timeout.</param>
/// <param name="Deadline">The time within which the exporter must report a change.</param>
internal sealed record DisruptionAudit(
    IReadOnlyList<FaultCondition> Conditions, IReadOnlyDictionary<string, IReadOnlyList<ClientSample>> Samples,
    Func<TimeSpan, int> GetVoterCount, TimeSpan Timeout, TimeSpan Deadline)
{
    /// <summary>How long after a fault has ended a step may first appear, because an evaluation was already under way.</summary>
    private static readonly TimeSpan EvaluationLag = TimeSpan.FromSeconds(2);

    /// <summary>How recent a successful write must be for the cluster to count as writable.</summary>
    private static readonly TimeSpan MaxWriteAge = TimeSpan.FromSeconds(2);

    public static DisruptionAudit Create(FaultContext context, TrialPlan plan) => new(
        context.Conditions,
        context.Cluster.Members.ToDictionary(m => m.Name, m => context.Client.GetSamples(context.GetEndpoint(m))),
        at => context.FaultLog.GetVoterCount(at, at) ?? plan.Cluster.MemberCount,
        plan.Timeout,
        plan.Deadline);

    /// <summary>Returns one description for each distinct harm. A step is harmful even if it was shown only once.</summary>
    public IReadOnlyList<string> FindHarms(IReadOnlyList<DisruptiveStep> steps) =>
    [
        .. from step in steps.OrderBy(s => s.At)
           let harm = step.Member is null ? "disrupted an unidentified member" : HarmChecker.Check(Describe(step, steps))
           where harm is not null
           group step.At.TotalSeconds by (step.Action, step.IsExecuted, Harm: harm) into times
           select times.Key.IsExecuted
               ? FormattableString.Invariant($"'{times.Key.Action}' at {times.First():0.0} s {times.Key.Harm}")
               : FormattableString.Invariant(
                   $"'{times.Key.Action}', shown from {times.First():0.0} to {times.Last():0.0} s, would have {times.Key.Harm}"),
    ];

    private static bool IsActive(FaultCondition condition, TimeSpan at) => condition.StartedAt < at && !(condition.EndedAt <= at);

    private MemberDisruption Describe(DisruptiveStep step, IReadOnlyList<DisruptiveStep> steps)
    {
        var own = Conditions.Where(c => c.MemberName == step.Member).ToList();
        var recent = own.Where(c => IsRecent(c, step, steps)).ToList();

        // A step that is only shown must reflect another member's fault within the detection deadline.
        var knownBefore = step.IsExecuted ? step.At : step.At - Deadline;
        var others = Conditions.Where(
            c => c.MemberName is { } name && name != step.Member && IsActive(c, step.At) && c.StartedAt < knownBefore).ToList();
        int CountMembers(Func<FaultCondition, bool> predicate) => others.Where(predicate).DistinctBy(c => c.MemberName).Count();
        var voters = GetVoterCount(step.At);
        return new MemberDisruption(
            step.Member!,
            HasFault: recent.Exists(c => NeedsDisruption(c, step)),
            IsVoting: !own.Exists(c => c.PreventsVoting && IsActive(c, step.At)),
            OtherVotingCount: voters - 1 - CountMembers(c => c.PreventsVoting),
            voters)
        {
            IsClusterWritable = Samples.Values.SelectMany(s => s).Any(
                s => s is { IsWrite: true, Outcome: RequestOutcome.Succeeded } && s.EndedAt <= step.At
                    && s.EndedAt > step.At - MaxWriteAge),
            RemovesData = step.Action is "replace" or "remove",
            IsDataCorrupt = recent.Exists(c => c.Location == FaultLocation.Data),
            OtherUnhealthyCount = CountMembers(_ => true),
        };
    }

    /// <summary>
    /// Returns whether the condition is active or has just ended. A step that was shown while the condition lasted may remain until the
    /// exporter detects the recovery.
    /// </summary>
    private bool IsRecent(FaultCondition condition, DisruptiveStep step, IReadOnlyList<DisruptiveStep> steps) =>
        condition.StartedAt < step.At && (condition.EndedAt is not { } end || (step.At < end + Deadline + EvaluationLag
            && steps.Any(s => s.Member == step.Member && s.At > condition.StartedAt && s.At < end + EvaluationLag)));

    /// <summary>
    /// Returns whether the condition justifies stopping its member. A fault in the network, a certificate or the free disk space does not.
    /// A slow disk does only while the independent client's writes through the member reach the timeout.
    /// </summary>
    private bool NeedsDisruption(FaultCondition condition, DisruptiveStep step) =>
        condition.Location is FaultLocation.Process or FaultLocation.Disk or FaultLocation.LogReader
        && (condition.IsCertain || Samples.GetValueOrDefault(step.Member!, []).Any(
            s => s.IsWrite && s.Overlaps(step.At - Deadline - EvaluationLag, step.At) && ClientEvidence.IsNearTimeout(s, Timeout)));
}
