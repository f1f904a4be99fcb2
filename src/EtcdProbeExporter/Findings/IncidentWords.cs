namespace EtcdProbeExporter.Findings;

/// <summary>
/// An incident in a sentence that needs no knowledge of etcd: what clients lost, then what fails. The present tense is for what is so now;
/// whoever is well again is told of in the past. Pure.
/// </summary>
internal static class IncidentWords
{
    private const int MostOthers = 3;

    public static string Sentence(Incident incident)
    {
        var now = Fails(incident);
        var cause = incident.Cause;
        var what = $"{Subject(cause)} {Predicate(cause, now)}{Others(incident, now)}{(now ? Over(incident) : "")}";
        var (lost, kept) = Impact(incident, now);
        return lost.Length == 0 ? $"{what}: {kept}."
            : $"{char.ToUpperInvariant(lost[0])}{lost[1..]}: {what}.{(kept.Length > 0 ? $" The {kept}." : "")}";
    }

    /// <summary>An incident whose faults are all over goes on until it is certain that they do not come back.</summary>
    public static bool Fails(Incident incident) => incident.Ended is null && incident.Faults.Any(f => f.Until is null);

    /// <summary>Whom a fault is about: the member's name, or its endpoint while that is not known.</summary>
    public static string Subject(Fault fault) =>
        fault.Member.Length > 0 ? fault.Member : fault.Endpoint ?? "the cluster";

    private static string Predicate(Fault fault, bool now) => now ? fault.Row.Now : fault.Row.Past;

    /// <summary>Other members that fail by themselves: now, or of an incident that is over at any time.</summary>
    private static string Others(Incident incident, bool now)
    {
        var cause = incident.Cause;
        var others = ByThemselves(incident).Where(f => f.Endpoint != cause.Endpoint && (!now || f.Until is null))
            .ToLookup(f => f.Row.Name == cause.Row.Name);
        var same = others[true].Select(Subject).Distinct().ToList();
        var different = others[false].DistinctBy(Subject).Where(f => !same.Contains(Subject(f))).ToList();
        return (same.Count > 0 ? $", {(same.Count <= MostOthers ? string.Join(" and ", same) : $"{same.Count} others")} too" : "")
            + (different.Count > MostOthers ? $", and {different.Count} others {(now ? "fail" : "failed")} in other ways"
                : string.Concat(different.Select(f => $", and {Subject(f)} {Predicate(f, now)}")));
    }

    /// <summary>Who failed earlier and is well again, while others fail.</summary>
    private static string Over(Incident incident)
    {
        var fail = incident.Faults.Where(f => f.Until is null).Select(Subject).ToHashSet(StringComparer.Ordinal);
        var over = ByThemselves(incident).Where(f => f.Until is not null && !fail.Contains(Subject(f)) && !WasDropped(f, incident))
            .DistinctBy(Subject).ToList();
        return over.Count == 0 ? ""
            : over.Count > MostOthers ? $" ({over.Count} others failed before and are well again)"
            : $" ({string.Join(", ", over.Select(f => $"{Subject(f)} {Predicate(f, now: false)} for {Span(f.Seconds)}"))}"
                + $"{(over.Count == 1 ? " and is" : "; they are")} well again)";
    }

    /// <summary>It ended because its endpoint was not probed any more.</summary>
    private static bool WasDropped(Fault fault, Incident incident) =>
        incident.Timeline.Any(e => e.Kind == EventKind.Membership && e.Endpoint == fault.Endpoint && e.At == fault.Until);

    private static IEnumerable<Fault> ByThemselves(Incident incident) =>
        incident.Faults.Where(f => f.Endpoint is not null && f.Row.Explains == Specificity.Specific);

    /// <summary>What clients lost, or nothing, and what they did not lose.</summary>
    private static (string Lost, string Kept) Impact(Incident incident, bool now)
    {
        var (cost, cause) = (incident.Cost, incident.Cause.Row);
        if (cost.NotWritableSeconds is not { } seconds)
        {
            return ("", cause.IsOurs ? $"whether clients {(now ? "can" : "could")} write is not known"
                : now ? "writes are not probed" : "writes were not probed");
        }

        // Of what refuses us, or has several members behind it, it is not known whether others are served.
        var isOurs = cause.IsOurs || cause.Name == EndpointCauses.PartHangs.Name;
        var fails = now && incident.Faults.Any(f => f.Until is null && f.Row.StopsWrites);
        var failing = incident.Faults.Where(f => f.Until is null).Select(f => f.Endpoint).ToHashSet();
        var worst = cost.Endpoints.OrderByDescending(e => now && failing.Contains(e.Endpoint)).ThenByDescending(e => e.NotWritableSeconds)
            .FirstOrDefault();
        var isSo = now && failing.Contains(worst?.Endpoint);
        if (seconds > 0)
        {
            var lost = $"{(isOurs ? "the exporter could not" : "no client could")} write to the cluster for {Span(seconds)}";
            return (fails ? $"{lost} so far"
                : worst is null || worst.NotWritableSeconds < 2 * seconds ? lost
                : $"{lost}, and {Alone(worst, isSo)}", "");
        }

        if (fails)
        {
            return ($"{(isOurs ? "the exporter cannot" : "no client can")} write to the cluster", "");
        }

        if (incident.Faults.Any(f => f.Row.StopsWrites)) // no probe was sent while it was so
        {
            return (worst is null ? "writes may have failed for a moment"
                : $"{Alone(worst, isSo)}, writes of others may have failed too", "");
        }

        return worst is null ? ("", now ? "writes still succeed" : "writes went on succeeding")
            : (Alone(worst, isSo), $"cluster as a whole {(now ? "accepts" : "accepted")} writes");
    }

    private static string Alone(EndpointCost endpoint, bool now)
    {
        var who = endpoint.Member.Length > 0 ? endpoint.Member : endpoint.Endpoint;
        var span = Span(endpoint.NotWritableSeconds);
        return now ? $"clients that use {who} alone have lost their writes for {span} so far"
            : $"clients that use {who} alone lost their writes for {span}";
    }

    private static string Span(double seconds) => Wording.OfSpan(TimeSpan.FromSeconds(seconds));
}
