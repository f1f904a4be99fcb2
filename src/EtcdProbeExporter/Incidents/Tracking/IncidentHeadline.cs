using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Checks.Disk;
using EtcdProbeExporter.Diagnostics.Checks.Exporter;
using EtcdProbeExporter.Diagnostics.Checks.Membership;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Incidents.Timeline;

namespace EtcdProbeExporter.Incidents.Tracking;

/// <summary>
/// Builds the headline of an incident: the cause, other failing endpoints, the impact on writes, and endpoints that have recovered. Ongoing
/// faults use the present tense, and resolved faults use the past tense.
/// </summary>
internal static class IncidentHeadline
{
    private const int MaxListedEndpoints = 3;

    public static string Format(Incident incident) =>
        Format(incident, hasHistory: true, seconds => $" for {IncidentDuration.FormatOutage(incident, seconds)}");

    /// <summary>
    /// Formats an incident that was built from a single evaluation. The fault may have begun long before the first probe, so a duration is
    /// a lower bound. A bound below one second is omitted.
    /// </summary>
    public static string FormatWithoutHistory(Incident incident) =>
        Format(
            incident,
            hasHistory: false,
            seconds => seconds < 1 ? "" : $" for at least {IncidentDuration.FormatSeconds(Math.Floor(seconds))}");

    private static string Format(Incident incident, bool hasHistory, Func<double, string> lasting)
    {
        var isOngoing = HasOngoingFault(incident);
        string[] sentences =
        [
            DescribeCause(incident, isOngoing),
            .. DescribeOtherFaults(incident, isOngoing),
            .. DescribeQuorumLoss(incident, isOngoing),
            .. DescribeImpact(incident, isOngoing, hasHistory, lasting),
            .. isOngoing ? DescribeRecoveries(incident) : [],
        ];
        return $"{string.Join(". ", sentences)}.";
    }

    /// <summary>Whether any fault is ongoing. An incident stays open for a recovery period after its last fault clears.</summary>
    public static bool HasOngoingFault(Incident incident) => incident.Ended is null && incident.Faults.Any(f => f.Until is null);

    /// <summary>Returns the subject of a fault: the member's name, the endpoint if the name is unknown, or the cluster.</summary>
    public static string GetSubject(Fault fault) =>
        fault.Member.Length > 0 ? fault.Member : fault.Endpoint ?? "the cluster";

    private static string DescribeCause(Incident incident, bool isOngoing)
    {
        var cause = incident.Cause;
        if (cause.IsInPastTense)
        {
            return cause.Text; // It says how far the revision went back, or how long the disks stalled.
        }

        if (isOngoing && cause.Definition.IsDegradation)
        {
            return cause.Text; // It names the member and quotes the figures.
        }

        return SummarizeCause(incident);
    }

    /// <summary>Describes the cause in a few words, without figures.</summary>
    public static string SummarizeCause(Incident incident)
    {
        var cause = incident.Cause;
        var isOngoing = HasOngoingFault(incident);
        var subject = cause.Endpoint is null ? "The cluster" : DisplayFormat.FormatSubject(GetSubject(cause), incident.Cluster);
        return DescribeStalledDisks(cause, incident, isOngoing) ?? $"{subject} {GetPredicate(cause, isOngoing)}";
    }

    /// <summary>
    /// Names every member whose disk stalled about as long as the fault's, because a fault has only one member. Returns null unless there
    /// are several.
    /// </summary>
    private static string? DescribeStalledDisks(Fault fault, Incident incident, bool isOngoing)
    {
        var members = incident.MemberMetrics ?? [];
        var suspect = members.FirstOrDefault(member => member.Endpoint == fault.Endpoint);
        if (fault.Definition != SlowDiskSearch.SlowFsyncs || suspect?.LongestWalFsyncSeconds is not { } seconds)
        {
            return null;
        }

        var stalled = members.Where(member => member.LongestWalFsyncSeconds >= StallAttribution.SimilarLengthRatio * seconds);
        var names = stalled.Select(member => member.Member.Length > 0 ? member.Member : member.Endpoint).ToList();
        var have = isOngoing ? "have" : "had";
        return names.Count > 1 ? $"{DisplayFormat.JoinNames(names)} {have} slow disks" : null;
    }

    /// <summary>Returns the fault's own text while it lasts. Afterward, that text is quoted, because it is in the present tense.</summary>
    public static string DescribeFault(Fault fault, Incident incident)
    {
        if (IsOngoing(fault, incident) || fault.IsInPastTense)
        {
            return fault.Text;
        }

        return $"{SummarizeFault(fault, incident)}. Reported then: {fault.Text}";
    }

    /// <summary>Describes a fault in a few words, without figures.</summary>
    public static string SummarizeFault(Fault fault, Incident incident)
    {
        var isOngoing = IsOngoing(fault, incident);
        return DescribeStalledDisks(fault, incident, isOngoing) ?? $"{GetSubject(fault)} {GetPredicate(fault, isOngoing)}";
    }

    private static bool IsOngoing(Fault fault, Incident incident) => fault.Until is null && incident.Ended is null;

    private static string GetPredicate(Fault fault, bool isOngoing) =>
        isOngoing ? fault.Definition.PresentTense : fault.Definition.PastTense;

    /// <summary>
    /// Describes the other endpoints that have specific faults, or a degradation that pages. While any fault is ongoing, only ongoing
    /// faults are included.
    /// </summary>
    private static IEnumerable<string> DescribeOtherFaults(Incident incident, bool isOngoing)
    {
        var cause = incident.Cause;
        var pagingDegradations = incident.Faults.Where(
            f => f is { Endpoint: not null, IsCritical: true, Definition.IsDegradation: true } && !cause.Definition.IsDegradation);
        var others = GetSpecificEndpointFaults(incident).Concat(pagingDegradations)
            .Where(f => f.Endpoint != cause.Endpoint && (!isOngoing || f.Until is null));
        var hasSameCause = others.ToLookup(f => f.Definition.Name == cause.Definition.Name);
        var same = hasSameCause[true].Select(GetSubject).Distinct().ToList();
        var different = hasSameCause[false].DistinctBy(GetSubject).Where(f => !same.Contains(GetSubject(f))).ToList();
        var have = isOngoing ? "have" : "had";
        if (same.Count > 0)
        {
            var subjects = same.Count <= MaxListedEndpoints ? DisplayFormat.JoinNames(same) : $"{same.Count} other endpoints";
            var verb = isOngoing && same.Count == 1 ? "has" : have;
            yield return $"{subjects} {verb} the same problem";
        }

        if (different.Count > MaxListedEndpoints)
        {
            yield return $"{different.Count} other endpoints {have} other problems";
            yield break;
        }

        foreach (var fault in different)
        {
            yield return $"{GetSubject(fault)} {GetPredicate(fault, isOngoing)}";
        }
    }

    /// <summary>A lost quorum is rarely the cause, because it follows from the members' faults.</summary>
    private static string[] DescribeQuorumLoss(Incident incident, bool isOngoing)
    {
        var quorumLost = ClusterCauses.QuorumLost;
        if (!incident.QuorumLost || incident.Cause.Definition == quorumLost)
        {
            return [];
        }

        if (isOngoing && !incident.WritesSucceed && incident.Faults.Any(f => f.Until is null && f.Definition == quorumLost))
        {
            return [$"The cluster {quorumLost.PresentTense}"];
        }

        return [$"The cluster {quorumLost.PastTense}{(isOngoing ? " earlier" : "")}"];
    }

    /// <summary>Describes the endpoints that failed earlier and have recovered while others still fail.</summary>
    private static IEnumerable<string> DescribeRecoveries(Incident incident)
    {
        var failing = incident.Faults.Where(f => f.Until is null).Select(GetSubject).ToHashSet(StringComparer.Ordinal);
        var recovered = GetSpecificEndpointFaults(incident)
            .Where(f => f.Until is not null && !failing.Contains(GetSubject(f)) && !WasEndpointRemoved(f, incident))
            .DistinctBy(GetSubject).ToList();
        if (recovered.Count > MaxListedEndpoints)
        {
            return [$"{recovered.Count} other endpoints failed earlier and have recovered"];
        }

        return recovered.Select(f =>
            $"{GetSubject(f)} {GetPredicate(f, isOngoing: false)} for {IncidentDuration.FormatSeconds(f.Seconds)} and has recovered");
    }

    /// <summary>Whether the fault ended because its endpoint is no longer probed.</summary>
    private static bool WasEndpointRemoved(Fault fault, Incident incident) =>
        incident.Timeline.Any(e => e.Kind == EventKind.Membership && e.Endpoint == fault.Endpoint && e.At == fault.Until);

    /// <summary>A stall that was recorded before a degradation was diagnosed is most likely its symptom, and may not have ended.</summary>
    private static IEnumerable<Fault> GetSpecificEndpointFaults(Incident incident) =>
        incident.Faults.Where(f => f.Endpoint is not null && f.Definition.Specificity == Specificity.Specific
            && !IsSymptomOfDegradation(f, incident));

    private static bool IsSymptomOfDegradation(Fault fault, Incident incident) =>
        incident.Cause.Definition.IsDegradation && fault is { Until: not null, Definition.Symptom: not SymptomKind.None };

    /// <summary>Sentences that describe which writes failed and for how long.</summary>
    /// <param name="lasting">Formats a number of seconds as the end of a sentence, with a leading space.</param>
    private static string[] DescribeImpact(Incident incident, bool isOngoing, bool hasHistory, Func<double, string> lasting)
    {
        var cost = incident.Cost;
        var cause = incident.Cause.Definition;
        var unknown = $"It is not known whether clients {(isOngoing ? "can" : "could")} write";
        if (cause.IsExporterSide
            && cost.NotWritableSeconds is not > 0
            && incident.Faults.Any(f => f.Definition == MisconfigurationFinding.ExporterMisconfigured && (!isOngoing || f.Until is null)))
        {
            if (cause == MisconfigurationFinding.ExporterMisconfigured)
            {
                return [unknown];
            }

            return [$"The problem {(isOngoing ? "is" : "was")} likely the exporter's own user or configuration", unknown];
        }

        var unseen = incident.Faults.LastOrDefault(f => f.Definition == UnseenCluster.Unseen);
        if (isOngoing && unseen is { Until: null })
        {
            return ["The cluster's state is unknown, because no other member has been discovered", "Check it from another node"];
        }

        if (!isOngoing && unseen is not null && cost.NotWritableSeconds is not > 0)
        {
            return [unknown];
        }

        if (cost.NotWritableSeconds is not { } seconds)
        {
            var notProbed = isOngoing ? "Writes are not probed" : "Writes were not probed";
            return [cause.IsExporterSide ? unknown : notProbed];
        }

        // If the problem is specific to the exporter, or the endpoint fronts several members, other clients may be unaffected.
        var isExporterSide = cause.Kind is CauseKind.ExporterSide or CauseKind.BehindProxy;
        var writesStopped = isOngoing && !incident.WritesSucceed && incident.Faults.Any(f => f.Until is null && f.Definition.StopsWrites);
        var failing = incident.Faults.Where(f => f.Until is null && EndpointStateTraits.FailsWritesIn(f.State))
            .Select(f => f.Endpoint).ToHashSet();
        var outages = isOngoing ? cost.Endpoints : cost.GetEndpointOutages();
        var worst = outages.OrderByDescending(e => isOngoing && failing.Contains(e.Endpoint))
            .ThenByDescending(e => e.NotWritableSeconds)
            .FirstOrDefault();
        var isWorstFailing = isOngoing && failing.Contains(worst?.Endpoint);

        // An ongoing headline omits a failure of another member that is over. The report still has it.
        var isElsewhere = incident.Cause.Endpoint is { } blamed && worst?.Endpoint != blamed;
        if (isOngoing && !isWorstFailing && seconds == 0 && isElsewhere)
        {
            worst = null;
        }

        var writes = isExporterSide ? "The exporter's writes" : "Writes";
        if (seconds > 0)
        {
            var duration = cost.WriteOutages > 1 ? $" {cost.WriteOutages} times,{lasting(seconds)} in total" : lasting(seconds);
            var failed = $"{writes} {(writesStopped ? "have failed" : "failed")} on all endpoints{duration}";
            if (writesStopped || worst is null || worst.NotWritableSeconds < 2 * seconds)
            {
                return [failed];
            }

            return [failed, DescribeEndpointOutage(incident, worst, isWorstFailing, lasting)];
        }

        if (writesStopped)
        {
            return [$"{writes} are failing on all endpoints"];
        }

        // "Still writable" would read as if clients could go on writing.
        if (isOngoing && cause == SplitMemberCauses.SplitOff)
        {
            return ["Clients may be writing to both sides"];
        }

        if (incident.Faults.Any(f => f.Definition.StopsWrites)) // No probe was sent during the outage.
        {
            return worst is null
                ? ["Writes may have failed briefly"]
                : [DescribeEndpointOutage(incident, worst, isWorstFailing, lasting), "Writes through other endpoints may also have failed"];
        }

        if (worst is null && cause.Kind == CauseKind.BehindProxy && cost.WritesFailed > 0)
        {
            return [isOngoing ? "Some writes fail, and others succeed" : "Some writes failed, and others succeeded"];
        }

        // The quorum may need the failing members, and the cluster probe takes up to one timeout to show that writes have stopped.
        if (isOngoing && (failing.Count > 1 || incident.IsQuorumInDoubt) && worst is not null)
        {
            return [DescribeEndpointOutage(incident, worst, isWorstFailing, lasting)];
        }

        if (worst is null)
        {
            return [DescribeContinuedWrites(cost, cause, isOngoing, hasHistory)];
        }

        var writable = isOngoing ? "The cluster is still writable" : "The cluster remained writable";
        return [DescribeEndpointOutage(incident, worst, isWorstFailing, lasting), writable];
    }

    /// <summary>Describes the writes if there is no outage to report.</summary>
    private static string DescribeContinuedWrites(IncidentCost cost, Cause cause, bool isOngoing, bool hasHistory)
    {
        if (!isOngoing)
        {
            return cost.WritesFailed > 0 ? "Some probe writes failed" : "Writes continued to succeed";
        }

        if (cost.Endpoints.Count > 0)
        {
            return "The cluster is still writable";
        }

        // A slow cluster may be in the middle of a stall, so only what the probes have seen so far is certain.
        if (cause.IsDegradation || cause.Symptom is SymptomKind.Slowness or SymptomKind.Failure)
        {
            if (!hasHistory)
            {
                return "The latest probes show no write outage"; // A single evaluation does not count failed writes.
            }

            return cost.WritesFailed == 0 ? "No probe write has failed" : "Some probe writes have failed";
        }

        return "Writes still succeed";
    }

    private static string DescribeEndpointOutage(Incident incident, EndpointCost endpoint, bool isOngoing, Func<double, string> lasting)
    {
        var name = endpoint.Member.Length > 0 ? endpoint.Member : endpoint.Endpoint;
        var onsets = incident.Timeline.Count(e =>
            e.Kind == EventKind.State && e.Endpoint == endpoint.Endpoint
            && EndpointStateTraits.FailsWritesIn(e.After) && !EndpointStateTraits.FailsWritesIn(e.Before));
        var failed = isOngoing ? "have failed" : "failed";
        var intermittently = onsets > 1 ? " intermittently" : "";
        return $"Writes through {name} {failed}{intermittently}{lasting(endpoint.NotWritableSeconds)}";
    }
}
