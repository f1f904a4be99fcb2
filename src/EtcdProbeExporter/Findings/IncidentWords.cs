namespace EtcdProbeExporter.Findings;

/// <summary>
/// Builds the headline of an incident: the cause, other failing endpoints, the impact on writes, and endpoints that have recovered. Ongoing
/// faults use the present tense, and resolved faults use the past tense.
/// </summary>
internal static class IncidentWords
{
    private const int MostOthers = 3;

    public static string Sentence(Incident incident)
    {
        var now = Fails(incident);
        var cause = incident.Cause;
        string[] sentences =
        [
            $"{(cause.Endpoint is null ? "The cluster" : Subject(cause))} {Predicate(cause, now)}",
            .. Others(incident, now),
            .. Impact(incident, now),
            .. now ? Over(incident) : [],
        ];
        return $"{string.Join(". ", sentences)}.";
    }

    /// <summary>Whether any fault is ongoing. An incident stays open for a recovery period after its last fault clears.</summary>
    public static bool Fails(Incident incident) => incident.Ended is null && incident.Faults.Any(f => f.Until is null);

    /// <summary>Returns the subject of a fault: the member's name, the endpoint if the name is unknown, or the cluster.</summary>
    public static string Subject(Fault fault) =>
        fault.Member.Length > 0 ? fault.Member : fault.Endpoint ?? "the cluster";

    private static string Predicate(Fault fault, bool now) => now ? fault.Row.Now : fault.Row.Past;

    /// <summary>
    /// Describes the other endpoints that have specific faults. While any fault is ongoing, only ongoing faults are included.
    /// </summary>
    private static IEnumerable<string> Others(Incident incident, bool now)
    {
        var cause = incident.Cause;
        var others = ByThemselves(incident).Where(f => f.Endpoint != cause.Endpoint && (!now || f.Until is null))
            .ToLookup(f => f.Row.Name == cause.Row.Name);
        var same = others[true].Select(Subject).Distinct().ToList();
        var different = others[false].DistinctBy(Subject).Where(f => !same.Contains(Subject(f))).ToList();
        var have = !now ? "had" : same.Count == 1 ? "has" : "have";
        string[] alike = same.Count == 0 ? []
            : [$"{(same.Count <= MostOthers ? Wording.List(same) : $"{same.Count} other endpoints")} {have} the same problem"];
        return alike.Concat(different.Count > MostOthers ? [$"{different.Count} other endpoints {(now ? "have" : "had")} other problems"]
            : different.Select(f => $"{Subject(f)} {Predicate(f, now)}"));
    }

    /// <summary>Describes the endpoints that failed earlier and have recovered while others still fail.</summary>
    private static IEnumerable<string> Over(Incident incident)
    {
        var fail = incident.Faults.Where(f => f.Until is null).Select(Subject).ToHashSet(StringComparer.Ordinal);
        var over = ByThemselves(incident).Where(f => f.Until is not null && !fail.Contains(Subject(f)) && !WasDropped(f, incident))
            .DistinctBy(Subject).ToList();
        return over.Count > MostOthers ? [$"{over.Count} other endpoints failed earlier and have recovered"]
            : over.Select(f => $"{Subject(f)} {Predicate(f, now: false)} for {Span(f.Seconds)} and has recovered");
    }

    /// <summary>Whether the fault ended because its endpoint is no longer probed.</summary>
    private static bool WasDropped(Fault fault, Incident incident) =>
        incident.Timeline.Any(e => e.Kind == EventKind.Membership && e.Endpoint == fault.Endpoint && e.At == fault.Until);

    private static IEnumerable<Fault> ByThemselves(Incident incident) =>
        incident.Faults.Where(f => f.Endpoint is not null && f.Row.Explains == Specificity.Specific);

    /// <summary>Sentences that describe which writes failed and for how long.</summary>
    private static string[] Impact(Incident incident, bool now)
    {
        var (cost, cause) = (incident.Cost, incident.Cause.Row);
        if (cost.NotWritableSeconds is not { } seconds)
        {
            return cause.IsOurs ? [$"It is not known whether clients {(now ? "can" : "could")} write"]
                : [now ? "Writes are not probed" : "Writes were not probed"];
        }

        // If the problem is specific to the exporter, or the endpoint fronts several members, other clients may be unaffected.
        var isOurs = cause.IsOurs || cause.Name == EndpointCauses.PartHangs.Name;
        var fails = now && incident.Faults.Any(f => f.Until is null && f.Row.StopsWrites);
        var failing = incident.Faults.Where(f => f.Until is null).Select(f => f.Endpoint).ToHashSet();
        var worst = cost.Endpoints.OrderByDescending(e => now && failing.Contains(e.Endpoint)).ThenByDescending(e => e.NotWritableSeconds)
            .FirstOrDefault();
        var isSo = now && failing.Contains(worst?.Endpoint);
        var writes = isOurs ? "The exporter's writes" : "Writes";
        if (seconds > 0)
        {
            var failed = $"{writes} {(fails ? "have failed" : "failed")} on all endpoints for {Span(seconds)}";
            return fails || worst is null || worst.NotWritableSeconds < 2 * seconds ? [failed] : [failed, Alone(worst, isSo)];
        }

        if (fails)
        {
            return [$"{writes} are failing on all endpoints"];
        }

        if (incident.Faults.Any(f => f.Row.StopsWrites)) // No probe was sent during the outage.
        {
            return worst is null ? ["Writes may have failed briefly"]
                : [Alone(worst, isSo), "Writes through other endpoints may also have failed"];
        }

        return worst is null ? [now ? "Writes still succeed" : "Writes continued to succeed"]
            : [Alone(worst, isSo), now ? "The cluster is still writable" : "The cluster remained writable"];
    }

    private static string Alone(EndpointCost endpoint, bool now)
    {
        var who = endpoint.Member.Length > 0 ? endpoint.Member : endpoint.Endpoint;
        return $"Writes through {who} {(now ? "have failed" : "failed")} for {Span(endpoint.NotWritableSeconds)}";
    }

    private static string Span(double seconds) => Wording.OfSpan(TimeSpan.FromSeconds(seconds));
}
