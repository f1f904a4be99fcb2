using EtcdProbeExporter.FaultInjection.Client;

namespace EtcdProbeExporter.FaultInjection.GroundTruth;

/// <summary>
/// The ground truth for the cluster throughout a window, derived from the independent client and the fault injector. A value is null if it
/// is unknown or changed during the window.
/// </summary>
/// <param name="Leader">The leader that all participating voters agree on, or 0 if they all report no leader.</param>
/// <param name="IsObservable">Whether every member responded in time and accepted the exporter's credentials. If false, the exporter may
/// omit a value, but must not report a wrong one.</param>
/// <param name="Writable">True if writes succeeded throughout, or false if none did.</param>
/// <param name="Tolerance">The accepted range of the failure tolerance.</param>
/// <param name="IsQuotaExceeded">Whether writes fail because the quota is exceeded.</param>
internal sealed record ExpectedClusterState(
    ulong? Leader, bool IsObservable, bool? Writable, (int Min, int Max)? Tolerance, bool IsQuotaExceeded)
{
    /// <summary>The accepted range of members that claim leadership in their latest status, or null if unknown.</summary>
    public (int Min, int Max)? LeaderClaims { get; private init; }

    /// <summary>Whether every member responded too late, so that the exporter cannot distinguish them from stopped members.</summary>
    public bool AreAllUnresponsive { get; private init; }

    /// <summary>The leader's endpoint, or an empty string if the leader is not probed.</summary>
    public string LeaderEndpoint { get; private init; } = "";

    /// <summary>Whether the leader's endpoint has no fault, in which case the exporter must report it.</summary>
    public bool IsLeaderHealthy { get; private init; }

    public static ExpectedClusterState Create(TrialData trial, TimeSpan from, TimeSpan to, int voters)
    {
        var endpoints =
            trial.FaultLog.EndpointLifetimes.Where(l => l.Value.From < from && l.Value.To > to && !trial.NonMemberEndpoints.Contains(l.Key))
            .Select(l => l.Key)
            .Select(e => EndpointWindow.Create(trial, e, from, to))
            .ToList();
        var membershipChanged = trial.FaultLog.EndpointLifetimes.Any(l =>
            !trial.NonMemberEndpoints.Contains(l.Key)
                && ((l.Value.From >= from && l.Value.From <= to) || (l.Value.To >= from && l.Value.To <= to)));
        membershipChanged |= endpoints.Exists(
            e => e.Effects.Exists(i => i.PointsToOtherCluster || (i.IsMemberRemoved && !i.Covers(from, to))));
        endpoints.RemoveAll(e => e.Effects.Exists(i => i.PointsToOtherCluster || i.IsMemberRemoved));
        var leader = membershipChanged ? null : GetLeader(endpoints, voters);
        var writes = endpoints.SelectMany(e => e.Samples).Where(ClientEvidence.IsWriteAttempt).ToList();
        bool? writable = endpoints.Exists(e => e.Effects.Count == 0 && ClientEvidence.IsHealthy(e.Samples, trial.Timeout)) ? true
            : ClientEvidence.GetWriteOutageStart(writes) is { } since && since <= from
                && endpoints.TrueForAll(e => !trial.HasTermChanged(e.Endpoint, since, to)) && !MayExporterWriteSucceed(endpoints, to)
                    ? false
            : null;
        var isUnauthorized = endpoints.Exists(e => e.Effects.Exists(i => i.States.Contains("unauthorized")));
        // An unauthorized exporter cannot observe whether other clients can write.
        writable = isUnauthorized ? null : writable;
        var isQuotaExceeded = writes.Exists(s => s.Error.Contains("space exceeded", StringComparison.Ordinal))
            || endpoints.Exists(e => e.Effects.Exists(c => c.States.Contains("no_space")));
        var isStatusSlow = endpoints.Exists(e => e.Samples.Any(s => !s.IsWrite && ClientEvidence.IsNearTimeout(s, trial.Timeout)));
        var isObservable = !isUnauthorized && !isStatusSlow;
        var tolerance = membershipChanged || HasUnidentifiedEndpoint(trial, from)
            ? null
            : GetToleranceRange(endpoints, voters, leader, writable, trial.Timeout);
        var leaderWindow = endpoints.Find(e => e.MemberIds.Contains(leader));
        return new ExpectedClusterState(leader, isObservable, writable, tolerance, isQuotaExceeded)
        {
            // The exporter cannot see the claim of a leader whose Status takes longer than the probe timeout.
            LeaderClaims = membershipChanged || leader is null || isStatusSlow
                ? null
                : (endpoints.Count(e => e.ClaimsLeadership == true), endpoints.Count(e => e.ClaimsLeadership != false)),
            AreAllUnresponsive =
                endpoints.TrueForAll(e => e.Samples.Any(s => !s.IsWrite && ClientEvidence.IsNearTimeout(s, trial.Timeout))),
            LeaderEndpoint = leaderWindow?.Endpoint ?? "",
            IsLeaderHealthy = leaderWindow is { Effects.Count: 0 },
        };
    }

    /// <summary>
    /// Returns whether the exporter's writes may succeed while the client's time out. This happens when a fault is repaired while the
    /// client is still waiting on an earlier request, or when the faults only slow writes down.
    /// </summary>
    private static bool MayExporterWriteSucceed(List<EndpointWindow> endpoints, TimeSpan to)
    {
        var effects = endpoints.SelectMany(e => e.Effects).ToList();
        return effects.Exists(i => i.RepairStartedAt <= to) || (effects.Count > 0 && effects.TrueForAll(i => i.States.Contains("healthy")));
    }

    /// <summary>
    /// Returns whether an endpoint pointed to another cluster and has not responded for long enough since. The exporter then cannot know
    /// which member, if any, is behind it.
    /// </summary>
    private static bool HasUnidentifiedEndpoint(TrialData trial, TimeSpan from) =>
        trial.FaultLog.Effects.Any(i => i.PointsToOtherCluster && i.EndedAt < from
        && !trial.GetSamples(i.Endpoint, i.EndedAt, from)
            .Any(s => s.Outcome == RequestOutcome.Succeeded && s.SentAt > i.EndedAt + (2 * trial.Interval)));

    private static ulong? GetLeader(List<EndpointWindow> endpoints, int voters)
    {
        var participants = endpoints.Where(e => e.Quorum != QuorumStatus.Excluded).ToList();
        var statuses = participants.SelectMany(e => e.Statuses).Where(s => !s.IsLearner).ToList();
        // The exporter may see a new leader first, so each member's next response must also agree.
        var next = participants.Select(e => e.NextStatus).OfType<ObservedStatus>().Where(s => !s.IsLearner);
        if (participants.Exists(e => e.IsChanging) || statuses.Count == 0
            || statuses.Concat(next).Select(s => (s.Leader, s.Leader == 0 ? 0 : s.Term)).Distinct().Count() > 1)
        {
            return null;
        }

        var members = statuses.Select(s => s.MemberId).Distinct().Count();
        var leader = statuses[0].Leader;
        var unresponsiveVoters = participants.Count(e => !e.Statuses.Any());
        // A member that resumes after a freeze reports the leader that it knew before.
        var isResuming = endpoints.Exists(e => e.Quorum == QuorumStatus.Excluded && e.IsChanging);
        return leader == 0 && unresponsiveVoters == 0 ? isResuming ? null : 0
            : leader != 0 && members > voters / 2 ? leader
            : null;
    }

    private static (int, int)? GetToleranceRange(
        List<EndpointWindow> endpoints, int voters, ulong? leader, bool? writable, TimeSpan timeout)
    {
        var votingMembers = endpoints.Where(e => !e.IsLearner).ToList();
        if (leader is null || votingMembers.Count != voters || votingMembers.Exists(e => e.IsChanging))
        {
            return null;
        }

        var quorum = (voters / 2) + 1;
        if (leader == 0)
        {
            var responding = votingMembers.Count(e => e.Effects.TrueForAll(c => c.IsResponsive));
            return (responding - quorum, responding - quorum);
        }

        // If a member without a fault is degraded by another member's fault, its participation in quorum is unknown.
        if (votingMembers.Exists(e => e.Effects.Count == 0 && !ClientEvidence.IsHealthy(e.Samples, timeout)))
        {
            return null;
        }

        var max = voters - votingMembers.Count(e => e.Quorum == QuorumStatus.Excluded) - quorum;
        var min = max - votingMembers.Count(e => e.Quorum == QuorumStatus.Unknown);
        return writable == true ? (Math.Max(0, min), Math.Max(0, max)) : (min, max);
    }

    /// <summary>The samples and fault effects of one endpoint in one window.</summary>
    private sealed record EndpointWindow(
        string Endpoint, IReadOnlyList<ClientSample> Samples, ObservedStatus? NextStatus, List<FaultEffect> Effects, TimeSpan From,
        TimeSpan To)
    {
        /// <summary>The last status before the window. It is the latest status of a member that has not responded since.</summary>
        public ObservedStatus? PreviousStatus { get; private init; }

        public static EndpointWindow Create(TrialData trial, string endpoint, TimeSpan from, TimeSpan to) => new(
            endpoint,
            trial.GetSamples(endpoint, from, to),
            trial.GetStatusAfter(endpoint, to),
            [.. trial.FaultLog.Effects.Where(c => c.Endpoint == endpoint && c.Overlaps(from, to))],
            from,
            to)
        {
            PreviousStatus = trial.GetStatusBefore(endpoint, from),
        };

        /// <summary>
        /// Whether the member claims leadership in its latest status, or null if that depends on when the exporter polled.
        /// </summary>
        public bool? ClaimsLeadership =>
            GetDistinctClaims() is [var claim] && (!claim || (Effects.Count == 0 && Statuses.Any())) ? claim : null;

        private List<bool> GetDistinctClaims() =>
            [.. Statuses.Append(PreviousStatus).Append(NextStatus).OfType<ObservedStatus>().Select(s => s.ClaimsLeadership).Distinct()];

        public IEnumerable<ObservedStatus> Statuses => Samples.Select(s => s.Status).OfType<ObservedStatus>();

        /// <summary>
        /// The member IDs seen in and around the window. This identifies a leader that stopped responding because its backend hangs.
        /// </summary>
        public IEnumerable<ulong?> MemberIds =>
            [.. Statuses.Append(PreviousStatus).Append(NextStatus).OfType<ObservedStatus>().Select(s => (ulong?)s.MemberId)];

        public bool IsLearner => Statuses.Any(s => s.IsLearner);

        public QuorumStatus Quorum => Effects.Exists(c => c.Quorum == QuorumStatus.Excluded) ? QuorumStatus.Excluded
            : Effects.Exists(c => c.Quorum == QuorumStatus.Unknown) ? QuorumStatus.Unknown
            : QuorumStatus.Participating;

        /// <summary>Whether an effect that matters for quorum began or ended within the window.</summary>
        public bool IsChanging => Effects.Exists(c => (c.Quorum != QuorumStatus.Participating || !c.IsResponsive) && !c.Covers(From, To));
    }
}
