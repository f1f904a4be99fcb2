using System.Globalization;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.IntegrationTests.Grafana;

/// <summary>
/// Generates ten minutes of the series that the dashboards read, for one exporter of a three-member cluster. Which series are present
/// follows scrapes of the real exporter: healthy, cut off, without a quorum and as a sidecar. The defaults describe a healthy cluster.
/// </summary>
/// <param name="Instance">The value of the instance label.</param>
internal sealed record SimulatedExporter(string Instance)
{
    /// <summary>The state of each member's endpoint, or null if the exporter does not probe that member.</summary>
    public IReadOnlyList<string?> States { get; init; } = ["healthy", "healthy", "healthy"];

    /// <summary>The label of the only endpoint of a sidecar. By default, each endpoint is named after its member.</summary>
    public string? LocalEndpoint { get; init; }

    public string Cluster { get; init; } = "prod";

    public bool KnowsNames { get; init; } = true;

    public int Leader { get; init; }

    public int Term { get; init; } = 5;

    public string SplitBrain { get; init; } = "none";

    public bool HasAlarm { get; init; }

    public bool ArePutsPaused { get; init; }

    /// <summary>Whether the exporter diagnoses a slow disk, which it can do while every endpoint is healthy.</summary>
    public bool HasSlowDisk { get; init; }

    private IEnumerable<int> Probed => Enumerable.Range(0, 3).Where(member => States[member] is not null);

    private int Responding => Probed.Count(Responds);

    private bool IsWritable => States.Contains("healthy");

    private string? Cause => States.FirstOrDefault(state => state is not (null or "healthy")) ?? (HasSlowDisk ? "slow_disk" : null);

    /// <summary>Returns the series and their values in promtool's notation, with one sample per minute.</summary>
    public IEnumerable<(string Series, string Values)> GetSeries(string job)
    {
        var target = $"job=\"{job}\",instance=\"{Instance}\"";
        var cluster = $"{target},etcd_cluster=\"{Cluster}\"";
        return GetClusterSeries(cluster)
            .Concat(Probed.SelectMany(member => GetEndpointSeries($"{cluster},etcd_endpoint=\"{GetEndpoint(member)}\"", member)))
            .Concat(Histogram("exporter_scheduler_lag_seconds", target, 60))
            .Concat(Histogram("disk_sync_duration_seconds", target, 60))
            .Append(($"process_resident_memory_bytes{{{target}}}", "1000+0x10"))
            .Append(($"process_cpu_seconds_total{{{target}}}", "0+1x10"));
    }

    private static (string, string) Gauge(string name, string labels, double value) =>
        ($"etcd_probe_{name}{{{labels}}}", string.Create(CultureInfo.InvariantCulture, $"{value}+0x10"));

    private static (string, string) Gauge(string name, string labels, bool value) => Gauge(name, labels, value ? 1 : 0);

    private static (string, string) Counter(string name, string labels, int perMinute) =>
        ($"etcd_probe_{name}{{{labels}}}", $"0+{perMinute}x10");

    private static (string, string)[] Histogram(string name, string labels, int perMinute) =>
    [
        Counter($"{name}_bucket", $"{labels},le=\"0.1\"", perMinute / 2),
        Counter($"{name}_bucket", $"{labels},le=\"0.5\"", perMinute),
        Counter($"{name}_bucket", $"{labels},le=\"+Inf\"", perMinute),
        Counter($"{name}_count", labels, perMinute),
    ];

    private string GetEndpoint(int member) => LocalEndpoint ?? $"m{member}:2379";

    private bool Responds(int member) => States[member] is not ("unreachable" or "unresponsive");

    private List<(string, string)> GetClusterSeries(string labels)
    {
        var (put, get) = ($"{labels},operation=\"put\"", $"{labels},operation=\"get\"");
        List<(string, string)> series =
        [
            Gauge("cluster_writable", labels, IsWritable),
            Gauge("cluster_puts_paused", labels, ArePutsPaused),
            Gauge("cluster_has_leader", labels, IsWritable),
            Gauge("cluster_incident_open", labels, Cause is not null),
            Gauge("cluster_success", put, IsWritable),
            Gauge("cluster_members_healthy", labels, States.Count(state => state == "healthy")),
            Gauge("cluster_members_answering", labels, Responding),
            Gauge("cluster_members", $"{labels},role=\"voter\"", 3),
            Gauge("cluster_member_mismatch", $"{labels},kind=\"not_probed\"", 3 - Probed.Count()),
            Gauge("exporter_client_certificate_not_after_timestamp_seconds", labels, 9000),
            Counter("cluster_attempts_total", put, 60),
            Counter("cluster_failures_total", $"{put},reason=\"timeout\"", IsWritable ? 0 : 60),
            Counter("cluster_leader_changes_total", labels, IsWritable ? 1 : 0),
            Counter("cluster_term_changes_total", labels, IsWritable ? 2 : 0),
            Counter("cluster_leaderless_seconds_total", labels, Responding > 0 && !IsWritable ? 60 : 0),
            Counter("consistency_violations_total", $"{labels},kind=\"lost_write\"", SplitBrain == "confirmed" ? 1 : 0),
            .. Histogram("cluster_duration_seconds", put, IsWritable ? 60 : 0),
            .. Histogram("cluster_duration_seconds", get, IsWritable ? 60 : 0),
        ];
        string[] splitBrainStates = ["none", "stale_leader", "suspected", "confirmed"];
        series.AddRange(splitBrainStates.Select(state => Gauge("cluster_split_brain", $"{labels},state=\"{state}\"", state == SplitBrain)));
        if (LocalEndpoint is null)
        {
            series.Add(Gauge("cluster_failure_tolerance", labels, Responding - 2));
        }

        if (IsWritable)
        {
            var endpoint = States[Leader] is null ? "" : GetEndpoint(Leader);
            series.Add(Gauge("cluster_leader_info", $"{labels},leader_name=\"m{Leader}\",leader_endpoint=\"{endpoint}\"", 1));
        }

        if (Responding > 0)
        {
            series.AddRange(
                Gauge("cluster_raft_term", labels, Term),
                Gauge("cluster_cluster_ids", labels, 1),
                Gauge("cluster_revision_spread", labels, 0),
                Gauge("cluster_leader_views", labels, IsWritable),
                Gauge("cluster_leaders_claimed", labels, States[Leader] == "healthy"),
                Gauge("cluster_leaders_claimed_in_max_term", labels, States[Leader] == "healthy"));
        }

        if (Cause is not null)
        {
            series.Add(Gauge("cluster_incident_info", $"{labels},cause=\"{Cause}\"", 1));
            series.Add(Gauge("cluster_cause_info", $"{labels},cause=\"{Cause}\",first_step=\"Fix it.\"", 1));
            series.Add(Gauge("cluster_diagnosis_rank", $"{labels},diagnosis=\"{Cause}\",first_step=\"Fix it.\"", 1));
        }

        return series;
    }

    private List<(string, string)> GetEndpointSeries(string labels, int member)
    {
        var healthy = States[member] == "healthy";
        var name = KnowsNames ? $"m{member}" : GetEndpoint(member) + (LocalEndpoint is null ? "" : $" on node{member}");
        var code = EndpointMetrics.GetCode(EnumLabels.All<EndpointState>().Single(state => state.Label() == States[member]));
        var put = $"{labels},operation=\"put\"";
        var identity = $"{labels},member_id=\"{member}\",member_name=\"m{member}\"";
        List<(string, string)> series =
        [
            Gauge("endpoint_configured", labels, 1),
            Gauge("endpoint_member_info", identity, 1),
            Gauge("endpoint_state_code", $"{labels},display_name=\"{name}\"", code),
            Gauge("in_flight_seconds", put, healthy ? 0 : 2),
            Gauge("last_success_timestamp_seconds", put, healthy ? 599 : 1),
            Gauge("tls_peer_certificate_not_after_timestamp_seconds", labels, 9000),
            Counter("failures_total", $"{put},reason=\"timeout\"", healthy ? 0 : 60),
            Counter("skipped_total", $"{put},reason=\"in_flight\"", healthy ? 0 : 6),
            .. EnumLabels.All<EndpointState>()
                .Select(state => Gauge("endpoint_state", $"{labels},state=\"{state.Label()}\"", state.Label() == States[member])),
            .. Histogram("duration_seconds", put, healthy ? 60 : 0),
            .. Histogram("duration_seconds", $"{labels},operation=\"get\"", healthy ? 60 : 0),
            .. Histogram("duration_seconds", $"{labels},operation=\"status\"", Responds(member) ? 60 : 0),
            .. Histogram("watch_delivery_seconds", labels, healthy ? 60 : 0),
            .. Histogram("connect_duration_seconds", $"{labels},phase=\"connect\"", Responds(member) ? 2 : 0),
        ];
        if (Responds(member))
        {
            series.AddRange(
                Gauge("member_info", $"{identity},version=\"3.6.0\"", 1),
                Gauge("member_is_leader", labels, healthy && member == Leader),
                Gauge("member_raft_term", labels, Term),
                Gauge("member_raft_index", labels, 100),
                Gauge("member_raft_applied_index", labels, 100 - member),
                Gauge("member_db_size_bytes", labels, 400),
                Gauge("member_db_size_in_use_bytes", labels, 200),
                Gauge("member_db_quota_bytes", labels, 800),
                Gauge("json_gateway_success", labels, true),
                Gauge("json_gateway_duration_seconds", labels, 0.25));
        }

        if (healthy)
        {
            series.Add(Gauge("member_leader_info", $"{labels},leader_name=\"m{Leader}\"", 1));
        }

        if (Responds(member) && HasAlarm)
        {
            series.Add(Gauge("member_alarm", $"{labels},alarm=\"NOSPACE\",alarm_member_id=\"1\"", 1));
        }

        return series;
    }
}
