using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Verdicts.Consensus;

/// <summary>
/// Determines from the member list which endpoints to add and which discovered endpoints to remove. Configured endpoints are never removed.
/// This class performs no I/O.
/// </summary>
internal sealed class Discovery(ClusterConfiguration cluster)
{
    /// <summary>
    /// An endpoint is removed after it is missing from the list in this many consecutive evaluations, because a lagging member may briefly
    /// report an old list.
    /// </summary>
    public const int RoundsUntilGone = 5;

    /// <summary>
    /// Raft clusters have about ten members at most. A list of thousands is a mistake or an attack, and every endpoint costs connections,
    /// memory and time series.
    /// </summary>
    public const int MostDiscovered = 32;

    private readonly Dictionary<EndpointAddress, int> _missing = [];
    private readonly bool _secured = cluster.Endpoints.Any(e => e.IsTls);

    /// <summary>
    /// Loopback addresses are followed only if a configured endpoint is local. Otherwise a member that advertises localhost or 0.0.0.0
    /// would point the exporter at whatever listens on its own host.
    /// </summary>
    private readonly bool _onThisMachine = cluster.Endpoints.Any(e => e.IsLoopback);

    /// <summary>The number of members in the latest list that are not probed because of <see cref="MostDiscovered"/>.</summary>
    public int Left { get; private set; }

    /// <summary>Returns the endpoint changes that the latest member list requires.</summary>
    public DiscoveryChanges Follow(ClusterView view, IReadOnlyList<EndpointSnapshot> probed)
    {
        var changes = view.MemberList is { } list ? ChangesOf(list, probed) : new DiscoveryChanges([], [], 0);
        Left = changes.Left;
        return changes;
    }

    private DiscoveryChanges ChangesOf(IReadOnlyList<ClusterMember> list, IReadOnlyList<EndpointSnapshot> probed)
    {
        var unknown = list.Where(m => !probed.Any(p => Leads(p, m))).ToList();
        var found = unknown.Count <= probed.Count(p => MayBeAny(p, list)) ? []
            : unknown.Select(AddressOf).OfType<EndpointAddress>().Distinct().ToList();
        var room = Math.Max(0, MostDiscovered - probed.Count(p => p.Source == EndpointSource.Discovered));
        var doubled = probed.Where(p => p.Source == EndpointSource.Discovered && IsDoubled(p, probed)).Select(p => p.Address).ToList();
        return new DiscoveryChanges([.. found.Take(room)], [.. Gone(list, probed).Union(doubled)], Math.Max(0, found.Count - room))
        {
            Doubled = doubled,
        };
    }

    /// <summary>
    /// Returns whether this is a configured endpoint that has never responded and whose address no member advertises. It likely points to
    /// one of the members that appear to have no endpoint, so adding an endpoint for that member would create a duplicate.
    /// </summary>
    private bool MayBeAny(EndpointSnapshot endpoint, IReadOnlyList<ClusterMember> list) =>
        endpoint is { Source: EndpointSource.Configured, LastMemberId: null, Kind: not EndpointKind.Gateway }
        && !list.Any(member => Leads(endpoint, member));

    private static bool IsDoubled(EndpointSnapshot discovered, IReadOnlyList<EndpointSnapshot> probed) => discovered.LastMemberId is { } id
        && probed.Any(p => p is { Source: EndpointSource.Configured, Kind: not EndpointKind.Gateway } && p.LastMemberId == id);

    private List<EndpointAddress> Gone(IReadOnlyList<ClusterMember> list, IReadOnlyList<EndpointSnapshot> probed)
    {
        var gone = new List<EndpointAddress>();
        foreach (var endpoint in probed.Where(p => p.Source == EndpointSource.Discovered))
        {
            var missing = list.Any(m => Addresses(m).Contains(endpoint.Address)) ? 0 : _missing.GetValueOrDefault(endpoint.Address) + 1;
            _missing[endpoint.Address] = missing;
            if (missing >= RoundsUntilGone)
            {
                _missing.Remove(endpoint.Address);
                gone.Add(endpoint.Address);
            }
        }

        return gone;
    }

    /// <summary>Returns whether the member last responded at the endpoint or advertises its address.</summary>
    private bool Leads(EndpointSnapshot endpoint, ClusterMember member) =>
        endpoint.LastMemberId == member.Id || Addresses(member).Any(a => a.Authority == endpoint.Address.Authority);

    private EndpointAddress? AddressOf(ClusterMember member) => Addresses(member).FirstOrDefault();

    // Only addresses with the configured scheme are used, so that a member list cannot make the exporter send a token in plaintext.
    private IEnumerable<EndpointAddress> Addresses(ClusterMember member) => member.ClientUrls
        .Where(url => _onThisMachine || !EndpointAddress.LeadsBack(url))
        .Select(url => EndpointAddress.Parse(url, _secured).Address).OfType<EndpointAddress>()
        .Where(address => address.IsTls == _secured);
}

/// <summary>
/// The endpoints to add and remove after a member list update. <paramref name="Left"/> is the number of members that are not probed because
/// the limit on discovered endpoints was reached.
/// </summary>
internal sealed record DiscoveryChanges(IReadOnlyList<EndpointAddress> Found, IReadOnlyList<EndpointAddress> Gone, int Left)
{
    /// <summary>The endpoints in <see cref="Gone"/> that are removed because a configured endpoint points to the same member.</summary>
    public IReadOnlyList<EndpointAddress> Doubled { get; init; } = [];
}
