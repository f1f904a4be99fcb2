using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health.Stalls;

namespace EtcdProbeExporter.Health.Consensus;

/// <summary>
/// A voting member and the endpoint that points to it. Without an endpoint, the member's health is unknown, unless the member was added and
/// never started. Such a member has no address to probe and is known to be down.
/// </summary>
internal sealed record Voter(ClusterMember Member, EndpointHealth? Endpoint, bool IsResponding)
{
    public bool IsKnown => Endpoint is not null || Member.NeverStarted;

    /// <summary>Whether the member's health is known. One without a client URL has never served in this cluster, and so is down.</summary>
    public bool HasKnownHealth => (Endpoint is not null || Member.ClientUrls.Count == 0) && !LacksResults;

    /// <summary>Whether the endpoint's results are pending or expired, so that nothing shows whether the member is up or down.</summary>
    public bool LacksResults =>
        Endpoint is { State: EndpointState.Unknown, Metadata: null, Probes: { HasOverdueProbe: true } or { IsFirstRoundComplete: false } };

    /// <summary>Whether the member has been started and does not respond yet. It votes, but serves no clients without a quorum.</summary>
    public bool IsWaitingForQuorum =>
        Endpoint is { State: EndpointState.Unresponsive } and ({ MayBeStarting: true } or { Probes.Process.IsRunning: true });

    /// <summary>The name to show to users. See <see cref="MemberNames"/>.</summary>
    public string DisplayName { get => field ?? MemberNames.Format(Member.Name, Member.Id, null, null); init; }

    /// <summary>
    /// Returns whether the member counts toward quorum. A member still participates in raft if writes through it fail because of its data
    /// or the exporter's setup (out of space, an alarm, missing permissions, a rejected certificate). So does a member that is slow or that
    /// stalls after writing its WAL (measured with etcd's failpoints). While there is no leader, every voting member that responds may be
    /// part of the next quorum.
    /// </summary>
    public bool ParticipatesInQuorum(bool hasLeader) =>
        Endpoint is not null && (Endpoint.Stall?.CanWriteWal() == true || Endpoint.Traits.Participation switch
        {
            QuorumParticipation.Always => true,
            QuorumParticipation.WhileLeaderless => !hasLeader && IsResponding,
            QuorumParticipation.IfResponding => IsResponding,
            _ => false,
        });

    /// <summary>
    /// Matches each voting member to an endpoint. An endpoint that is not responding is matched by the member that last responded there, or
    /// by its address. An endpoint that has never responded, at an address that no member advertises, is matched to any remaining member.
    /// </summary>
    public static IReadOnlyList<Voter> MatchToEndpoints(
        IReadOnlyList<ClusterMember> list, IReadOnlyList<EndpointHealth> endpoints, ulong? mainClusterId)
    {
        var mainEndpoints = endpoints.Where(e => e.Metadata is not { } f || f.ClusterId == mainClusterId).ToList();
        var unidentified = new Queue<EndpointHealth>(mainEndpoints.Where(e => IsUnidentified(e, list)));
        var voters = new List<Voter>();
        foreach (var member in list.Where(m => !m.IsLearner))
        {
            var matching = mainEndpoints.Where(e => e.PointsTo(member)).ToList();
            var best = matching.Find(e => e.IsHealthy) ?? matching.Find(e => e.IsResponding) ?? matching.FirstOrDefault();
            voters.Add(Create(member, best, list));
        }

        // Unidentified endpoints are assigned last, after every match by ID or address has been made.
        return [.. voters.Select(v => v.IsKnown || !unidentified.TryDequeue(out var candidate) ? v : Create(v.Member, candidate, list))];
    }

    private static Voter Create(ClusterMember member, EndpointHealth? endpoint, IReadOnlyList<ClusterMember> list) =>
        new(member, endpoint, endpoint?.IsResponding == true)
        {
            DisplayName = MemberNames.Format(member.Name, member.Id, endpoint?.Label, list),
        };

    private static bool IsUnidentified(EndpointHealth endpoint, IReadOnlyList<ClusterMember> list) =>
        endpoint is { Metadata: null, LastMemberId: null, Probes.Kind: not EndpointKind.Gateway }
            && !list.Any(m => m.Advertises(endpoint.Probes.Address.Authority));
}
