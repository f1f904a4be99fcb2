using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Results;
using static EtcdProbeExporter.Diagnostics.Checks.Exporter.MisconfigurationFinding;

namespace EtcdProbeExporter.Diagnostics.Checks.Exporter;

/// <summary>
/// Recognizes an exporter that must discover the members through one endpoint, which has not responded since the exporter started. This is
/// the view from a rebooted node whose member is down. The other members may be healthy, so the failed probes do not prove an outage.
/// </summary>
internal static class UnseenCluster
{
    private const string Summary = "the cluster's state is unknown, because the other members cannot be discovered through this endpoint. "
        + "Open the status page on another node, or run check with all members in --endpoints";

    // How the views and incidents present the failed probes of an UnseenCluster.
    public static readonly Cause Unseen = new(ClusterCauses.WritesFailing.Name, AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        PresentTense = "cannot be reached through the only known endpoint",
        PastTense = "could not be reached through the only known endpoint",
        Specificity = Specificity.Consequence,
        Symptom = SymptomKind.Failure,
        StepTemplate = ClusterCauses.WritesFailing.StepTemplate,
    };

    /// <summary>Returns whether the failures of the cluster probe say nothing about the cluster.</summary>
    public static bool IsUnseen(ClusterState state) =>
        state is { UsesDiscovery: true, View.MemberList: null, Endpoints: [{ Probes.HasResponded: false }] } || HasOutdatedFailures(state);

    /// <summary>Drops the failures from before the endpoint's first response, which the cluster probe keeps until its next tick.</summary>
    public static IReadOnlyList<Finding> DropOutdatedFailures(ClusterState state, IReadOnlyList<Finding> findings) =>
        HasOutdatedFailures(state) ? [.. findings.Where(f => !IsFailedClusterProbe(f))] : findings;

    /// <summary>Returns the finding that replaces those that reads and writes fail, or null if they stand.</summary>
    public static Finding? Evaluate(ClusterState state, IReadOnlyList<Finding> findings)
    {
        if (!IsUnseen(state) || findings.FirstOrDefault(IsFailedClusterProbe) is not { } failed)
        {
            return null;
        }

        // The endpoint may be the only member, and the failed probes page.
        return Finding.CreateFault(Unseen, null, Summary) with { Level = failed.Level };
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
