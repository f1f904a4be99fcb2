using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Views;

/// <summary>
/// Renders each endpoint's states over the last 24 hours as a row of colored bands. Unhealthy bands link to their incident.
/// </summary>
internal static class DaySection
{
    private const int MostRows = 12;
    private const int Width = 1000;

    /// <summary>The minimum width of an unhealthy band, so that even a short one is visible and can be tapped.</summary>
    private const int LeastWidth = 6;

    private static readonly TimeSpan Day = TimeSpan.FromHours(24);

    public static void Write(HtmlText html, Round round)
    {
        if (round.KnownSince is not { } knownSince)
        {
            return;
        }

        var (from, to) = (round.At - Day, round.At);
        var incidents = round.Incidents.Count(i => (i.Ended ?? to) >= from);
        var endpoints = round.Endpoints;
        var names = endpoints.Select(e => Wording.NameOf(e.Probes, round.View)).ToList();
        var areNames = names.All(name => name.Length > 0) && names.Distinct().Count() == names.Count;
        var rows = endpoints.Zip(names)
            .Select(e => (
                Name: areNames ? e.Second : e.First.Label,
                Bands: EndpointDay.Of(e.First, round, from)))
            .ToList();
        var shown = rows.OrderBy(row => row.Bands.All(IsCalm)).Take(MostRows).Select(row => row.Name).ToHashSet();
        html.Add($"<h3>{Heading(incidents, knownSince > from ? knownSince : null, to)}</h3>\n<div class=\"drawing day\">\n");
        foreach (var (name, bands) in rows.Where(row => shown.Contains(row.Name)))
        {
            html.Add($"<span>{name}</span><svg viewBox=\"0 0 {Width} 12\" preserveAspectRatio=\"none\" role=\"img\" ");
            html.Add($"aria-label=\"{name} in the last 24 hours\">");
            foreach (var band in bands.OrderByDescending(IsCalm)) // Unhealthy bands may be widened, so they are drawn on top.
            {
                WriteBand(html, name, band, round);
            }

            html.AddLiteral("</svg>\n");
        }

        html.AddLiteral("<span></span><span class=\"axis\">");
        for (var hours = 24; hours > 0; hours -= 6)
        {
            html.Add($"<span>{PageClock.OfHour(to - TimeSpan.FromHours(hours))}</span>");
        }

        html.AddLiteral("<span>now</span></span></div>\n");
        if (rows.Count > shown.Count)
        {
            html.Add($"<p class=\"muted\">and {rows.Count - shown.Count} more endpoints</p>\n");
        }
    }

    private static void WriteBand(HtmlText html, string name, StateBand band, Round round)
    {
        var (from, to) = (X(band.From), X(band.To));
        var colour = band.State is { } state ? EndpointCards.Class(state, isLed: true) : "unknown";
        var width = IsCalm(band) ? to - from : Math.Max(LeastWidth, to - from);
        var incident = IsCalm(band) ? null : round.Incidents.TakeLast(IncidentSection.Shown)
            .LastOrDefault(i => i.Began <= band.To && (i.Ended ?? round.At) >= band.From);
        if (incident is not null)
        {
            html.Add($"<a href=\"#{Uri.EscapeDataString(incident.Id)}\">");
        }

        html.Add($"<rect class=\"{colour}\" x=\"{Math.Min(from, Width - width)}\" width=\"{width}\" height=\"12\"><title>{name}: ");
        html.Add($"{(band.State is { } known ? StateTraits.Of(known).Word : "no data")} from {PageClock.Moment(band.From, round.At)} ");
        html.Add($"to {PageClock.Moment(band.To, round.At)}</title></rect>");
        html.AddLiteral(incident is null ? "" : "</a>");

        int X(DateTimeOffset at) => (int)Math.Round(Width * (1 - ((round.At - at) / Day)));
    }

    private static string Heading(int incidents, DateTimeOffset? knownSince, DateTimeOffset now) => (incidents, knownSince) switch
    {
        (0, null) => "No incidents in the last 24 hours",
        (0, { } since) => $"No incidents since {PageClock.Moment(since, now)}, when monitoring started",
        (1, _) => "1 incident in the last 24 hours",
        _ => $"{incidents} incidents in the last 24 hours",
    };

    private static bool IsCalm(StateBand band) => band.State is not { } state || EndpointCards.Class(state, isLed: true) == "ok";
}

/// <summary>A period during which an endpoint was in one state.</summary>
/// <param name="From">The start of the period, clamped to the start of the displayed range.</param>
/// <param name="To">The end of the period, or the current time if it is ongoing.</param>
/// <param name="State">The state, or null if there is no data for the period.</param>
internal sealed record StateBand(DateTimeOffset From, DateTimeOffset To, EndpointState? State);

/// <summary>Reconstructs an endpoint's past states from timeline events.</summary>
internal static class EndpointDay
{
    /// <summary>
    /// Returns contiguous bands, newest first. The method walks backward from the current state, because an endpoint that stays healthy has
    /// no events. After a gap in monitoring, only unhealthy states are recorded as events.
    /// </summary>
    public static IReadOnlyList<StateBand> Of(EndpointVerdict endpoint, Round round, DateTimeOffset from)
    {
        var label = endpoint.Label;
        var bands = new List<StateBand>();
        var end = round.At;
        EndpointState? state = endpoint.State == EndpointState.Unknown ? null : endpoint.State;
        var isTold = false; // After crossing a gap, the state must come from the next older event.
        foreach (var change in round.Events.Reverse())
        {
            if (change.NothingKnownSince is { } since)
            {
                Add(change.At, isTold ? EndpointState.Healthy : state);
                Add(since, null);
                isTold = true;
            }
            else if (change.Endpoint == label && change.Kind == EventKind.State)
            {
                Add(change.At, isTold ? Named(change.After) : state);
                (state, isTold) = (Named(change.Before), false);
            }
            else if (change.Endpoint == label && change.Kind == EventKind.Membership)
            {
                Add(change.At, isTold ? EndpointState.Healthy : state);
                (state, isTold) = (null, false); // The endpoint was not probed before this event.
            }
        }

        Add(round.KnownSince ?? end, isTold ? EndpointState.Healthy : state);
        Add(from, null);
        return bands;

        void Add(DateTimeOffset began, EndpointState? was)
        {
            began = began < from ? from : began;
            if (began >= end)
            {
                return;
            }

            if (bands is [.., var newer] && newer.State == was)
            {
                bands[^1] = newer with { From = began };
            }
            else
            {
                bands.Add(new StateBand(began, end, was));
            }

            end = began;
        }
    }

    private static EndpointState? Named(string? label) =>
        EnumLabels.Find<EndpointState>(label ?? "") is { } state and not EndpointState.Unknown ? state : null;
}
