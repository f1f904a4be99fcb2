using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// The verdict on one endpoint and what the next one needs of it: a fold over rounds, pure. What a single moment cannot show is not said
/// before it can: a hang whose place is not known yet leaves the state as it was, for a while (<see cref="StallPatience"/>).
/// </summary>
internal sealed record EndpointVerdict
{
    /// <summary>A state that comes and goes more often is of no help: <c>slow</c> is entered once in that time at most.</summary>
    public static readonly TimeSpan SlowAtMostEvery = TimeSpan.FromMinutes(1);

    public static readonly EndpointVerdict None = new();

    public EndpointState State { get; init; } = EndpointState.Unknown;

    /// <summary>Where it hangs; null: it does not.</summary>
    public StallSite? Stall => StateTraits.Of(State).Hangs ? Site ?? StallSite.Unclear : null;

    /// <summary>Where it hangs, once that is known.</summary>
    private StallSite? Site { get; init; }

    /// <summary>What it says of itself once more would help.</summary>
    public bool WantsLook { get; init; }

    /// <summary>Its own metrics would help.</summary>
    public bool WantsMetrics { get; init; }

    public MemberProgress? Progress { get; init; }

    /// <summary>Something hangs here and it is not known where: the first round that met it so, and when it was noticed.</summary>
    private (TimeSpan First, TimeSpan Noticed)? Suspected { get; init; }

    /// <summary>The hang that lasts, as it began.</summary>
    private Hang? Hanging { get; init; }

    private TimeSpan? SlowEntered { get; init; }

    /// <summary>Slots that were lost before have another explanation: a state that said so, or an election.</summary>
    private TimeSpan SlotsCountFrom { get; init; }

    /// <summary>Events that were due before went missing while more than the watch was wrong.</summary>
    private TimeSpan EventsCountFrom { get; init; }

    /// <param name="patience">How long a hang may go unsaid.</param>
    /// <param name="evidence">The same as verdicts on operations.</param>
    /// <param name="progress">How far the member is now.</param>
    /// <param name="known">How far the members of the cluster are, this one or not.</param>
    public EndpointVerdict After(
        StallPatience patience, EndpointSnapshot endpoint, EndpointEvidence evidence, MemberProgress? progress,
        IReadOnlyList<MemberProgress> known, TimeSpan now)
    {
        var hang = Hang.Of(endpoint) is { } found ? Hanging?.With(found) ?? found : null;
        var stall = hang is null
            ? null
            : StallEvidence.Of(endpoint, hang, progress, OthersThan(progress, known), now);
        var suspected = stall is { IsUndecided: true } && Site is null
            ? Suspected ?? (now, Hanging is null ? hang!.NoticedAt : now)
            : ((TimeSpan First, TimeSpan Noticed)?)null;
        if (suspected is { } one && Hang.AwaitsStatus(endpoint))
        {
            // The put may have been lost to an election, and the process have been stopped since: then Status runs out of time as well,
            // and soon everything has.
            suspected = (one.First, now);
        }

        var site = SiteOf(
            endpoint, evidence, stall, hang is not null && State != EndpointState.Slow && hang.HasLasted(endpoint, patience.Indexes, now));
        if (site is null && suspected is var (first, noticed) && patience.Ends(Hang.InStatus(endpoint), noticed, first, now))
        {
            site = Hang.InStatus(endpoint) ? StallSite.Backend : StallSite.Unclear;
        }

        // Calls that were still under way when it answered again, on a connection that was given up, say nothing of it now.
        var counted = State == EndpointState.Unresponsive || StateTraits.Of(State).IsGone ? now : SlotsCountFrom;
        var count = progress?.Term > Progress?.Term && progress.TermSince > counted ? progress.TermSince : counted;
        var areReadsStalled = LostSlots.InReads(endpoint, counted);
        if (State == EndpointState.ReadStalled && !areReadsStalled)
        {
            count = now; // it was said of the reads that were lost: they do not make it slow as well
        }

        var slow = State == EndpointState.Slow
            ? LostSlots.Any(endpoint, count)
            : hang is null && MayBecomeSlow(now) && LostSlots.Enough(endpoint, count);
        var open = suspected is not null && site is null;
        var judged = evidence with
        {
            Stall = site ?? (open ? StallSite.Unclear : null),
            AreReadsStalled = areReadsStalled,
            IsSlow = slow,
            IsWatchSilent = LostSlots.InWatch(endpoint, EventsCountFrom),
        };
        var state = EndpointStates.Of(judged);
        var stalled = StateTraits.Of(state).Hangs;
        if (open && stalled)
        {
            // What ran out of time while there was no leader was lost with the old one, and says nothing of this member.
            state = IsUsable(State) ? State : State == EndpointState.NoLeader ? EndpointStates.Of(judged with { Stall = null }) : state;
        }

        return this with
        {
            State = state,
            Site = stalled ? site : null,
            WantsLook = stalled && stall is { IsUndecided: true, WantsMetrics: false },
            WantsMetrics = stalled && stall is { WantsMetrics: true },
            Progress = progress,
            Suspected = state == EndpointState.NoLeader ? null : suspected,
            Hanging = hang,
            SlowEntered = state == EndpointState.Slow && State != EndpointState.Slow ? now : SlowEntered,
            SlotsCountFrom = IsUsable(state) || state == EndpointState.ReadStalled || site == StallSite.Unclear ? count : now,
            EventsCountFrom = IsUsable(state) && hang is null ? EventsCountFrom : now,
        };
    }

    // Once known it stays known while the hang lasts: between two samples a member that crawls looks now like this and now like that.
    // One that crawls so slowly that no put ends in time is no slow one, wherever it hangs; one that was slow already has ten slots to show
    // more.
    private StallSite? SiteOf(EndpointSnapshot endpoint, EndpointEvidence evidence, StallEvidence? stall, bool lasts)
    {
        if (evidence.Put?.Failure == FailureReason.TooManyRequests || evidence.Get?.Failure == FailureReason.TooManyRequests)
        {
            return StallSite.Apply; // applying is thousands of entries behind, by its own word
        }

        return stall is null
            ? null
            : stall.Site ?? Site ?? (!stall.IsUndecided && (lasts || Hang.IsComplete(endpoint)) ? StallSite.Unclear : null);
    }

    private static IReadOnlyList<MemberProgress> OthersThan(MemberProgress? progress, IReadOnlyList<MemberProgress> known) =>
        [.. known.Where(o => o.MemberId != progress?.MemberId)];

    private bool MayBecomeSlow(TimeSpan now) => SlowEntered is not { } entered || now - entered >= SlowAtMostEvery;

    private static bool IsUsable(EndpointState state) => StateTraits.Of(state).IsUsable;
}

/// <summary>Judges every endpoint of a cluster, round by round. No I/O, no clock of its own; one thread at a time.</summary>
/// <param name="patience">How long a hang may go unsaid; null: the longest.</param>
internal sealed class EndpointJudge(StallPatience? patience = null)
{
    private Dictionary<string, (EndpointVerdict Verdict, MonitoredEndpoint Endpoint)> _past = new(StringComparer.Ordinal);

    /// <summary>Some member hangs and its next answer will show where.</summary>
    public bool WantsAnotherLook => _past.Values.Any(p => p.Verdict.WantsLook);

    /// <summary>The endpoints whose members' own metrics would show where they hang.</summary>
    public IReadOnlyList<string> WantMetrics => [.. _past.Where(p => p.Value.Verdict.WantsMetrics).Select(p => p.Key)];

    /// <summary>An alarm says that data differ: the hashes of all members would show whose.</summary>
    public bool WantsHashes => _past.Values.Any(p => p.Verdict.State == EndpointState.Corrupt);

    /// <param name="now">On the monotonic clock of the samples.</param>
    public IReadOnlyList<MonitoredEndpoint> Judge(ClusterSnapshot cluster, TimeSpan now)
    {
        var main = cluster.ClusterId ?? ClusterView.MostShown(cluster.Endpoints.Select(e => e.Facts).OfType<ResponseFacts>());
        var progress = cluster.Endpoints.ToDictionary(
            e => e.Address.Label,
            e => MemberProgress.After(_past.GetValueOrDefault(e.Address.Label).Verdict?.Progress, e.Sample),
            StringComparer.Ordinal);
        var known = progress.Values.OfType<MemberProgress>().Where(p => p.ClusterId == main).ToList();
        // Endpoints that are gone are forgotten.
        var judged = new Dictionary<string, (EndpointVerdict Verdict, MonitoredEndpoint Endpoint)>(
            cluster.Endpoints.Count, StringComparer.Ordinal);
        foreach (var endpoint in cluster.Endpoints)
        {
            var label = endpoint.Address.Label;
            var before = _past.GetValueOrDefault(label);
            var verdict = (before.Verdict ?? EndpointVerdict.None).After(
                patience ?? StallPatience.Longest, endpoint, EndpointEvidence.Of(endpoint, main), progress[label], known, now);
            judged[label] = (verdict, Monitored(endpoint, verdict, before.Endpoint, cluster.TakenAt, now));
        }

        _past = judged;
        return [.. cluster.Endpoints.Select(e => judged[e.Address.Label].Endpoint)];
    }

    private static MonitoredEndpoint Monitored(
        EndpointSnapshot endpoint, EndpointVerdict verdict, MonitoredEndpoint? before, DateTimeOffset at, TimeSpan now)
    {
        var (since, entered) = before?.State == verdict.State ? (before.Since, before.Entered) : (at, now);
        return new MonitoredEndpoint(endpoint, verdict.State)
        {
            Stall = verdict.Stall,
            CameFrom = before?.State == verdict.State ? before.CameFrom : before?.State,
            Since = since,
            Entered = entered,
            Lasted = now - entered,
            Outages = (before?.Outages ?? Outages.None).After(verdict.State, now),
        };
    }
}
