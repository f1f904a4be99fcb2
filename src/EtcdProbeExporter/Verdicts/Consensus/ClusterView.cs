using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts.Consensus;

/// <summary>
/// The cluster as its members report it at one moment, put together: raw facts, not yet a verdict. Everything but <see cref="ClusterIds"/>
/// and <see cref="Mismatch"/> speaks of the main cluster only, the one that most endpoints answer for.
/// </summary>
internal sealed record ClusterView
{
    /// <summary>Distinct ids over all endpoints that answer.</summary>
    public required IReadOnlyList<ulong> ClusterIds { get; init; }

    /// <summary>The id of the main cluster; null when no member answers.</summary>
    public required ulong? MainClusterId { get; init; }

    /// <summary>The newest sample of each distinct member of the main cluster.</summary>
    public required IReadOnlyList<MemberSample> Members { get; init; }

    /// <summary>The list that most members have, or had when one was last reported; null when none ever was.</summary>
    public required IReadOnlyList<ClusterMember>? MemberList { get; init; }

    /// <summary>Number of different member lists (ids, roles, client addresses).</summary>
    public required int MemberListViews { get; init; }

    /// <summary>The leader a quorum names, or null.</summary>
    public required LeaderClaim? Leader { get; init; }

    /// <summary>
    /// Whether a quorum names a leader; null where that is not known, because voters that answer other questions and do not report their
    /// status (to us, or now) could make up a quorum with those that do.
    /// </summary>
    public required bool? HasLeader { get; init; }

    /// <summary>
    /// There is a leader: a quorum names it; or it is not known which, because too few members report their status, and writes are
    /// acknowledged.
    /// </summary>
    public required bool IsLed { get; init; }

    /// <summary>Who says of itself that it leads, by member id.</summary>
    public required IReadOnlyList<LeaderClaim> Claims { get; init; }

    /// <summary>Number of different leaders that members name, themselves included; a member that sees none does not count.</summary>
    public required int LeaderViews { get; init; }

    /// <summary>Highest and lowest visible term; null when no member answers.</summary>
    public required ulong? MaxTerm { get; init; }

    public required ulong? MinTerm { get; init; }

    public required long? MaxRevision { get; init; }

    public required long? MinRevision { get; init; }

    /// <summary>Members with a vote; null while no member list is known.</summary>
    public required IReadOnlyList<Voter>? Voters { get; init; }

    /// <summary>Number of members without a vote; null while no member list is known.</summary>
    public required int? Learners { get; init; }

    public required MemberMismatch Mismatch { get; init; }

    /// <summary>
    /// How many more voters may fail before writes stop; negative: so many are missing. Null when some voter is not probed: it is not known
    /// then.
    /// </summary>
    public required int? FailureTolerance { get; init; }

    /// <summary>Voters whose endpoint is healthy; null while no member list is known.</summary>
    public int? HealthyVoters => Voters?.Count(v => v.Endpoint is { IsHealthy: true });

    /// <summary>Voters whose process answers anything; null while no member list is known.</summary>
    public int? AnsweringVoters => Voters?.Count(v => v.Answers);

    /// <summary>How many voters must agree; null while no member list is known.</summary>
    public int? QuorumSize => Voters is { Count: var voters } ? (voters / 2) + 1 : null;

    public int ClaimsInMaxTerm => Claims.Count(c => c.Term == MaxTerm);

    /// <summary>
    /// Which member is behind an endpoint: the one that answers, or answered last, or whose address it is by the member list.
    /// Null when it is not known, or when no single member is behind it; the name is empty where the list does not say it.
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

    /// <summary>Pure: the same endpoints and context give the same view.</summary>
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

    /// <summary>The same members in the same roles, wherever they are reached.</summary>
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
            // of equal numbers, the member that has applied more knows better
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

        // The followers say who it is; where it is, we know from when it last answered, or from its advertised address.
        var endpoint = members.FirstOrDefault(s => s.Status.MemberId == named.Leader)?.Endpoint
            ?? voters?.FirstOrDefault(v => v.Member.Id == named.Leader)?.Endpoint?.Label
            ?? endpoints.FirstOrDefault(e => e.LastMemberId == named.Leader)?.Label;
        return new LeaderClaim(named.Leader, NameOf(list, named.Leader), endpoint ?? "", named.Term);
    }

    // Where only some voters are probed, all of these must agree, up to a quorum: it is the most that can be asked for.
    private static int Needed(List<MemberSample> voting, IReadOnlyList<Voter>? voters)
    {
        var all = voters?.Count ?? voting.Count;
        return Math.Min((all / 2) + 1, Math.Max(1, all - (voters?.Count(v => v.Endpoint is null) ?? 0)));
    }

    /// <summary>
    /// Asked where no quorum names a leader: whether voters that answer without showing their status could be those that are missing for
    /// one.
    /// </summary>
    private static bool CouldLead(List<MemberSample> voting, IReadOnlyList<Voter>? voters, ViewContext context) =>
        LeaderVotes.Most(voting, context.ClaimedSince) + WithoutStatus(voting, voters) >= Needed(voting, voters);

    // No member acknowledges writes without a leader: those that are silent may follow the one that is named, or that is followed by a
    // member that does not say so.
    private static bool ProvedBy(List<MemberSample> voting, IReadOnlyList<Voter>? voters, ViewContext context) =>
        context.Writable == true && LeaderVotes.Most(voting, context.ClaimedSince) + WithoutStatus(voting, voters) > 0;

    /// <summary>Voters that answer without showing their status.</summary>
    private static int WithoutStatus(List<MemberSample> voting, IReadOnlyList<Voter>? voters) =>
        voters?.Count(v => v.Answers && voting.TrueForAll(s => s.Status.MemberId != v.Member.Id)) ?? (voting.Count == 0 ? 1 : 0);

    /// <summary>
    /// Voters that take part less the quorum. Null when some voter is not probed, because nobody knows then. Writes that are acknowledged
    /// prove a quorum, whatever single members look like from here.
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
/// What a view needs besides the endpoints of its round: what cannot have changed unseen, and when rival claims began. Cluster id and
/// membership change only by a quorum's decision, so what was known of them stays true while no member answers.
/// </summary>
internal sealed record ViewContext
{
    public static readonly ViewContext None = new();

    /// <summary>The id of the cluster that is meant; null while no answer has shown one: then what most endpoints answer with.</summary>
    public ulong? ClusterId { get; init; }

    /// <summary>The member list that was known last; in force while no member reports one.</summary>
    public IReadOnlyList<ClusterMember>? MemberList { get; init; }

    /// <summary>
    /// Lists that were in force before it. Whoever tells one of them lags, unless it has told <see cref="MemberList"/> since: then a member
    /// that was added has gone again.
    /// </summary>
    public IReadOnlyList<IReadOnlyList<ClusterMember>> Superseded { get; init; } = [];

    /// <summary>The endpoints that have told <see cref="MemberList"/> since it is in force.</summary>
    public IReadOnlySet<string> KnowMemberList { get; init; } = new HashSet<string>();

    /// <summary>By member: when the first sample of its present claim to lead was asked for. See <see cref="LeaderVotes"/>.</summary>
    public IReadOnlyDictionary<ulong, TimeSpan> ClaimedSince { get; init; } = new Dictionary<ulong, TimeSpan>();

    /// <summary>Whether writes are acknowledged; null: unknown.</summary>
    public bool? Writable { get; init; }
}

/// <summary>
/// Two member lists with the same ids, roles and client addresses, in whatever order. Names are left out: a member that was added and has
/// not started has none yet, and gets one without a change of membership.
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
            if (!IsSame(x[i], y[i]) && !y.Any(m => IsSame(x[i], m))) // members report them in the same order, nearly always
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
