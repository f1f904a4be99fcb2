namespace EtcdProbeExporter.Harness.Etcd;

/// <summary>Describes an <see cref="EtcdCluster"/>.</summary>
/// <param name="Releases">The etcd release of each member.</param>
/// <param name="Arguments">Additional arguments for every member.</param>
internal sealed record ClusterOptions(IReadOnlyList<EtcdRelease> Releases, IReadOnlyList<string> Arguments)
{
    /// <summary>The scheme of the client URLs. For https, the arguments must specify the certificates.</summary>
    public string Scheme { get; init; } = "http";

    public bool UsesPeerTls { get; init; }

    /// <summary>Whether each member has its own network namespace, so that its packets can be dropped. Requires root.</summary>
    public bool UsesNamespaces { get; init; }

    /// <summary>Whether peer traffic goes through relays that can add latency.</summary>
    public bool UsesPeerRelays { get; init; }

    /// <summary>Whether each member has an <see cref="EtcdMember.Disk"/>. Requires gcc.</summary>
    public bool HasSimulatedDisks { get; init; }

    /// <summary>Maps a member's client URL to the URLs that it advertises. By default, it advertises that URL.</summary>
    public Func<string, string>? Advertise { get; init; }
}
