using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Checks.Exporter;

/// <summary>Notes that the exporter's CPU limit is too low.</summary>
internal static class ThrottlingFinding
{
    /// <summary>The lowest throttled ratio that is reported. Startup alone stays below it.</summary>
    private const double MinThrottledRatio = 0.01;

    // This is only a note, because throttling does not affect etcd. Throttled probes are excluded, so latency alerts have fewer samples.
    public static IEnumerable<Finding> Evaluate(ClusterState state) => state.ThrottledRatio < MinThrottledRatio ? [] :
    [
        Finding.CreateNote(
            AlertCatalog.ProbeStale, null,
            $"the exporter's CPU limit is too low: the exporter was throttled for {state.ThrottledRatio:0%} of the last few minutes. "
            + "Throttled probes are excluded from the latency metrics. Remove the limit or at least double it. "
            + "On Kubernetes, check resources.limits.cpu and any LimitRange, which sets a default limit"),
    ];
}
