using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Health.Consensus;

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

    /// <summary>Endpoints that point to the same member as an earlier endpoint, unless either is a known load balancer.</summary>
    public required IReadOnlyList<string> DuplicateMember { get; init; }

    /// <summary>
    /// <see cref="DuplicateMember"/> plus the repetitions due to an advertised load balancer that has reached only one member so far. These
    /// are no mismatch, but the member must not be scraped twice.
    /// </summary>
    public IReadOnlyList<string> RepeatedMember { get; init; } = [];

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
    /// <param name="withSharedId">The endpoints whose equal member IDs do not show that they are the same member.</param>
    public static MemberMismatch Create(
        IReadOnlyList<EndpointHealth> endpoints, ulong? mainClusterId, IReadOnlyList<ClusterMember>? list, IReadOnlyList<Voter>? voters,
        IReadOnlySet<string>? withSharedId = null)
    {
        var responding = endpoints.Where(e => e.Metadata is not null).ToList();
        var mainEndpoints = responding.Where(e => e.Metadata!.ClusterId == mainClusterId).ToList();
        var direct = mainEndpoints.Where(e => e.Probes.Kind != EndpointKind.Gateway && withSharedId?.Contains(e.Label) != true).ToList();
        var repeated = FindRepeated(direct);
        return new MemberMismatch
        {
            ForeignCluster = [.. responding.Where(e => e.Metadata!.ClusterId != mainClusterId).Select(e => e.Label)],
            RepeatedMember = repeated,
            DuplicateMember = repeated.Count == 0 ? [] : FindRepeated(direct.Where(e => !IsLoadBalancer(e, list))),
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

    private static bool IsLoadBalancer(EndpointHealth endpoint, IReadOnlyList<ClusterMember>? list) =>
        ClusterMember.IsLoadBalancerAddress(endpoint.Probes.Address, list);

    private static List<string> FindRepeated(IEnumerable<EndpointHealth> endpoints) =>
        [.. endpoints.GroupBy(e => e.Metadata!.MemberId).Where(HaveSameMemberList).SelectMany(g => g.Skip(1)).Select(e => e.Label)];

    // One member reports the same list at each of its addresses. Separate clusters usually differ in their client URLs.
    private static bool HaveSameMemberList(IEnumerable<EndpointHealth> endpoints) =>
        endpoints.Select(e => e.Probes.Members).OfType<IReadOnlyList<ClusterMember>>().Distinct(MemberListComparer.Instance).Count() <= 1;

    // A removed member shuts down within seconds, so use the ID of the member that last responded at the endpoint. A load balancer
    // moves on to another member.
    private static bool IsMissingFromList(EndpointHealth endpoint, ulong? mainClusterId, IReadOnlyList<ClusterMember> list) =>
        endpoint.Probes.Kind != EndpointKind.Gateway
        && (endpoint.Metadata is not { } metadata || metadata.ClusterId == mainClusterId)
        && (endpoint.Metadata?.MemberId ?? endpoint.LastMemberId) is { } id
        && list.All(m => m.Id != id);

    private static bool DisagreesOnLearner(EndpointHealth endpoint, IReadOnlyList<ClusterMember>? list) =>
        endpoint.Probes.Sample is { Status: var status }
        && list?.FirstOrDefault(m => m.Id == status.MemberId) is { } member
        && member.IsLearner != status.IsLearner;
}
