using System.Text;
using EtcdProbeExporter.Hosting;
using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.Tests.Metrics;

/// <summary>Verifies docs/metrics.md, which is generated from the code. Run with UPDATE_REFERENCE=1 to regenerate it.</summary>
public sealed class MetricReferenceTests
{
    /// <summary>The name, type and labels of each public metric. Changing an entry breaks users' dashboards and alerts.</summary>
    private static readonly string[] Contract =
    [
        "etcd_probe_attempts_total counter etcd_cluster,etcd_endpoint,operation",
        "etcd_probe_failures_total counter etcd_cluster,etcd_endpoint,operation,reason",
        "etcd_probe_skipped_total counter etcd_cluster,etcd_endpoint,operation,reason",
        "etcd_probe_duration_seconds histogram etcd_cluster,etcd_endpoint,operation",
        "etcd_probe_put_excess_seconds histogram etcd_cluster,etcd_endpoint",
        "etcd_probe_success gauge etcd_cluster,etcd_endpoint,operation",
        "etcd_probe_last_success_timestamp_seconds gauge etcd_cluster,etcd_endpoint,operation",
        "etcd_probe_in_flight_seconds gauge etcd_cluster,etcd_endpoint,operation",
        "etcd_probe_connect_duration_seconds histogram etcd_cluster,etcd_endpoint,phase",
        "etcd_probe_tls_peer_certificate_not_after_timestamp_seconds gauge etcd_cluster,etcd_endpoint,side",
        "etcd_probe_tls_peer_certificate_not_before_timestamp_seconds gauge etcd_cluster,etcd_endpoint,side",
        "etcd_probe_tls_peer_chain_not_after_timestamp_seconds gauge etcd_cluster,etcd_endpoint,side",
        "etcd_probe_watch_delivery_seconds histogram etcd_cluster,etcd_endpoint",
        "etcd_probe_endpoint_configured gauge etcd_cluster,etcd_endpoint,source",
        "etcd_probe_endpoint_member_info gauge etcd_cluster,etcd_endpoint,member_id,member_name",
        "etcd_probe_endpoint_info gauge etcd_cluster,etcd_endpoint,kind",
        "etcd_probe_endpoint_state gauge etcd_cluster,etcd_endpoint,state",
        "etcd_probe_endpoint_stall_info gauge etcd_cluster,etcd_endpoint,where",
        "etcd_probe_endpoint_cause_info gauge etcd_cluster,etcd_endpoint,cause,first_step",
        "etcd_probe_endpoint_large_values_lost gauge etcd_cluster,etcd_endpoint",
        "etcd_probe_endpoint_watch_delay_beside_reads_seconds gauge etcd_cluster,etcd_endpoint",
        "etcd_probe_endpoint_lease_info gauge etcd_cluster,etcd_endpoint,trouble",
        "etcd_probe_member_info gauge etcd_cluster,etcd_endpoint,member_id,member_name,version,cluster_id",
        "etcd_probe_member_leader_info gauge etcd_cluster,etcd_endpoint,leader_id,leader_name",
        "etcd_probe_member_is_leader gauge etcd_cluster,etcd_endpoint",
        "etcd_probe_member_is_learner gauge etcd_cluster,etcd_endpoint",
        "etcd_probe_member_has_leader gauge etcd_cluster,etcd_endpoint",
        "etcd_probe_member_raft_term gauge etcd_cluster,etcd_endpoint",
        "etcd_probe_member_raft_index gauge etcd_cluster,etcd_endpoint",
        "etcd_probe_member_raft_applied_index gauge etcd_cluster,etcd_endpoint",
        "etcd_probe_member_revision gauge etcd_cluster,etcd_endpoint",
        "etcd_probe_member_db_size_bytes gauge etcd_cluster,etcd_endpoint",
        "etcd_probe_member_db_size_in_use_bytes gauge etcd_cluster,etcd_endpoint",
        "etcd_probe_member_db_quota_bytes gauge etcd_cluster,etcd_endpoint",
        "etcd_probe_member_storage_info gauge etcd_cluster,etcd_endpoint,storage_version",
        "etcd_probe_member_downgrade_info gauge etcd_cluster,etcd_endpoint,target_version",
        "etcd_probe_member_term_changes_total counter etcd_cluster,etcd_endpoint",
        "etcd_probe_member_alarm gauge etcd_cluster,etcd_endpoint,alarm,alarm_member_id",
        "etcd_probe_cluster_attempts_total counter etcd_cluster,operation",
        "etcd_probe_cluster_failures_total counter etcd_cluster,operation,reason",
        "etcd_probe_cluster_skipped_total counter etcd_cluster,operation,reason",
        "etcd_probe_cluster_duration_seconds histogram etcd_cluster,operation",
        "etcd_probe_cluster_put_excess_seconds histogram etcd_cluster",
        "etcd_probe_cluster_success gauge etcd_cluster,operation",
        "etcd_probe_cluster_last_success_timestamp_seconds gauge etcd_cluster,operation",
        "etcd_probe_cluster_writable gauge etcd_cluster",
        "etcd_probe_cluster_leader_info gauge etcd_cluster,leader_id,leader_name,leader_endpoint",
        "etcd_probe_cluster_has_leader gauge etcd_cluster",
        "etcd_probe_cluster_raft_term gauge etcd_cluster",
        "etcd_probe_cluster_leader_changes_total counter etcd_cluster",
        "etcd_probe_cluster_term_changes_total counter etcd_cluster",
        "etcd_probe_cluster_leaderless_seconds_total counter etcd_cluster",
        "etcd_probe_cluster_leaders_claimed gauge etcd_cluster",
        "etcd_probe_cluster_leaders_claimed_in_max_term gauge etcd_cluster",
        "etcd_probe_cluster_leader_views gauge etcd_cluster",
        "etcd_probe_cluster_cluster_ids gauge etcd_cluster",
        "etcd_probe_cluster_member_list_views gauge etcd_cluster",
        "etcd_probe_endpoint_state_since_timestamp_seconds gauge etcd_cluster,etcd_endpoint",
        "etcd_probe_cluster_leader_since_timestamp_seconds gauge etcd_cluster",
        "etcd_probe_cluster_incident_open gauge etcd_cluster",
        "etcd_probe_cluster_incident_info gauge etcd_cluster,cause,etcd_endpoint,member_name",
        "etcd_probe_cluster_cause_info gauge etcd_cluster,cause,first_step",
        "etcd_probe_cluster_term_spread gauge etcd_cluster",
        "etcd_probe_cluster_revision_spread gauge etcd_cluster",
        "etcd_probe_cluster_split_brain gauge etcd_cluster,state",
        "etcd_probe_cluster_members gauge etcd_cluster,role",
        "etcd_probe_cluster_members_healthy gauge etcd_cluster", "etcd_probe_cluster_members_answering gauge etcd_cluster",
        "etcd_probe_cluster_quorum_size gauge etcd_cluster",
        "etcd_probe_cluster_failure_tolerance gauge etcd_cluster",
        "etcd_probe_cluster_member_mismatch gauge etcd_cluster,kind",
        "etcd_probe_consistency_violations_total counter etcd_cluster,kind",
        "etcd_probe_exporter_build_info gauge version,revision",
        "etcd_probe_exporter_config_last_reload_successful gauge ",
        "etcd_probe_exporter_config_last_reload_success_timestamp_seconds gauge ",
        "etcd_probe_exporter_scheduler_lag_seconds histogram ",
        "etcd_probe_exporter_client_certificate_not_after_timestamp_seconds gauge etcd_cluster",
        "etcd_probe_backup_listed gauge etcd_cluster,pattern",
        "etcd_probe_backup_files gauge etcd_cluster,pattern",
        "etcd_probe_backup_newest_timestamp_seconds gauge etcd_cluster,pattern",
        "etcd_probe_backup_newest_size_bytes gauge etcd_cluster,pattern",
        "etcd_probe_backup_usual_size_bytes gauge etcd_cluster,pattern",
        "etcd_probe_exporter_client_certificate_not_before_timestamp_seconds gauge etcd_cluster",
        "etcd_probe_exporter_internal_errors_total counter where",
        "etcd_probe_exporter_log_lines_dropped_total counter ",
        "etcd_probe_exporter_cpu_throttled_seconds_total counter ",
        "etcd_probe_exporter_journal_pending_lines gauge ",
        "etcd_probe_exporter_load_ratio gauge ",
        "etcd_probe_exporter_clusters gauge ",
        "etcd_probe_exporter_shard_ordinal gauge ",
        "etcd_probe_exporter_total_shards gauge ",
        "etcd_probe_disk_sync_duration_seconds histogram ",
        "etcd_probe_disk_in_flight_seconds gauge ",
        "etcd_probe_disk_failures_total counter ",
        "etcd_probe_disk_free_bytes gauge ",
        "etcd_probe_disk_size_bytes gauge ",
        "etcd_probe_disk_free_inodes gauge ",
        "etcd_probe_disk_inodes gauge ",
    ];

    [Fact]
    public void Public_metrics_keep_their_names_types_and_labels() =>
        MetricsCollector.GetDefinitions(FeatureMetrics.Definitions).Where(f => f.Name.StartsWith("etcd_probe_", StringComparison.Ordinal))
            .Select(f => $"{f.Name} {GetTypeName(f)} {string.Join(',', f.Labels)}")
            .Should().BeEquivalentTo(Contract);

    [Fact]
    public void Metrics_reference_is_up_to_date()
    {
        var path = Path.Combine(Repository.Root, "docs", "metrics.md");
        var reference = GenerateReference();
        if (Environment.GetEnvironmentVariable("UPDATE_REFERENCE") == "1")
        {
            File.WriteAllText(path, reference);
        }

        File.ReadAllText(path).Should().Be(reference, "docs/metrics.md is generated (run with UPDATE_REFERENCE=1 to regenerate it)");
    }

    [Fact]
    public void Help_text_of_each_metric_is_a_sentence() =>
        MetricsCollector.GetDefinitions(FeatureMetrics.Definitions).Should().OnlyContain(f => f.Help.Length > 20 && f.Help.EndsWith('.'));

    private static string GenerateReference()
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
            | Where is a member stalled? | `etcd_probe_endpoint_stall_info{where}` |
            | Which member is the leader, and is leadership stable? | `etcd_probe_cluster_leader_info`, `etcd_probe_cluster_raft_term`, `etcd_probe_cluster_leader_changes_total`, `etcd_probe_cluster_leaderless_seconds_total` |
            | Do all endpoints belong to one cluster with one leader? | `etcd_probe_cluster_split_brain{state}`, `etcd_probe_cluster_cluster_ids`, `etcd_probe_cluster_member_mismatch{kind}` |
            | How many more members can fail? | `etcd_probe_cluster_failure_tolerance`. At 0, the next failure stops writes. A negative value means that quorum is lost. |
            | Did etcd violate a consistency guarantee? | `etcd_probe_consistency_violations_total{kind}` |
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

        return text.ToString();
    }

    private static string GetTypeName(MetricDefinition metric) =>
        (metric.Type == MetricType.Total ? MetricType.Counter : metric.Type).ToString().ToLowerInvariant();
}
