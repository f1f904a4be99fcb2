using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Text;

namespace EtcdProbeExporter.StatusPage;

/// <summary>
/// Renders each endpoint's states over the last 24 hours as a row of colored bands. Unhealthy bands link to their incident.
/// </summary>
internal static class StateHistorySection
{
    private const int MaxRows = 12;
    private const int Width = 1000;

    /// <summary>The minimum width of an unhealthy band, so that even a short one is visible and can be tapped.</summary>
    private const int MinUnhealthyWidth = 6;

    public static void Write(HtmlBuilder html, ClusterReport cluster)
    {
        if (cluster.ObservedSince is not { } knownSince)
        {
            return;
        }

        var from = cluster.TakenAt - RecentIncidents.Window;
        var to = cluster.TakenAt;
        var endpoints = cluster.State.Endpoints;
        var names = endpoints.Select(e => DisplayFormat.GetMemberName(e.Probes, cluster.State.View)).ToList();
        var hasUniqueNames = names.All(name => name.Length > 0) && names.Distinct().Count() == names.Count;
        var rows = endpoints.Zip(names)
            .Select(e => (
                Name: hasUniqueNames ? e.Second : e.First.Label,
                Bands: StateHistory.GetBands(e.First, cluster, from),
                IsDegraded: cluster.Diagnosis.IsDegraded(e.First)))
            .ToList();
        var visibleNames = rows.OrderBy(row => !row.IsDegraded && row.Bands.All(IsHealthyOrUnknown))
            .Take(MaxRows).Select(row => row.Name).ToHashSet();
        html.Add($"<h3>{FormatHeading(cluster, knownSince > from ? knownSince : null)}</h3>\n<div class=\"drawing day\">\n");
        foreach (var (name, bands, isDegraded) in rows.Where(row => visibleNames.Contains(row.Name)))
        {
            html.Add($"<span>{name}</span><svg viewBox=\"0 0 {Width} 12\" preserveAspectRatio=\"none\" role=\"img\" ");
            html.Add($"aria-label=\"{name} in the last 24 hours\">");
            foreach (var band in bands.OrderByDescending(IsHealthyOrUnknown)) // Unhealthy bands may be widened, so they are drawn on top.
            {
                WriteBand(html, name, band, cluster);
            }

            if (isDegraded) // The history records only states, so the start of a degradation is unknown.
            {
                html.Add($"<rect class=\"warning\" x=\"{Width - MinUnhealthyWidth}\" width=\"{MinUnhealthyWidth}\" height=\"12\">");
                html.Add($"<title>{name}: {StatusWording.Degraded} now</title></rect>");
            }

            html.AddLiteral("</svg>\n");
        }

        html.AddLiteral("<span></span><span class=\"axis\">");
        for (var hours = 24; hours > 0; hours -= 6)
        {
            html.Add($"<span>{TimeFormat.FormatHourMinute(to - TimeSpan.FromHours(hours))}</span>");
        }

        html.AddLiteral("<span>now</span></span></div>\n");
        if (rows.Count > visibleNames.Count)
        {
            html.Add($"<p class=\"muted\">and {rows.Count - visibleNames.Count} more endpoints</p>\n");
        }
    }

    private static void WriteBand(HtmlBuilder html, string name, StateBand band, ClusterReport cluster)
    {
        var from = GetX(band.From);
        var to = GetX(band.To);
        var cssClass = band.State is { } state ? SeverityStyle.GetCssClass(state) : "unknown";
        var width = IsHealthyOrUnknown(band) ? to - from : Math.Max(MinUnhealthyWidth, to - from);
        var incident = IsHealthyOrUnknown(band) ? null : cluster.Incidents
            .LastOrDefault(i => i.Began <= band.To && (i.Ended ?? cluster.TakenAt) >= band.From);
        if (incident is not null)
        {
            html.Add($"<a href=\"#{Uri.EscapeDataString(incident.Id)}\">");
        }

        html.Add($"<rect class=\"{cssClass}\" x=\"{Math.Min(from, Width - width)}\" width=\"{width}\" height=\"12\"><title>{name}: ");
        html.Add($"{DescribeBand(band, cluster)} from {TimeFormat.FormatRecent(band.From, cluster.TakenAt)} ");
        html.Add($"to {TimeFormat.FormatRecent(band.To, cluster.TakenAt)}</title></rect>");
        html.AddLiteral(incident is null ? "" : "</a>");

        int GetX(DateTimeOffset at) => (int)Math.Round(Width * (1 - ((cluster.TakenAt - at) / RecentIncidents.Window)));
    }

    // The healthy state includes periods in which the endpoint was degraded.
    private static string DescribeBand(StateBand band, ClusterReport cluster) => band.State switch
    {
        null => "no data",
        EndpointState.Healthy when !cluster.Diagnosis.IsAllClear => "no fault",
        { } state => EndpointStateTraits.Get(state).DisplayName,
    };

    private static string FormatHeading(ClusterReport cluster, DateTimeOffset? knownSince) =>
        (RecentIncidents.Count(cluster), knownSince) switch
        {
            (0, null) => "No incidents in the last 24 hours",
            (0, { } since) => $"No incidents since {TimeFormat.FormatRecent(since, cluster.TakenAt)}, when monitoring started",
            (1, _) => "1 incident in the last 24 hours",
            _ => $"{RecentIncidents.FormatCount(cluster)} incidents in the last 24 hours",
        };

    private static bool IsHealthyOrUnknown(StateBand band) =>
        band.State is not { } state || SeverityStyle.GetCssClass(state) == "ok";
}

/// <summary>A period during which an endpoint was in one state.</summary>
/// <param name="From">The start of the period, clamped to the start of the displayed range.</param>
/// <param name="To">The end of the period, or the current time if it is ongoing.</param>
/// <param name="State">The state, or null if there is no data for the period.</param>
internal sealed record StateBand(DateTimeOffset From, DateTimeOffset To, EndpointState? State);
