using System.Collections.Concurrent;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Health.Consensus;

/// <summary>
/// Determines from the member list which endpoints to add and which discovered endpoints to remove. Configured endpoints are never removed.
/// This class performs no I/O.
/// </summary>
/// <remarks>
/// An advertised address may work only inside the members' network, and probing it would report a running member as down. It therefore
/// becomes an endpoint only after it has responded to a check, or if <see cref="AreUnresponsiveMembersDown"/>.
/// </remarks>
internal sealed class MemberDiscovery(ClusterConfiguration cluster)
{
    /// <summary>
    /// An endpoint is removed after it is unwanted in this many consecutive evaluations, because a lagging member may briefly report an
    /// old list.
    /// </summary>
    public const int RemovalThreshold = 5;

    /// <summary>
    /// Raft clusters have about ten members at most. A list of thousands is a mistake or an attack, and every endpoint costs connections,
    /// memory and time series.
    /// </summary>
    public const int MaxDiscoveredEndpoints = 32;

    /// <summary>The evaluations between two checks of the addresses that have not responded yet.</summary>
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

    /// <summary>The error of each address's latest check, or null once it has responded. The checks complete on other threads.</summary>
    private readonly ConcurrentDictionary<EndpointAddress, string?> _checkErrors = [];

    private int _evaluationsUntilCheck;
    private bool _hasSeenQuorum;

    /// <summary>The own addresses of the members that the latest update left without an endpoint.</summary>
    private List<EndpointAddress> _unconfirmed = [];

    /// <summary>The number of members in the latest list that are not probed because of <see cref="MaxDiscoveredEndpoints"/>.</summary>
    public int SkippedCount { get; private set; }

    /// <summary>Returns the endpoint changes that the latest member list requires.</summary>
    public DiscoveryChanges Update(ClusterView view, IReadOnlyList<EndpointSnapshot> probed)
    {
        var changes = view.MemberList is { } list ? GetChanges(list, probed) : new DiscoveryChanges([], [], 0);
        SkippedCount = changes.SkippedCount;
        return changes;
    }

    /// <summary>Returns the addresses to check in this evaluation. Pass each result to <see cref="OnCandidateChecked"/>.</summary>
    public IReadOnlyList<EndpointAddress> GetDueCandidates(ClusterView view, IReadOnlyList<EndpointSnapshot> probed)
    {
        var candidates = view.MemberList is { } list ? FindCandidates(list, probed) : [];
        if (--_evaluationsUntilCheck > 0 || candidates.Count == 0)
        {
            _evaluationsUntilCheck = Math.Max(0, _evaluationsUntilCheck);
            return [];
        }

        _evaluationsUntilCheck = CandidateCheckPeriod;
        return [.. candidates.Take(MaxDiscoveredEndpoints)];
    }

    /// <param name="failure">Why the address did not respond, or null if it did.</param>
    public void OnCandidateChecked(EndpointAddress address, GrpcFailure? failure)
    {
        // An expired certificate is the member's fault wherever the exporter runs.
        var hasResponded = failure is null or { Problem: ConnectionProblem.CertificateExpired };
        _checkErrors[address] = hasResponded ? null : failure!.Detail;
    }

    /// <summary>
    /// Returns the endpoints that were discovered under the previous configuration and remain valid under this one. If none of the
    /// configured addresses was probed before, they may belong to another cluster, so no endpoint is kept. Those that are kept
    /// remain known to work.
    /// </summary>
    public IReadOnlyList<EndpointAddress> Retain(IReadOnlyList<EndpointSnapshot> previous)
    {
        if (!cluster.SharesAddressWith(previous.Select(p => p.Address)))
        {
            return [];
        }

        var retained = previous.Where(p => p.Source == EndpointSource.Discovered).Select(p => p.Address)
            .Where(address => !cluster.Endpoints.Any(e => e.Authority == address.Authority || e.Label == address.Label))
            .Where(address => IsAllowed(address) && (_allowsLoopback || !address.IsLoopback))
            .ToList();
        retained.ForEach(address => _checkErrors[address] = null);
        return retained;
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

        // A pending check or read may still show that the addresses work.
        var isDecided = _unconfirmed.TrueForAll(_checkErrors.ContainsKey) && probed.Any(p => GetLastRead(p) is not null);
        return isDecided && _unconfirmed.Find(address => !HasResponded(address, probed)) is { } example
            ? $"advertised client URLs such as {example} do not work from here ({_checkErrors[example]}). {Advice}"
            : null;
    }

    /// <summary>
    /// Returns the advertised addresses that have neither responded nor become endpoints. They include those of the members behind
    /// configured endpoints. Such a member is running, so its address shows whether advertised addresses work from here.
    /// </summary>
    private List<EndpointAddress> FindCandidates(IReadOnlyList<ClusterMember> list, IReadOnlyList<EndpointSnapshot> probed)
    {
        var shared = FindSharedAuthorities(list);
        var unconfigured = FindUnprobed(list, [.. probed.Where(p => p.Source == EndpointSource.Configured)], shared);
        if (unconfigured.Count == 0)
        {
            return [];
        }

        var addresses = list.SelectMany(m => new[] { FindLoadBalancer(m, list, shared), FindOwnAddress(m, shared) });
        return [.. addresses.OfType<EndpointAddress>().Distinct().Where(a => !IsProbed(a, probed) && !HasResponded(a, probed))];
    }

    /// <summary>
    /// Returns whether the members whose own addresses have never responded are down. Otherwise, those addresses may not work from here.
    /// </summary>
    private bool AreUnresponsiveMembersDown(
        IReadOnlyList<ClusterMember> list, IReadOnlyList<EndpointSnapshot> probed, HashSet<string> shared)
    {
        // Members advertise alike, so one own address that works speaks for the others.
        var responsive = list.Where(m => FindOwnAddress(m, shared) is { } address && HasResponded(address, probed)).ToList();
        if (responsive.Count == 0)
        {
            return false;
        }

        var reached = GetReachedIds(list, probed);
        var voters = list.Where(m => !m.IsLearner).ToList();
        var mayBeRunning = voters.Count(m => responsive.Contains(m) || reached.Contains(m.Id) || FindOwnAddress(m, shared) is null);
        if (mayBeRunning > voters.Count / 2)
        {
            return true;
        }

        // A quorum needs some of the unresponsive members. If there has been one, they were running and their addresses do not work.
        return !_hasSeenQuorum && probed.Any(p => p.Status is { HasLeader: false } || (p.HasResponded && GetLastRead(p) is not null));
    }

    private bool HasResponded(EndpointAddress address, IReadOnlyList<EndpointSnapshot> probed) =>
        (_checkErrors.TryGetValue(address, out var error) && error is null)
        || probed.Any(p => p.HasResponded && p.Address.Authority == address.Authority);

    private static bool IsProbed(EndpointAddress address, IReadOnlyList<EndpointSnapshot> probed) =>
        probed.Any(p => p.Address.Authority == address.Authority);

    /// <summary>Returns the endpoint's latest linearizable read, which needs a quorum and is probed in every write mode.</summary>
    private static ProbeResult? GetLastRead(EndpointSnapshot endpoint) => endpoint.FindOperation(ProbeOperation.Get)?.Last;

    private string DescribeUnusableUrls(ClusterMember member)
    {
        var reason = GetUsableAddresses(member).Count > 0 ? "other members advertise too"
            : !_allowsLoopback && member.ClientUrls.Any(EndpointAddress.IsLoopbackUrl) ? "the exporter cannot reach from another host"
            : $"discovery does not use, because it follows only {(_usesTls ? "https" : "http")} URLs here";
        return $"{string.Join(", ", member.ClientUrls)}, which {reason}";
    }

    private DiscoveryChanges GetChanges(IReadOnlyList<ClusterMember> list, IReadOnlyList<EndpointSnapshot> probed)
    {
        var advertised = list.SelectMany(GetUsableAddresses).ToHashSet();
        foreach (var address in _checkErrors.Keys.Except(advertised))
        {
            _checkErrors.TryRemove(address, out _);
        }

        _hasSeenQuorum |= probed.Any(p => GetLastRead(p) is { Succeeded: true });
        var shared = FindSharedAuthorities(list);
        var areDown = AreUnresponsiveMembersDown(list, probed, shared);
        var own = FindUnprobed(list, probed, shared).Select(m => FindOwnAddress(m, shared)).OfType<EndpointAddress>().ToList();
        var unresponsive = own.FindAll(address => !HasResponded(address, probed));
        var mayBeConfigured = unresponsive.Count <= probed.Count(p => IsUnidentified(p, list));
        _unconfirmed = areDown || mayBeConfigured ? [] : unresponsive;

        var balancers = list.Select(m => FindLoadBalancer(m, list, shared)).OfType<EndpointAddress>().Where(a => HasResponded(a, probed));
        var members = areDown && !mayBeConfigured ? own : own.Except(unresponsive);
        var found = balancers.Union(members).Where(address => !IsProbed(address, probed)).ToList();

        var discovered = probed.Where(p => p.Source == EndpointSource.Discovered).ToList();
        var capacity = Math.Max(0, MaxDiscoveredEndpoints - discovered.Count);
        var duplicates = discovered.Where(p => IsDuplicate(p, probed, list)).Select(p => p.Address).ToList();

        // An endpoint that was added during an outage turns out not to work if a quorum returns and it still has not responded.
        var neverResponded = discovered.Select(p => p.Address).Where(address => !HasResponded(address, probed));
        var unreachable = _hasSeenQuorum && !areDown ? neverResponded.ToList() : [];
        var removed = FindRemoved(discovered, wanted: [.. advertised.Except(unreachable)]);
        return new DiscoveryChanges([.. found.Take(capacity)], [.. removed.Union(duplicates)], Math.Max(0, found.Count - capacity))
        {
            Duplicates = duplicates,
            Unreachable = unreachable,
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

    private List<EndpointAddress> FindRemoved(List<EndpointSnapshot> discovered, HashSet<EndpointAddress> wanted)
    {
        var removed = new List<EndpointAddress>();
        foreach (var endpoint in discovered)
        {
            var missing = wanted.Contains(endpoint.Address) ? 0 : _missingCounts.GetValueOrDefault(endpoint.Address) + 1;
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
        var reached = GetReachedIds(list, probed);
        var own = probed.Where(p => !shared.Contains(p.Address.Authority)).ToList();
        return [.. list.Where(m => !reached.Contains(m.Id) && !own.Exists(p => Advertises(m, p)))];
    }

    private static HashSet<ulong?> GetReachedIds(IReadOnlyList<ClusterMember> list, IReadOnlyList<EndpointSnapshot> probed) =>
        [.. probed.Where(p => !IsLoadBalancer(p, list)).Select(p => p.LastMemberId)];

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

    /// <summary>The endpoints that are removed, now or soon, because their addresses turned out not to work from here.</summary>
    public IReadOnlyList<EndpointAddress> Unreachable { get; init; } = [];
}
