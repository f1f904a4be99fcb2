using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Incidents;

/// <summary>
/// Selects the fault that explains the other faults of an incident. A specific fault (a stalled disk, a dead process) explains vague faults
/// (slow) and consequences (no leader, quorum lost), even though those often appear first. For example, followers notice a hung leader
/// immediately, but the exporter detects the hang only when a request times out.
/// </summary>
internal static class RootCauseSelector
{
    /// <summary>
    /// A specific fault that begins within this time of the first fault explains the earlier faults. A later one must outweigh them.
    /// </summary>
    public static readonly TimeSpan DetectionWindow = TimeSpan.FromSeconds(30);

    /// <summary>A brief fault is not the cause of one that lasted at least this many times as long.</summary>
    private const int MomentaryFactor = 10;

    /// <summary>The slow state outlasts its cause by ten probe intervals, so its duration counts less than that of other faults.</summary>
    private const double SlowDiscount = 4;

    /// <summary>
    /// Returns the alerts whose runbooks apply, in the order to follow them. The runbook for a lost quorum comes first, because the order
    /// of the steps then matters. It does not apply to a degradation, in which all members run.
    /// </summary>
    public static IEnumerable<string> GetRunbooks(Incident incident) => incident.Cause.Definition.IsDegradation
        ? [incident.Cause.Alert]
        : new[] { AlertCatalog.QuorumLost.Name, incident.Cause.Alert }
            .Where(alert => incident.Faults.Any(f => f.Alert == alert)).Distinct();

    /// <summary>Returns the root cause. While any fault is ongoing, resolved faults are ignored, because they cannot explain it.</summary>
    public static Fault Select(Incident incident)
    {
        var all = incident.Ended is null && incident.Faults.Any(f => f.Until is null)
            ? [.. incident.Faults.Where(f => f.Until is null)]
            : incident.Faults;
        var firstSince = all.Min(f => f.Since);
        var faults = all.ToLookup(f => f.Definition.Specificity);
        // When the leader is partitioned, all members lose their leader, but only the partitioned one stays without a leader.
        var vague = faults[Specificity.Vague].Where(f => !EndedBeforeOutage(f, faults[Specificity.Consequence]))
            .MaxBy(f => f.State == EndpointState.Slow.Label() ? f.Seconds / SlowDiscount : f.Seconds);
        var candidates = faults[Specificity.Specific].Where(f => !IsMomentary(f, all) && (vague is null || !IsOutlasted(f, vague)))
            .ToList();
        var early = candidates.FindAll(f => f.Since - firstSince <= DetectionWindow);
        var specific = early.Count > 0 ? early : candidates.FindAll(f => vague is null || Outweighs(f, vague, all));
        var earliest = specific.MinBy(f => f.Since)
            ?? vague
            ?? faults[Specificity.Consequence].MinBy(f => ClusterCauses.ConsequenceAlerts.IndexOf(f.Alert))
            ?? all[0];

        // A failing member passes through several states. The longest one best describes its problem.
        return specific.Where(f => f.Endpoint == earliest.Endpoint).MaxBy(f => f.Seconds) ?? earliest;
    }

    /// <summary>Whether the fault is a degradation, and the whole cluster kept failing long after it ended.</summary>
    private static bool EndedBeforeOutage(Fault fault, IEnumerable<Fault> consequences) => fault.Definition.IsDegradation
        && consequences.Any(outage => outage.Definition.StopsWrites && outage.Until - fault.Until > DetectionWindow);

    /// <summary>
    /// Whether a resolved fault was too brief to explain a much longer one. A connection failure is direct evidence, so only another
    /// specific fault outweighs it.
    /// </summary>
    private static bool IsMomentary(Fault fault, IReadOnlyList<Fault> all) =>
        fault is { Until: not null, Seconds: < FaultEvidence.HoldSeconds, Definition.IsConclusive: false }
        && all.Any(other => other.Seconds > MomentaryFactor * Math.Max(1, fault.Seconds) && other.Definition.Specificity switch
        {
            Specificity.Specific => true,
            Specificity.Vague => !fault.Definition.IsConnectionFailure,
            _ => false,
        });

    /// <summary>
    /// Whether a member stayed without a leader, while the others had one, for much longer than another member's fault lasted. That fault
    /// then cannot be the explanation.
    /// </summary>
    private static bool IsOutlasted(Fault specific, Fault vague) => vague.Definition.State == EndpointState.NoLeader
        && specific.Until is not null && specific.Endpoint != vague.Endpoint
        && vague.Seconds - specific.Seconds > DetectionWindow.TotalSeconds;

    /// <summary>
    /// Whether a specific fault matters more than a vague fault that began long before it. For example, a member that is restarted after
    /// being slow for an hour briefly refuses connections, but that does not explain the incident.
    /// </summary>
    private static bool Outweighs(Fault specific, Fault vague, IReadOnlyList<Fault> all) =>
        specific.Until is null
        || specific.Seconds >= vague.Seconds
        || specific.IsCritical
        || (specific.Endpoint == vague.Endpoint && !specific.Definition.IsConnectionFailure)
        || all.Any(f => f.IsCritical && f.Definition.Specificity == Specificity.Consequence
            && f.Since >= specific.Since - DetectionWindow && f.Since <= specific.Until);
}
