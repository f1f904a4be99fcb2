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
        "time between two probes of an endpoint",
        probe => probe.Interval, (probe, interval) => probe with { Interval = interval },
        isForAllClusters: true);

    public static readonly Setting Timeout = Rows.Add(
        "probe.timeout --probe.timeout --command-timeout ETCDCTL_COMMAND_TIMEOUT",
        ValueForms.EtcdctlDuration with
        {
            LimitText = "at most ten intervals",
            Limit = timeout => timeout < TimeSpan.FromMilliseconds(1) ? "must be 1ms at least" : null,
        },
        "after this time a probe has failed, connecting included; --command-timeout, as in etcdctl, is the same",
        probe => probe.Timeout, (probe, timeout) => probe with { Timeout = timeout },
        isForAllClusters: true);

    public static readonly Setting KeyPrefix = Rows.Add(
        "probe.key_prefix", new ValueForm<string>("prefix", written => (written.Text, null))
        {
            LimitText = "nothing inside or above /registry",
            Limit = KeyPrefixRule.Objection,
        },
        "every key that is ever written lies under it",
        probe => probe.KeyPrefix, (probe, prefix) => probe with { KeyPrefix = prefix });

    public static readonly Setting Write = Rows.Add(
        "probe.write --write", ValueForms.OneOf<WriteMode>("mode") with { LimitText = "put, commit or none" },
        "how writes are tested: by a small key, by a transaction that changes nothing, or not at all",
        probe => probe.Write, (probe, mode) => probe with { Write = mode },
        isForAllClusters: true);

    public static readonly Setting Watch = Rows.Add(
        "probe.watch", ValueForms.Switch, "with write: put, a watch on the cluster's key through every endpoint",
        probe => probe.Watch, (probe, watch) => probe with { Watch = watch });

    public static readonly Setting Lease = Rows.Add(
        "probe.lease", ValueForms.Switch, "with write: put, a lease that is kept alive through every endpoint",
        probe => probe.Lease, (probe, lease) => probe with { Lease = lease });

    /// <summary>What a value says takes 54 bytes; more than 64 KiB every few seconds would be a load of its own.</summary>
    public static readonly Setting ValueSize = Rows.Add(
        "probe.value_size", ValueForms.Number.Between(54, 65536), "bytes of a value that is written",
        probe => probe.ValueSize, (probe, size) => probe with { ValueSize = size });

    public static readonly Setting LargeValueEvery = Rows.Add(
        "probe.large_value_every", ValueForms.Number.Between(0, 10000),
        "of so many puts one carries 4 KiB, at most one a minute: shows a path that drops large packets; 0: none",
        probe => probe.LargeValueEvery, (probe, every) => probe with { LargeValueEvery = every });

    public static readonly Setting ReadBesideWatch = Rows.Add(
        "probe.read_beside_watch", ValueForms.Text("text"),
        "keys that begin like this, such as /registry/pods/, are read through every endpoint by ten readers for two seconds of "
            + "each minute, and a watch on the same connection is timed",
        probe => probe.ReadBesideWatch, (probe, keys) => probe with { ReadBesideWatch = keys });

    /// <summary>HashKV reads the whole keyspace on every member; 28 days is what fits a .NET timer.</summary>
    public static readonly Setting HashCheckInterval = Rows.Add(
        "probe.hash_check_interval", ValueForms.OffOrBetween(TimeSpan.FromMinutes(1), TimeSpan.FromDays(28)),
        "how often to compare HashKV of all members; each scans all its keys, and needs root under auth",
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
            errors.Warn(around, $"more than ten times the interval of {interval}; {limit} is used");
            return cluster with { Probe = probe with { Timeout = longest } };
        }

        errors.Refuse(values[Timeout] ?? values[Interval]!, values[Timeout] is null
            ? $"the default timeout of {Timeout.DefaultText} is more than ten times this; set a timeout of at most {limit}, too"
            : $"must be at most ten times the interval of {interval}, which is {limit}");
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
        _ when string.IsNullOrWhiteSpace(prefix) => "the prefix is empty: probes would write among all other keys",
        "/" => "the prefix covers every key that starts with \"/\": probes need a place of their own, such as /etcd-probe/",
        _ when prefix.Contains('\0') => "the prefix contains a NUL character",
        _ when prefix.StartsWith(Kubernetes, StringComparison.Ordinal) =>
            "Kubernetes keeps its objects under /registry; probes never write inside it",
        _ when Kubernetes.StartsWith(prefix, StringComparison.Ordinal) => "the prefix covers /registry, where Kubernetes keeps its objects",
        _ => null,
    };
}
