using System.Collections.Immutable;
using static EtcdProbeExporter.MemberMetrics.SignalKind;
using static EtcdProbeExporter.MemberMetrics.SignalUnit;

namespace EtcdProbeExporter.MemberMetrics;

/// <summary>
/// The table of signals. The parser, the comparison, the causes and the manual all read it, so a new signal is only a row. A series that a
/// release lacks stays at zero: etcd 3.4 has no apply durations, and range durations are new in 3.6.
/// </summary>
internal static class Signals
{
    public const string VersionSeries = "etcd_server_version";

    private const string FindClient = "On a member's node, ss -tin shows the bytes for each connection.";
    private const string FindSlowRequests = "Search the log output for \"took too long\". Requests also wait for a slow disk or CPU.";
    private const string CheckDisk = "Check the disk for other I/O and for a throughput or IOPS limit (iostat -x).";
    private const string CheckCompactions = "If compactions delay requests, run them more often, so that each has less to do.";
    private const string CheckPeerNetwork = "Check that the peers run, and the peer network (port 2380) for packet loss and saturation.";

    public static readonly Signal BytesFromClients = new(
        "bytes from clients", "etcd_network_client_grpc_received_bytes_total", Rate, Bytes, 50e3,
        $"Find the client that writes more or larger values, and throttle or fix it. {FindClient}")
    {
        Group = SignalGroup.ClientWork,
    };

    public static readonly Signal Cpu = new(
        "CPU used", "process_cpu_seconds_total", Rate, Cores, 0.05, "Look for more requests, more expensive ones, or a larger database.")
    {
        Group = SignalGroup.Usage,
    };

    public static readonly Signal StartTime = new(
        "process start time", "process_start_time_seconds", Identity, UnixTime, MemberMetricsSample.StartTimeToleranceSeconds,
        "The member restarted, unless its node's clock was set. Check why it exited, and whether its flags or limits changed.")
    {
        Group = SignalGroup.Events,
    };

    public static readonly Signal MeanRoundTrip = new(
        "mean peer RTT", "etcd_network_peer_round_trip_time_seconds", Mean, Seconds, 0.005,
        "Check the peer network (port 2380). A member that waits for CPU also responds late.")
    {
        Group = SignalGroup.ResourceDelays,
        WarmUp = PeerRoundTrip.WarmUp,
    };

    public static readonly Signal Snapshots = new(
        "snapshots started for clients", GetRequests("Snapshot"), Count, Number, 0.5,
        "Check when backups run, and to which disk they write.")
    {
        Group = SignalGroup.EtcdWork,
    };

    /// <summary>A few such fsyncs change neither the mean nor the p99 of a busy member. etcd logs them as "slow fdatasync".</summary>
    public static readonly Signal LongFsyncs = new(
        "WAL fsyncs over 1 s", "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"1.024\"", CountAbove, Number, 0.25, CheckDisk)
    {
        Group = SignalGroup.ResourceDelays,
    };

    /// <summary>Despite the name of the series, etcd counts reads too, with the time that they wait (server/etcdserver/util.go).</summary>
    public static readonly Signal SlowRequests = new("slow requests", "etcd_server_slow_apply_total", Count, Number, 1.5, FindSlowRequests)
    {
        IsSymptom = true,
        Group = SignalGroup.RequestDelays,
    };

    /// <summary>The time spent applying each kind of entry, including the wait for locks.</summary>
    public static readonly ImmutableArray<Signal> Applies =
        [.. CreateGroup(SignalGroup.RequestDelays, [.. CreateApplies("Put", "Txn", "DeleteRange", "LeaseRevoke", "Compaction")])];

    public static readonly ImmutableArray<Signal> All =
    [
        BytesFromClients,
        .. CreateGroup(
            SignalGroup.ClientWork,
            new("bytes to clients", "etcd_network_client_grpc_sent_bytes_total", Rate, Bytes, 250e3,
                $"Find the client that reads large ranges or watches busy keys, and throttle or fix it. {FindClient}"),
            new("watchers", "etcd_debugging_mvcc_watcher_total", Level, Number, 50, "Find the client that opens watches and keeps them.")),
        .. CreateRequests(floor: 1, "Put", "Txn", "DeleteRange", "Range", "RangeStream", "Watch", "Compact", "Hash", "HashKV"),
        .. CreateRequests(floor: 1, "LeaseGrant", "LeaseRevoke", "LeaseKeepAlive", "LeaseTimeToLive", "LeaseLeases"),
        .. CreateRequests(floor: 1, "Authenticate", "Lock", "Campaign"),
        .. CreateRequests(floor: 10, "Status", "MemberList"), // Each exporter polls these while it investigates a fault.

        Snapshots,
        .. CreateGroup(
            SignalGroup.EtcdWork,
            new("keys written", "etcd_mvcc_put_total", Rate, Number, 20, "Look for more writes, or for transactions with many puts."),
            new("deletes", "etcd_mvcc_delete_total", Rate, Number, 10, "Look for a cleanup job, or for many keys whose leases expired."),
            new("leases expired", "etcd_debugging_server_lease_expired_total", Rate, Number, 5,
                "Find the client that grants many leases, or that has stopped renewing them."),
            new("watch events", "etcd_debugging_mvcc_events_total", Rate, Number, 200, "Look for busy keys that many clients watch."),

            // etcd adds to the first series when a compaction ends, and to the second while it runs (mvcc/kvstore_compaction.go).
            new("revisions compacted", "etcd_debugging_mvcc_db_compaction_keys_total", Count, Number, 500, CheckCompactions),
            new("compaction batches", "etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds_count", Count, Number, 1,
                CheckCompactions),
            new("defragmentations", GetRequests("Defragment"), Count, Number, 0.5,
                "A member serves no requests while it defragments. Check what starts defragmentations."),
            new("time in snapshots", "etcd_disk_backend_snapshot_duration_seconds_sum", Count, Seconds, 0.25,
                "The member sent its database to a backup or a peer. Check when backups run, and whether a member is catching up."),
            new("time in hashes", "etcd_mvcc_hash_rev_duration_seconds_sum", Count, Seconds, 0.25,
                "Check how often corruption checks and hash comparisons run. Each reads the whole database."),
            new("bytes to peers", "etcd_network_peer_sent_bytes_total", Rate, Bytes, 500e3,
                "Look for larger writes, or for a member that is catching up.")),

        StartTime,
        .. CreateGroup(
            SignalGroup.Events,
            new("version", VersionSeries, Identity, SignalUnit.Version, 0.5, "Read the changelog of the new release.")
            {
                CheckIfLower = "Check why the member was downgraded.",
            },
            new("leader changes seen", "etcd_server_leader_changes_seen_total", Count, Number, 0.5,
                "Check whether the new leader is slower or farther away. A slow or failed leader also causes elections.")),

        Cpu,
        .. CreateGroup(
            SignalGroup.Usage,
            new("memory", "process_resident_memory_bytes", Level, Bytes, 100e6,
                "Look for large reads, slow watchers or a growing database.")
            {
                MinFactor = 1.5,
                CheckIfLower = "That is normal after a restart, a defragmentation, a bulk load or large reads. Otherwise, the kernel may "
                    + "have evicted the database from the page cache.",
            },
            new("database size", "etcd_mvcc_db_total_size_in_bytes", Level, Bytes, 50e6,
                "Find what fills the database, and check that compactions run.") { MinFactor = 1.5 },
            new("keys", "etcd_debugging_mvcc_keys_total", Level, Number, 1000, "Find the client that creates the keys.")
            {
                MinFactor = 1.5,
                CheckIfLower = "Look for a large delete, or for a lease with many keys that expired.",
            },
            new("open files", "process_open_fds", Level, Number, 50, "Find the client that opens connections and keeps them (ss -tn).")),

        LongFsyncs,
        .. CreateGroup(
            SignalGroup.ResourceDelays,
            new("mean WAL fsync", "etcd_disk_wal_fsync_duration_seconds", Mean, Seconds, 0.005, CheckDisk),
            new("mean backend commit", "etcd_disk_backend_commit_duration_seconds", Mean, Seconds, 0.01, CheckDisk),
            new("mean GC pause", "go_gc_duration_seconds", Mean, Seconds, 0.005, "Check the member's CPU limit, and its node's CPU load."),
            MeanRoundTrip,
            new("peer disconnects", "etcd_network_disconnected_peers_total", Count, Number, 0.5, CheckPeerNetwork),
            new("messages dropped for peers", "etcd_network_peer_sent_failures_total", Count, Number, 5, CheckPeerNetwork)),

        SlowRequests,
        .. CreateGroup(
            SignalGroup.RequestDelays,
            new("late heartbeats", "etcd_server_heartbeat_send_failures_total", Count, Number, 2,
                "The leader waited for its disk or for CPU. Check both, including its CPU limit."),
            new("mean range read", "etcd_server_range_duration_seconds", Mean, Seconds, 0.005, FindSlowRequests),
            new("pending proposals", "etcd_server_proposals_pending", Level, Number, 20, "Writes arrive faster than they are applied.")
            {
                IsSymptom = true,
            },
            new("slow watchers", "etcd_debugging_mvcc_slow_watcher_total", Level, Number, 0.5,
                "Find the client that reads its watches too slowly, or that watches from an old revision.")),
        .. Applies,
    ];

    /// <summary>The series that a <see cref="SignalReading"/> holds, in order.</summary>
    public static readonly ImmutableArray<string> Series = [.. All.SelectMany(signal => signal.Inputs).Distinct()];

    public static string GetRequests(string method) => $"grpc_server_started_total{{grpc_method=\"{method}\"";

    private static IEnumerable<Signal> CreateGroup(SignalGroup group, params Signal[] signals) =>
        signals.Select(signal => signal with { Group = group });

    /// <param name="floor">The requests per second. It is low, because a few expensive requests can use a whole core.</param>
    private static IEnumerable<Signal> CreateRequests(double floor, params string[] methods) => methods.Select(method => new Signal(
        $"{method} requests", GetRequests(method), Rate, Number, floor,
        $"Find the client that sends the additional {method} requests, and throttle or fix it. {FindClient}")
    {
        Group = SignalGroup.ClientWork,
    });

    private static IEnumerable<Signal> CreateApplies(params string[] operations) => operations.Select(operation => new Signal(
        $"time applying {operation}", $"etcd_server_apply_duration_seconds_sum{{op=\"{operation}\"", Rate, Seconds, 0.02,
        FindSlowRequests));
}
