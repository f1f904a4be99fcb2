using EtcdProbeExporter.FaultInjection.Client;
using EtcdProbeExporter.FaultInjection.Exporters;

namespace EtcdProbeExporter.FaultInjection.GroundTruth;

/// <summary>Checks the state of every endpoint in every scrape against the injected faults and the independent client's results.</summary>
internal sealed class EndpointStateChecker(TrialData trial)
{
    public const string NoFault = "no fault";

    /// <summary>The documented minimum time between two reports of the same endpoint as slow.</summary>
    private static readonly TimeSpan MinSlowReportInterval = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan Margin = TimeSpan.FromMilliseconds(500);

    private readonly List<Misclassification> _misclassifications = [];

    /// <summary>The number of scrapes by ground truth and reported state, counting only stable periods.</summary>
    public Dictionary<(string GroundTruth, string State), int> ConfusionMatrix { get; } = [];

    public IReadOnlyList<Misclassification> Check()
    {
        var warmedUpAt = trial.WarmedUpAt;
        foreach (var scrape in trial.Exporter.Scrapes.Where(l => l.SentAt >= warmedUpAt))
        {
            foreach (var (endpoint, lifetime) in trial.FaultLog.EndpointLifetimes)
            {
                CheckEndpoint(scrape, endpoint, lifetime);
            }
        }

        _misclassifications.AddRange(FindMissedStalls(warmedUpAt));
        return Misclassification.Merge(_misclassifications, TimeSpan.FromSeconds(1));
    }

    /// <summary>
    /// Finds periods in which the independent client's writes timed out and later recovered while the exporter reported healthy. A stall
    /// that exceeds one timeout plus one interval must have affected the exporter too. Stalls caused by an election or packet loss are
    /// exempt, and so is an endpoint that was not healthy within the previous minute.
    /// </summary>
    private IEnumerable<Misclassification> FindMissedStalls(TimeSpan warmedUpAt) =>
        from endpoint in trial.FaultLog.EndpointLifetimes.Where(l => l.Value.From < warmedUpAt).Select(l => l.Key)
        from stall in ClientEvidence.FindWriteStalls(trial.Samples.GetValueOrDefault(endpoint, []))
        where stall.From > warmedUpAt && stall.To - stall.From >= trial.Timeout + trial.Interval + Margin
        let lookbackStart = stall.From - MinSlowReportInterval
        where !trial.FaultLog.Effects.Any(
                i => i.Overlaps(stall.From, stall.To) && (i.DropsPeerMessages || (i.Endpoint == endpoint && i.DropsClientRequests)))
            && !trial.Exporter.Downtimes.Any(a => a.To >= stall.From && a.From <= stall.To + trial.Deadline)
            && trial.GetSamples(endpoint, stall.From - trial.Deadline, stall.To + trial.Deadline).Select(s => s.Status)
                .OfType<ObservedStatus>()
                .Select(s => (s.Leader, s.Term)).Distinct().Count() == 1
            && trial.Exporter.Scrapes.Where(l => l.ReceivedAt >= lookbackStart && l.SentAt <= stall.To + trial.Deadline)
                .All(l => l.States.GetValueOrDefault(endpoint) == "healthy")
        select new Misclassification(endpoint, "healthy", "slow (no write completed during this period)", stall.From, stall.To);

    /// <summary>
    /// Returns the time from the confirmation of each required effect to its detection, or null if it was never detected.
    /// </summary>
    public IEnumerable<(FaultEffect Effect, TimeSpan? Latency)> GetDetections()
    {
        foreach (var effect in trial.FaultLog.Effects.Where(c => c.IsRequired && c.ConfirmedAt < TimeSpan.MaxValue && !WasExporterDown(c)))
        {
            var scrape = trial.Exporter.Scrapes.FirstOrDefault(l =>
                l.ReceivedAt >= effect.StartedAt && l.SentAt <= effect.EndedAt && l.States.TryGetValue(effect.Endpoint, out var s)
                    && effect.States.Contains(s));
            if (scrape is not null || effect.RepairStartedAt - effect.ConfirmedAt > trial.Deadline)
            {
                yield return (effect, scrape is null ? null : Max(scrape.ReceivedAt - effect.ConfirmedAt, TimeSpan.Zero));
            }
        }
    }

    // Returns whether the exporter was paused, restarting or not yet started when the effect began.
    private bool WasExporterDown(FaultEffect effect) =>
        trial.Exporter.Downtimes.Any(a => a.To >= effect.StartedAt && a.From <= effect.ConfirmedAt + (2 * trial.Deadline))
            || trial.Exporter.StartedAt > effect.StartedAt;

    private void CheckEndpoint(ScrapeSample scrape, string endpoint, (TimeSpan From, TimeSpan To) lifetime)
    {
        var (from, to) = trial.GetWindow(scrape);
        if (to < lifetime.From || from > lifetime.To)
        {
            return; // The endpoint did not exist during this window.
        }

        var state = scrape.States.GetValueOrDefault(endpoint, "absent");
        var overlapping = trial.FaultLog.Effects.Where(c => c.Endpoint == endpoint && c.Overlaps(from, to)).ToList();
        var covering = overlapping.Where(c => c.IsRequired && c.Covers(from, to) && IsObservable(c, from)).ToList();
        if (covering.Count > 0)
        {
            var required = overlapping.SelectMany(c => c.States).ToHashSet();
            if (trial.GetSamples(endpoint, from, to).Any(s => s.Status is { Leader: 0 }))
            {
                // The member itself reported no leader. Two faults together may have broken quorum.
                required.UnionWith(StateSets.NoLeader);
            }

            CountScrape(covering[0].FaultName, state);
            CheckState(scrape, endpoint, state, required);
            return;
        }

        var samples = trial.GetSamples(endpoint, from, to)
            .Where(s => !overlapping.Exists(c => c.IsStrict && s.SentAt >= c.StartedAt && s.SentAt + s.Duration <= c.EndedAt)).ToList();
        var justified = ClientEvidence.GetJustifiedStates(samples, trial.Timeout);
        var allowed = StateSets.Healthy.Concat(overlapping.SelectMany(c => c.States.Concat(c.TransitionStates))).Concat(justified)
            .ToHashSet();
        if (overlapping.Exists(i => i.RepairStartedAt <= to))
        {
            allowed.UnionWith(StateSets.Recovering);
        }

        if (overlapping.Count > 0 || justified.Count > 0 || ClientEvidence.MaySkipTicks(samples, trial.Interval)
            || WasRecentlyUnhealthy(endpoint, from))
        {
            allowed.UnionWith(StateSets.RecentlySlow);
        }
        else
        {
            CountScrape(NoFault, state);
        }

        // The state is unknown until the first probes complete, both at startup and after a restart.
        if (lifetime.From >= from || trial.Exporter.StartedAt >= from || trial.Exporter.Downtimes.Any(a => a.To >= from && a.From <= to))
        {
            allowed.UnionWith([.. StateSets.Unknown, "absent"]);
        }

        if (lifetime.To <= to)
        {
            allowed.Add("absent");
        }

        // Rule out healthy only if the effects lasted for the whole window. Otherwise the deadline started after the window did.
        if (overlapping.TrueForAll(i => i.Covers(from, to) && !i.DropsClientRequests) && lifetime.From < from
            && !trial.FaultLog.Effects.Any(i => i.DropsPeerMessages && i.Overlaps(from, to))
            && ClientEvidence.GetWriteOutageStart(trial.GetSamples(endpoint, from, to)) is { } since && since <= from
            && !trial.HasTermChanged(endpoint, since, to))
        {
            allowed.Remove("healthy");
        }

        CheckState(scrape, endpoint, state, allowed);
    }

    /// <summary>
    /// Returns whether the effect was observable at the given time. A hung disk becomes observable only when a request waits for it, and
    /// nothing is written while there is no leader.
    /// </summary>
    private bool IsObservable(FaultEffect effect, TimeSpan from) =>
        !effect.States.Contains(StateSets.WalHung[0]) || !trial.Samples.TryGetValue(effect.Endpoint, out var all) || all.Any(s =>
            s.SentAt >= effect.StartedAt && s.SentAt <= from && ClientEvidence.IsNearTimeout(s, trial.Timeout));

    private bool WasRecentlyUnhealthy(string endpoint, TimeSpan to)
    {
        var from = to - (StateSets.RecentlySlowTicks * trial.Interval);
        var samples = trial.GetSamples(endpoint, from, to);
        return trial.FaultLog.Effects.Any(c => c.Endpoint == endpoint && c.Overlaps(from, to))
            || ClientEvidence.GetJustifiedStates(samples, trial.Timeout).Count > 0
            || ClientEvidence.MaySkipTicks(samples, trial.Interval);
    }

    private void CountScrape(string groundTruth, string state) =>
        ConfusionMatrix[(groundTruth, state)] = ConfusionMatrix.GetValueOrDefault((groundTruth, state)) + 1;

    private void CheckState(ScrapeSample scrape, string endpoint, string state, HashSet<string> allowed)
    {
        if (!allowed.Contains(state))
        {
            _misclassifications.Add(
                new Misclassification(
                    endpoint, state, string.Join("|", allowed.Order(StringComparer.Ordinal)), scrape.SentAt, scrape.ReceivedAt));
        }
    }

    private static TimeSpan Max(TimeSpan a, TimeSpan b) => a > b ? a : b;
}
