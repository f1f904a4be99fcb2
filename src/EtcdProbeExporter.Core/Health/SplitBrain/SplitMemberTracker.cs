using System.Collections.Immutable;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Health.SplitBrain;

/// <summary>
/// Distinguishes a member that has become a separate cluster from a wrong address, which also reports another cluster ID. It remembers such
/// a member while it does not respond, because starting it would bring the split brain back. Nothing here shows which side has the right
/// data. This class performs no I/O, and identifies an endpoint by its authority.
/// </summary>
internal sealed class SplitMemberTracker
{
    /// <summary>The member of the main cluster that last responded at each endpoint.</summary>
    private ImmutableDictionary<string, ClusterMember> _seen = ImmutableDictionary<string, ClusterMember>.Empty;

    /// <summary>The result of the latest update. A reload sets it to that of the previous configuration.</summary>
    public ImmutableDictionary<string, SplitMember> Members { get; set; } = ImmutableDictionary<string, SplitMember>.Empty;

    /// <param name="previousClusterId">See <see cref="ClusterState.PreviousClusterId"/>.</param>
    public void Update(IReadOnlyList<EndpointHealth> endpoints, ClusterView view, ulong? previousClusterId)
    {
        var mainEndpoints = endpoints.Where(e => e.Metadata is { } metadata && metadata.ClusterId == view.MainClusterId).ToList();
        RecordMembers(mainEndpoints, endpoints, view);

        var members = Members.Clear();
        foreach (var endpoint in endpoints.Except<EndpointHealth>(mainEndpoints, ReferenceEqualityComparer.Instance))
        {
            var split = endpoint.State == EndpointState.Foreign
                ? FindResponding(endpoint, view, previousClusterId)
                : FindStopped(endpoint, view);

            // If the member responds at another endpoint, this address was reassigned.
            if (split is not null && !mainEndpoints.Exists(other => other.PointsTo(split.Member)))
            {
                members = members.SetItem(GetKey(endpoint), split);
            }
        }

        Members = members;
    }

    /// <summary>Forgets which member responded at each endpoint. Call this when the first probe round corrects the cluster ID.</summary>
    public void ForgetSeenMembers() => _seen = _seen.Clear();

    private static string GetKey(EndpointHealth endpoint) => endpoint.Probes.Address.Authority;

    private void RecordMembers(List<EndpointHealth> mainEndpoints, IReadOnlyList<EndpointHealth> endpoints, ClusterView view)
    {
        foreach (var endpoint in mainEndpoints)
        {
            if (view.MemberList?.FirstOrDefault(endpoint.PointsTo) is { } member)
            {
                _seen = _seen.SetItem(GetKey(endpoint), member);
            }
        }

        // Discovery replaces endpoints, for example when a pod gets a new address.
        if (_seen.Count > endpoints.Count)
        {
            _seen = _seen.RemoveRange(_seen.Keys.Except(endpoints.Select(GetKey)));
        }
    }

    /// <summary>Returns the member behind an endpoint that reports another cluster ID, or null if the address may just be wrong.</summary>
    private SplitMember? FindResponding(EndpointHealth endpoint, ClusterView view, ulong? previousClusterId)
    {
        var mainMembers = view.MemberList ?? [];
        if (endpoint.Probes.Kind != EndpointKind.Member || ClusterMember.IsLoadBalancerAddress(endpoint.Probes.Address, mainMembers))
        {
            return null;
        }

        var key = GetKey(endpoint);
        var clusterId = endpoint.Metadata?.ClusterId;
        if (Members.TryGetValue(key, out var known))
        {
            return known with { ClusterId = clusterId, MainMembers = view.MemberList ?? known.MainMembers };
        }

        // The address of a member that was removed is free for other uses.
        var seen = Create(_seen.GetValueOrDefault(key));
        var isInOriginalCluster = clusterId is not null && clusterId == previousClusterId;
        if (seen is not null && (isInOriginalCluster || mainMembers.Any(seen.IsListedAs)))
        {
            return seen;
        }

        // A majority that has lost its data does not know the member's address. The general step then stops all writers.
        var advertisers = mainMembers.Where(member => member.Advertises(key)).ToList();
        return advertisers is [var owner] ? Create(owner) : null;

        SplitMember? Create(ClusterMember? member) => member is null ? null : new(member, clusterId, mainMembers);
    }

    /// <summary>Returns the member that was split off when the endpoint last responded, or null if it may be started again.</summary>
    private SplitMember? FindStopped(EndpointHealth endpoint, ClusterView view)
    {
        if (!Members.TryGetValue(GetKey(endpoint), out var known) || known.ClusterId == view.MainClusterId)
        {
            return null;
        }

        var added = view.MemberList?.Where(member => known.MainMembers.All(old => old.Id != member.Id));
        return added?.Any(known.IsListedAs) == true ? null : known;
    }
}
