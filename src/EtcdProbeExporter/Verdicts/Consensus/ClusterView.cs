using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts.Consensus;

/// <summary>
/// The cluster as its members report it at one moment, before any debouncing. Every property except <see cref="ClusterIds"/> and
/// <see cref="Mismatch"/> describes only the main cluster. That is the cluster identified by <see cref="ViewContext.ClusterId"/>, or
/// otherwise the one that most members report.
/// </summary>
internal sealed record ClusterView
{
    /// <summary>The distinct cluster IDs of all responding endpoints.</summary>
    public required IReadOnlyList<ulong> ClusterIds { get; init; }

    /// <summary>The ID of the main cluster, or null if it is not known yet and no member responds.</summary>
    public required ulong? MainClusterId { get; init; }

    /// <summary>The latest sample of each distinct member of the main cluster.</summary>
    public required IReadOnlyList<MemberSample> Members { get; init; }

    /// <summary>
    /// The member list that most endpoints report, or the last known list if none reports one. Null if no list has ever been reported.
    /// </summary>
    public required IReadOnlyList<ClusterMember>? MemberList { get; init; }

    /// <summary>The number of distinct member lists, compared by IDs, roles and client URLs.</summary>
    public required int MemberListViews { get; init; }

    /// <summary>The leader that a quorum agrees on, or null if there is none.</summary>
    public required LeaderClaim? Leader { get; init; }

    /// <summary>
    /// Whether a quorum agrees on a leader. Null if that is unknown, because voting members that respond without reporting their status
    /// could complete a quorum, or because acknowledged writes show that some leader exists.
    /// </summary>
    public required bool? HasLeader { get; init; }

    /// <summary>
    /// Whether there is a leader. Either a quorum agrees on one, or too few members report their status to identify it but writes are
    /// acknowledged.
    /// </summary>
    public required bool IsLed { get; init; }

    /// <summary>The members that claim leadership, ordered by member ID.</summary>
    public required IReadOnlyList<LeaderClaim> Claims { get; init; }

    /// <summary>
    /// The number of distinct leaders that members report, including themselves. Members that report no leader are not counted.
    /// </summary>
    public required int LeaderViews { get; init; }

    /// <summary>The highest reported term, or null if no member responds.</summary>
    public required ulong? MaxTerm { get; init; }

    public required ulong? MinTerm { get; init; }

    public required long? MaxRevision { get; init; }

    public required long? MinRevision { get; init; }

    /// <summary>The voting members, or null if no member list is known.</summary>
    public required IReadOnlyList<Voter>? Voters { get; init; }

    /// <summary>The number of learners, or null if no member list is known.</summary>
    public required int? Learners { get; init; }

    public required MemberMismatch Mismatch { get; init; }

    /// <summary>
    /// How many more voting members can fail before writes stop. A negative value is the number of members missing for a quorum. Null if no
    /// member list is known or some voting member is not probed.
    /// </summary>
    public required int? FailureTolerance { get; init; }

    /// <summary>The number of voting members with a healthy endpoint, or null if no member list is known.</summary>
    public int? HealthyVoters => Voters?.Count(v => v.Endpoint is { IsHealthy: true });

    /// <summary>The number of voting members that respond at all, or null if no member list is known.</summary>
    public int? AnsweringVoters => Voters?.Count(v => v.Answers);

    /// <summary>The number of voting members in a quorum, or null if no member list is known.</summary>
    public int? QuorumSize => Voters is { Count: var voters } ? (voters / 2) + 1 : null;

    public int ClaimsInMaxTerm => Claims.Count(c => c.Term == MaxTerm);

    /// <summary>
    /// Finds the member behind an endpoint: the one that responds there, last responded there, or advertises the address. Returns null if
    /// the member is unknown or the endpoint does not represent a single member. The name is empty if the member list does not provide one.
    /// </summary>
    public (ulong Id, string Name)? MemberAt(EndpointSnapshot endpoint)
    {
        if (!endpoint.Kind.SpeaksForAMember())
        {
            return null;
        }

        if ((endpoint.Facts?.MemberId ?? endpoint.LastMemberId) is { } id)
        {
            return (id, NameOf(MemberList, id));
        }

        var address = "://" + endpoint.Address.Authority;
        var member = MemberList?
            .FirstOrDefault(m => m.ClientUrls.Any(url => url.EndsWith(address, StringComparison.OrdinalIgnoreCase)));
        return member is null ? null : (member.Id, member.Name);
    }

    /// <summary>Builds a view. The result depends only on the arguments.</summary>
    public static ClusterView Of(IReadOnlyList<EndpointVerdict> endpoints, ViewContext? context = null)
    {
        context ??= ViewContext.None;
        var answering = endpoints.Where(e => e.Facts is not null).ToList();
        var main = context.ClusterId ?? ResponseFacts.MostShown(answering.Select(e => e.Facts!));
        var native = answering.Where(e => e.Facts!.ClusterId == main).ToList();
        var facts = native.Select(e => e.Facts!).ToList();
        var members = native.Select(e => e.Probes.Sample).OfType<MemberSample>()
            .GroupBy(s => s.Status.MemberId)
            .Select(g => g.MaxBy(s => s.Received)!)
            .ToList();
        var (seen, listViews) = CommonList(native, context);
        var list = seen ?? context.MemberList;
        var voters = list is null ? null : Voter.AllOf(list, endpoints, main);
        var voting = members.Where(s => !s.Status.IsLearner).ToList();
        var leader = Agreed(members, voting, list, voters, endpoints, context);
        bool? hasLeader = leader is not null ? true
            : CouldLead(voting, voters, context) || ProvedBy(voting, voters, context) ? null
            : false;
        var isLed = hasLeader ?? context.Writable == true;
        return new ClusterView
        {
            ClusterIds = [.. answering.Select(e => e.Facts!.ClusterId).Distinct()],
            MainClusterId = main,
            Members = members,
            MemberList = list,
            MemberListViews = listViews,
            Leader = leader,
            HasLeader = hasLeader,
            IsLed = isLed,
            Claims =
            [
                .. members.Where(s => s.Status.ClaimsLeadership)
                    .OrderBy(s => s.Status.MemberId)
                    .Select(s => new LeaderClaim(s.Status.MemberId, NameOf(list, s.Status.MemberId), s.Endpoint, s.Status.Term)),
            ],
            LeaderViews = members.Where(s => s.Status.HasLeader).Select(s => s.Status.Leader).Distinct().Count(),
            MaxTerm = facts.Count > 0 ? facts.Max(f => f.Term) : null,
            MinTerm = facts.Count > 0 ? facts.Min(f => f.Term) : null,
            MaxRevision = facts.Count > 0 ? facts.Max(f => f.Revision) : null,
            MinRevision = facts.Count > 0 ? facts.Min(f => f.Revision) : null,
            Voters = voters,
            Learners = list?.Count(m => m.IsLearner),
            FailureTolerance = Tolerance(voters, isLed, context.Writable),
            Mismatch = MemberMismatch.Of(endpoints, main, list, voters),
        };
    }

    public static string NameOf(IReadOnlyList<ClusterMember>? list, ulong memberId) =>
        list?.FirstOrDefault(m => m.Id == memberId)?.Name ?? "";

    /// <summary>Returns whether both lists have the same members in the same roles, ignoring addresses.</summary>
    public static bool AreSame(IReadOnlyList<ClusterMember> one, IReadOnlyList<ClusterMember> other) =>
        one.Count == other.Count && one.All(m => other.Any(o => o.Id == m.Id && o.IsLearner == m.IsLearner));

    private static (IReadOnlyList<ClusterMember>? List, int Views) CommonList(
        IReadOnlyList<EndpointVerdict> native, ViewContext context)
    {
        var listed = native.Where(e => e.Probes.Members is { Count: > 0 }).ToList();
        if (context.Superseded.Count == 0 && listed.Count > 0 && listed[0].Probes.Members is var first
            && listed.All(e => ReferenceEquals(e.Probes.Members, first)))
        {
            return (first, 1);
        }

        var lists = listed.GroupBy(e => e.Probes.Members!, SameMembership.Instance).ToList();
        var common = lists
            .Where(g => !context.Superseded.Any(old => AreSame(old, g.Key)) || g.Any(e => context.KnowMemberList.Contains(e.Label)))
            .OrderByDescending(g => g.Count())
            // On a tie, prefer the list from the member that has applied the most entries.
            .ThenByDescending(g => g.Max(e => e.Probes.Sample?.Status.RaftAppliedIndex ?? 0))
            .FirstOrDefault();
        return (common?.First().Probes.Members, lists.Count);
    }

    private static LeaderClaim? Agreed(
        List<MemberSample> members,
        List<MemberSample> voting,
        IReadOnlyList<ClusterMember>? list,
        IReadOnlyList<Voter>? voters,
        IReadOnlyList<EndpointVerdict> endpoints,
        ViewContext context)
    {
        if (LeaderVotes.Count(voting, Needed(voting, voters), context.ClaimedSince) is not { } named)
        {
            return null;
        }

        // The followers identify the leader. If the leader has no current sample, use the endpoint at which it last responded or that it
        // advertises.
        var endpoint = members.FirstOrDefault(s => s.Status.MemberId == named.Leader)?.Endpoint
            ?? voters?.FirstOrDefault(v => v.Member.Id == named.Leader)?.Endpoint?.Label
            ?? endpoints.FirstOrDefault(e => e.LastMemberId == named.Leader)?.Label;
        return new LeaderClaim(named.Leader, NameOf(list, named.Leader), endpoint ?? "", named.Term);
    }

    // If fewer voting members are probed than form a quorum, all probed members must agree. No stronger evidence is available.
    private static int Needed(List<MemberSample> voting, IReadOnlyList<Voter>? voters)
    {
        var all = voters?.Count ?? voting.Count;
        return Math.Min((all / 2) + 1, Math.Max(1, all - (voters?.Count(v => v.Endpoint is null) ?? 0)));
    }

    /// <summary>
    /// Returns whether voting members that respond without reporting their status could supply the votes that are missing for a quorum.
    /// </summary>
    private static bool CouldLead(List<MemberSample> voting, IReadOnlyList<Voter>? voters, ViewContext context) =>
        LeaderVotes.Most(voting, context.ClaimedSince) + WithoutStatus(voting, voters) >= Needed(voting, voters);

    // Writes are not acknowledged without a leader. The unresponsive members may be following the reported leader, or the leader of a
    // member that does not report its status.
    private static bool ProvedBy(List<MemberSample> voting, IReadOnlyList<Voter>? voters, ViewContext context) =>
        context.Writable == true && LeaderVotes.Most(voting, context.ClaimedSince) + WithoutStatus(voting, voters) > 0;

    /// <summary>Counts the voting members that respond but do not report their status.</summary>
    private static int WithoutStatus(List<MemberSample> voting, IReadOnlyList<Voter>? voters) =>
        voters?.Count(v => v.Answers && voting.TrueForAll(s => s.Status.MemberId != v.Member.Id)) ?? (voting.Count == 0 ? 1 : 0);

    /// <summary>
    /// Returns the number of participating voting members minus the quorum size, or null if some voting member is not probed. Acknowledged
    /// writes prove that a quorum exists, so the result is then at least zero, however the members look to the exporter.
    /// </summary>
    private static int? Tolerance(IReadOnlyList<Voter>? voters, bool isLed, bool? writable)
    {
        if (voters is null || voters.Any(v => !v.IsKnown))
        {
            return null;
        }

        var tolerance = voters.Count(v => v.TakesPart(isLed)) - ((voters.Count / 2) + 1);
        return writable == true ? Math.Max(0, tolerance) : tolerance;
    }
}

/// <summary>
/// The state that a cluster view needs from earlier evaluations: the cluster ID, the membership, and when each leadership claim began. The
/// ID and the membership change only by a quorum decision, so their last known values remain valid while no member responds.
/// </summary>
internal sealed record ViewContext
{
    public static readonly ViewContext None = new();

    /// <summary>
    /// The ID of the monitored cluster, or null if it is not known yet. If null, the ID that most members report is used.
    /// </summary>
    public ulong? ClusterId { get; init; }

    /// <summary>The last known member list, which is used while no member reports one.</summary>
    public IReadOnlyList<ClusterMember>? MemberList { get; init; }

    /// <summary>
    /// Earlier member lists. An endpoint that reports one of them is lagging, unless it has already reported <see cref="MemberList"/>. In
    /// that case the membership really changed back, because an added member was removed again.
    /// </summary>
    public IReadOnlyList<IReadOnlyList<ClusterMember>> Superseded { get; init; } = [];

    /// <summary>The endpoints that have reported <see cref="MemberList"/> since it took effect.</summary>
    public IReadOnlySet<string> KnowMemberList { get; init; } = new HashSet<string>();

    /// <summary>
    /// When the first sample of each current leadership claim was requested, keyed by member ID. See <see cref="LeaderVotes"/>.
    /// </summary>
    public IReadOnlyDictionary<ulong, TimeSpan> ClaimedSince { get; init; } = new Dictionary<ulong, TimeSpan>();

    /// <summary>Whether writes are acknowledged, or null if that is unknown.</summary>
    public bool? Writable { get; init; }
}

/// <summary>
/// Compares member lists by IDs, roles and client URLs, in any order. Names are ignored, because a newly added member has no name until it
/// starts, and getting one is not a membership change.
/// </summary>
internal sealed class SameMembership : IEqualityComparer<IReadOnlyList<ClusterMember>>
{
    public static readonly SameMembership Instance = new();

    public bool Equals(IReadOnlyList<ClusterMember>? x, IReadOnlyList<ClusterMember>? y)
    {
        if (ReferenceEquals(x, y) || x is null || y is null || x.Count != y.Count)
        {
            return ReferenceEquals(x, y);
        }

        for (var i = 0; i < x.Count; i++)
        {
            if (!IsSame(x[i], y[i]) && !y.Any(m => IsSame(x[i], m))) // Members almost always use the same order.
            {
                return false;
            }
        }

        return true;
    }

    public int GetHashCode(IReadOnlyList<ClusterMember> obj)
    {
        var ids = 0UL;
        for (var i = 0; i < obj.Count; i++)
        {
            ids ^= obj[i].Id;
        }

        return ids.GetHashCode();
    }

    private static bool IsSame(ClusterMember a, ClusterMember b) => a.Id == b.Id && a.IsLearner == b.IsLearner
        && (a.ClientUrls.SequenceEqual(b.ClientUrls)
            || a.ClientUrls.Order(StringComparer.Ordinal).SequenceEqual(b.ClientUrls.Order(StringComparer.Ordinal)));
}
