using System.Text.Json;

namespace EtcdProbeExporter.Campaign.Truth;

/// <summary>An incident that the exporter reported, reduced to its root cause.</summary>
/// <param name="Endpoint">The host:port of the cause, or null if the cause is cluster-wide.</param>
/// <param name="State">The state of that endpoint.</param>
/// <param name="Since">The time at which the cause began, according to the exporter.</param>
/// <param name="Sentence">The human-readable summary.</param>
internal sealed record ReportedIncident(string? Endpoint, string? State, TimeSpan Since, string Sentence)
{
    /// <summary>Parses a response from /api/v1/incidents.</summary>
    public static IReadOnlyList<ReportedIncident> Read(string document, EpisodeClock clock)
    {
        using var json = JsonDocument.Parse(document);
        return [.. json.RootElement.GetProperty("incidents").EnumerateArray().Select(incident =>
        {
            var cause = incident.GetProperty("cause");
            return new ReportedIncident(
                cause.GetProperty("endpoint").GetString(),
                cause.GetProperty("state").GetString(),
                cause.GetProperty("since").GetDateTimeOffset() - clock.Began,
                incident.GetProperty("sentence").GetString()!);
        })];
    }
}

/// <summary>Checks that each incident blames an endpoint that had an injected fault.</summary>
internal static class IncidentJudge
{
    /// <summary>Returns whether the blamed endpoint had a fault within one detection deadline of the start of the incident.</summary>
    public static bool NamesTheInjured(Judged episode, ReportedIncident incident) =>
        incident.Endpoint is { } endpoint && Near(episode, incident).Contains(endpoint);

    /// <summary>
    /// Returns a message for each incident that blames the wrong endpoint. An endpoint without a fault may be blamed only if the
    /// independent client saw problems there and no other fault lasted long enough to be detected. A brief fault can go undetected and
    /// still disturb other members.
    /// </summary>
    public static IEnumerable<string> Judge(Judged episode, IReadOnlyList<ReportedIncident> incidents) =>
        from incident in incidents
        where incident.Endpoint is not null && !NamesTheInjured(episode, incident) && incident.Since >= episode.Warm
        let near = Near(episode, incident).Distinct().ToList()
        where IsNearOneThatShows(episode, incident) || !IsExplained(episode, incident)
        select FormattableString.Invariant(
            $"incident at {incident.Since.TotalSeconds:0.0} s: blames {incident.Endpoint}, which had no injected fault")
            + (near.Count > 0 ? $" (faults were on {string.Join(", ", near)})" : "") + $": {incident.Sentence}";

    private static IEnumerable<string> Near(Judged episode, ReportedIncident incident)
    {
        var (from, to) = (incident.Since - episode.Bound, incident.Since + episode.Bound);
        return episode.Ledger.Injuries.Where(i => i.Touches(from, to)).Select(i => i.Endpoint)
            .Concat(episode.Ledger.Taken.Where(t => t.At >= from && t.At <= to).Select(t => t.Endpoint))
            .Concat(episode.Ledger.Corrupted.Where(c => c.At <= to).Select(c => c.Endpoint));
    }

    private static bool IsNearOneThatShows(Judged episode, ReportedIncident incident) => episode.Ledger.Injuries.Any(i =>
        i.Demanded && i.Ending - i.Confirmed > episode.Bound
            && i.Touches(incident.Since - episode.Bound, incident.Since + episode.Bound));

    private static bool IsExplained(Judged episode, ReportedIncident incident)
    {
        var met = episode.In(incident.Endpoint!, incident.Since - episode.Bound, incident.Since + episode.Bound);
        return Evidence.Explains(met, episode.Timeout).Count > 0 || Evidence.MayCostSlots(met, episode.Interval);
    }
}
