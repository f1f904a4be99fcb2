namespace EtcdProbeExporter.Settings;

/// <summary>When and what to probe in one cluster.</summary>
internal sealed record ProbeConfiguration
{
    private const double ConnectShare = 0.8;

    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(5);

    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// For name, TCP and TLS together; at most a part of the timeout: the phase that hangs must be known before the probe ends.
    /// </summary>
    public TimeSpan ConnectTimeout
    {
        get => field > TimeSpan.Zero && field < Timeout * ConnectShare ? field : Timeout * ConnectShare;
        init;
    }

    public string KeyPrefix { get; init; } = "/etcd-probe/";

    public WriteMode Write { get; init; } = WriteMode.Put;

    public bool Watch { get; init; } = true;

    public bool Lease { get; init; } = true;

    /// <summary>Bytes.</summary>
    public int ValueSize { get; init; } = 64;

    /// <summary>Of so many puts through an endpoint one carries a large value; 0: none does.</summary>
    public int LargeValueEvery { get; init; } = 10;

    /// <summary>What is read once a minute beside a watch; null: nothing.</summary>
    public string? ReadBesideWatch { get; init; }

    /// <summary>Zero: no hash comparison.</summary>
    public TimeSpan HashCheckInterval { get; init; }
}

/// <summary>How it is tested whether a cluster accepts writes.</summary>
internal enum WriteMode
{
    /// <summary>Overwrites one small key per endpoint and one per cluster.</summary>
    Put,

    /// <summary>A transaction that crosses raft and the WAL and changes nothing.</summary>
    Commit,

    /// <summary>Reads only.</summary>
    None,
}

internal static class ProbeSettings
{
    public static readonly SettingRows<ClusterConfiguration, ProbeConfiguration> Rows = new(
        new(), cluster => cluster.Probe, (cluster, probe) => cluster with { Probe = probe });

    /// <summary>Shorter ones would be a load of their own; ten of the longest must fit a .NET timer, which ends at 49 days.</summary>
    public static readonly Setting<ClusterConfiguration, TimeSpan> Interval = Rows.Add(
        "probe.interval --probe.interval", ValueForms.Duration.Between(TimeSpan.FromMilliseconds(100), TimeSpan.FromDays(1)),
        "Interval between probes of each endpoint.",
        probe => probe.Interval, (probe, interval) => probe with { Interval = interval },
        isForAllClusters: true);

    public static readonly Setting Timeout = Rows.Add(
        "probe.timeout --probe.timeout --command-timeout ETCDCTL_COMMAND_TIMEOUT",
        ValueForms.EtcdctlDuration with
        {
            LimitText = "at most ten intervals",
            Limit = timeout => timeout < TimeSpan.FromMilliseconds(1) ? "must be at least 1ms" : null,
        },
        "Timeout for each probe, including the time to connect. --command-timeout is an alias, as in etcdctl.",
        probe => probe.Timeout, (probe, timeout) => probe with { Timeout = timeout },
        isForAllClusters: true);

    public static readonly Setting KeyPrefix = Rows.Add(
        "probe.key_prefix", new ValueForm<string>("prefix", written => (written.Text, null))
        {
            LimitText = "must not overlap /registry",
            Limit = KeyPrefixRule.Objection,
        },
        "Prefix of every key that the exporter writes.",
        probe => probe.KeyPrefix, (probe, prefix) => probe with { KeyPrefix = prefix });

    public static readonly Setting Write = Rows.Add(
        "probe.write --write", ValueForms.OneOf<WriteMode>("mode") with { LimitText = "put, commit or none" },
        "Write probe mode: put writes a small key, commit runs a transaction that changes nothing, and none disables write probes.",
        probe => probe.Write, (probe, mode) => probe with { Write = mode },
        isForAllClusters: true);

    public static readonly Setting Watch = Rows.Add(
        "probe.watch", ValueForms.Switch, "Watch the cluster probe's key through every endpoint. Requires write: put.",
        probe => probe.Watch, (probe, watch) => probe with { Watch = watch });

    public static readonly Setting Lease = Rows.Add(
        "probe.lease", ValueForms.Switch, "Keep a lease alive through every endpoint. Requires write: put.",
        probe => probe.Lease, (probe, lease) => probe with { Lease = lease });

    /// <summary>What a value says takes 54 bytes; more than 64 KiB every few seconds would be a load of its own.</summary>
    public static readonly Setting ValueSize = Rows.Add(
        "probe.value_size", ValueForms.Number.Between(54, 65536), "Size of each written value, in bytes.",
        probe => probe.ValueSize, (probe, size) => probe with { ValueSize = size });

    public static readonly Setting LargeValueEvery = Rows.Add(
        "probe.large_value_every", ValueForms.Number.Between(0, 10000),
        "Write a 4 KiB value on every Nth put, at most once a minute, to detect network paths that drop large packets. 0 disables this.",
        probe => probe.LargeValueEvery, (probe, every) => probe with { LargeValueEvery = every });

    public static readonly Setting ReadBesideWatch = Rows.Add(
        "probe.read_beside_watch", ValueForms.Text("text"),
        "Key prefix, such as /registry/pods/, for measuring watch latency under read load. For two seconds every minute, ten readers "
            + "read these keys through every endpoint while a watch on the same connection is timed. Disabled by default.",
        probe => probe.ReadBesideWatch, (probe, keys) => probe with { ReadBesideWatch = keys });

    /// <summary>HashKV reads the whole keyspace on every member; 28 days is what fits a .NET timer.</summary>
    public static readonly Setting HashCheckInterval = Rows.Add(
        "probe.hash_check_interval", ValueForms.OffOrBetween(TimeSpan.FromMinutes(1), TimeSpan.FromDays(28)),
        "How often to compare the data of all members with HashKV. Each member scans its entire keyspace. Requires the root role if "
            + "authentication is enabled.",
        probe => probe.HashCheckInterval, (probe, time) => probe with { HashCheckInterval = time });

    private const int TimeoutPerInterval = 10;

    /// <summary>What no single row can see.</summary>
    public static ClusterConfiguration Check(ClusterConfiguration cluster, WrittenValues values, ConfigurationErrors errors)
    {
        var probe = cluster.Probe;
        var longest = probe.Interval * TimeoutPerInterval;
        if (Interval.Form.Limit(probe.Interval) is not null || probe.Timeout <= longest)
        {
            return cluster;
        }

        var (interval, limit) = (PrometheusDuration.Format(probe.Interval), PrometheusDuration.Format(longest));
        if (values[Timeout] is { } around && around.Origin.Key == Timeout.Variables[0])
        {
            // It may stand in the environment for the sake of a long etcdctl defrag.
            errors.Warn(around, $"exceeds ten times the probe interval of {interval}; using {limit} instead");
            return cluster with { Probe = probe with { Timeout = longest } };
        }

        errors.Refuse(values[Timeout] ?? values[Interval]!, values[Timeout] is null
            ? $"the default timeout of {Timeout.DefaultText} exceeds ten times this interval; set probe.timeout to {limit} or less"
            : $"must be at most {limit} (ten times the probe interval of {interval})");
        return cluster;
    }
}

/// <summary>Keeps probe writes away from users' data; a wrong prefix here is the one setting that could break a cluster.</summary>
internal static class KeyPrefixRule
{
    private const string Kubernetes = "/registry";

    /// <summary>Null when the prefix may be written under.</summary>
    public static string? Objection(string prefix) => prefix switch
    {
        _ when string.IsNullOrWhiteSpace(prefix) => "the prefix is empty, so probe keys would mix with application keys",
        "/" => "the prefix covers every key that starts with \"/\"; use a dedicated prefix such as /etcd-probe/",
        _ when prefix.Contains('\0') => "the prefix contains a NUL character",
        _ when prefix.StartsWith(Kubernetes, StringComparison.Ordinal) =>
            "the prefix must not be inside /registry, where Kubernetes stores its objects",
        _ when Kubernetes.StartsWith(prefix, StringComparison.Ordinal) =>
            "the prefix must not cover /registry, where Kubernetes stores its objects",
        _ => null,
    };
}
