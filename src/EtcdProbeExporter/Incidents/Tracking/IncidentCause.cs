using EtcdProbeExporter.Diagnostics.Advice;
using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Checks.Data;
using EtcdProbeExporter.Diagnostics.Checks.Disk;
using EtcdProbeExporter.Diagnostics.Model;

namespace EtcdProbeExporter.Incidents.Tracking;

/// <summary>
/// Follows the <see cref="Ranking"/> over an incident. While a fault is ongoing, the cause is the one that ranks first. Afterward, it is
/// the one that ranked first for the longest time, because the ranking is least reliable in the first and last seconds.
/// </summary>
internal static class IncidentCause
{
    /// <summary>Returns the faults with exactly one of them marked as the cause.</summary>
    public static List<Fault> Mark(IReadOnlyList<Fault> faults)
    {
        var cause = faults.FirstOrDefault(fault => fault is { IsCause: true, Until: null }) ?? SelectBestSupported(faults);
        return [.. faults.Select(fault => fault with { IsCause = ReferenceEquals(fault, cause) })];
    }

    /// <summary>The last four criteria decide for incidents from older releases, which marked no cause.</summary>
    public static Fault SelectBestSupported(IReadOnlyList<Fault> faults) => faults
        .OrderByDescending(fault => fault.Until is null)
        .ThenByDescending(fault => ClusterCauses.IsConclusive(fault.Definition))
        .ThenByDescending(fault => fault.Definition == RestoreFinding.RolledBack)
        .ThenByDescending(fault => fault.Definition == SlowDiskSearch.StalledFsync)
        .ThenByDescending(fault => CanExplain(fault, faults))
        .ThenByDescending(GetHeldSevereSeconds)
        .ThenByDescending(fault => fault.TimeAsCause.Seconds)
        .ThenByDescending(fault => fault.IsCause)
        .ThenByDescending(fault => IsLongEnough(fault, faults))
        .ThenBy(fault => fault.Definition.Specificity)
        .ThenBy(fault => fault.Definition.Specificity == Specificity.Specific ? fault.Since : default)
        .ThenByDescending(fault => fault.Seconds)
        .First();

    /// <summary>
    /// Whether the fault can stand for the consequence that ranked first for the longest time, such as a cluster without a leader. A state
    /// that a member passes through while it recovers cannot, and neither can slowness that the diagnosis did not blame for it.
    /// </summary>
    private static bool CanExplain(Fault fault, IReadOnlyList<Fault> faults)
    {
        if (IsConsequence(fault))
        {
            return false;
        }

        var consequence = faults.Where(IsConsequence).MaxBy(other => other.TimeAsCause.Seconds);
        if (consequence is null || fault.TimeAsCause.Seconds >= consequence.TimeAsCause.Seconds)
        {
            return true;
        }

        var isSlowness = fault.Definition is { IsDegradation: true } or { Symptom: SymptomKind.Slowness };
        var hasHeld = fault.TimeAsCause.Seconds >= FaultEvidence.GetHoldSeconds(consequence.TimeAsCause.Seconds);
        return !isSlowness && (hasHeld || fault.Since <= consequence.Since);
    }

    private static bool IsConsequence(Fault fault) => fault.Definition.Specificity == Specificity.Consequence;

    private static double GetHeldSevereSeconds(Fault fault) =>
        fault.TimeAsCause.SevereSeconds >= FaultEvidence.HoldSeconds ? fault.TimeAsCause.SevereSeconds : 0;

    /// <summary>Whether the fault lasted for the hold time, or for a tenth of the time of the longest fault.</summary>
    private static bool IsLongEnough(Fault fault, IReadOnlyList<Fault> faults) =>
        fault.Seconds >= Math.Min(FaultEvidence.HoldSeconds, faults.Max(other => other.Seconds) / 10);
}

/// <summary>The time for which a fault ranked first, and the part of it in which that was more than a warning about slowness.</summary>
internal readonly record struct TimeAsCause(double Seconds, double SevereSeconds)
{
    public TimeAsCause Add(TimeAsCause other) => new(Seconds + other.Seconds, SevereSeconds + other.SevereSeconds);
}
