using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>Reports the slow or timed-out puts of an endpoint whose state is still <c>healthy</c>.</summary>
internal static class WriteLatencyFinding
{
    /// <summary>The excess latency at which one put fails a check, which has few puts. A disk this slow causes elections.</summary>
    private static readonly TimeSpan WarningThreshold = TimeSpan.FromSeconds(RuleValues.Default.GetNumber("EtcdWalFsyncSlow.page"));

    public static IEnumerable<Finding> Evaluate(EndpointHealth endpoint, ClusterState state) =>
        endpoint.IsHealthy && endpoint.Probes.FindOperation(ProbeOperation.Put)?.Last is { } put
        && Find(endpoint, put, state) is { } finding
            ? [finding]
            : [];

    private static Finding? Find(EndpointHealth endpoint, ProbeResult put, ClusterState state)
    {
        var (puts, label) = (endpoint.Probes.SlowPuts, endpoint.Label);
        var excess = put is { Succeeded: true, IsThrottled: false } ? put.ExcessLatency : TimeSpan.Zero;
        if (put.Succeeded && puts.DelayedCount < 2 && excess < SlowPutHistory.DelayedLatency)
        {
            return null;
        }

        var name = DisplayFormat.FormatEndpoint(endpoint.Probes, state.View);
        if (!put.Succeeded)
        {
            // The state does not change for one put, which an election may have dropped. A check has no later put to wait for.
            var text = $"the latest put through {name} failed ({DisplayFormat.FormatFailure(put)})";
            var failure = state.IsSingleCheck
                ? Finding.Create(EndpointCauses.Slow, label, text)
                : Finding.CreatePendingNote(AlertCatalog.EndpointWriteStalled, label, text);
            return failure with { DegradedEndpoints = [label] };
        }

        var description = puts.DelayedCount > 1 ? DescribeRepeated(puts, put, name) : DescribeSingle(put, name);
        if ((state.IsSingleCheck && excess >= WarningThreshold)
            || puts is { DelayedCount: >= SlowPutHistory.MinRepeated, IsStillDelayed: true })
        {
            return Finding.Create(EndpointCauses.FindForSlowPuts(endpoint, state), label, description, DescribeBaseline(put)) with
            {
                DegradedEndpoints = [label],
            };
        }

        return Finding.CreateNote(AlertCatalog.ProbeSlowWrites, label, description) with
        {
            Evidence = DescribeBaseline(put),
            AlertsIfLasting = puts.DelayedCount > 1 || excess >= WarningThreshold,
        };
    }

    private static string DescribeSingle(ProbeResult put, string name) =>
        $"a put through {name} took {DisplayFormat.FormatLatency(put.Duration)}";

    private static string DescribeRepeated(SlowPutHistory puts, ProbeResult latest, string name) =>
        $"{puts.DelayedCount} of the last {puts.Count} puts through {name} were slow, "
            + (latest.ExcessLatency >= SlowPutHistory.DelayedLatency ? "and the latest took " : "but the latest took only ")
            + DisplayFormat.FormatLatency(latest.Duration);

    private static string DescribeBaseline(ProbeResult put) => put.BaselineLatency >= SlowPutHistory.DelayedLatency / 10
        ? $"up to {DisplayFormat.FormatLatency(put.BaselineLatency)} of that is network delay"
        : "";
}
