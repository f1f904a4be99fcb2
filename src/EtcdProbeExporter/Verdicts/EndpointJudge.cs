using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// Computes the health of every endpoint from the latest probe results and the previous evaluation. One snapshot often cannot show where a
/// member is stalled, so a usable endpoint keeps its state until the stall is located or a grace period expires. This class performs no I/O
/// and keeps no state between calls.
/// </summary>
/// <param name="patience">How long to delay reporting a stall whose location is unknown.</param>
internal sealed class EndpointJudge(StallPatience patience)
{
    /// <summary>An endpoint enters <c>slow</c> at most once in this interval, which keeps the state from flapping.</summary>
    public static readonly TimeSpan SlowAtMostEvery = TimeSpan.FromMinutes(1);

    /// <param name="past">The result of the previous evaluation. Endpoints that are no longer probed are dropped.</param>
    /// <param name="now">The current time on the monotonic clock that the samples use.</param>
    public IReadOnlyList<EndpointVerdict> After(IReadOnlyList<EndpointVerdict> past, ClusterSnapshot cluster, TimeSpan now)
    {
        var main = cluster.ClusterId ?? ResponseFacts.MostShown(cluster.Endpoints.Select(e => e.Facts).OfType<ResponseFacts>());
        var byLabel = past.ToDictionary(verdict => verdict.Label, StringComparer.Ordinal);
        var rows = cluster.Endpoints
            .Select(endpoint => (Probes: endpoint, Before: byLabel.GetValueOrDefault(endpoint.Address.Label)))
            .Select(row => (row.Probes, row.Before, Progress: MemberProgress.After(row.Before?.Progress, row.Probes.Sample)))
            .ToList();
        var known = rows.Select(row => row.Progress).OfType<MemberProgress>().Where(p => p.ClusterId == main).ToList();
        return rows.ConvertAll(row =>
        {
            var verdict = After(row.Before ?? new(row.Probes, EndpointState.Unknown), row.Probes, main, row.Progress, known, now);
            return Timed(verdict, row.Before, cluster.TakenAt, now);
        });
    }

    /// <param name="main">The ID of the monitored cluster, or null if it is not known yet.</param>
    /// <param name="progress">The current raft progress of this endpoint's member.</param>
    /// <param name="known">The raft progress of all members of the cluster, which may include this one.</param>
    internal EndpointVerdict After(
        EndpointVerdict before, EndpointSnapshot endpoint, ulong? main, MemberProgress? progress, IReadOnlyList<MemberProgress> known,
        TimeSpan now)
    {
        var evidence = EndpointEvidence.Of(endpoint, main);
        var hang = Hang.Of(endpoint) is { } found ? before.Hang?.With(found) ?? found : null;
        var stall = hang is null ? null : StallEvidence.Of(endpoint, hang, progress, OthersThan(progress, known), now);
        var suspected = stall is { IsUndecided: true } && !before.IsStallKnown ? Suspicion(before, endpoint, hang!, now) : null;
        var lasts = hang is not null && before.State != EndpointState.Slow && hang.HasLasted(endpoint, patience.Indexes, now);
        var unled = StallEvidence.WithoutLeader(endpoint, known, wasFound: before.Stall == StallSite.Log);
        var site = unled?.Site ?? SiteOf(before, endpoint, evidence, stall, lasts);
        if (site is null && suspected is var (first, noticed) && patience.Ends(Hang.InStatus(endpoint), noticed, first, now))
        {
            site = Hang.InStatus(endpoint) ? StallSite.Backend : StallSite.Unclear;
        }

        // Requests that were still in flight on an abandoned connection when the endpoint recovered must not make it slow. Neither must
        // ticks that were missed before a new term, because the election explains them.
        var counted = before.State == EndpointState.Unresponsive || before.Traits.IsGone ? now : before.SlotsCountFrom;
        var count = progress?.Term > before.Progress?.Term && progress.TermSince > counted ? progress.TermSince : counted;
        var areReadsStalled = LostSlots.InReads(endpoint, counted);
        if (before.State == EndpointState.ReadStalled && !areReadsStalled)
        {
            count = now; // The missed reads were already reported as read_stalled, so they must not also make the endpoint slow.
        }

        var open = suspected is not null && site is null;
        var judged = evidence with
        {
            Stall = site ?? (open ? StallSite.Unclear : null),
            HangsWithoutLeader = unled?.Site is not null,
            AreReadsStalled = areReadsStalled,
            IsSlow = before.State == EndpointState.Slow
                ? LostSlots.Any(endpoint, count)
                : hang is null && !(now - before.SlowEntered < SlowAtMostEvery) && LostSlots.Enough(endpoint, count),
            IsWatchSilent = LostSlots.InWatch(endpoint, before.EventsCountFrom),
        };
        var state = EndpointStates.Of(judged);
        var stalled = StateTraits.Of(state).Hangs;
        if (open && stalled)
        {
            // The stall is not located yet, so a usable endpoint keeps its state. Requests that timed out while there was no leader failed
            // because of the old leader and are not evidence against this member.
            state = before.Traits.IsUsable ? before.State
                : before.State == EndpointState.NoLeader ? EndpointStates.Of(judged with { Stall = null })
                : state;
        }

        var traits = StateTraits.Of(state);
        return new EndpointVerdict(endpoint, state)
        {
            Stall = traits.Hangs ? site ?? StallSite.Unclear : null,
            IsStallKnown = stalled && site is not null,
            WantsLook = (stalled && stall is { IsUndecided: true, WantsMetrics: false }) || unled is { IsUndecided: true },
            WantsMetrics = (stalled && stall is { WantsMetrics: true }) || unled is not null,
            Progress = progress,
            Suspected = state == EndpointState.NoLeader ? null : suspected,
            Hang = hang,
            SlowEntered = state == EndpointState.Slow && before.State != EndpointState.Slow ? now : before.SlowEntered,
            SlotsCountFrom = traits.IsUsable || state == EndpointState.ReadStalled || site == StallSite.Unclear ? count : now,
            EventsCountFrom = traits.IsUsable && hang is null ? before.EventsCountFrom : now,
        };
    }

    private static (TimeSpan First, TimeSpan Noticed)? Suspicion(EndpointVerdict before, EndpointSnapshot endpoint, Hang hang, TimeSpan now)
    {
        var (first, noticed) = before.Suspected ?? (now, before.Hang is null ? hang.NoticedAt : now);

        // Restart the grace period while Status is slow but has not timed out. The put may have failed because of an election, and the
        // process may have been paused since then. In that case every request is about to time out and the endpoint is unresponsive, not
        // stalled.
        return (first, Hang.AwaitsStatus(endpoint) ? now : noticed);
    }

    // A known location is kept until the hang ends or another location is found, because the samples of a very slow member are
    // inconsistent. A member on which no put completes in time is stalled rather than slow, even without a location. If the member was
    // already slow, that conclusion requires ten missed ticks in a row.
    private static StallSite? SiteOf(
        EndpointVerdict before, EndpointSnapshot endpoint, EndpointEvidence evidence, StallEvidence? stall, bool lasts)
    {
        if (evidence.Put?.Failure == FailureReason.TooManyRequests || evidence.Get?.Failure == FailureReason.TooManyRequests)
        {
            // The member itself reports that apply is thousands of entries behind. In a busy cluster, defragmentation causes that within
            // seconds.
            return stall?.Site == StallSite.Defragmentation ? StallSite.Defragmentation : StallSite.Apply;
        }

        return stall is null ? null
            : stall.Site ?? (before.IsStallKnown ? before.Stall
                : !stall.IsUndecided && (lasts || Hang.IsComplete(endpoint)) ? StallSite.Unclear
                : null);
    }

    private static IReadOnlyList<MemberProgress> OthersThan(MemberProgress? progress, IReadOnlyList<MemberProgress> known) =>
        [.. known.Where(other => other.MemberId != progress?.MemberId)];

    /// <summary>Adds the previous state, the time at which the current state was entered, and the outage history.</summary>
    private static EndpointVerdict Timed(EndpointVerdict verdict, EndpointVerdict? before, DateTimeOffset at, TimeSpan now)
    {
        var (cameFrom, since, entered) =
            before?.State == verdict.State ? (before.CameFrom, before.Since, before.Entered) : (before?.State, at, now);
        return verdict with
        {
            CameFrom = cameFrom,
            Since = since,
            Entered = entered,
            Lasted = now - entered,
            Outages = (before?.Outages ?? Outages.None).After(verdict.State, now),
        };
    }
}
