using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Views;

/// <summary>Renders a cluster's recent incidents, newest first, each with a summary, a chart, its impact and its timeline.</summary>
internal static class IncidentSection
{
    public const int Shown = 5;

    private const int EventsShown = 30;

    public static void Write(HtmlText html, Round round)
    {
        if (round.Incidents.Count == 0)
        {
            return;
        }

        html.AddLiteral("<h3>Incidents</h3>\n");
        foreach (var incident in round.Incidents.Reverse().Take(Shown))
        {
            var open = incident.Ended is null;
            html.Add($"<details class=\"incident\" data-key=\"{incident.Id}\"").AddLiteral(open ? " open" : "");
            var (colour, word) = IncidentWords.Fails(incident) ? (incident.Level, "ongoing") : ("ok", open ? "recovering" : "resolved");
            html.Add($"><summary><span class=\"badge {colour}\">{word}</span> ");
            var began = PageClock.Moment(incident.Began, round.At);
            html.Add($"{(incident.Ended is { } ended ? $"{began} to {PageClock.Moment(ended, round.At)}: " : $"since {began}")}");
            html.Add($"{(open ? "" : incident.Sentence)}");
            html.AddLiteral("</summary>\n");
            IncidentDrawing.Write(html, incident, round.At);
            html.Add($"<p>{IncidentText.Cost(incident)}</p>\n");
            if (incident.EndedBy is { } end)
            {
                html.Add($"<p>Ended by: {end}</p>\n");
            }

            WriteEvents(html, incident, PageClock.Within(incident, round.At));
            html.AddLiteral("</details>\n");
        }
    }

    private static void WriteEvents(HtmlText html, Incident incident, Func<DateTimeOffset, string> clock)
    {
        html.AddLiteral("<ol class=\"events\">\n");
        foreach (var happened in incident.Timeline.Take(EventsShown))
        {
            html.Add($"<li><span class=\"muted\">{clock(happened.At)}</span> {happened.Text}</li>\n");
        }

        html.AddLiteral("</ol>\n");
        if (incident.Timeline.Count + incident.EventsLeftOut - EventsShown is > 0 and var more)
        {
            var all = $"api/v1/events?cluster={Uri.EscapeDataString(incident.Cluster)}";
            html.Add($"<p class=\"muted\">and {more} more: <a href=\"{all}\">all events</a></p>\n");
        }
    }
}

/// <summary>
/// Renders an incident as a chart over time. It has a row for cluster writability, a row for each endpoint that changed state, and a mark
/// for each leader change. Only the bands are stretched to the screen width, because stretched text would be unreadable.
/// </summary>
internal static class IncidentDrawing
{
    private const int MostRows = 12;
    private const int Width = 1000;

    public static void Write(HtmlText html, Incident incident, DateTimeOffset now)
    {
        var (from, to, clock) = (incident.Began, incident.Ended ?? now, PageClock.Within(incident, now));
        var changes = incident.Timeline.Where(e => e.Kind == EventKind.Leader && e.At >= from && e.At <= to).ToList();
        html.Add($"<div class=\"drawing\" id=\"{incident.Id}\">\n"); // A link to this ID expands the enclosing details element.
        foreach (var row in Rows(incident, from, to).Take(MostRows))
        {
            html.Add($"<span>{row.Name}</span><svg viewBox=\"0 0 {Width} 12\" preserveAspectRatio=\"none\" role=\"img\" ");
            html.Add($"aria-label=\"{row.Name} over time\">");
            foreach (var band in row.Bands)
            {
                var (x, end) = (X(band.From), X(band.To));
                html.Add($"<rect class=\"{band.Class}\" x=\"{x}\" width=\"{Math.Max(1, end - x)}\" height=\"12\">");
                html.Add($"<title>{row.Name}: {band.State} from {clock(band.From)} to {clock(band.To)}</title></rect>");
            }

            foreach (var change in changes)
            {
                html.Add($"<path class=\"mark\" d=\"M{X(change.At)} 0V12\"><title>{clock(change.At)} {change.Text}</title></path>");
            }

            html.AddLiteral("</svg>\n");
        }

        html.Add($"<span></span><span class=\"axis\"><span>{clock(from)}</span><span>{clock(to)}</span></span></div>\n");

        int X(DateTimeOffset at) => (int)Math.Round(Width * Math.Clamp((at - from) / (to - from).AtLeast(TimeSpan.FromSeconds(1)), 0, 1));
    }

    private static IEnumerable<(string Name, List<Band> Bands)> Rows(Incident incident, DateTimeOffset from, DateTimeOffset to)
    {
        var writable = incident.Timeline.Where(e => e.Kind == EventKind.Writable).ToList();
        if (writable.Count > 0)
        {
            yield return ("writes", [.. Bands(writable, from, to, s => s == "writable" ? "ok" : "critical")]);
        }

        var names = incident.Faults.Where(f => f.Endpoint is not null).ToLookup(f => f.Endpoint!, f => f.Member);
        var changes = incident.Timeline.Where(e => e is { Kind: EventKind.State, Endpoint: not null }).ToLookup(e => e.Endpoint!);
        foreach (var endpoint in changes.OrderBy(e => e.Key != incident.Cause.Endpoint)) // The root cause's endpoint comes first.
        {
            var name = names[endpoint.Key].LastOrDefault(n => n.Length > 0) ?? endpoint.Key;
            yield return (name, [.. Bands([.. endpoint], from, to, ClassOf)]);
        }
    }

    private static IEnumerable<Band> Bands(
        List<TimelineEvent> changes, DateTimeOffset from, DateTimeOffset to, Func<string, string> classOf)
    {
        var (at, state) = (from, changes[0].Before ?? "unknown");
        foreach (var change in changes)
        {
            if (change.At > at && change.After != state)
            {
                yield return new Band(at, change.At, state, classOf(state));
                at = change.At;
            }

            state = change.After ?? "unknown";
        }

        if (to > at)
        {
            yield return new Band(at, to, state, classOf(state));
        }
    }

    private static string ClassOf(string label) =>
        EndpointCards.Class(EnumLabels.Find<EndpointState>(label) ?? EndpointState.Unknown, isLed: true);

    private sealed record Band(DateTimeOffset From, DateTimeOffset To, string State, string Class);
}
