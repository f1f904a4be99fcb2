using System.Text;
using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.Tests.Metrics;

/// <summary>docs/metrics.md is made from the code; run with UPDATE_REFERENCE=1 to write it anew.</summary>
public sealed class MetricReferenceTests
{
    /// <summary>What users rely on: name, type, labels. A change here breaks their dashboards and alerts.</summary>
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
        "etcd_probe_exporter_cpu_throttled_seconds_total counter ",
        "etcd_probe_exporter_journal_pending_lines gauge ",
        "etcd_probe_exporter_load_ratio gauge ",
        "etcd_probe_disk_sync_duration_seconds histogram ",
        "etcd_probe_disk_in_flight_seconds gauge ",
        "etcd_probe_disk_failures_total counter ",
        "etcd_probe_disk_free_bytes gauge ",
        "etcd_probe_disk_size_bytes gauge ",
        "etcd_probe_disk_free_inodes gauge ",
        "etcd_probe_disk_inodes gauge ",
    ];

    [Fact]
    public void Every_promised_metric_exists_with_its_type_and_labels() =>
        ProductMetrics.Rows.Where(f => f.Name.StartsWith("etcd_probe_", StringComparison.Ordinal))
            .Select(f => $"{f.Name} {TypeOf(f)} {string.Join(',', f.Labels)}")
            .Should().BeEquivalentTo(Contract);

    [Fact]
    public void The_reference_says_what_the_code_says()
    {
        var path = Path.Combine(Repository.Root, "docs", "metrics.md");
        var reference = Reference();
        if (Environment.GetEnvironmentVariable("UPDATE_REFERENCE") == "1")
        {
            File.WriteAllText(path, reference);
        }

        File.ReadAllText(path).Should().Be(reference, "UPDATE_REFERENCE=1 writes it anew");
    }

    [Fact]
    public void Every_help_is_a_sentence() => ProductMetrics.Rows.Should().OnlyContain(f => f.Help.Length > 20 && f.Help.EndsWith('.'));

    private static string Reference()
    {
        var text = new StringBuilder("""
            # Metrics

            ## Which metric answers which question

            | question | metric |
            |---|---|
            | does this endpoint take writes? | `etcd_probe_success{operation="put"}`, `etcd_probe_duration_seconds`, `etcd_probe_failures_total{reason}` |
            | is something hanging right now? | `etcd_probe_in_flight_seconds` rises before any timeout |
            | do watches deliver? | `etcd_probe_watch_delivery_seconds`, `etcd_probe_failures_total{operation="watch"}` |
            | does the cluster take writes? | `etcd_probe_cluster_writable`, `etcd_probe_cluster_success` |
            | how is this endpoint, in one word? | `etcd_probe_endpoint_state{state}`: see [states.md](states.md) |
            | where does it hang? | `etcd_probe_endpoint_stall_info{where}` |
            | who leads, since which term? | `etcd_probe_cluster_leader_info`, `_raft_term`, `_leader_changes_total`, `_leaderless_seconds_total` |
            | is this one cluster? | `etcd_probe_cluster_split_brain{state}`, `_cluster_ids`, `_member_mismatch{kind}` |
            | how many more may fail? | `etcd_probe_cluster_failure_tolerance`; 0: the next failure stops writes; negative: they have stopped |
            | did etcd violate a consistency guarantee? | `etcd_probe_consistency_violations_total{kind}` |
            | is it etcd, or its disk? | `etcd_probe_disk_sync_duration_seconds`, `etcd_probe_disk_in_flight_seconds`, where [`disk.path`](operating.md#the-disk-beside-etcd) is set |
            | may I trust the exporter? | `etcd_probe_exporter_scheduler_lag_seconds`, `dotnet_gc_pause_seconds_total`, `etcd_probe_skipped_total` |

            ## How it measures

            - `put`, `get` (linearizable), `get_local` (serializable) and `status` run at fixed times ("slots") per endpoint, each on that endpoint's own
              connection, without retries or load balancing. `put` and `get` of the cluster may use any endpoint, on the same connections.
            - Latency counts from the moment the request is handed to its connection until the answer arrives, on Linux in the kernel. How late a slot started is
              `etcd_probe_exporter_scheduler_lag_seconds`; slots that could not start are counted in `etcd_probe_skipped_total`.
            - What is not known is absent: a member that does not answer has no term, no leader and no size until it does. Counters exist at 0 from the start.
            - Every series of a cluster has the label `etcd_cluster`. Ids are lower-case hexadecimal labels, never values.

            ## All metrics

            Made from the code, and checked against it by a test.

            | metric | type | labels | what is counted |
            |---|---|---|---|

            """);
        foreach (var metric in ProductMetrics.Rows)
        {
            var labels = string.Join(' ', metric.Labels.Select(l => $"`{l}`"));
            text.Append(
                $"| `{metric.Name}` | {TypeOf(metric)} | {labels} | {metric.Help.Replace("|", "\\|", StringComparison.Ordinal)} |\n");
        }

        return text.ToString();
    }

    private static string TypeOf(Metric metric) =>
        (metric.Type == MetricType.Total ? MetricType.Counter : metric.Type).ToString().ToLowerInvariant();
}
