using System.Collections.Immutable;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health.SplitBrain;
using EtcdProbeExporter.MemberMetrics;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Health.Consensus;

/// <summary>
/// The cluster as its members report it at one moment, before any debouncing. Every property except <see cref="ClusterIds"/> and
/// <see cref="Mismatch"/> describes only the main cluster. That is the cluster identified by <see cref="ClusterViewContext.ClusterId"/>, or
/// otherwise the one that most members report.
/// </summary>
internal sealed record ClusterView
{
    /// <summary>The distinct cluster IDs of all responding endpoints.</summary>
    public required IReadOnlyList<ulong> ClusterIds { get; init; }

    /// <summary>The ID of the main cluster, or null if it is not known yet and no member responds.</summary>
    public required ulong? MainClusterId { get; init; }

    /// <summary>The latest sample of each distinct member of the main cluster.</summary>
    public required IReadOnlyList<StatusSample> Members { get; init; }

    /// <summary>
    /// The member list that most endpoints report, or the last known list if none reports one. Null if no list has ever been reported.
    /// </summary>
    public required IReadOnlyList<ClusterMember>? MemberList { get; init; }

    /// <summary>When an endpoint last responded to a request for the member list, or null if none has.</summary>
    public Instant? MemberListReceivedAt { get; init; }

    /// <summary>The member that each endpoint reached last, even if it no longer responds.</summary>
    public IReadOnlyList<ulong> ReachedMemberIds { get; init; } = [];

    /// <summary>The number of distinct member lists, compared by IDs, roles and client URLs.</summary>
    public required int DistinctMemberListCount { get; init; }

    /// <summary>The leader that a quorum agrees on, or null if there is none.</summary>
    public required LeaderClaim? Leader { get; init; }

    /// <summary>
    /// Whether a quorum agrees on a leader. Null if that is unknown, because voting members that respond without reporting their status
    /// could complete a quorum, or because successful requests show that some leader exists.
    /// </summary>
    public required bool? HasLeader { get; init; }

    /// <summary>
    /// Whether there is a leader. Either a quorum agrees on one, or too few members report their status to identify it but requests that
    /// need one succeed.
    /// </summary>
    public required bool HasEffectiveLeader { get; init; }

    /// <summary>The members that claim leadership, ordered by member ID.</summary>
    public required IReadOnlyList<LeaderClaim> Claims { get; init; }

    /// <summary>
    /// The number of distinct leaders that members report, including themselves. Members that report no leader are not counted.
    /// </summary>
    public required int DistinctLeaderCount { get; init; }

    /// <summary>The highest reported term, or null if no member responds.</summary>
    public required ulong? MaxTerm { get; init; }

    public required ulong? MinTerm { get; init; }

    public required long? MaxRevision { get; init; }

    public required long? MinRevision { get; init; }

    /// <summary>The voting members, or null if no member list is known.</summary>
    public required IReadOnlyList<Voter>? Voters { get; init; }

    /// <summary>The number of learners, or null if no member list is known.</summary>
    public required int? LearnerCount { get; init; }

    public required MemberMismatch Mismatch { get; init; }

    /// <summary>The members that have become a separate cluster, by the authority of their endpoint.</summary>
    public ImmutableDictionary<string, SplitMember> SplitMembers { get; init; } = ImmutableDictionary<string, SplitMember>.Empty;

    /// <summary>
    /// How many more voting members can fail before writes stop. A negative value is the number of members missing for a quorum. Null if no
    /// member list is known or some voting member is not probed.
    /// </summary>
    public required int? FailureTolerance { get; init; }

    /// <summary>The number of voting members with a healthy endpoint, or null if no member list is known.</summary>
    public int? HealthyVoterCount => Voters?.Count(v => v.Endpoint is { IsHealthy: true });

    /// <summary>The number of voting members that respond at all, or null if no member list is known.</summary>
    public int? RespondingVoterCount => Voters?.Count(v => v.IsResponding);

    /// <summary>The number of voting members in a quorum, or null if no member list is known.</summary>
    public int? QuorumSize => Voters is { Count: var voters } ? (voters / 2) + 1 : null;

    public int ClaimsInMaxTerm => Claims.Count(c => c.Term == MaxTerm);

    /// <summary>Returns a member's round-trip times to the members in the list. etcd keeps reporting peers that were removed.</summary>
    public IEnumerable<PeerRoundTrip> GetCurrentPeers(MemberMetricsSummary? metrics) =>
        (metrics?.PeerRoundTrips ?? []).Where(peer => MemberList?.Any(m => m.Id == peer.PeerId) != false);

    /// <summary>
    /// Finds the member behind an endpoint: the one that responds there, last responded there, or advertises the address. Returns null if
    /// the member is unknown or the endpoint does not represent a single member. The name is empty if the member list does not provide one.
    /// </summary>
    public (ulong Id, string Name)? FindMember(EndpointSnapshot endpoint)
    {
        if (!endpoint.Kind.RepresentsMember())
        {
            return null;
        }

        if ((endpoint.Metadata?.MemberId ?? endpoint.LastMemberId) is { } id)
        {
            return (id, GetMemberName(MemberList, id));
        }

        // An address that several members advertise, such as a load balancer, does not identify any of them.
        var advertisers = MemberList?.Where(AdvertisesEndpoint).ToList();
        return advertisers is [var owner] ? (owner.Id, owner.Name) : null;

        bool AdvertisesEndpoint(ClusterMember member) => endpoint.Address.Socket is not null
            ? member.Advertises(endpoint.Address.Authority)
            : member.ClientUrls.Any(url => url.EndsWith($"://{endpoint.Address.Authority}", StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>Returns the entry of <see cref="SplitMembers"/> for the endpoint, or null.</summary>
    public SplitMember? FindSplitMember(EndpointSnapshot endpoint) =>
        SplitMembers.IsEmpty ? null : SplitMembers.GetValueOrDefault(endpoint.Address.Authority);

    /// <summary>Returns whether an entry of the member list stands for one of the <see cref="SplitMembers"/>.</summary>
    public bool IsSplitOff(ClusterMember entry) => SplitMembers.Values.Any(split => split.IsListedAs(entry));

    /// <summary>Builds a view. The result depends only on the arguments.</summary>
    public static ClusterView Create(IReadOnlyList<EndpointHealth> endpoints, ClusterViewContext? context = null)
    {
        context ??= ClusterViewContext.None;
        var responding = endpoints.Where(e => e.Metadata is not null).ToList();
        var mainClusterId = context.ClusterId ?? ResponseMetadata.FindMostCommonClusterId(responding.Select(e => e.Metadata!));
        var mainEndpoints = responding.Where(e => e.Metadata!.ClusterId == mainClusterId).ToList();
        var metadata = mainEndpoints.Select(e => e.Metadata!).ToList();
        var members = mainEndpoints.Select(e => e.Probes.Sample).OfType<StatusSample>()
            .GroupBy(s => s.Status.MemberId)
            .Select(g => g.MaxBy(s => s.ReceivedAt)!)
            .ToList();
        var (reportedList, distinctListCount) = FindMostCommonMemberList(mainEndpoints, context);
        var list = reportedList ?? context.MemberList;
        var voters = list is null ? null : Voter.MatchToEndpoints(list, endpoints, mainClusterId);
        var voterSamples = members.Where(s => !s.Status.IsLearner).ToList();
        var leader = FindAgreedLeader(members, voterSamples, list, voters, endpoints, context);
        var hasLeader = leader is not null ? true : HasUnidentifiedLeader(voterSamples, voters, context);
        var hasEffectiveLeader = hasLeader ?? context.ServesQuorumRequests;
        return new ClusterView
        {
            ClusterIds = [.. responding.Select(e => e.Metadata!.ClusterId).Distinct()],
            MainClusterId = mainClusterId,
            Members = members,
            MemberList = list,
            MemberListReceivedAt = mainEndpoints.Max(e => e.Probes.MemberListReceivedAt),
            ReachedMemberIds = [.. endpoints.Select(e => e.Probes.LastMemberId).OfType<ulong>()],
            DistinctMemberListCount = distinctListCount,
            Leader = leader,
            HasLeader = hasLeader,
            HasEffectiveLeader = hasEffectiveLeader,
            Claims =
            [
                .. members.Where(s => s.Status.ClaimsLeadership)
                    .OrderBy(s => s.Status.MemberId)
                    .Select(s => new LeaderClaim(s.Status.MemberId, GetMemberName(list, s.Status.MemberId), s.Endpoint, s.Status.Term)),
            ],
            DistinctLeaderCount = members.Where(s => s.Status.HasLeader).Select(s => s.Status.Leader).Distinct().Count(),
            MaxTerm = metadata.Count > 0 ? metadata.Max(f => f.Term) : null,
            MinTerm = metadata.Count > 0 ? metadata.Min(f => f.Term) : null,
            MaxRevision = metadata.Count > 0 ? metadata.Max(f => f.Revision) : null,
            MinRevision = metadata.Count > 0 ? metadata.Min(f => f.Revision) : null,
            Voters = voters,
            LearnerCount = list?.Count(m => m.IsLearner),
            FailureTolerance = GetFailureTolerance(voters, hasEffectiveLeader, context.ServesQuorumRequests),
            Mismatch = MemberMismatch.Create(endpoints, mainClusterId, list, voters, context.EndpointsWithSharedId),
        };
    }

    public static string GetMemberName(IReadOnlyList<ClusterMember>? list, ulong memberId) =>
        list?.FirstOrDefault(m => m.Id == memberId)?.Name ?? "";

    /// <summary>Returns whether both lists have the same members in the same roles, ignoring addresses.</summary>
    public static bool HaveSameMembers(IReadOnlyList<ClusterMember> one, IReadOnlyList<ClusterMember> other) =>
        one.Count == other.Count && one.All(m => other.Any(o => o.Id == m.Id && o.IsLearner == m.IsLearner));

    private static (IReadOnlyList<ClusterMember>? List, int DistinctCount) FindMostCommonMemberList(
        IReadOnlyList<EndpointHealth> mainEndpoints, ClusterViewContext context)
    {
        var endpointsWithList = mainEndpoints.Where(e => e.Probes.Members is { Count: > 0 }).ToList();
        var first = endpointsWithList.FirstOrDefault()?.Probes.Members;
        if (context.SupersededMemberLists.Count == 0 && first is not null
            && endpointsWithList.All(e => ReferenceEquals(e.Probes.Members, first)))
        {
            return (first, 1);
        }

        var lists = endpointsWithList.GroupBy(e => e.Probes.Members!, MemberListComparer.Instance).ToList();
        var common = lists
            .Where(g => !context.SupersededMemberLists.Any(old => HaveSameMembers(old, g.Key))
                || g.Any(e => context.UpToDateEndpoints.Contains(e.Label)))
            .OrderByDescending(g => g.Count())
            // On a tie, prefer the list from the member that has applied the most entries.
            .ThenByDescending(g => g.Max(e => e.Probes.Sample?.Status.RaftAppliedIndex ?? 0))
            .FirstOrDefault();
        return (common?.First().Probes.Members, lists.Count);
    }

    private static LeaderClaim? FindAgreedLeader(
        List<StatusSample> members,
        List<StatusSample> voterSamples,
        IReadOnlyList<ClusterMember>? list,
        IReadOnlyList<Voter>? voters,
        IReadOnlyList<EndpointHealth> endpoints,
        ClusterViewContext context)
    {
        if (LeaderVotes.FindLeader(voterSamples, GetRequiredVotes(voterSamples, voters), context.ClaimedSince) is not { } agreed)
        {
            return null;
        }

        // The followers identify the leader. Its newest sample may come through a load balancer, so its first own endpoint is preferred.
        // If the leader has no current sample, use the endpoint at which it last responded or that it advertises.
        var endpoint = endpoints.FirstOrDefault(IsLeadersOwnEndpoint)?.Label
            ?? members.FirstOrDefault(s => s.Status.MemberId == agreed.Leader)?.Endpoint
            ?? voters?.FirstOrDefault(v => v.Member.Id == agreed.Leader)?.Endpoint?.Label
            ?? endpoints.FirstOrDefault(e => e.LastMemberId == agreed.Leader)?.Label;
        return new LeaderClaim(agreed.Leader, GetMemberName(list, agreed.Leader), endpoint ?? "", agreed.Term);

        bool IsLeadersOwnEndpoint(EndpointHealth candidate) => candidate.LastMemberId == agreed.Leader
            && candidate is { State: not EndpointState.Foreign, Probes.Status.ClaimsLeadership: true };
    }

    /// <summary>Returns false if the members rule out a leader, or null if there may be one that they do not identify.</summary>
    private static bool? HasUnidentifiedLeader(List<StatusSample> voterSamples, IReadOnlyList<Voter>? voters, ClusterViewContext context) =>
        CouldHaveQuorum(voterSamples, voters, context) || IsLeaderImpliedByRequests(voterSamples, voters, context) ? null : false;

    // If fewer voting members are probed than form a quorum, all probed members must agree. No stronger evidence is available.
    private static int GetRequiredVotes(List<StatusSample> voterSamples, IReadOnlyList<Voter>? voters)
    {
        var voterCount = voters?.Count ?? voterSamples.Count;
        var quorum = (voterCount / 2) + 1;
        var probedCount = voters?.Count(v => v.Endpoint is not null) ?? voterSamples.Count;
        return Math.Min(quorum, Math.Max(1, probedCount));
    }

    /// <summary>
    /// Returns whether voting members that respond without reporting their status could supply the votes that are missing for a quorum.
    /// </summary>
    private static bool CouldHaveQuorum(List<StatusSample> voterSamples, IReadOnlyList<Voter>? voters, ClusterViewContext context) =>
        LeaderVotes.GetMaxVoteCount(voterSamples, context.ClaimedSince)
            + CountVotersWithoutStatus(voterSamples, voters) >= GetRequiredVotes(voterSamples, voters);

    // These requests fail without a leader. The unresponsive members may be following the reported leader, or the leader of a
    // member that does not report its status.
    private static bool IsLeaderImpliedByRequests(
        List<StatusSample> voterSamples, IReadOnlyList<Voter>? voters, ClusterViewContext context) =>
        context.ServesQuorumRequests
            && LeaderVotes.GetMaxVoteCount(voterSamples, context.ClaimedSince) + CountVotersWithoutStatus(voterSamples, voters) > 0;

    /// <summary>Counts the voting members that respond but do not report their status, or that have no current results.</summary>
    private static int CountVotersWithoutStatus(List<StatusSample> voterSamples, IReadOnlyList<Voter>? voters) =>
        voters?.Count(v => (v.IsResponding || v.LacksResults) && voterSamples.TrueForAll(s => s.Status.MemberId != v.Member.Id))
            ?? (voterSamples.Count == 0 ? 1 : 0);

    /// <summary>
    /// Returns the number of participating voting members minus the quorum size, or null if some voting member is not probed or has
    /// no current results. Successful requests prove that a quorum exists, so the result is then at least zero, however the members look
    /// to the exporter.
    /// </summary>
    private static int? GetFailureTolerance(IReadOnlyList<Voter>? voters, bool hasEffectiveLeader, bool servesQuorumRequests)
    {
        if (voters is null || voters.Any(v => !v.HasKnownHealth))
        {
            return null;
        }

        var tolerance = voters.Count(v => v.ParticipatesInQuorum(hasEffectiveLeader)) - ((voters.Count / 2) + 1);
        if (servesQuorumRequests || tolerance >= 0)
        {
            return Math.Max(0, tolerance);
        }

        // A member that is waiting need not be brought back, but only a response shows that the quorum has returned.
        return Math.Min(-1, tolerance + voters.Count(v => v.IsWaitingForQuorum));
    }
}
