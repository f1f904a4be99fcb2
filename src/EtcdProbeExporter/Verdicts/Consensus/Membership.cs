using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Verdicts.Consensus;

/// <summary>
/// The differences between the probed endpoints and the member list. Each property is a list of display names, and the length of the list
/// is the metric value.
/// </summary>
internal sealed record MemberMismatch
{
    /// <summary>
    /// Endpoints whose current or last known member is not in the list. The member was removed, or the others do not know it yet.
    /// </summary>
    public required IReadOnlyList<string> NotInMemberList { get; init; }

    /// <summary>Voting members that no endpoint points to.</summary>
    public required IReadOnlyList<string> NotProbed { get; init; }

    /// <summary>Learners that no endpoint points to.</summary>
    public required IReadOnlyList<string> LearnerNotProbed { get; init; }

    /// <summary>Members that were added but have not started, and so have no name or client URL.</summary>
    public required IReadOnlyList<string> NeverStarted { get; init; }

    /// <summary>Endpoints whose member disagrees with the list about whether it is a learner.</summary>
    public required IReadOnlyList<string> LearnerDisagrees { get; init; }

    /// <summary>Endpoints that point to the same member as an earlier endpoint.</summary>
    public required IReadOnlyList<string> DuplicateMember { get; init; }

    /// <summary>Endpoints that report a different cluster ID.</summary>
    public required IReadOnlyList<string> ForeignCluster { get; init; }

    /// <summary>Every kind of mismatch with its label, in the order in which they are published.</summary>
    public IEnumerable<(string Kind, IReadOnlyList<string> Names)> Kinds =>
    [
        ("not_in_member_list", NotInMemberList), ("not_probed", NotProbed), ("learner_not_probed", LearnerNotProbed),
        ("never_started", NeverStarted), ("learner_disagrees", LearnerDisagrees), ("duplicate_member", DuplicateMember),
        ("foreign_cluster", ForeignCluster),
    ];

    /// <summary>Compares the endpoints with the member list.</summary>
    public static MemberMismatch Create(
        IReadOnlyList<EndpointHealth> endpoints, ulong? mainClusterId, IReadOnlyList<ClusterMember>? list, IReadOnlyList<Voter>? voters)
    {
        var responding = endpoints.Where(e => e.Metadata is not null).ToList();
        var mainEndpoints = responding.Where(e => e.Metadata!.ClusterId == mainClusterId).ToList();
        return new MemberMismatch
        {
            ForeignCluster = [.. responding.Where(e => e.Metadata!.ClusterId != mainClusterId).Select(e => e.Label)],
            DuplicateMember =
            [
                .. mainEndpoints.Where(e => e.Probes.Kind != EndpointKind.Gateway)
                    .GroupBy(e => e.Metadata!.MemberId)
                    .SelectMany(g => g.Skip(1))
                    .Select(e => e.Label),
            ],
            NotInMemberList = list is null ? [] : [.. endpoints.Where(e => IsMissingFromList(e, mainClusterId, list)).Select(e => e.Label)],
            NotProbed = [.. (voters ?? []).Where(v => !v.IsKnown).Select(v => v.DisplayName)],
            LearnerNotProbed =
            [
                .. (list ?? []).Where(m => m.IsLearner && !m.NeverStarted && !endpoints.Any(e => e.PointsTo(m)))
                    .Select(m => MemberNames.Format(m.Id, list)),
            ],
            NeverStarted = [.. (list ?? []).Where(m => m.NeverStarted).Select(m => MemberNames.Format(m.Id, list))],
            LearnerDisagrees = [.. mainEndpoints.Where(e => DisagreesOnLearner(e, list)).Select(e => e.Label)],
        };
    }

    // A removed member shuts down within seconds, so use the ID of the member that last responded at the endpoint.
    private static bool IsMissingFromList(EndpointHealth endpoint, ulong? mainClusterId, IReadOnlyList<ClusterMember> list) =>
        (endpoint.Metadata is not { } metadata || metadata.ClusterId == mainClusterId)
        && (endpoint.Metadata?.MemberId ?? endpoint.LastMemberId) is { } id
        && list.All(m => m.Id != id);

    private static bool DisagreesOnLearner(EndpointHealth endpoint, IReadOnlyList<ClusterMember>? list) =>
        endpoint.Probes.Sample is { Status: var status }
        && list?.FirstOrDefault(m => m.Id == status.MemberId) is { } member
        && member.IsLearner != status.IsLearner;
}

/// <summary>
/// Chooses the display name of a member: its name, or its ID if it has no name yet. Every member started without --name is called
/// <c>default</c>, so members that share a name are shown by endpoint, or by ID if no endpoint is known.
/// </summary>
internal static class MemberNames
{
    public static string Format(ulong id, IReadOnlyList<ClusterMember>? list) =>
        list?.FirstOrDefault(m => m.Id == id) is { } member
            ? Format(member.Name, id, IsShared(member.Name, list) ? FindUniqueAddress(member, list) : null, list)
            : EtcdId.Format(id);

    public static string Format(LeaderClaim leader, IReadOnlyList<ClusterMember>? list) =>
        Format(leader.MemberName, leader.MemberId, leader.Endpoint, list);

    public static string Format(string name, ulong id, string? endpoint, IReadOnlyList<ClusterMember>? list) =>
        name.Length > 0 && !IsShared(name, list) ? name
        : name.Length > 0 && endpoint is { Length: > 0 } ? endpoint
        : EtcdId.Format(id);

    public static bool IsShared(string name, IReadOnlyList<ClusterMember>? list) => list?.Count(m => m.Name == name) > 1;

    // Only a URL that is unique in the list identifies a member. Several members may advertise localhost.
    private static string? FindUniqueAddress(ClusterMember member, IReadOnlyList<ClusterMember> list) =>
        member.ClientUrls.FirstOrDefault(url => list.Count(m => m.ClientUrls.Contains(url)) == 1) is { } uniqueUrl
            && Uri.TryCreate(uniqueUrl, UriKind.Absolute, out var uri) ? uri.Authority : null;
}

/// <summary>
/// A voting member and the endpoint that points to it. Without an endpoint, the member's health is unknown, unless the member was added and
/// never started. Such a member has no address to probe and is known to be down.
/// </summary>
internal sealed record Voter(ClusterMember Member, EndpointHealth? Endpoint, bool IsResponding)
{
    public bool IsKnown => Endpoint is not null || Member.NeverStarted;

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
