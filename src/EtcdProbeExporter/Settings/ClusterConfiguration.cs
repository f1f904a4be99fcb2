namespace EtcdProbeExporter.Settings;

/// <summary>One cluster to probe. Equal by content, so that a reload can leave an unchanged cluster running.</summary>
internal sealed record ClusterConfiguration
{
    /// <summary>What is probed where nothing is configured.</summary>
    public static readonly ClusterConfiguration Default =
        new() { Name = "default", Endpoints = [new EndpointAddress("http", "127.0.0.1", EndpointAddress.DefaultPort)] };

    /// <summary>Value of the <c>etcd_cluster</c> label; unique among the clusters.</summary>
    public required string Name { get; init; }

    /// <summary>Labels are unique within the cluster. Empty only before those of <see cref="DiscoverySrv"/> are there.</summary>
    public required IReadOnlyList<EndpointAddress> Endpoints { get; init; }

    /// <summary>The domain whose SRV records name further endpoints; null: none does.</summary>
    public string? DiscoverySrv { get; init; }

    /// <summary>Which of the clusters of that domain; null: the one without a name.</summary>
    public string? DiscoverySrvName { get; init; }

    public bool DiscoverySrvInsecure { get; init; } = true;

    public bool Discover { get; init; }

    /// <summary>See <see cref="MetricsUrlTemplate"/>; null: the members serve their metrics at their client addresses.</summary>
    public string? MetricsUrl { get; init; }

    /// <summary>Patterns of files, with their folders.</summary>
    public IReadOnlyList<string> Backups { get; init; } = [];

    public TlsConfiguration Tls { get; init; } = new();

    /// <summary>Absent when the cluster is used without a user.</summary>
    public AuthConfiguration? Auth { get; init; }

    public ProbeConfiguration Probe { get; init; } = new();

    // The generated equality would compare the lists by reference.
    public bool Equals(ClusterConfiguration? other) =>
        other is not null
        && Name == other.Name
        && Endpoints.SequenceEqual(other.Endpoints)
        && DiscoverySrv == other.DiscoverySrv
        && DiscoverySrvName == other.DiscoverySrvName
        && DiscoverySrvInsecure == other.DiscoverySrvInsecure
        && Discover == other.Discover
        && MetricsUrl == other.MetricsUrl
        && Backups.SequenceEqual(other.Backups)
        && Tls == other.Tls
        && Auth == other.Auth
        && Probe == other.Probe;

    public override int GetHashCode() => HashCode.Combine(Name, Endpoints.Count, Discover, Tls, Auth, Probe);
}

internal static class ClusterSettings
{
    public static readonly SettingRows<ClusterConfiguration, ClusterConfiguration> Rows = new(
        ClusterConfiguration.Default, cluster => cluster, (_, cluster) => cluster);

    public static readonly Setting Name = Rows.Add(
        "name --cluster.name", ValueForms.Name, "value of the etcd_cluster label, which distinguishes clusters",
        cluster => cluster.Name, (cluster, name) => cluster with { Name = name });

    public static readonly EndpointsSetting Endpoints = Rows.Add(new EndpointsSetting(
        "endpoints --endpoints ETCDCTL_ENDPOINTS ETCDCTL_ENDPOINT ETCDCTL_PEERS",
        "host:port or URLs, comma separated, may be repeated, NAME=URL gives one a name for its label; without a scheme http, or "
            + "https when an option for TLS is given")
    {
        IsRepeatable = true,
        DefaultText = "127.0.0.1:2379", // as for etcdctl
    });

    public static readonly Setting DiscoverySrv = Rows.Add(
        "discovery_srv --discovery-srv -d ETCDCTL_DISCOVERY_SRV", HostName.Form,
        "also probe what the SRV records _etcd-client-ssl._tcp and _etcd-client._tcp of this domain name, as etcdctl does; they are "
            + "asked for as often as the file",
        cluster => cluster.DiscoverySrv, (cluster, domain) => cluster with { DiscoverySrv = domain }, otherwise: "none");

    public static readonly Setting DiscoverySrvName = Rows.Add(
        "discovery_srv_name --discovery-srv-name ETCDCTL_DISCOVERY_SRV_NAME", HostName.Form with { Name = "name" },
        "what stands behind etcd-client in the names of those records, where a domain has several clusters",
        cluster => cluster.DiscoverySrvName, (cluster, name) => cluster with { DiscoverySrvName = name }, otherwise: "none");

    public static readonly Setting DiscoverySrvInsecure = Rows.Add(
        "discovery_srv_insecure --insecure-discovery ETCDCTL_INSECURE_DISCOVERY", ValueForms.Switch,
        "whether those of these endpoints that have no TLS are probed, too; false keeps the password off the wire whatever DNS says",
        cluster => cluster.DiscoverySrvInsecure, (cluster, value) => cluster with { DiscoverySrvInsecure = value });

    public static readonly Setting Discover = Rows.Add(
        "discover --discover --cluster", ValueForms.Switch,
        "also probe the client addresses that the member list names, so that one endpoint is enough; --cluster, as in etcdctl, is the same",
        cluster => cluster.Discover, (cluster, discover) => cluster with { Discover = discover }, isForAllClusters: true);

    public static readonly Setting MetricsUrl = Rows.Add(
        "metrics_url", MetricsUrlTemplate.Form,
        "where the members serve their own metrics, {host} standing for each one's host; only where the client port speaks gRPC "
            + "alone (--listen-client-http-urls, as in k3s and RKE2)",
        cluster => cluster.MetricsUrl, (cluster, url) => cluster with { MetricsUrl = url }, otherwise: "/metrics at the client address");

    public static readonly Setting Backups = Rows.Add(new Setting<ClusterConfiguration, string>(
        "backups", new("patterns", written => (written.Path, ObjectionToPattern(written.Path))),
        "the cluster's backup files, as a pattern such as /backup/etcd-*.db or a list of them: their age and size are watched, "
            + "their content is not read; * and ? stand for letters of a name",
        cluster => cluster.Backups, (cluster, patterns) => cluster with { Backups = patterns })
    {
        IsRepeatable = true,
        DefaultInWords = "none",
    });

    /// <summary>By themselves, or by a domain that does.</summary>
    public static bool NameEndpoints(WrittenValues values) =>
        values.Has(Endpoints.Name) || values.TextsOf(Endpoints).Any() || values[DiscoverySrv] is { Text.Length: > 0 };

    /// <summary>The result means something only when no error was found.</summary>
    public static ClusterConfiguration Build(WrittenValues values, NamedFiles files)
    {
        var cluster = SettingTable.OfCluster.Aggregate(
            ClusterConfiguration.Default, (configuration, setting) => setting.Apply(configuration, values, files));
        if (values[DiscoverySrvName] is { Text.Length: > 0 } name && cluster.DiscoverySrv is null)
        {
            files.Errors.Warn(name, "has no effect without discovery_srv");
        }

        TlsSettings.Check(cluster, values, files);
        return AuthSettings.Check(ProbeSettings.Check(cluster, values, files.Errors), values, files.Errors);
    }

    private static string? ObjectionToPattern(string text) =>
        string.IsNullOrWhiteSpace(text) ? "the value is empty"
        : text.EndsWith('/') ? "expected files, such as /backup/etcd-*.db, found a folder"
        : text.Contains("**", StringComparison.Ordinal) ? "a * stands for one folder or a part of a name; ** is not known"
        : null;
}
