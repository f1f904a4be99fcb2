using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Checks.Data;
using EtcdProbeExporter.Diagnostics.Checks.Disk;
using EtcdProbeExporter.Diagnostics.Model;

namespace EtcdProbeExporter.Incidents.Tracking;

/// <summary>
/// Follows the diagnosis over an incident. While a fault is ongoing, the cause is the one that ranks first. Afterward, it is the one that
/// ranked first for the longest time in all its rows, because the ranking is least reliable in the first and last seconds.
/// </summary>
internal static class IncidentCause
{
    /// <summary>Returns the faults with exactly one of them marked as the cause.</summary>
    public static List<Fault> Mark(IReadOnlyList<Fault> faults)
    {
        var cause = faults.FirstOrDefault(fault => fault is { IsCause: true, Until: null }) ?? Select(faults);
        return [.. faults.Select(fault => fault with { IsCause = ReferenceEquals(fault, cause) })];
    }

    public static Fault Select(IReadOnlyList<Fault> faults) => faults
        .OrderByDescending(fault => fault.Until is null)
        .ThenByDescending(fault => ClusterCauses.IsConclusive(fault.Definition) || fault.Definition == RestoreFinding.RolledBack)
        .ThenByDescending(fault => fault.Definition == SlowDiskSearch.StalledFsync) // It is known only afterward, so it never ranks.
        .ThenByDescending(fault => GetSecondsAsCause(fault, faults) >= FaultEvidence.HoldSeconds && !IsMildSlowness(fault))
        .ThenByDescending(fault => GetSecondsAsCause(fault, faults))
        .ThenByDescending(fault => fault.SecondsAsCause)
        .ThenByDescending(fault => fault.IsCause)
        .ThenByDescending(fault => fault.Seconds)
        .First();

    private static double GetSecondsAsCause(Fault fault, IReadOnlyList<Fault> rows) =>
        rows.Where(fault.HasSameCause).Sum(row => row.SecondsAsCause);

    private static bool IsMildSlowness(Fault fault) =>
        !fault.IsCritical && fault.Definition is { IsDegradation: true } or { Symptom: SymptomKind.Slowness };
}
