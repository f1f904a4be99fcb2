namespace EtcdProbeExporter.Findings;

/// <summary>
/// Which of the faults of an incident explains the others. What is specific (a disk that hangs, a process that is gone) explains what is
/// vague (slow) and what can only follow (no leader, quorum lost), although these often show first: followers miss their leader at once,
/// and that it is frozen shows when the first call to it runs out of time. Pure.
/// </summary>
internal static class IncidentCause
{
    /// <summary>What is specific and begins within that time explains what was there before; later it must weigh more.</summary>
    public static readonly TimeSpan ShowsWithin = TimeSpan.FromSeconds(30);

    // What says most of them first.
    private static readonly List<string> Following =
    [
        .. new[]
        {
            ClusterCauses.QuorumLost, ClusterCauses.NoLeader, EndpointCauses.StaleLeader, ClusterCauses.WritesFail, ClusterCauses.ReadsFail,
            ClusterCauses.NoReserve,
        }.Select(cause => cause.Alert.Name),
    ];

    /// <summary>
    /// The alerts whose runbooks say what to do, the first one first: where a quorum was lost, it matters in which order what is done.
    /// </summary>
    public static IEnumerable<string> Runbooks(Incident incident) => new[] { ClusterCauses.QuorumLost.Alert.Name, incident.Cause.Alert }
        .Where(alert => incident.Faults.Any(f => f.Alert == alert)).Distinct();

    /// <summary>Of what fails now, as long as something does: a fault that is over explains nothing that is still so.</summary>
    public static Fault Of(Incident incident)
    {
        var all = incident.Ended is null && incident.Faults.Any(f => f.Until is null)
            ? [.. incident.Faults.Where(f => f.Until is null)]
            : incident.Faults;
        var first = all.Min(f => f.Since);
        var faults = all.ToLookup(f => f.Row.Explains);
        var vague = faults[Specificity.Vague].MaxBy(f => f.Seconds); // all miss a leader that is cut off; it alone goes on without one
        var possible = faults[Specificity.Specific].Where(f => vague is null || !IsOutlasted(f, vague)).ToList();
        var early = possible.FindAll(f => f.Since - first <= ShowsWithin);
        var specific = early.Count > 0 ? early : possible.FindAll(f => vague is null || Outweighs(f, vague, all));
        var earliest = specific.MinBy(f => f.Since)
            ?? vague
            ?? faults[Specificity.Follows].MinBy(f => Following.IndexOf(f.Alert))
            ?? all[0];

        // A member that is going down passes through several states: the one that lasted says what was wrong with it.
        return specific.Where(f => f.Endpoint == earliest.Endpoint).MaxBy(f => f.Seconds) ?? earliest;
    }

    /// <summary>A member that sees no leader for long, while the others have one, does not do so because another was away.</summary>
    private static bool IsOutlasted(Fault specific, Fault vague) => vague.Row.Name == EndpointCauses.CutFromPeers.Name
        && specific.Until is not null && specific.Endpoint != vague.Endpoint && vague.Seconds - specific.Seconds > ShowsWithin.TotalSeconds;

    /// <summary>
    /// Whether something specific matters more than the vague fault that was there long before it. A member that was slow for an hour and
    /// is restarted for it refuses connections for a moment: that is over soon, and explains nothing.
    /// </summary>
    private static bool Outweighs(Fault specific, Fault vague, IReadOnlyList<Fault> all) =>
        specific.Until is null
        || specific.Seconds >= vague.Seconds
        || specific.IsCritical
        || (specific.Endpoint == vague.Endpoint && !specific.Row.IsAbsence)
        || all.Any(f => f.IsCritical && f.Row.Explains == Specificity.Follows
            && f.Since >= specific.Since - ShowsWithin && f.Since <= specific.Until);
}
