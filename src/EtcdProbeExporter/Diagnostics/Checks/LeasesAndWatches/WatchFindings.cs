using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Diagnostics.Checks.LeasesAndWatches;

/// <summary>Reports the problems that the watch probes detect.</summary>
internal static class WatchFindings
{
    public static readonly Cause WatchStalled =
        new("watch_silent", AlertCatalog.WatchStalled, RemediationAction.Investigate)
        {
            PresentTense = "is not delivering watch events",
            PastTense = "did not deliver watch events",
            State = EndpointState.WatchStalled,
            Specificity = Specificity.Vague,
            Symptom = SymptomKind.Failure,
            StepTemplate = "Cause not determined. Run etcdctl watch against {endpoint} while you write a key, and read the log output of "
                + "member {member} on node {node}.",
        };

    public static readonly Cause WatchStarved = new("watch_starved", AlertCatalog.WatchStarved, RemediationAction.Investigate)
    {
        PresentTense = "is delaying watch events",
        PastTense = "delayed watch events",
        Symptom = SymptomKind.InternalStall,
        StepTemplate = "Check whether member {member} has a separate HTTP listener (listen-client-http-urls). If not, follow "
            + "{EtcdWatchStarved: Mitigation}.",
    };

    public static IEnumerable<Finding> CheckWatchDelay(EndpointSnapshot probes, ClusterState state)
    {
        if (probes.OptionalResults.Find<WatchStarvationResult>()?.Delay is { } delay
            && delay >= WatchStarvationProbe.StarvationThreshold)
        {
            yield return Finding.CreateFault(
                WatchStarved,
                probes.Address.Label,
                $"a watch event through {DisplayFormat.FormatEndpoint(probes, state.View)} was delayed by {DisplayFormat.FormatLatency(delay)} during large range reads on the same connection",
                "another connection was served during that time. "
                + "API servers that list many objects through this endpoint see changes late");
        }
    }
}
