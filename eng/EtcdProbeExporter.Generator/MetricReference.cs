using System.Text;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd.Sampling;
using EtcdProbeExporter.Hosting;
using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.Generator;

/// <summary>Generates docs/metrics.md from the metric definitions.</summary>
internal static class MetricReference
{
    public static string Generate()
    {
        var text = new StringBuilder("""
            # Metrics

            ## Where to start

            | Question | Metrics |
            |---|---|
            | Does this endpoint accept writes? | `etcd_probe_success{operation="put"}`, `etcd_probe_duration_seconds`, `etcd_probe_failures_total{reason}` |
            | Is a request hanging right now? | `etcd_probe_in_flight_seconds`, which rises before the probe times out |
            | Do watches deliver events? | `etcd_probe_watch_delivery_seconds`, `etcd_probe_failures_total{operation="watch"}` |
            | Does the cluster accept writes? | `etcd_probe_cluster_writable`, `etcd_probe_cluster_success` |
            | What state is this endpoint in? | `etcd_probe_endpoint_state{state}` (see [states.md](states.md)) |
            | Where is a member stalled? | `etcd_probe_endpoint_stall_info{where}`. To alert on stalls, use [`etcd_probe_endpoint_write_stall_seconds`](states.md#which-metric-to-alert-on). |
            | Which member is the leader, and is leadership stable? | `etcd_probe_cluster_leader_info`, `etcd_probe_cluster_raft_term`, `etcd_probe_cluster_leader_changes_total`, `etcd_probe_cluster_leaderless_seconds_total` |
            | Do all endpoints belong to one cluster with one leader? | `etcd_probe_cluster_split_brain{state}`, `etcd_probe_cluster_cluster_ids`, `etcd_probe_cluster_member_mismatch{kind}` |
            | How many more members can fail? | `etcd_probe_cluster_failure_tolerance`. At 0, the next failure stops writes. A negative value means that quorum is lost. |
            | Did etcd violate a consistency guarantee? | `etcd_probe_consistency_violations_total{kind}` |
            | Did the cluster lose its data? | `etcd_probe_cluster_rollbacks_total` |
            | Is etcd slow, or is its disk slow? | `etcd_probe_disk_sync_duration_seconds`, `etcd_probe_disk_in_flight_seconds`. Both require `disk.path` (see [operating.md](operating.md)). |
            | Is the exporter itself overloaded? | `etcd_probe_exporter_scheduler_lag_seconds`, `dotnet_gc_pause_seconds_total`, `etcd_probe_skipped_total` |

            ## How probes are measured

            The `operation` label identifies the probe:

            | Operation | Probe |
            |---|---|
            | `put` | A write through raft consensus |
            | `get` | A linearizable read |
            | `get_local` | A serializable read, which the member serves from its local data |
            | `status` | A `Maintenance.Status` request |
            | `watch` | Delivery of the event for each acknowledged cluster put |
            | `lease` | A lease keep-alive |

            - **Endpoint probes** (`put`, `get`, `get_local` and `status`) run on a fixed schedule. Each uses the connection to its own endpoint,
              without retries or load balancing.
            - **Cluster probes** (`put` and `get`) use the same connections and can fail over to any endpoint.
            - **Latency** is measured from handing the request to the connection until the response arrives. On Linux, the arrival time is taken
              in the kernel. Scheduling delay is reported separately in `etcd_probe_exporter_scheduler_lag_seconds`. Probes that could not start
              are counted in `etcd_probe_skipped_total`.
            - **Unknown values are absent.** For example, a member that does not respond has no term, leader or database size series. Counters
              are initialized to 0. The leadership, membership and consistency series of a cluster are absent if none of its endpoints
              represents an etcd member, as with kine.
            - **Labels.** Every series of a cluster has the `etcd_cluster` label. Member and cluster IDs appear only as label values, in
              lowercase hexadecimal.

            ## Metric reference

            This table is generated from the source code. Each description is the metric's HELP text.

            | Metric | Type | Labels | Description |
            |---|---|---|---|

            """);
        foreach (var metric in MetricsCollector.GetDefinitions(FeatureMetrics.Definitions))
        {
            var labels = string.Join(' ', metric.Labels.Select(l => $"`{l}`"));
            text.Append(
                $"| `{metric.Name}` | {GetTypeName(metric)} | {labels} | {metric.Help.Replace("|", "\\|", StringComparison.Ordinal)} |\n");
        }

        return text.Append(FormatSignals()).ToString();
    }

    private static string FormatSignals() => $"""

        ## Signals

        [What changed](operating.md#what-changed) compares these series of each member's own metrics.
        The exporter does not export them. A signal moves if it changes by the factor, and
        values below the floor count as equal. A fall is reported only where the table says so. etcd 3.4 has no apply durations, and
        range durations are new in 3.6.

        | Signal | Series | Floor | Factor |
        |---|---|---:|---|
        {string.Join('\n', Signals.All.Select(FormatSignal))}

        """;

    /// <summary>The status page rounds a number to one decimal, which would misstate a floor of 0.25.</summary>
    private static string FormatFloor(Signal signal) => signal is { Unit: SignalUnit.Number, Kind: not SignalKind.Rate }
        ? FormattableString.Invariant($"{signal.Floor}")
        : DisplayFormat.FormatSignal(signal, signal.Floor);

    private static string FormatSignal(Signal signal)
    {
        var series = signal.Series.Contains('{', StringComparison.Ordinal) ? signal.Series + "}" : signal.Series;
        var factor = FormattableString.Invariant($"{signal.MinFactor}{(signal.CheckIfLower is null ? "" : ", up or down")}");
        return $"| {signal.Name} | `{series}` | "
            + (signal.Kind == SignalKind.Identity ? "| any change |" : $"{FormatFloor(signal)} | {factor} |");
    }

    private static string GetTypeName(MetricDefinition metric) =>
        (metric.Type == MetricType.Total ? MetricType.Counter : metric.Type).ToString().ToLowerInvariant();
}
