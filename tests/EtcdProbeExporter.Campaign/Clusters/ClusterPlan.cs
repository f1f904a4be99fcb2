namespace EtcdProbeExporter.Campaign.Clusters;

/// <summary>How a cluster lets clients in.</summary>
internal enum Security
{
    Plain,

    /// <summary>Client certificates demanded.</summary>
    Tls,

    /// <summary>Passwords demanded; the exporter's user may use its prefix only.</summary>
    Auth,
}

/// <summary>What ordinary sites have that differ a little, and that makes nothing ill.</summary>
[Flags]
internal enum SiteHabits
{
    None = 0,

    /// <summary>Members do not sync their log: usual in tests, and no histogram of syncs moves.</summary>
    NoFsync = 1,

    /// <summary>Quota -1.</summary>
    NoQuota = 2,

    /// <summary>The CA file holds the issuing CA alone, which is not self-signed.</summary>
    IssuingCa = 4,

    /// <summary>Members advertise localhost, and the exporter follows the member list.</summary>
    AdvertisesLocalhost = 8,

    /// <summary>Prometheus scrapes the exporter twice, with one more label: every series stands twice.</summary>
    ScrapedTwice = 16,
}

/// <summary>What a cluster is made of. Drawn from the seed before anything is started.</summary>
/// <param name="Releases">One per member.</param>
/// <param name="Security">How clients are let in.</param>
/// <param name="Namespaced">Members have networks of their own, that can be cut.</param>
/// <param name="Arguments">Further arguments of every member.</param>
internal sealed record ClusterPlan(IReadOnlyList<string> Releases, Security Security, bool Namespaced, IReadOnlyList<string> Arguments)
{
    public int Members => Releases.Count;

    /// <summary>Members reach each other through ways that can be made long.</summary>
    public bool RelaysPeers { get; init; }

    /// <summary>Members show each other certificates that end within a day.</summary>
    public bool EndsPeerCertificates { get; init; }

    public SiteHabits Habits { get; init; }

    public override string ToString() =>
        $"{Members}-member cluster, etcd {string.Join(", ", Releases.Distinct())}, "
            + $"{Security.ToString().ToLowerInvariant()}{(Namespaced ? ", in namespaces" : "")}"
            + $"{(Habits == SiteHabits.None ? "" : $", with {Habits}")}";
}
