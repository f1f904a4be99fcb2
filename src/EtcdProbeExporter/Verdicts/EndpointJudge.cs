using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// From the verdicts of one round to those of the next. What a single moment cannot show is not said before it can: a hang whose place is
/// not known yet leaves the state as it was, for a while. Pure.
/// </summary>
/// <param name="patience">How long a hang may go unsaid.</param>
internal sealed class EndpointJudge(StallPatience patience)
{
    /// <summary>A state that comes and goes more often is of no help: <c>slow</c> is entered once in that time at most.</summary>
    public static readonly TimeSpan SlowAtMostEvery = TimeSpan.FromMinutes(1);

    /// <param name="past">Of the round before. Endpoints that are gone are forgotten.</param>
    /// <param name="now">On the monotonic clock of the samples.</param>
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

    /// <param name="main">The id of the cluster that is meant.</param>
    /// <param name="progress">How far the member is now.</param>
    /// <param name="known">How far the members of the cluster are, this one or not.</param>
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

        // Calls that were still under way when it answered again, on a connection that was given up, say nothing of it now.
        var counted = before.State == EndpointState.Unresponsive || before.Traits.IsGone ? now : before.SlotsCountFrom;
        var count = progress?.Term > before.Progress?.Term && progress.TermSince > counted ? progress.TermSince : counted;
        var areReadsStalled = LostSlots.InReads(endpoint, counted);
        if (before.State == EndpointState.ReadStalled && !areReadsStalled)
        {
            count = now; // it was said of the reads that were lost: they do not make it slow as well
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
            // What ran out of time while there was no leader was lost with the old one, and says nothing of this member.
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

        // The put may have been lost to an election, and the process have been stopped since: then Status runs out of time as well, and
        // soon everything has.
        return (first, Hang.AwaitsStatus(endpoint) ? now : noticed);
    }

    // Once known it stays known while the hang lasts: between two samples a member that crawls looks now like this and now like that.
    // One that crawls so slowly that no put ends in time is no slow one, wherever it hangs; one that was slow already has ten slots to show
    // more.
    private static StallSite? SiteOf(
        EndpointVerdict before, EndpointSnapshot endpoint, EndpointEvidence evidence, StallEvidence? stall, bool lasts)
    {
        if (evidence.Put?.Failure == FailureReason.TooManyRequests || evidence.Get?.Failure == FailureReason.TooManyRequests)
        {
            // Applying is thousands of entries behind, by its own word. In a busy cluster a defragmentation brings that about in seconds.
            return stall?.Site == StallSite.Defragmentation ? StallSite.Defragmentation : StallSite.Apply;
        }

        return stall is null ? null
            : stall.Site ?? (before.IsStallKnown ? before.Stall
                : !stall.IsUndecided && (lasts || Hang.IsComplete(endpoint)) ? StallSite.Unclear
                : null);
    }

    private static IReadOnlyList<MemberProgress> OthersThan(MemberProgress? progress, IReadOnlyList<MemberProgress> known) =>
        [.. known.Where(other => other.MemberId != progress?.MemberId)];

    /// <summary>With since when it is in its state.</summary>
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
