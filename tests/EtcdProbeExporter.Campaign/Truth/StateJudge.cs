using EtcdProbeExporter.Campaign.Client;
using EtcdProbeExporter.Campaign.Exporters;

namespace EtcdProbeExporter.Campaign.Truth;

/// <summary>Checks the state of every endpoint in every scrape against the injected faults and the independent client's results.</summary>
internal sealed class StateJudge(Judged episode)
{
    public const string NoFault = "no fault";

    /// <summary>The documented minimum time between two reports of the same endpoint as slow.</summary>
    private static readonly TimeSpan SlowAtMostEvery = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan Margin = TimeSpan.FromMilliseconds(500);

    private readonly List<Misjudgement> _wrong = [];

    /// <summary>The number of scrapes by ground truth and reported state, counting only stable periods.</summary>
    public Dictionary<(string Truth, string State), int> Matrix { get; } = [];

    public IReadOnlyList<Misjudgement> Judge()
    {
        var warm = episode.Warm;
        foreach (var look in episode.Exporter.Looks.Where(l => l.Sent >= warm))
        {
            foreach (var (endpoint, life) in episode.Ledger.Lives)
            {
                JudgeOne(look, endpoint, life);
            }
        }

        _wrong.AddRange(Overlooked(warm));
        return Misjudgement.Joined(_wrong, TimeSpan.FromSeconds(1));
    }

    /// <summary>
    /// Finds periods in which the independent client's writes timed out and later recovered while the exporter reported healthy. A stall
    /// that exceeds one timeout plus one interval must have affected the exporter too. Stalls caused by an election or packet loss are
    /// exempt, and so is an endpoint that was not healthy within the previous minute.
    /// </summary>
    private IEnumerable<Misjudgement> Overlooked(TimeSpan warm) =>
        from endpoint in episode.Ledger.Lives.Where(l => l.Value.From < warm).Select(l => l.Key)
        from hang in Evidence.Hangs(episode.Samples.GetValueOrDefault(endpoint, []))
        where hang.From > warm && hang.To - hang.From >= episode.Timeout + episode.Interval + Margin
        let known = hang.From - SlowAtMostEvery
        where !episode.Ledger.Injuries.Any(
                i => i.Touches(hang.From, hang.To) && (i.LosesMessages || (i.Endpoint == endpoint && i.LosesRequests)))
            && !episode.Exporter.Absences.Any(a => a.To >= hang.From && a.From <= hang.To + episode.Bound)
            && episode.In(endpoint, hang.From - episode.Bound, hang.To + episode.Bound).Select(s => s.Status).OfType<StatusAnswer>()
                .Select(s => (s.Leader, s.Term)).Distinct().Count() == 1
            && episode.Exporter.Looks.Where(l => l.Received >= known && l.Sent <= hang.To + episode.Bound)
                .All(l => l.States.GetValueOrDefault(endpoint) == "healthy")
        select new Misjudgement(endpoint, "healthy", "slow (no write completed during this period)", hang.From, hang.To);

    /// <summary>
    /// Returns the time from the confirmation of each required effect to its detection, or null if it was never detected.
    /// </summary>
    public IEnumerable<(Injury Injury, TimeSpan? Seen)> Detections()
    {
        foreach (var injury in episode.Ledger.Injuries.Where(c => c.Demanded && c.Confirmed < TimeSpan.MaxValue && !IsUnwatched(c)))
        {
            var look = episode.Exporter.Looks.FirstOrDefault(l =>
                l.Received >= injury.From && l.Sent <= injury.To && l.States.TryGetValue(injury.Endpoint, out var s)
                    && injury.States.Contains(s));
            if (look is not null || injury.Ending - injury.Confirmed > episode.Bound)
            {
                yield return (injury, look is null ? null : Max(look.Received - injury.Confirmed, TimeSpan.Zero));
            }
        }
    }

    // Returns whether the exporter was paused, restarting or not yet started when the effect began.
    private bool IsUnwatched(Injury injury) =>
        episode.Exporter.Absences.Any(a => a.To >= injury.From && a.From <= injury.Confirmed + (2 * episode.Bound))
            || episode.Exporter.Started > injury.From;

    private void JudgeOne(Look look, string endpoint, (TimeSpan From, TimeSpan To) life)
    {
        var (from, to) = episode.WindowOf(look);
        if (to < life.From || from > life.To)
        {
            return; // The endpoint did not exist during this window.
        }

        var state = look.States.GetValueOrDefault(endpoint, "absent");
        var touching = episode.Ledger.Injuries.Where(c => c.Endpoint == endpoint && c.Touches(from, to)).ToList();
        var covering = touching.Where(c => c.Demanded && c.Covers(from, to) && IsFelt(c, from)).ToList();
        if (covering.Count > 0)
        {
            var demanded = touching.SelectMany(c => c.States).ToHashSet();
            if (episode.In(endpoint, from, to).Any(s => s.Status is { Leader: 0 }))
            {
                // The member itself reported no leader. Two faults together may have broken quorum.
                demanded.UnionWith(States.NoLeader);
            }

            Count(covering[0].Fault, state);
            Check(look, endpoint, state, demanded);
            return;
        }

        var met = episode.In(endpoint, from, to)
            .Where(s => !touching.Exists(c => c.Strict && s.Start >= c.From && s.Start + s.Duration <= c.To)).ToList();
        var explained = Evidence.Explains(met, episode.Timeout);
        var allowed = States.Healthy.Concat(touching.SelectMany(c => c.States.Concat(c.Passing))).Concat(explained).ToHashSet();
        if (touching.Exists(i => i.Ending <= to))
        {
            allowed.UnionWith(States.Returning);
        }

        if (touching.Count > 0 || explained.Count > 0 || Evidence.MayCostSlots(met, episode.Interval) || WasIll(endpoint, from))
        {
            allowed.UnionWith(States.Fading);
        }
        else
        {
            Count(NoFault, state);
        }

        // The state is unknown until the first probes complete, both at startup and after a restart.
        if (life.From >= from || episode.Exporter.Started >= from || episode.Exporter.Absences.Any(a => a.To >= from && a.From <= to))
        {
            allowed.UnionWith([.. States.Unknown, "absent"]);
        }

        if (life.To <= to)
        {
            allowed.Add("absent");
        }

        // Rule out healthy only if the effects lasted for the whole window. Otherwise the deadline started after the window did.
        if (touching.TrueForAll(i => i.Covers(from, to) && !i.LosesRequests) && life.From < from
            && !episode.Ledger.Injuries.Any(i => i.LosesMessages && i.Touches(from, to))
            && Evidence.NothingWrittenSince(episode.In(endpoint, from, to)) is { } since && since <= from
            && !episode.HasElected(endpoint, since, to))
        {
            allowed.Remove("healthy");
        }

        Check(look, endpoint, state, allowed);
    }

    /// <summary>
    /// Returns whether the effect was observable at the given time. A hung disk becomes observable only when a request waits for it, and
    /// nothing is written while there is no leader (seed 104, trial 72).
    /// </summary>
    private bool IsFelt(Injury injury, TimeSpan from) =>
        !injury.States.Contains(States.LogHangs[0]) || !episode.Samples.TryGetValue(injury.Endpoint, out var all) || all.Any(s =>
            s.Start >= injury.From && s.Start <= from && Evidence.IsTooLate(s, episode.Timeout));

    private bool WasIll(string endpoint, TimeSpan to)
    {
        var from = to - (States.FadingSlots * episode.Interval);
        var met = episode.In(endpoint, from, to);
        return episode.Ledger.Injuries.Any(c => c.Endpoint == endpoint && c.Touches(from, to))
            || Evidence.Explains(met, episode.Timeout).Count > 0
            || Evidence.MayCostSlots(met, episode.Interval);
    }

    private void Count(string truth, string state) => Matrix[(truth, state)] = Matrix.GetValueOrDefault((truth, state)) + 1;

    private void Check(Look look, string endpoint, string state, HashSet<string> allowed)
    {
        if (!allowed.Contains(state))
        {
            _wrong.Add(
                new Misjudgement(endpoint, state, string.Join("|", allowed.Order(StringComparer.Ordinal)), look.Sent, look.Received));
        }
    }

    private static TimeSpan Max(TimeSpan a, TimeSpan b) => a > b ? a : b;
}
