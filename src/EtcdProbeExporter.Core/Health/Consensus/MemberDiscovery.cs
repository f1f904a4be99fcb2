using System.Collections.Concurrent;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Health.Consensus;

/// <summary>
/// Determines from the member list which endpoints to add and which discovered endpoints to remove. Configured endpoints are never removed.
/// This class performs no I/O.
/// </summary>
internal sealed class MemberDiscovery(ClusterConfiguration cluster)
{
    /// <summary>
    /// An endpoint is removed after it is missing from the list in this many consecutive evaluations, because a lagging member may briefly
    /// report an old list.
    /// </summary>
    public const int RemovalThreshold = 5;

    /// <summary>
    /// Raft clusters have about ten members at most. A list of thousands is a mistake or an attack, and every endpoint costs connections,
    /// memory and time series.
    /// </summary>
    public const int MaxDiscoveredEndpoints = 32;

    /// <summary>The evaluations between two checks of the <see cref="FindCandidates">candidates</see>.</summary>
    public const int CandidateCheckPeriod = 10;

    private readonly Dictionary<EndpointAddress, int> _missingCounts = [];
    private readonly bool _usesTls = cluster.Endpoints.Any(e => e.IsTls);

    /// <summary>
    /// Loopback addresses are followed only if a configured endpoint is local. Otherwise a member that advertises localhost or 0.0.0.0
    /// would point the exporter at whatever listens on its own host.
    /// </summary>
    private readonly bool _allowsLoopback = cluster.Endpoints.Any(e => e.IsLoopback);

    /// <summary>Unix sockets are followed only if a configured endpoint is one, because a path could name any local service.</summary>
    private readonly bool _allowsSockets = cluster.Endpoints.Any(e => e.Socket is not null);

    /// <summary>Whether each candidate responded to its latest check. The checks complete on other threads.</summary>
    private readonly ConcurrentDictionary<EndpointAddress, bool> _hasResponded = [];

    private int _evaluationsUntilCheck;

    /// <summary>The number of members in the latest list that are not probed because of <see cref="MaxDiscoveredEndpoints"/>.</summary>
    public int SkippedCount { get; private set; }

    /// <summary>Returns the endpoint changes that the latest member list requires.</summary>
    public DiscoveryChanges Update(ClusterView view, IReadOnlyList<EndpointSnapshot> probed)
    {
        var changes = view.MemberList is { } list ? GetChanges(list, probed) : new DiscoveryChanges([], [], 0);
        SkippedCount = changes.SkippedCount;
        return changes;
    }

    /// <summary>Returns the candidates to check in this evaluation. Pass each result to <see cref="OnCandidateChecked"/>.</summary>
    public IReadOnlyList<EndpointAddress> GetDueCandidates(ClusterView view, IReadOnlyList<EndpointSnapshot> probed)
    {
        var candidates = view.MemberList is { } list ? FindCandidates(list, probed) : [];
        foreach (var address in _hasResponded.Keys.Except(candidates))
        {
            _hasResponded.TryRemove(address, out _);
        }

        if (--_evaluationsUntilCheck > 0 || candidates.Count == 0)
        {
            _evaluationsUntilCheck = Math.Max(0, _evaluationsUntilCheck);
            return [];
        }

        _evaluationsUntilCheck = CandidateCheckPeriod;
        return [.. candidates.Take(MaxDiscoveredEndpoints)];
    }

    public void OnCandidateChecked(EndpointAddress address, bool hasResponded) => _hasResponded[address] = hasResponded;

    /// <summary>
    /// Returns the endpoints that were discovered under the previous configuration and remain valid under this one. If none of the
    /// configured addresses was probed before, they may belong to another cluster, so no endpoint is kept.
    /// </summary>
    public IReadOnlyList<EndpointAddress> SelectRetained(IReadOnlyList<EndpointSnapshot> previous)
    {
        if (!cluster.SharesAddressWith(previous.Select(p => p.Address)))
        {
            return [];
        }

        return
        [
            .. previous.Where(p => p.Source == EndpointSource.Discovered).Select(p => p.Address)
                .Where(address => !cluster.Endpoints.Any(e => e.Authority == address.Authority || e.Label == address.Label))
                .Where(address => IsAllowed(address) && (_allowsLoopback || !address.IsLoopback)),
        ];
    }

    /// <summary>Returns why discovery cannot probe some members and what to configure instead, or null if nothing prevents it.</summary>
    public string? FindProblem(ClusterView view, IReadOnlyList<EndpointSnapshot> probed)
    {
        const string Advice = "List each member's own client address in --endpoints, or under endpoints in the configuration file";
        if (view.MemberList is not { } list)
        {
            return probed.Any(p => p.Kind == EndpointKind.Proxy) ? $"a gRPC proxy does not return etcd's member list. {Advice}"
                : probed.Any(p => p is { Members: null, MemberListReceivedAt: not null, MemberListUnresponsiveSince: null, Kind: not null }
                    && p.Kind.RepresentsMember()) ? $"the member list request fails or is denied. {Advice}"
                : null;
        }

        if (view.Mismatch.NotProbed.Count + view.Mismatch.LearnerNotProbed.Count > 0)
        {
            var shared = FindSharedAuthorities(list);
            if (FindUnprobed(list, probed, shared).Find(m => !m.NeverStarted && FindOwnAddress(m, shared) is null) is { } member)
            {
                return $"member {MemberNames.Format(member.Id, list)} advertises only {DescribeUnusableUrls(member)}. {Advice}";
            }
        }

        if (_hasResponded.Where(check => !check.Value).Select(check => check.Key.ToString()).Min(StringComparer.Ordinal) is { } url)
        {
            return $"a member behind the load balancer does not respond at {url}. "
                + $"The member is down, its certificate does not cover this URL, or the URL works only inside its network. {Advice}";
        }

        // Without a successful linearizable read, the members may well be down.
        return probed.Any(ServesReads) && FindNeverResponded(probed) is [var silent, ..]
            ? $"no advertised client URL has ever responded, such as {silent}. "
                + $"The members are down, or these URLs work only inside their network. {Advice}, and turn discovery off"
            : null;
    }

    /// <summary>
    /// Returns the own addresses of the unprobed members that advertise a probed load balancer. Such an address may work only inside the
    /// members' network. It becomes an endpoint only after it has responded, or a running member would be reported as down.
    /// </summary>
    private List<EndpointAddress> FindCandidates(IReadOnlyList<ClusterMember> list, IReadOnlyList<EndpointSnapshot> probed)
    {
        var shared = FindSharedAuthorities(list);
        var balancers = probed.Where(p => SharedAddresses.IsLoadBalancer(p.Address, list)).ToList();
        return
        [
            .. FindUnprobed(list, probed, shared)
                .Where(m => FindLoadBalancer(m, list, shared) is not null || balancers.Exists(balancer => Advertises(m, balancer)))
                .Select(m => FindOwnAddress(m, shared)).OfType<EndpointAddress>(),
        ];
    }

    /// <summary>Returns the discovered addresses if none of them has ever responded, and otherwise none.</summary>
    private static List<EndpointAddress> FindNeverResponded(IReadOnlyList<EndpointSnapshot> probed)
    {
        var discovered = probed.Where(p => p.Source == EndpointSource.Discovered).ToList();
        return discovered.TrueForAll(HasNeverResponded) ? discovered.ConvertAll(p => p.Address) : [];
    }

    private static bool ServesReads(EndpointSnapshot endpoint) => endpoint.FindOperation(ProbeOperation.Get)?.Last is { Succeeded: true };

    private static bool HasNeverResponded(EndpointSnapshot endpoint) =>
        endpoint.Kind is null && endpoint.FindOperation(ProbeOperation.Status)?.Last?.Failure.IsUnresponsive() == true;

    private string DescribeUnusableUrls(ClusterMember member)
    {
        var reason = GetUsableAddresses(member).Count > 0 ? "other members advertise too"
            : !_allowsLoopback && member.ClientUrls.Any(EndpointAddress.IsLoopbackUrl) ? "the exporter cannot reach from another host"
            : $"discovery does not use, because it follows only {(_usesTls ? "https" : "http")} URLs here";
        return $"{string.Join(", ", member.ClientUrls)}, which {reason}";
    }

    private DiscoveryChanges GetChanges(IReadOnlyList<ClusterMember> list, IReadOnlyList<EndpointSnapshot> probed)
    {
        var shared = FindSharedAuthorities(list);
        var unprobed = FindUnprobed(list, probed, shared);
        var unconfirmed = FindCandidates(list, probed).Where(address => !_hasResponded.GetValueOrDefault(address));
        var found = unprobed.Count <= probed.Count(p => IsUnidentified(p, list)) ? []
            : unprobed.SelectMany(m => new[] { FindLoadBalancer(m, list, shared), FindOwnAddress(m, shared) }).OfType<EndpointAddress>()
                .Except(unconfirmed).Where(address => !probed.Any(p => p.Address.Authority == address.Authority)).ToList();
        var capacity = Math.Max(0, MaxDiscoveredEndpoints - probed.Count(p => p.Source == EndpointSource.Discovered));
        var duplicates = probed.Where(p => p.Source == EndpointSource.Discovered && IsDuplicate(p, probed, list))
            .Select(p => p.Address).ToList();
        return new DiscoveryChanges(
            [.. found.Take(capacity)], [.. FindRemoved(list, probed).Union(duplicates)], Math.Max(0, found.Count - capacity))
        {
            Duplicates = duplicates,
        };
    }

    /// <summary>
    /// Returns whether this is a configured endpoint that has never responded and whose address no member advertises. It likely points to
    /// one of the members that appear to have no endpoint, so adding an endpoint for that member would create a duplicate.
    /// </summary>
    private bool IsUnidentified(EndpointSnapshot endpoint, IReadOnlyList<ClusterMember> list) =>
        endpoint is { Source: EndpointSource.Configured, LastMemberId: null, Kind: not EndpointKind.Gateway }
        && !list.Any(member => Advertises(member, endpoint));

    private static bool IsDuplicate(
        EndpointSnapshot discovered, IReadOnlyList<EndpointSnapshot> probed, IReadOnlyList<ClusterMember> list) =>
        discovered.LastMemberId is { } id
        && probed.Any(p => p.Source == EndpointSource.Configured && p.LastMemberId == id && !IsLoadBalancer(p, list))
        && !SharedAddresses.IsLoadBalancer(discovered.Address, list);

    private static bool IsLoadBalancer(EndpointSnapshot endpoint, IReadOnlyList<ClusterMember> list) =>
        endpoint.Kind == EndpointKind.Gateway || SharedAddresses.IsLoadBalancer(endpoint.Address, list);

    private List<EndpointAddress> FindRemoved(IReadOnlyList<ClusterMember> list, IReadOnlyList<EndpointSnapshot> probed)
    {
        var removed = new List<EndpointAddress>();
        foreach (var endpoint in probed.Where(p => p.Source == EndpointSource.Discovered))
        {
            var missing = list.Any(m => GetUsableAddresses(m).Contains(endpoint.Address))
                ? 0 : _missingCounts.GetValueOrDefault(endpoint.Address) + 1;
            _missingCounts[endpoint.Address] = missing;
            if (missing >= RemovalThreshold)
            {
                _missingCounts.Remove(endpoint.Address);
                removed.Add(endpoint.Address);
            }
        }

        return removed;
    }

    /// <summary>
    /// Returns the members that have no endpoint of their own. A load balancer does not count, because its next connection may reach
    /// another member.
    /// </summary>
    private List<ClusterMember> FindUnprobed(
        IReadOnlyList<ClusterMember> list, IReadOnlyList<EndpointSnapshot> probed, HashSet<string> shared)
    {
        var reached = probed.Where(p => !IsLoadBalancer(p, list)).Select(p => p.LastMemberId).ToHashSet();
        var own = probed.Where(p => !shared.Contains(p.Address.Authority)).ToList();
        return [.. list.Where(m => !reached.Contains(m.Id) && !own.Exists(p => Advertises(m, p)))];
    }

    private HashSet<string> FindSharedAuthorities(IReadOnlyList<ClusterMember> list) =>
    [
        .. list.SelectMany(m => GetUsableAddresses(m).Select(a => a.Authority).Distinct())
            .CountBy(authority => authority).Where(count => count.Value > 1).Select(count => count.Key),
    ];

    private bool Advertises(ClusterMember member, EndpointSnapshot endpoint) =>
        GetUsableAddresses(member).Exists(a => a.Authority == endpoint.Address.Authority);

    private EndpointAddress? FindOwnAddress(ClusterMember member, HashSet<string> shared) =>
        GetUsableAddresses(member).Find(address => !shared.Contains(address.Authority));

    /// <summary>Returns the member's first address if it is a load balancer. Clients likely use it, so it is probed too.</summary>
    private EndpointAddress? FindLoadBalancer(ClusterMember member, IReadOnlyList<ClusterMember> list, HashSet<string> shared) =>
        GetUsableAddresses(member) is [var first, ..] && shared.Contains(first.Authority) && SharedAddresses.IsLoadBalancer(first, list)
            ? first
            : null;

    // Members on different hosts often advertise the same socket path, so a socket is used only if there is no TCP address.
    private List<EndpointAddress> GetUsableAddresses(ClusterMember member)
    {
        var addresses = GetAllowedAddresses(member).ToList();
        return addresses.FindAll(address => address.Socket is null) is { Count: > 0 } tcp ? tcp : addresses;
    }

    private IEnumerable<EndpointAddress> GetAllowedAddresses(ClusterMember member) => member.ClientUrls
        .Where(url => _allowsLoopback || !EndpointAddress.IsLoopbackUrl(url))
        .Select(url => EndpointAddress.Parse(url, _usesTls).Address).OfType<EndpointAddress>()
        .Where(IsAllowed);

    // Only addresses with the configured scheme are used, so that a member list cannot make the exporter send a token in plaintext.
    private bool IsAllowed(EndpointAddress address) => address.IsTls == _usesTls && (address.Socket is null || _allowsSockets);
}

/// <summary>
/// The endpoints to add and remove after a member list update. <paramref name="SkippedCount"/> is the number of members that are not probed
/// because the limit on discovered endpoints was reached.
/// </summary>
internal sealed record DiscoveryChanges(IReadOnlyList<EndpointAddress> Added, IReadOnlyList<EndpointAddress> Removed, int SkippedCount)
{
    /// <summary>The endpoints in <see cref="Removed"/> that are removed because a configured endpoint points to the same member.</summary>
    public IReadOnlyList<EndpointAddress> Duplicates { get; init; } = [];
}
