using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Incidents;

/// <summary>
/// Builds the headline of an incident: the cause, other failing endpoints, the impact on writes, and endpoints that have recovered. Ongoing
/// faults use the present tense, and resolved faults use the past tense.
/// </summary>
internal static class IncidentHeadline
{
    private const int MaxListedEndpoints = 3;

    public static string Format(Incident incident) =>
        Format(incident, seconds => $" for {IncidentDuration.FormatOutage(incident, seconds)}");

    /// <summary>
    /// Formats an incident that was built from a single evaluation. The fault may have begun long before the first probe, so a duration is
    /// a lower bound. A bound below one second is omitted.
    /// </summary>
    public static string FormatWithoutHistory(Incident incident) =>
        Format(incident, seconds => seconds < 1 ? "" : $" for at least {FormatSeconds(Math.Floor(seconds))}");

    private static string Format(Incident incident, Func<double, string> lasting)
    {
        var isOngoing = HasOngoingFault(incident);
        var cause = incident.Cause;
        var subject = cause.Endpoint is null ? "The cluster" : DisplayFormat.FormatSubject(GetSubject(cause), incident.Cluster);
        string[] sentences =
        [
            isOngoing && cause.Definition.IsDegradation ? cause.Text // It names the member and quotes the figures.
                : $"{subject} {GetPredicate(cause, isOngoing)}",
            .. DescribeOtherFaults(incident, isOngoing),
            .. DescribeImpact(incident, isOngoing, lasting),
            .. isOngoing ? DescribeRecoveries(incident) : [],
        ];
        return $"{string.Join(". ", sentences)}.";
    }

    /// <summary>Whether any fault is ongoing. An incident stays open for a recovery period after its last fault clears.</summary>
    public static bool HasOngoingFault(Incident incident) => incident.Ended is null && incident.Faults.Any(f => f.Until is null);

    /// <summary>Returns the subject of a fault: the member's name, the endpoint if the name is unknown, or the cluster.</summary>
    public static string GetSubject(Fault fault) =>
        fault.Member.Length > 0 ? fault.Member : fault.Endpoint ?? "the cluster";

    private static string GetPredicate(Fault fault, bool isOngoing) =>
        isOngoing ? fault.Definition.PresentTense : fault.Definition.PastTense;

    /// <summary>
    /// Describes the other endpoints that have specific faults. While any fault is ongoing, only ongoing faults are included.
    /// </summary>
    private static IEnumerable<string> DescribeOtherFaults(Incident incident, bool isOngoing)
    {
        var cause = incident.Cause;
        var others = GetSpecificEndpointFaults(incident).Where(f => f.Endpoint != cause.Endpoint && (!isOngoing || f.Until is null))
            .ToLookup(f => f.Definition.Name == cause.Definition.Name);
        var same = others[true].Select(GetSubject).Distinct().ToList();
        var different = others[false].DistinctBy(GetSubject).Where(f => !same.Contains(GetSubject(f))).ToList();
        var have = !isOngoing ? "had" : same.Count == 1 ? "has" : "have";
        string[] sameProblem = same.Count == 0 ? []
            : [$"{(same.Count <= MaxListedEndpoints ? DisplayFormat.JoinNames(same) : $"{same.Count} other endpoints")} {have} the same problem"];
        return sameProblem.Concat(different.Count > MaxListedEndpoints
            ? [$"{different.Count} other endpoints {(isOngoing ? "have" : "had")} other problems"]
            : different.Select(f => $"{GetSubject(f)} {GetPredicate(f, isOngoing)}"));
    }

    /// <summary>Describes the endpoints that failed earlier and have recovered while others still fail.</summary>
    private static IEnumerable<string> DescribeRecoveries(Incident incident)
    {
        var failing = incident.Faults.Where(f => f.Until is null).Select(GetSubject).ToHashSet(StringComparer.Ordinal);
        var recovered = GetSpecificEndpointFaults(incident)
            .Where(f => f.Until is not null && !failing.Contains(GetSubject(f)) && !WasEndpointRemoved(f, incident))
            .DistinctBy(GetSubject).ToList();
        return recovered.Count > MaxListedEndpoints ? [$"{recovered.Count} other endpoints failed earlier and have recovered"]
            : recovered.Select(
                f => $"{GetSubject(f)} {GetPredicate(f, isOngoing: false)} for {FormatSeconds(f.Seconds)} and has recovered");
    }

    /// <summary>Whether the fault ended because its endpoint is no longer probed.</summary>
    private static bool WasEndpointRemoved(Fault fault, Incident incident) =>
        incident.Timeline.Any(e => e.Kind == EventKind.Membership && e.Endpoint == fault.Endpoint && e.At == fault.Until);

    /// <summary>A stall that was recorded before a degradation was diagnosed is most likely its symptom, and may not have ended.</summary>
    private static IEnumerable<Fault> GetSpecificEndpointFaults(Incident incident) =>
        incident.Faults.Where(f => f.Endpoint is not null && f.Definition.Specificity == Specificity.Specific
            && !(incident.Cause.Definition.IsDegradation && f is { Until: not null, Definition.Symptom: not SymptomKind.None }));

    /// <summary>Sentences that describe which writes failed and for how long.</summary>
    /// <param name="lasting">Formats a number of seconds as the end of a sentence, with a leading space.</param>
    private static string[] DescribeImpact(Incident incident, bool isOngoing, Func<double, string> lasting)
    {
        var (cost, cause) = (incident.Cost, incident.Cause.Definition);
        var unknown = $"It is not known whether clients {(isOngoing ? "can" : "could")} write";
        if (cause.IsExporterSide && incident.Faults.Any(f => f.Definition.IsMisconfiguration && (!isOngoing || f.Until is null)))
        {
            return cause.IsMisconfiguration ? [unknown]
                : [$"The problem {(isOngoing ? "is" : "was")} likely the exporter's own user or configuration", unknown];
        }

        if (cost.NotWritableSeconds is not { } seconds)
        {
            return cause.IsExporterSide ? [unknown] : [isOngoing ? "Writes are not probed" : "Writes were not probed"];
        }

        // If the problem is specific to the exporter, or the endpoint fronts several members, other clients may be unaffected.
        var isExporterSide = cause.IsExporterSide || cause.IsPartial;
        var writesStopped = isOngoing && incident.Faults.Any(f => f.Until is null && f.Definition.StopsWrites);
        var failing = incident.Faults.Where(f => f.Until is null && FailsWrites(f.State)).Select(f => f.Endpoint).ToHashSet();
        var worst = cost.Endpoints.OrderByDescending(e => isOngoing && failing.Contains(e.Endpoint))
            .ThenByDescending(e => e.NotWritableSeconds)
            .FirstOrDefault();
        var isWorstFailing = isOngoing && failing.Contains(worst?.Endpoint);

        // An ongoing headline omits a failure of another member that is over. The report still has it.
        var isElsewhere = incident.Cause.Endpoint is { } blamed && worst?.Endpoint != blamed;
        worst = isOngoing && !isWorstFailing && seconds == 0 && isElsewhere ? null : worst;
        var writes = isExporterSide ? "The exporter's writes" : "Writes";
        if (seconds > 0)
        {
            var failed = $"{writes} {(writesStopped ? "have failed" : "failed")} on all endpoints{lasting(seconds)}";
            return writesStopped || worst is null || worst.NotWritableSeconds < 2 * seconds
                ? [failed] : [failed, DescribeEndpointOutage(incident, worst, isWorstFailing, lasting)];
        }

        if (writesStopped)
        {
            return [$"{writes} are failing on all endpoints"];
        }

        if (incident.Faults.Any(f => f.Definition.StopsWrites)) // No probe was sent during the outage.
        {
            return worst is null ? ["Writes may have failed briefly"]
                : [DescribeEndpointOutage(incident, worst, isWorstFailing, lasting), "Writes through other endpoints may also have failed"];
        }

        if (worst is null && cause.IsPartial && cost.WritesFailed > 0)
        {
            return [isOngoing ? "Some writes fail, and others succeed" : "Some writes failed, and others succeeded"];
        }

        // Several members may be a quorum, and the cluster probe takes up to one timeout to show that writes have stopped.
        if (isOngoing && failing.Count > 1 && worst is not null)
        {
            return [DescribeEndpointOutage(incident, worst, isWorstFailing, lasting)];
        }

        // A slow cluster may be in the middle of a stall, so only what the probes have seen so far is certain.
        var noFailure = !isOngoing ? "Writes continued to succeed"
            : cost.Endpoints.Count > 0 ? "The cluster is still writable"
            : !cause.IsDegradation && cause.Symptom is not (SymptomKind.Slowness or SymptomKind.Failure) ? "Writes still succeed"
            : cost.WritesFailed == 0 ? "No probe write has failed" : "Some probe writes have failed";
        return worst is null ? [noFailure]
            : [DescribeEndpointOutage(incident, worst, isWorstFailing, lasting), isOngoing
                ? "The cluster is still writable" : "The cluster remained writable"];
    }

    private static bool FailsWrites(string? stateLabel) =>
        EnumLabels.Find<EndpointState>(stateLabel) is { } state && EndpointStateTraits.Get(state).FailsWrites;

    private static string DescribeEndpointOutage(Incident incident, EndpointCost endpoint, bool isOngoing, Func<double, string> lasting)
    {
        var name = endpoint.Member.Length > 0 ? endpoint.Member : endpoint.Endpoint;
        var onsets = incident.Timeline.Count(e =>
            e.Kind == EventKind.State && e.Endpoint == endpoint.Endpoint && FailsWrites(e.After) && !FailsWrites(e.Before));
        var failed = (isOngoing ? "have failed" : "failed") + (onsets > 1 ? " intermittently" : "");
        return $"Writes through {name} {failed}{lasting(endpoint.NotWritableSeconds)}";
    }

    private static string FormatSeconds(double seconds) => DisplayFormat.FormatDuration(TimeSpan.FromSeconds(seconds));
}
