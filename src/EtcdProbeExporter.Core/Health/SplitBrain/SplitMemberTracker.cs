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
    /// <summary>The result of the latest update.</summary>
    public ImmutableDictionary<string, SplitMember> Members { get; private set; } = ImmutableDictionary<string, SplitMember>.Empty;

    /// <param name="previousClusterId">See <see cref="ClusterState.PreviousClusterId"/>.</param>
    public void Update(
        IReadOnlyList<EndpointHealth> endpoints, ClusterView view, ImmutableDictionary<string, LastResponse> responses,
        ulong? previousClusterId)
    {
        var mainEndpoints = endpoints.Where(e => e.Metadata is { } metadata && metadata.ClusterId == view.MainClusterId).ToList();
        var members = Members.Clear();
        foreach (var endpoint in endpoints.Except<EndpointHealth>(mainEndpoints, ReferenceEqualityComparer.Instance))
        {
            var split = endpoint.State == EndpointState.Foreign
                ? FindResponding(endpoint, view, responses.GetValueOrDefault(GetKey(endpoint))?.Member, previousClusterId)
                : FindStopped(endpoint, view);

            // If the member responds at another endpoint, this address was reassigned.
            if (split is not null && !mainEndpoints.Exists(other => other.PointsTo(split.Member)))
            {
                members = members.SetItem(GetKey(endpoint), split);
            }
        }

        Members = members;
    }

    private static string GetKey(EndpointHealth endpoint) => endpoint.Probes.Address.Authority;

    /// <summary>Returns the member behind an endpoint that reports another cluster ID, or null if the address may just be wrong.</summary>
    /// <param name="seenMember">See <see cref="LastResponse.Member"/>.</param>
    private SplitMember? FindResponding(EndpointHealth endpoint, ClusterView view, ClusterMember? seenMember, ulong? previousClusterId)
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
            return known with { ClusterId = clusterId };
        }

        // The address of a member that was removed is free for other uses.
        var seen = Create(seenMember);
        var isInOriginalCluster = clusterId is not null && clusterId == previousClusterId;
        if (seen is not null && (isInOriginalCluster || mainMembers.Any(seen.IsListedAs)))
        {
            return seen;
        }

        // A majority that has lost its data does not know the member's address. The general step then stops all writers.
        var advertisers = mainMembers.Where(member => member.Advertises(key)).ToList();
        return advertisers is [var owner] ? Create(owner) : null;

        SplitMember? Create(ClusterMember? member) => member is null ? null : new(member, clusterId);
    }

    /// <summary>Returns the member that was split off when the endpoint last responded, unless the others have since joined it.</summary>
    private SplitMember? FindStopped(EndpointHealth endpoint, ClusterView view) =>
        Members.TryGetValue(GetKey(endpoint), out var known) && known.ClusterId != view.MainClusterId ? known : null;
}
