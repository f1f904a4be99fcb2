using System.Text.Json;

namespace EtcdProbeExporter.Campaign.Truth;

/// <summary>An incident by its first cause; the endpoint is null where that concerns the cluster as a whole.</summary>
/// <param name="Endpoint">host:port.</param>
/// <param name="State">Of that endpoint.</param>
/// <param name="Since">When the cause began, as the exporter has it.</param>
/// <param name="Sentence">For people.</param>
internal sealed record ReportedIncident(string? Endpoint, string? State, TimeSpan Since, string Sentence)
{
    /// <summary>The answer of /api/v1/incidents.</summary>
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

/// <summary>Whether the cause that an incident names is an endpoint that something was done to. Pure.</summary>
internal static class IncidentJudge
{
    /// <summary>The fault that explains it: in force when it began, or begun since, before the incident could be dated.</summary>
    public static bool NamesTheInjured(Judged episode, ReportedIncident incident) =>
        incident.Endpoint is { } endpoint && Near(episode, incident).Contains(endpoint);

    /// <summary>
    /// Incidents that name a bystander: another member had been made ill then, for long enough to be seen; or the independent client met
    /// nothing at the one that is named. Who was away for a moment leaves troubles with others, and may not be seen itself.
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
