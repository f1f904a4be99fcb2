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
    public static MemberMismatch Of(
        IReadOnlyList<EndpointVerdict> endpoints, ulong? main, IReadOnlyList<ClusterMember>? list, IReadOnlyList<Voter>? voters)
    {
        var answering = endpoints.Where(e => e.Facts is not null).ToList();
        var native = answering.Where(e => e.Facts!.ClusterId == main).ToList();
        return new MemberMismatch
        {
            ForeignCluster = [.. answering.Where(e => e.Facts!.ClusterId != main).Select(e => e.Label)],
            DuplicateMember =
            [
                .. native.Where(e => e.Probes.Kind != EndpointKind.Gateway)
                    .GroupBy(e => e.Facts!.MemberId)
                    .SelectMany(g => g.Skip(1))
                    .Select(e => e.Label),
            ],
            NotInMemberList = list is null ? [] : [.. endpoints.Where(e => IsOutside(e, main, list)).Select(e => e.Label)],
            NotProbed = [.. (voters ?? []).Where(v => !v.IsKnown).Select(v => v.DisplayName)],
            LearnerNotProbed =
            [
                .. (list ?? []).Where(m => m.IsLearner && !m.NeverStarted && !endpoints.Any(e => e.LeadsTo(m)))
                    .Select(m => MemberNames.Of(m.Id, list)),
            ],
            NeverStarted = [.. (list ?? []).Where(m => m.NeverStarted).Select(m => MemberNames.Of(m.Id, list))],
            LearnerDisagrees = [.. native.Where(e => DisagreesOnLearner(e, list)).Select(e => e.Label)],
        };
    }

    // A removed member shuts down within seconds, so use the ID of the member that last responded at the endpoint.
    private static bool IsOutside(EndpointVerdict endpoint, ulong? main, IReadOnlyList<ClusterMember> list) =>
        (endpoint.Facts is not { } facts || facts.ClusterId == main)
        && (endpoint.Facts?.MemberId ?? endpoint.LastMemberId) is { } id
        && list.All(m => m.Id != id);

    private static bool DisagreesOnLearner(EndpointVerdict endpoint, IReadOnlyList<ClusterMember>? list) =>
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
    public static string Of(ulong id, IReadOnlyList<ClusterMember>? list) =>
        list?.FirstOrDefault(m => m.Id == id) is { } member
            ? Of(member.Name, id, IsShared(member.Name, list) ? AddressOf(member, list) : null, list)
            : EtcdId.Format(id);

    public static string Of(LeaderClaim leader, IReadOnlyList<ClusterMember>? list) =>
        Of(leader.MemberName, leader.MemberId, leader.Endpoint, list);

    public static string Of(string name, ulong id, string? endpoint, IReadOnlyList<ClusterMember>? list) =>
        name.Length > 0 && !IsShared(name, list) ? name
        : name.Length > 0 && endpoint is { Length: > 0 } ? endpoint
        : EtcdId.Format(id);

    public static bool IsShared(string name, IReadOnlyList<ClusterMember>? list) => list?.Count(m => m.Name == name) > 1;

    // Only a URL that is unique in the list identifies a member. Several members may advertise localhost.
    private static string? AddressOf(ClusterMember member, IReadOnlyList<ClusterMember> list) =>
        member.ClientUrls.FirstOrDefault(url => list.Count(m => m.ClientUrls.Contains(url)) == 1) is { } own
            && Uri.TryCreate(own, UriKind.Absolute, out var uri) ? uri.Authority : null;
}

/// <summary>
/// A voting member and the endpoint that points to it. Without an endpoint, the member's health is unknown, unless the member was added and
/// never started. Such a member has no address to probe and is known to be down.
/// </summary>
internal sealed record Voter(ClusterMember Member, EndpointVerdict? Endpoint, bool Answers)
{
    public bool IsKnown => Endpoint is not null || Member.NeverStarted;

    /// <summary>The name to show to users. See <see cref="MemberNames"/>.</summary>
    public string DisplayName { get => field ?? MemberNames.Of(Member.Name, Member.Id, null, null); init; }

    /// <summary>
    /// Returns whether the member counts toward quorum. A member still participates in raft if writes through it fail because of its data
    /// or the exporter's setup (out of space, an alarm, missing permissions, a rejected certificate). So does a member that is slow or that
    /// stalls after writing its WAL (measured with etcd's failpoints). While there is no leader, every voting member that responds may be
    /// part of the next quorum.
    /// </summary>
    public bool TakesPart(bool isLed) => Endpoint is not null && (Endpoint.Stall?.SavesLog() == true || Endpoint.Traits.Vote switch
    {
        Vote.Counts => true,
        Vote.WhileNobodyLeads => !isLed && Answers,
        Vote.IfItAnswers => Answers,
        _ => false,
    });

    /// <summary>
    /// Matches each voting member to an endpoint. An endpoint that is not responding is matched by the member that last responded there, or
    /// by its address. An endpoint that has never responded, at an address that no member advertises, is matched to any remaining member.
    /// </summary>
    public static IReadOnlyList<Voter> AllOf(IReadOnlyList<ClusterMember> list, IReadOnlyList<EndpointVerdict> endpoints, ulong? main)
    {
        var native = endpoints.Where(e => e.Facts is not { } f || f.ClusterId == main).ToList();
        var strangers = new Queue<EndpointVerdict>(native.Where(e => IsStranger(e, list)));
        var voters = new List<Voter>();
        foreach (var member in list.Where(m => !m.IsLearner))
        {
            var leading = native.Where(e => e.LeadsTo(member)).ToList();
            var best = leading.Find(e => e.IsHealthy) ?? leading.Find(e => e.Answers) ?? leading.FirstOrDefault();
            voters.Add(From(member, best, list));
        }

        // Unidentified endpoints are assigned last, after every match by ID or address has been made.
        return [.. voters.Select(v => v.IsKnown || !strangers.TryDequeue(out var stranger) ? v : From(v.Member, stranger, list))];
    }

    private static Voter From(ClusterMember member, EndpointVerdict? endpoint, IReadOnlyList<ClusterMember> list) =>
        new(member, endpoint, endpoint?.Answers == true) { DisplayName = MemberNames.Of(member.Name, member.Id, endpoint?.Label, list) };

    private static bool IsStranger(EndpointVerdict endpoint, IReadOnlyList<ClusterMember> list) =>
        endpoint is { Facts: null, LastMemberId: null, Probes.Kind: not EndpointKind.Gateway }
            && !list.Any(m => m.Advertises(endpoint.Probes.Address.Authority));
}
