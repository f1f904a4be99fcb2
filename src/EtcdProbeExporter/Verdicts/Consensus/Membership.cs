using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Verdicts.Consensus;

/// <summary>How the probed endpoints and the member list differ; each a list of names for people, and its length is the metric.</summary>
internal sealed record MemberMismatch
{
    /// <summary>
    /// Endpoints whose member, now or when it last answered, the list does not have: removed, or not yet known to the others.
    /// </summary>
    public required IReadOnlyList<string> NotInMemberList { get; init; }

    /// <summary>Voters that no endpoint leads to.</summary>
    public required IReadOnlyList<string> NotProbed { get; init; }

    /// <summary>Learners that no endpoint leads to.</summary>
    public required IReadOnlyList<string> LearnerNotProbed { get; init; }

    /// <summary>Members that were added and have not started yet: they have neither name nor address.</summary>
    public required IReadOnlyList<string> NeverStarted { get; init; }

    /// <summary>Endpoints whose member says that it is a learner where the list says voter, or the other way round.</summary>
    public required IReadOnlyList<string> LearnerDisagrees { get; init; }

    /// <summary>Endpoints beyond the first that lead to the same member.</summary>
    public required IReadOnlyList<string> DuplicateMember { get; init; }

    /// <summary>Endpoints that answer for another cluster.</summary>
    public required IReadOnlyList<string> ForeignCluster { get; init; }

    /// <summary>Every kind with its label, in the order in which they are published.</summary>
    public IEnumerable<(string Kind, IReadOnlyList<string> Names)> Kinds =>
    [
        ("not_in_member_list", NotInMemberList), ("not_probed", NotProbed), ("learner_not_probed", LearnerNotProbed),
        ("never_started", NeverStarted), ("learner_disagrees", LearnerDisagrees), ("duplicate_member", DuplicateMember),
        ("foreign_cluster", ForeignCluster),
    ];

    /// <summary>Compares the endpoints with the member list. Pure.</summary>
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

    // etcd ends a removed member within seconds, so its endpoint is silent: the member that answered there last counts.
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
/// What to call a member: its name, or its id as long as it has none. etcd calls each member <c>default</c> that is given no name (its flag
/// --name): those that share a name are called by their endpoint, or by their id where none is known. Pure.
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

    // Members that advertise localhost share that, too.
    private static string? AddressOf(ClusterMember member, IReadOnlyList<ClusterMember> list) =>
        member.ClientUrls.FirstOrDefault(url => list.Count(m => m.ClientUrls.Contains(url)) == 1) is { } own
            && Uri.TryCreate(own, UriKind.Absolute, out var uri) ? uri.Authority : null;
}

/// <summary>
/// A voting member of the list and the endpoint that leads to it. Where none does it is not known how it is; a member that was added and
/// never started has no address that could be probed.
/// </summary>
internal sealed record Voter(ClusterMember Member, EndpointVerdict? Endpoint, bool Answers)
{
    public bool IsKnown => Endpoint is not null || Member.NeverStarted;

    /// <summary>As people should read it: see <see cref="MemberNames"/>.</summary>
    public string DisplayName { get => field ?? MemberNames.Of(Member.Name, Member.Id, null, null); init; }

    /// <summary>
    /// Whether its vote can be counted on. One whose writes fail for a reason that concerns us or its data (full, alarmed, not authorised,
    /// a certificate that we refuse) takes part in raft all the same, and so does one that is slow, or hangs behind its log: what it saves
    /// counts (measured with etcd's failpoints). While there is no leader, every voter that answers may be part of the next quorum.
    /// </summary>
    public bool TakesPart(bool isLed) => Endpoint is not null && (Endpoint.Stall?.SavesLog() == true || Endpoint.Traits.Vote switch
    {
        Vote.Counts => true,
        Vote.WhileNobodyLeads => !isLed && Answers,
        Vote.IfItAnswers => Answers,
        _ => false,
    });

    /// <summary>
    /// An endpoint that does not answer is matched by the member that answered there before, or by its address; one that never answered,
    /// under an address that no member advertises, may be any of the members that are left over.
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

        // Strangers last: every member that is known by id or address has been matched then.
        return [.. voters.Select(v => v.IsKnown || !strangers.TryDequeue(out var stranger) ? v : From(v.Member, stranger, list))];
    }

    private static Voter From(ClusterMember member, EndpointVerdict? endpoint, IReadOnlyList<ClusterMember> list) =>
        new(member, endpoint, endpoint?.Answers == true) { DisplayName = MemberNames.Of(member.Name, member.Id, endpoint?.Label, list) };

    private static bool IsStranger(EndpointVerdict endpoint, IReadOnlyList<ClusterMember> list) =>
        endpoint is { Facts: null, LastMemberId: null, Probes.Kind: not EndpointKind.Gateway }
            && !list.Any(m => m.Advertises(endpoint.Probes.Address.Authority));
}
