using EtcdProbeExporter.FaultInjection.Client;
using EtcdProbeExporter.FaultInjection.Exporters;

namespace EtcdProbeExporter.FaultInjection.GroundTruth;

/// <summary>Everything that was recorded during a trial. This is the input to the checkers.</summary>
internal sealed record TrialData(FaultLog FaultLog, ExporterRecording Exporter, TimeSpan Interval, TimeSpan Timeout)
{
    public required IReadOnlyDictionary<string, IReadOnlyList<ClientSample>> Samples { get; init; }

    /// <summary>The end time and duration of each period in which the host stalled.</summary>
    public IReadOnlyList<(TimeSpan At, TimeSpan Duration)> HostStalls { get; init; } = [];

    /// <summary>Whether the exporter's user lacks permission to call Status, so that the exporter cannot identify the leader.</summary>
    public bool IsStatusDenied { get; init; }

    /// <summary>Endpoints that are not voting members of the cluster, such as proxies.</summary>
    public IReadOnlySet<string> NonMemberEndpoints { get; init; } = new HashSet<string>();

    /// <summary>The time within which the exporter must report a change.</summary>
    public TimeSpan Deadline => Timeout + (2 * Interval) + TimeSpan.FromSeconds(1);

    /// <summary>
    /// The time from which scrapes are checked. The exporter's first logins and connections compete with those of other clients, so
    /// checking starts when all endpoints are first healthy, or after two detection deadlines at the latest.
    /// </summary>
    public TimeSpan WarmedUpAt
    {
        get
        {
            var latest = Exporter.StartedAt + (2 * Deadline);
            var firstHealthy = Exporter.Scrapes.FirstOrDefault(
                l => FaultLog.EndpointLifetimes.Where(e => e.Value.From == TimeSpan.Zero)
                    .All(e => l.States.GetValueOrDefault(e.Key) == "healthy"));
            return firstHealthy is not null && firstHealthy.SentAt < latest ? firstHealthy.SentAt : latest;
        }
    }

    /// <summary>
    /// Returns the client's writes through the members, without those that bypassed a fault. The exporter cannot tell a broken network path
    /// to its last working member from an outage.
    /// </summary>
    public IReadOnlyList<ClientSample> GetMemberWrites()
    {
        var bypassed = FaultLog.Effects.Where(effect => effect.IsBypassedByClient).ToList();
        return
        [
            .. Samples.Where(samples => !NonMemberEndpoints.Contains(samples.Key))
                .SelectMany(samples => samples.Value)
                .Where(sample => sample.IsWrite)
                .Where(write => !bypassed.Exists(e => e.Endpoint == write.Endpoint && e.Overlaps(write.SentAt, write.EndedAt))),
        ];
    }

    /// <summary>
    /// Returns the period that a scrape may reflect. This is the detection deadline before the scrape, extended by host stalls and exporter
    /// downtime.
    /// </summary>
    public (TimeSpan From, TimeSpan To) GetWindow(ScrapeSample scrape)
    {
        var from = scrape.SentAt - Deadline;
        var lag = new TimeSpan(HostStalls.Where(l => l.At >= from - Deadline && l.At <= scrape.ReceivedAt).Sum(l => l.Duration.Ticks));
        // The exporter repeats a probe that its own pause may have distorted.
        from -= (2 * lag) + (lag >= Timeout / 10 ? Interval : TimeSpan.Zero);
        foreach (var (begin, end) in Exporter.Downtimes.Where(a => a.To >= scrape.SentAt - Deadline && a.From <= scrape.ReceivedAt))
        {
            from = from < begin - Deadline ? from : begin - Deadline;
        }

        return (from, scrape.ReceivedAt);
    }

    /// <summary>Returns the independent client's requests that overlap a window.</summary>
    public IReadOnlyList<ClientSample> GetSamples(string endpoint, TimeSpan from, TimeSpan to) =>
        Samples.TryGetValue(endpoint, out var all) ? [.. all.Where(s => s.Overlaps(from, to))] : [];

    /// <summary>
    /// Returns whether the member's term increased in a window. A write sent to the old leader times out while the new leader serves other
    /// writes.
    /// </summary>
    public bool HasTermChanged(string endpoint, TimeSpan from, TimeSpan to) =>
        GetSamples(endpoint, from, to).Select(s => s.Status).OfType<ObservedStatus>().Select(s => s.Term).Distinct().Count() > 1;

    /// <summary>Returns the last Status response received before the given time, or null if there is none.</summary>
    public ObservedStatus? GetStatusBefore(string endpoint, TimeSpan at) =>
        Samples.TryGetValue(endpoint, out var all) ? all.LastOrDefault(s => s.EndedAt < at && s.Status is not null)?.Status : null;

    /// <summary>Returns the response to the first successful Status request sent after the given time, or null if there is none.</summary>
    public ObservedStatus? GetStatusAfter(string endpoint, TimeSpan at) =>
        Samples.TryGetValue(endpoint, out var all) ? all.FirstOrDefault(s => s.SentAt > at && s.Status is not null)?.Status : null;
}
