using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Health;

/// <summary>
/// Computes the health of every endpoint from the latest probe results and the previous evaluation. One snapshot often cannot show where a
/// member is stalled, so a usable endpoint keeps its state until the stall is located or a grace period expires. This class performs no I/O
/// and keeps no state between calls.
/// </summary>
/// <param name="gracePeriod">How long to delay reporting a stall whose location is unknown.</param>
internal sealed class EndpointHealthEvaluator(StallGracePeriod gracePeriod)
{
    /// <summary>An endpoint enters <c>slow</c> at most once in this interval, which keeps the state from flapping.</summary>
    public static readonly TimeSpan MinSlowEntryInterval = TimeSpan.FromMinutes(1);

    /// <param name="previousEndpoints">The result of the previous evaluation. Endpoints that are no longer probed are dropped.</param>
    /// <param name="now">The current time on the monotonic clock that the samples use.</param>
    public IReadOnlyList<EndpointHealth> Evaluate(IReadOnlyList<EndpointHealth> previousEndpoints, ClusterSnapshot cluster, TimeSpan now)
    {
        var mainClusterId = cluster.ClusterId
            ?? ResponseMetadata.FindMostCommonClusterId(cluster.Endpoints.Select(e => e.Metadata).OfType<ResponseMetadata>());
        var byLabel = previousEndpoints.ToDictionary(health => health.Label, StringComparer.Ordinal);
        var entries = cluster.Endpoints
            .Select(endpoint => (Probes: endpoint, Before: byLabel.GetValueOrDefault(endpoint.Address.Label)))
            .Select(entry => (entry.Probes, entry.Before, Progress: MemberProgress.Update(entry.Before?.Progress, entry.Probes.Sample)))
            .ToList();
        var members = entries.Select(entry => entry.Progress).OfType<MemberProgress>().Where(p => p.ClusterId == mainClusterId).ToList();
        return entries.ConvertAll(entry =>
        {
            var health = EvaluateEndpoint(
                entry.Before ?? new(entry.Probes, EndpointState.Unknown), entry.Probes, mainClusterId, entry.Progress, members, now);
            return WithStateHistory(health, entry.Before, cluster.TakenAtUtc, now);
        });
    }

    /// <param name="mainClusterId">The ID of the monitored cluster, or null if it is not known yet.</param>
    /// <param name="progress">The current raft progress of this endpoint's member.</param>
    /// <param name="members">The raft progress of all members of the cluster, which may include this one.</param>
    internal EndpointHealth EvaluateEndpoint(
        EndpointHealth previous, EndpointSnapshot endpoint, ulong? mainClusterId, MemberProgress? progress,
        IReadOnlyList<MemberProgress> members,
        TimeSpan now)
    {
        var evidence = EndpointEvidence.Create(endpoint, mainClusterId);
        var hang = Hang.Find(endpoint) is { } found ? previous.Hang?.Merge(found) ?? found : null;
        var stall = hang is null ? null : StallEvidence.Evaluate(endpoint, hang, progress, GetOtherMembers(progress, members), now);
        var suspected = stall is { IsUndecided: true } && !previous.IsStallClassified
            ? GetSuspectedStall(previous, endpoint, hang!, now) : null;
        var hasPersisted = hang is not null && previous.State != EndpointState.Slow
            && hang.HasPersisted(endpoint, gracePeriod.WhenStatusResponds, now);
        var leaderlessStall = StallEvidence.EvaluateWithoutLeader(endpoint, members, wasWalStalled: previous.Stall == StallLocation.Log);
        var location = leaderlessStall?.Location ?? FindStallLocation(previous, endpoint, evidence, stall, hasPersisted);
        if (location is null && suspected is var (firstEvaluatedAt, noticedAt)
            && gracePeriod.HasExpired(Hang.IsStatusHung(endpoint), noticedAt, firstEvaluatedAt, now))
        {
            location = Hang.IsStatusHung(endpoint) ? StallLocation.Backend : StallLocation.Unclear;
        }

        // Requests that were still in flight on an abandoned connection when the endpoint recovered must not make it slow. Neither must
        // ticks that were missed before a new term, because the election explains them.
        var ticksCountedSince = previous.State == EndpointState.Unresponsive || previous.Traits.IsDisconnected
            ? now : previous.TicksCountedSince;
        var slowTicksCountedSince = progress?.Term > previous.Progress?.Term && progress.TermSince > ticksCountedSince
            ? progress.TermSince : ticksCountedSince;
        var areReadsStalled = MissedTicks.AreReadsStalled(endpoint, ticksCountedSince);
        if (previous.State == EndpointState.ReadStalled && !areReadsStalled)
        {
            // The missed reads were already reported as read_stalled, so they must not also make the endpoint slow.
            slowTicksCountedSince = now;
        }

        var isLocationPending = suspected is not null && location is null;
        var fullEvidence = evidence with
        {
            Stall = location ?? (isLocationPending ? StallLocation.Unclear : null),
            IsStalledWithoutLeader = leaderlessStall?.Location is not null,
            AreReadsStalled = areReadsStalled,
            IsSlow = previous.State == EndpointState.Slow
                ? MissedTicks.HasAny(endpoint, slowTicksCountedSince)
                : hang is null && !(now - previous.SlowEnteredAt < MinSlowEntryInterval)
                    && MissedTicks.IsSlow(endpoint, slowTicksCountedSince),
            IsWatchStalled = MissedTicks.IsWatchStalled(endpoint, previous.EventsCountedSince),
        };
        var state = EndpointStateClassifier.Classify(fullEvidence);
        var isStalled = EndpointStateTraits.Get(state).HasStallLocation;
        if (isLocationPending && isStalled)
        {
            // The stall is not located yet, so a usable endpoint keeps its state. Requests that timed out while there was no leader failed
            // because of the old leader and are not evidence against this member.
            state = previous.Traits.IsUsable ? previous.State
                : previous.State == EndpointState.NoLeader ? EndpointStateClassifier.Classify(fullEvidence with { Stall = null })
                : state;
        }

        var traits = EndpointStateTraits.Get(state);
        return new EndpointHealth(endpoint, state)
        {
            Stall = traits.HasStallLocation ? location ?? StallLocation.Unclear : null,
            IsStallClassified = isStalled && location is not null,
            NeedsStatusRefresh = (isStalled && stall is { IsUndecided: true, NeedsMetrics: false })
                || leaderlessStall is { IsUndecided: true },
            NeedsMetrics = (isStalled && stall is { NeedsMetrics: true }) || leaderlessStall is not null,
            Progress = progress,
            SuspectedStall = state == EndpointState.NoLeader ? null : suspected,
            Hang = hang,
            SlowEnteredAt = state == EndpointState.Slow && previous.State != EndpointState.Slow ? now : previous.SlowEnteredAt,
            TicksCountedSince = traits.IsUsable || state == EndpointState.ReadStalled || location == StallLocation.Unclear
                ? slowTicksCountedSince : now,
            EventsCountedSince = traits.IsUsable && hang is null ? previous.EventsCountedSince : now,
        };
    }

    private static (TimeSpan FirstEvaluatedAt, TimeSpan NoticedAt)? GetSuspectedStall(
        EndpointHealth previous, EndpointSnapshot endpoint, Hang hang, TimeSpan now)
    {
        var (firstEvaluatedAt, noticedAt) = previous.SuspectedStall ?? (now, previous.Hang is null ? hang.NoticedAt : now);

        // Restart the grace period while Status is slow but has not timed out. The put may have failed because of an election, and the
        // process may have been paused since then. In that case every request is about to time out and the endpoint is unresponsive, not
        // stalled.
        return (firstEvaluatedAt, Hang.IsStatusOverdue(endpoint) ? now : noticedAt);
    }

    // A known location is kept until the hang ends or another location is found, because the samples of a very slow member are
    // inconsistent. A member on which no put completes in time is stalled rather than slow, even without a location. If the member was
    // already slow, that conclusion requires ten missed ticks in a row.
    private static StallLocation? FindStallLocation(
        EndpointHealth previous, EndpointSnapshot endpoint, EndpointEvidence evidence, StallEvidence? stall, bool hasPersisted)
    {
        if (evidence.Put?.Failure == FailureReason.TooManyRequests || evidence.Get?.Failure == FailureReason.TooManyRequests)
        {
            // The member itself reports that apply is thousands of entries behind. In a busy cluster, defragmentation causes that within
            // seconds.
            return stall?.Location == StallLocation.Defragmentation ? StallLocation.Defragmentation : StallLocation.Apply;
        }

        return stall is null ? null
            : stall.Location ?? (previous.IsStallClassified ? previous.Stall
                : !stall.IsUndecided && (hasPersisted || Hang.AreAllTicksMissed(endpoint)) ? StallLocation.Unclear
                : null);
    }

    private static IReadOnlyList<MemberProgress> GetOtherMembers(MemberProgress? progress, IReadOnlyList<MemberProgress> members) =>
        [.. members.Where(other => other.MemberId != progress?.MemberId)];

    /// <summary>Adds the previous state, the time at which the current state was entered, and the outage history.</summary>
    private static EndpointHealth WithStateHistory(EndpointHealth health, EndpointHealth? previous, DateTimeOffset at, TimeSpan now)
    {
        var (previousState, since, enteredAt) =
            previous?.State == health.State ? (previous.PreviousState, previous.Since, previous.EnteredAt) : (previous?.State, at, now);
        return health with
        {
            PreviousState = previousState,
            Since = since,
            EnteredAt = enteredAt,
            StateDuration = now - enteredAt,
            Outages = (previous?.Outages ?? OutageHistory.None).Update(health.State, now),
        };
    }
}
