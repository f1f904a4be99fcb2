using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Monitoring;

/// <summary>
/// Determines from the member list which endpoints to add and which discovered endpoints to remove. Configured endpoints are never removed.
/// This class performs no I/O.
/// </summary>
/// <remarks>
/// An advertised address may work only inside the members' network, and probing it would report a running member as down. It therefore
/// becomes an endpoint only if it is usable (<see cref="AddressFilter"/>), is a member's own or a load balancer
/// (<see cref="MemberAddresses"/>), and is known to work (<see cref="AddressEvidence"/>).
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

    private const string Advice = "List each member's own client address in --endpoints, or under endpoints in the configuration file";

    private readonly AddressFilter _filter = new(cluster);
    private readonly AddressEvidence _evidence = new();
    private readonly Dictionary<EndpointAddress, int> _missingCounts = [];
    private int _evaluationsUntilCheck;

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
        _evaluationsUntilCheck = Math.Max(0, _evaluationsUntilCheck - 1);
        if (_evaluationsUntilCheck > 0 || candidates.Count == 0)
        {
            return [];
        }

        _evaluationsUntilCheck = CandidateCheckPeriod;
        return [.. candidates.Take(MaxDiscoveredEndpoints)];
    }

    /// <param name="failure">Why the address did not respond, or null if it did.</param>
    public void OnCandidateChecked(EndpointAddress address, GrpcFailure? failure) => _evidence.RecordCheck(address, failure);

    /// <summary>
    /// Returns the endpoints that were discovered under the cluster's previous configuration and remain valid under this one. They remain
    /// known to work.
    /// </summary>
    public IReadOnlyList<EndpointAddress> Retain(IReadOnlyList<EndpointSnapshot> previous)
    {
        var retained = previous.Where(p => p.Source == EndpointSource.Discovered).Select(p => p.Address)
            .Where(address => !cluster.Endpoints.Any(e => e.Authority == address.Authority || e.Label == address.Label))
            .Where(_filter.Allows)
            .ToList();
        retained.ForEach(_evidence.MarkAsWorking);
        return retained;
    }

    /// <summary>Returns why discovery cannot probe some members and what to configure instead, or null if nothing prevents it.</summary>
    public string? FindProblem(ClusterView view, IReadOnlyList<EndpointSnapshot> probed)
    {
        var problem = view.MemberList is { } list ? FindAddressProblem(view.Mismatch, list, probed) : FindMemberListProblem(probed);
        return problem is null ? null : $"{problem}. {Advice}";
    }

    private static string? FindMemberListProblem(IReadOnlyList<EndpointSnapshot> probed)
    {
        if (probed.Any(p => p.Kind == EndpointKind.Proxy))
        {
            return "a gRPC proxy does not return etcd's member list";
        }

        return probed.Any(RejectsMemberList) ? "the member list request fails or is denied" : null;
    }

    private static bool RejectsMemberList(EndpointSnapshot endpoint) =>
        endpoint is { Members: null, MemberListReceivedAt: not null, MemberListUnresponsiveSince: null, Kind: not null }
        && endpoint.Kind.RepresentsMember();

    private string? FindAddressProblem(MemberMismatch mismatch, IReadOnlyList<ClusterMember> list, IReadOnlyList<EndpointSnapshot> probed)
    {
        if (mismatch.NotProbed.Count + mismatch.LearnerNotProbed.Count > 0)
        {
            var addresses = new MemberAddresses(list, _filter);
            if (addresses.FindUnprobed(probed).Find(m => !m.NeverStarted && addresses.FindOwnAddress(m) is null) is { } member)
            {
                return $"member {MemberNames.Format(member.Id, list)} advertises only {_filter.DescribeUnusableUrls(member)}";
            }
        }

        return _evidence.DescribeUnconfirmed(_unconfirmed, probed);
    }

    /// <summary>
    /// Returns the advertised addresses that have neither responded nor become endpoints. They include those of the members behind
    /// configured endpoints. Such a member is running, so its address shows whether advertised addresses work from here.
    /// </summary>
    private List<EndpointAddress> FindCandidates(IReadOnlyList<ClusterMember> list, IReadOnlyList<EndpointSnapshot> probed)
    {
        var addresses = new MemberAddresses(list, _filter);
        var configured = probed.Where(p => p.Source == EndpointSource.Configured).ToList();
        var areAllConfigured = addresses.FindUnprobed(configured).Count == 0;
        var own = areAllConfigured ? [] : list.Select(addresses.FindOwnAddress);
        var advertised = list.Select(addresses.FindLoadBalancer).Concat(own);
        return [.. advertised.OfType<EndpointAddress>().Distinct().Where(a => !IsProbed(a, probed) && IsSilent(a, probed))];
    }

    private DiscoveryChanges GetChanges(IReadOnlyList<ClusterMember> list, IReadOnlyList<EndpointSnapshot> probed)
    {
        var advertised = list.SelectMany(_filter.GetUsableAddresses).ToHashSet();
        _evidence.Update(advertised, probed);
        var addresses = new MemberAddresses(list, _filter);
        var areSilentMembersDown = _evidence.IsSilenceTheMembersFault(addresses, probed);
        var discovered = probed.Where(p => p.Source == EndpointSource.Discovered).ToList();

        var (found, unconfirmed) = FindNewEndpoints(addresses, probed, areSilentMembersDown);
        _unconfirmed = unconfirmed;
        var added = found.Take(MaxDiscoveredEndpoints - discovered.Count).ToList();

        // An endpoint that was added during an outage turns out not to work if a quorum returns and it still has not responded.
        var silent = discovered.Select(p => p.Address).Where(address => IsSilent(address, probed));
        var unreachable = _evidence.HasSeenQuorum && !areSilentMembersDown ? silent.ToList() : [];
        var duplicates = discovered.Where(p => IsDuplicate(p, addresses, probed)).Select(p => p.Address).ToList();
        var removed = FindRemoved(discovered, wanted: [.. advertised.Except(unreachable)]);
        return new DiscoveryChanges(added, [.. removed.Union(duplicates)], SkippedCount: found.Count - added.Count)
        {
            Duplicates = duplicates,
            Unreachable = unreachable,
        };
    }

    /// <summary>Returns the addresses to start probing, and the members' own addresses that may not work from here.</summary>
    private (List<EndpointAddress> Found, List<EndpointAddress> Unconfirmed) FindNewEndpoints(
        MemberAddresses addresses, IReadOnlyList<EndpointSnapshot> probed, bool areSilentMembersDown)
    {
        var own = addresses.FindUnprobed(probed).Select(addresses.FindOwnAddress).OfType<EndpointAddress>().ToList();
        var silent = own.FindAll(address => IsSilent(address, probed));
        var mayBeConfigured = silent.Count <= probed.Count(p => IsUnidentified(p, addresses));
        var members = areSilentMembersDown && !mayBeConfigured ? own : own.Except(silent);
        // A shared address is no member's own, so only its own response shows that it works from here.
        var balancers = addresses.Members.Select(addresses.FindLoadBalancer).OfType<EndpointAddress>()
            .Where(address => !IsSilent(address, probed));

        var found = balancers.Union(members).Where(address => !IsProbed(address, probed)).ToList();
        var unconfirmed = areSilentMembersDown || mayBeConfigured ? [] : silent;
        return (found, unconfirmed);
    }

    private bool IsSilent(EndpointAddress address, IReadOnlyList<EndpointSnapshot> probed) => !_evidence.HasEverResponded(address, probed);

    private static bool IsProbed(EndpointAddress address, IReadOnlyList<EndpointSnapshot> probed) =>
        probed.Any(p => p.Address.Authority == address.Authority);

    /// <summary>
    /// Returns whether this is a configured endpoint that has never responded and whose address no member advertises. It likely points to
    /// one of the members that appear to have no endpoint, so adding an endpoint for that member would create a duplicate.
    /// </summary>
    private static bool IsUnidentified(EndpointSnapshot endpoint, MemberAddresses addresses) =>
        endpoint is { Source: EndpointSource.Configured, HasResponded: false } && !addresses.IsAdvertised(endpoint);

    /// <summary>Returns whether a configured endpoint points to the same member as a discovered one.</summary>
    private static bool IsDuplicate(EndpointSnapshot discovered, MemberAddresses addresses, IReadOnlyList<EndpointSnapshot> probed) =>
        discovered.LastMemberId is { } id
        && probed.Any(p => p.Source == EndpointSource.Configured && p.LastMemberId == id && !addresses.IsLoadBalancer(p))
        && !ClusterMember.IsLoadBalancerAddress(discovered.Address, addresses.Members);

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
