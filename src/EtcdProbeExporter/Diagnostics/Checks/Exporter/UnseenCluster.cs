using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using static EtcdProbeExporter.Diagnostics.MisconfigurationFinding;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>
/// Recognizes an exporter that must discover the members through one endpoint, which has not responded since the exporter started. This is
/// the view from a rebooted node whose member is down. The other members may be healthy, so the failed probes do not prove an outage.
/// </summary>
internal static class UnseenCluster
{
    private const string Summary = "the cluster's state is unknown, because the other members cannot be discovered through this endpoint. "
        + "Open the status page on another node, or run check with all members in --endpoints";

    /// <summary>Returns whether the failures of the cluster probe say nothing about the cluster.</summary>
    public static bool IsUnseen(ClusterState state) =>
        state is { UsesDiscovery: true, View.MemberList: null, Endpoints: [{ Probes.HasResponded: false }] } || HasOutdatedFailures(state);

    /// <summary>Drops the failures from before the endpoint's first response, which the cluster probe keeps until its next tick.</summary>
    public static IReadOnlyList<Finding> DropOutdatedFailures(ClusterState state, IReadOnlyList<Finding> findings) =>
        HasOutdatedFailures(state) ? [.. findings.Where(f => !IsFailedClusterProbe(f))] : findings;

    /// <summary>Replaces the findings that reads and writes fail with one that says that the cluster's state is unknown.</summary>
    public static Diagnosis Apply(Diagnosis diagnosis)
    {
        if (!IsUnseen(diagnosis.State) || diagnosis.Findings.FirstOrDefault(IsFailedClusterProbe) is not { } failed)
        {
            return diagnosis;
        }

        var unknown = Finding.CreateFault(ClusterCauses.Unseen, null, Summary) with
        {
            Level = failed.Level, // The endpoint may be the only member, and the failed probes page.
            Cluster = failed.Cluster,
            Step = failed.Step,
        };
        var findings = diagnosis.Findings.Where(f => !IsFailedClusterProbe(f)).Append(unknown);
        return diagnosis with
        {
            Findings = [.. findings.OrderBy(f => f.Level)],
            MostUrgent = Replace(diagnosis.MostUrgent),
            MostUrgentFault = Replace(diagnosis.MostUrgentFault),
            Problem = Replace(diagnosis.Problem),
            ForMetrics = diagnosis,
        };

        Finding? Replace(Finding? finding) => finding is not null && IsFailedClusterProbe(finding) ? unknown : finding;
    }

    private static bool HasOutdatedFailures(ClusterState state)
    {
        if (!state.UsesDiscovery || state.Probes.Endpoints.Where(e => e.Source != EndpointSource.Discovered).ToList() is not [var seed])
        {
            return false;
        }

        var failed = state.Probes.Operations
            .Where(o => o is { Operation: ProbeOperation.Put or ProbeOperation.Get, Last.Succeeded: false }).ToList();
        return failed.Count > 0 && failed.TrueForAll(operation => FailedBeforeFirstResponse(operation, seed));
    }

    private static bool FailedBeforeFirstResponse(OperationSnapshot operation, EndpointSnapshot seed)
    {
        if (operation is not { LastSuccessAt: null, Last: { Failure: FailureReason.Connect or FailureReason.Timeout } failure })
        {
            return false;
        }

        var responses = seed.Operations.SelectMany(o => o.RecentResults).Where(result => result.Succeeded).ToList();
        return responses.Count > 0 && responses.TrueForAll(response => failure.EndedAt < response.EndedAt);
    }
}
