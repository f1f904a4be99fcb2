using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Checks.Exporter;
using EtcdProbeExporter.Diagnostics.Checks.Membership;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Incidents.Tracking;

/// <summary>The sentences of a headline that say what an incident means for clients. The last is about the cluster's writes.</summary>
internal static class ImpactSentences
{
    /// <summary>Describes only the ongoing rows. The more important sentences come later.</summary>
    public static IEnumerable<string> DescribePresent(Incident incident, bool isSingleEvaluation)
    {
        var rows = incident.Faults.Where(row => row.Until is null).ToList();
        var cause = incident.Cause;
        var outage = incident.WritesSucceed ? null : incident.Outages?.FirstOrDefault(row => row.Until is null);
        if (cause.NotWritableSeconds is { } seconds && outage is null && EndpointStateTraits.FailsWritesIn(cause.State))
        {
            var intermittently = cause.Definition.IsDegradation ? " intermittently" : "";
            yield return $"Writes through {cause.Subject} have failed{intermittently}{FormatDuration(seconds)}";
        }

        if (rows.Find(row => row.IsGatewayOutage) is { } gateways)
        {
            yield return $"No JSON gateway has worked{FormatDuration(gateways.Seconds)}";
        }

        var quorumLost = ClusterCauses.QuorumLost;
        if (incident is { QuorumLost: true, WritesSucceed: false } && rows.Exists(row => row.Definition == quorumLost && row != cause))
        {
            yield return $"The cluster {quorumLost.PresentTense}";
        }

        if (outage is not null)
        {
            yield return $"{GetWriter(incident)} have failed on all endpoints{FormatDuration(outage.Seconds)}";
        }
        else if (DescribeWithoutOutage(incident, rows) is { } writes)
        {
            yield return writes;
        }

        string FormatDuration(double duration)
        {
            if (!isSingleEvaluation)
            {
                return $" for {IncidentDuration.FormatOutage(incident, duration)}";
            }

            return duration < 1 ? "" : $" for at least {IncidentDuration.FormatSeconds(Math.Floor(duration))}";
        }
    }

    public static IEnumerable<string> DescribePast(Incident incident)
    {
        if (incident.GatewayOutageSeconds is { } gatewaySeconds)
        {
            yield return $"No JSON gateway worked for {IncidentDuration.FormatOutage(incident, gatewaySeconds)}";
        }

        if (incident.QuorumLost && incident.Cause.Definition != ClusterCauses.QuorumLost)
        {
            yield return $"The cluster {ClusterCauses.QuorumLost.PastTense}";
        }

        if (incident.Cost is { NotWritableSeconds: > 0 and { } seconds, WriteOutages: var count })
        {
            var duration = IncidentDuration.FormatOutage(incident, seconds);
            var extent = count > 1 ? $"{count} times, for {duration} in total" : $"for {duration}";
            yield return $"{GetWriter(incident)} failed on all endpoints {extent}";
        }
        else if (DescribeWithoutOutage(incident, incident.Faults) is { } writes)
        {
            yield return writes;
        }
    }

    /// <summary>Other clients may be unaffected if the problem is the exporter's, or the endpoint fronts several members.</summary>
    private static string GetWriter(Incident incident) =>
        incident.Cause.Definition.Kind is CauseKind.ExporterSide or CauseKind.BehindProxy ? "The exporter's writes" : "Writes";

    /// <param name="rows">The ongoing rows, or all rows if none is ongoing.</param>
    private static string? DescribeWithoutOutage(Incident incident, IReadOnlyList<Fault> rows)
    {
        var isOngoing = incident.HasOngoingFault;
        var cause = incident.Cause.Definition;
        var current = rows.Select(row => row.Definition).ToList();
        if (isOngoing && current.Contains(UnseenCluster.Unseen))
        {
            return "The cluster's state is unknown, because no other member has been discovered";
        }

        var misconfigured = MisconfigurationFinding.ExporterMisconfigured;
        var unknown = $"is not known whether clients {(isOngoing ? "can" : "could")} write";
        if (cause.IsExporterSide && current.Contains(misconfigured) && cause != misconfigured)
        {
            return $"The problem {(isOngoing ? "is" : "was")} likely the exporter's own user or configuration, so it {unknown}";
        }

        if (incident.Cost.NotWritableSeconds is null || current.Contains(misconfigured))
        {
            var wasHidden = incident.Cost.NotObservedSeconds > 0 || incident.Faults.Any(row => row.Definition.IsExporterSide);
            var notProbed = isOngoing ? "Writes are not probed" : "Writes were not probed";
            return wasHidden ? $"It {unknown}" : notProbed;
        }

        if (current.Exists(definition => definition.StopsWrites))
        {
            return isOngoing && !incident.WritesSucceed ? $"{GetWriter(incident)} are failing on all endpoints" : null;
        }

        // An outage can fall between two probes, or take a timeout to show. Writes that succeed are no relief in a split brain.
        var failing = rows.Where(row => EndpointStateTraits.FailsWritesIn(row.State)).DistinctBy(row => row.Endpoint);
        var isInDoubt = failing.Count() > 1 || incident.IsQuorumInDoubt || cause == SplitMemberCauses.SplitOff;
        return isOngoing && isInDoubt ? null : DescribeContinuedWrites(incident, current);
    }

    private static string DescribeContinuedWrites(Incident incident, List<Cause> causes)
    {
        var isOngoing = incident.HasOngoingFault;
        var protocol = causes.Exists(cause => cause.Kind == CauseKind.JsonGateway) ? " over gRPC" : "";
        if (incident.Cost.NotWritableSeconds > 0)
        {
            return $"The cluster is writable{protocol}";
        }

        if (incident.Cost.Endpoints.Count > 0 || protocol.Length > 0)
        {
            return isOngoing ? $"The cluster is still writable{protocol}" : $"The cluster remained writable{protocol}";
        }

        if (incident.Cost.WritesFailed > 0)
        {
            return isOngoing ? "Some probe writes have failed" : "Some probe writes failed";
        }

        // A slow cluster may be in the middle of a stall, so only what the probes have seen so far is certain.
        return isOngoing ? "The latest probes show no write outage" : "Writes continued to succeed";
    }
}
