using System.ComponentModel;
using System.Text.Json.Serialization;
using EtcdProbeExporter.Incidents.Tracking;

namespace EtcdProbeExporter.Reports;

/// <summary>Adds up the incidents of one cluster. The property names are public, because <c>report -o json</c> prints them.</summary>
[Description("A cluster's incidents and its time without writes in a period.")]
internal sealed record AvailabilitySummary
{
    [Description("Name of the cluster.")]
    public required string Cluster { get; init; }

    [Description("Start of the period (RFC 3339): --since, or else the start of the cluster's coverage. Null if neither is known.")]
    public required DateTimeOffset? Since { get; init; }

    [Description("End of the period (RFC 3339).")]
    public required DateTimeOffset Until { get; init; }

    [Description("Whether all incidents of the period are retained. If not, there may have been more, and the totals are null.")]
    public bool Complete { get; init; }

    [Description("Number of retained incidents that overlap the period.")]
    public required int Incidents { get; init; }

    [Description("Time during which the cluster accepted no writes. Null if the period is incomplete, or none of it was observed.")]
    public double? NotWritableSeconds { get; init; }

    [Description("True if not_writable_seconds is an upper bound, because an outage without a row may lie in the part of its "
        + "incident that is outside the period. The availability is then a lower bound.")]
    public bool NotWritableIsUpperBound { get; init; }

    [Description("Time during which the exporter was stopped or paused, or could not test writes. Null if the period is incomplete.")]
    public double? NotObservedSeconds { get; init; }

    [Description("Share of the observed time in which the cluster accepted writes, from 0 to 1. Null if not_writable_seconds is.")]
    public double? Availability { get; init; }

    [Description("Time during which no JSON gateway worked. It does not lower the availability. Absent if no row records any.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? JsonGatewayOutageSeconds { get; init; }

    [Description("The summary since the start of the cluster's coverage, if the period begins before that. Otherwise absent.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public AvailabilitySummary? SinceFirstRecord { get; init; }

    /// <summary>Returns the summary of each cluster that has an incident or a coverage, ordered by name.</summary>
    /// <param name="since">The start of the period, or null for the start of each cluster's coverage.</param>
    public static IReadOnlyList<AvailabilitySummary> Create(
        IReadOnlyList<Incident> incidents, IReadOnlyList<Coverage> coverage, DateTimeOffset? since, DateTimeOffset until)
    {
        var incidentsByCluster = incidents.ToLookup(incident => incident.Cluster);
        var clusters = coverage.Select(c => c.Cluster).Union(incidentsByCluster.Select(group => group.Key)).Order(StringComparer.Ordinal);
        return [.. clusters.Select(cluster => Summarize(cluster, since))];

        AvailabilitySummary Summarize(string cluster, DateTimeOffset? from)
        {
            var covered = coverage.FirstOrDefault(c => c.Cluster == cluster);
            var start = from ?? (covered?.Since <= until ? covered.Since : null);
            var selected = incidentsByCluster[cluster].Where(new ReportPeriod(start, Until: null).Overlaps).ToList();
            var summary = new AvailabilitySummary { Cluster = cluster, Since = start, Until = until, Incidents = selected.Count }
                .AddGatewayOutages(selected);
            if (covered is null || covered.Since > until)
            {
                return summary;
            }

            return start >= covered.Since
                ? summary.AddTotals(selected, covered)
                : summary with { SinceFirstRecord = Summarize(cluster, from: null) };
        }
    }

    private AvailabilitySummary AddGatewayOutages(List<Incident> incidents)
    {
        var seconds = incidents.SelectMany(incident => incident.GatewayOutages).Sum(outage => GetOverlap(outage.Since, outage.Until));
        return this with { JsonGatewayOutageSeconds = seconds > 0 ? Math.Round(seconds, 3) : null };
    }

    /// <summary>The available time is the covered time without the outages. Whatever is neither was not observed.</summary>
    private AvailabilitySummary AddTotals(List<Incident> incidents, Coverage coverage)
    {
        var outages = incidents.SelectMany(incident => incident.Outages ?? [])
            .Select(outage => (outage.Since, Until: outage.Until ?? (coverage.Until is null ? Until : GetEnd(outage)))).ToList();
        var dated = outages.Sum(outage => GetOverlap(outage.Since, outage.Until));
        var uncovered = dated - outages.Sum(outage => GetCovered(outage.Since, outage.Until, coverage));
        var observed = GetCovered(Since!.Value, Until, coverage) + uncovered;
        var summary = this with { Complete = true, NotObservedSeconds = Math.Round(GetOverlap(Since.Value, Until) - observed, 3) };
        if (observed <= 0)
        {
            return summary;
        }

        // Time without a row counts as far as it fits into the period, although it may lie in the rest of its incident.
        var undated = incidents.Where(incident => GetUndatedSeconds(incident) > 0).ToList();
        var total = dated + undated.Sum(incident => Math.Min(GetUndatedSeconds(incident), GetOverlap(incident.Began, incident.KnownUntil)));
        return summary with
        {
            NotWritableSeconds = Math.Round(total, 3),
            NotWritableIsUpperBound = undated.Exists(incident => incident.Began < Since || incident.KnownUntil > Until),
            Availability = Math.Max(0, 1 - total / observed),
        };
    }

    /// <summary>Returns the time without writes that has no row, as in a long incident.</summary>
    private static double GetUndatedSeconds(Incident incident) =>
        Math.Max(0, Math.Round((incident.Cost.NotWritableSeconds ?? 0) - (incident.Outages?.Sum(outage => outage.Seconds) ?? 0), 2));

    /// <summary>Returns how many seconds between the two times lie in the period and in no gap.</summary>
    private double GetCovered(DateTimeOffset from, DateTimeOffset to, Coverage coverage)
    {
        var end = coverage.Until < to ? coverage.Until.Value : to;
        var gaps = coverage.Gaps.Sum(gap => GetOverlap(gap.Since > from ? gap.Since : from, gap.Until < end ? gap.Until : end));
        return GetOverlap(from, end) - gaps;
    }

    private static DateTimeOffset GetEnd(Outage outage) => outage.Since.AddSeconds(outage.Seconds);

    /// <summary>Returns how many seconds between the two times lie in the period.</summary>
    private double GetOverlap(DateTimeOffset from, DateTimeOffset to)
    {
        var start = from < Since ? Since.Value : from;
        var end = to < Until ? to : Until;
        return Math.Max(0, (end - start).TotalSeconds);
    }
}
