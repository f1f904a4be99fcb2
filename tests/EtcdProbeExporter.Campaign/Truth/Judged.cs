using EtcdProbeExporter.Campaign.Client;
using EtcdProbeExporter.Campaign.Exporters;

namespace EtcdProbeExporter.Campaign.Truth;

/// <summary>Everything that was recorded during a trial. This is the input to the checkers.</summary>
internal sealed record Judged(Ledger Ledger, ExporterRecord Exporter, TimeSpan Interval, TimeSpan Timeout)
{
    public required IReadOnlyDictionary<string, IReadOnlyList<Sample>> Samples { get; init; }

    /// <summary>The end time and duration of each period in which the host stalled.</summary>
    public IReadOnlyList<(TimeSpan At, TimeSpan Late)> Late { get; init; } = [];

    /// <summary>Whether the exporter's user lacks permission to call Status, so that the exporter cannot identify the leader.</summary>
    public bool StatusWithheld { get; init; }

    /// <summary>Endpoints that are not voting members of the cluster, such as proxies.</summary>
    public IReadOnlySet<string> Others { get; init; } = new HashSet<string>();

    /// <summary>The time within which the exporter must report a change.</summary>
    public TimeSpan Bound => Timeout + (2 * Interval) + TimeSpan.FromSeconds(1);

    /// <summary>
    /// The time from which scrapes are checked. The exporter's first logins and connections compete with those of other clients, so
    /// checking starts when all endpoints are first healthy, or after two detection deadlines at the latest.
    /// </summary>
    public TimeSpan Warm
    {
        get
        {
            var latest = Exporter.Started + (2 * Bound);
            var well = Exporter.Looks.FirstOrDefault(
                l => Ledger.Lives.Where(e => e.Value.From == TimeSpan.Zero).All(e => l.States.GetValueOrDefault(e.Key) == "healthy"));
            return well is not null && well.Sent < latest ? well.Sent : latest;
        }
    }

    /// <summary>
    /// Returns the period that a scrape may reflect. This is the detection deadline before the scrape, extended by host stalls and exporter
    /// downtime.
    /// </summary>
    public (TimeSpan From, TimeSpan To) WindowOf(Look look)
    {
        var from = look.Sent - Bound;
        var late = new TimeSpan(Late.Where(l => l.At >= from - Bound && l.At <= look.Received).Sum(l => l.Late.Ticks));
        // The exporter repeats a probe that its own pause may have distorted.
        from -= (2 * late) + (late >= Timeout / 10 ? Interval : TimeSpan.Zero);
        foreach (var (begin, end) in Exporter.Absences.Where(a => a.To >= look.Sent - Bound && a.From <= look.Received))
        {
            from = from < begin - Bound ? from : begin - Bound;
        }

        return (from, look.Received);
    }

    /// <summary>Returns the independent client's requests that overlap a window.</summary>
    public IReadOnlyList<Sample> In(string endpoint, TimeSpan from, TimeSpan to) =>
        Samples.TryGetValue(endpoint, out var all) ? [.. all.Where(s => s.Overlaps(from, to))] : [];

    /// <summary>
    /// Returns whether the member's term increased in a window. A write sent to the old leader times out while the new leader serves other
    /// writes.
    /// </summary>
    public bool HasElected(string endpoint, TimeSpan from, TimeSpan to) =>
        In(endpoint, from, to).Select(s => s.Status).OfType<StatusAnswer>().Select(s => s.Term).Distinct().Count() > 1;

    /// <summary>Returns the last Status response received before the given time, or null if there is none.</summary>
    public StatusAnswer? StatusBefore(string endpoint, TimeSpan at) =>
        Samples.TryGetValue(endpoint, out var all) ? all.LastOrDefault(s => s.End < at && s.Status is not null)?.Status : null;

    /// <summary>Returns the response to the first successful Status request sent after the given time, or null if there is none.</summary>
    public StatusAnswer? StatusAfter(string endpoint, TimeSpan at) =>
        Samples.TryGetValue(endpoint, out var all) ? all.FirstOrDefault(s => s.Start > at && s.Status is not null)?.Status : null;
}
