using System.Text.Json;

namespace EtcdProbeExporter.FaultInjection.GroundTruth;

/// <summary>An incident that the exporter reported, reduced to its root cause and its figures.</summary>
/// <param name="Endpoint">The host:port of the cause, or null if the cause is cluster-wide.</param>
/// <param name="State">The state of that endpoint.</param>
/// <param name="Since">The time at which the cause began, according to the exporter.</param>
/// <param name="Summary">The human-readable summary.</param>
internal sealed record ReportedIncident(string? Endpoint, string? State, TimeSpan Since, string Summary)
{
    /// <summary>The name of the cause, or null if it is not known.</summary>
    public string? Cause { get; init; }

    public TimeSpan Began { get; init; }

    /// <summary>The end time, or null if the incident is open.</summary>
    public TimeSpan? Ended { get; init; }

    public TimeSpan Duration { get; init; }

    /// <summary>The time without writes, or null if the exporter does not know it.</summary>
    public TimeSpan? NotWritable { get; init; }

    public int WriteOutages { get; init; }

    /// <summary>Parses a response from /api/v1/incidents.</summary>
    public static IReadOnlyList<ReportedIncident> ParseAll(string document, TrialClock clock)
    {
        using var json = JsonDocument.Parse(document);
        return [.. json.RootElement.GetProperty("incidents").EnumerateArray().Select(incident =>
        {
            var cause = incident.GetProperty("cause");
            var cost = incident.GetProperty("cost");
            var ended = incident.GetProperty("ended");
            var notWritable = cost.GetProperty("not_writable_seconds");
            return new ReportedIncident(
                cause.GetProperty("endpoint").GetString(),
                cause.GetProperty("state").GetString(),
                cause.GetProperty("since").GetDateTimeOffset() - clock.StartedAt,
                incident.GetProperty("sentence").GetString()!)
            {
                Cause = cause.GetProperty("cause").GetString(),
                Began = incident.GetProperty("began").GetDateTimeOffset() - clock.StartedAt,
                Ended = ended.ValueKind == JsonValueKind.Null ? null : ended.GetDateTimeOffset() - clock.StartedAt,
                Duration = TimeSpan.FromSeconds(incident.GetProperty("duration_seconds").GetDouble()),
                NotWritable = notWritable.ValueKind == JsonValueKind.Null ? null : TimeSpan.FromSeconds(notWritable.GetDouble()),
                WriteOutages = cost.TryGetProperty("write_outages", out var outages) ? outages.GetInt32() : 0,
            };
        })];
    }
}

/// <summary>Checks that each incident blames an endpoint that had an injected fault.</summary>
internal static class IncidentChecker
{
    /// <summary>Returns whether the blamed endpoint had a fault within one detection deadline of the start of the incident.</summary>
    public static bool BlamesFaultyEndpoint(TrialData trial, ReportedIncident incident) =>
        incident.Endpoint is { } endpoint && GetFaultyEndpoints(trial, incident).Contains(endpoint);

    /// <summary>
    /// Returns a message for each incident that blames the wrong endpoint. An endpoint without a fault may be blamed only if the
    /// independent client saw problems there and no other fault lasted long enough to be detected. A brief fault can go undetected and
    /// still disturb other members.
    /// </summary>
    public static IEnumerable<string> Check(TrialData trial, IReadOnlyList<ReportedIncident> incidents) =>
        from incident in incidents
        where incident.Endpoint is not null && !BlamesFaultyEndpoint(trial, incident) && incident.Since >= trial.WarmedUpAt
        where !IsSlowedByPeerDelay(trial, incident)
        let faulty = GetFaultyEndpoints(trial, incident).Distinct().ToList()
        where OverlapsDetectableFault(trial, incident) || !IsJustifiedByClient(trial, incident)
        select FormattableString.Invariant(
            $"incident at {incident.Since.TotalSeconds:0.0} s: blames {incident.Endpoint}, which had no injected fault")
            + (faulty.Count > 0 ? $" (faults were on {string.Join(", ", faulty)})" : "") + $": {incident.Summary}";

    private static IEnumerable<string> GetFaultyEndpoints(TrialData trial, ReportedIncident incident)
    {
        var (from, to) = (incident.Since - trial.Deadline, incident.Since + trial.Deadline);
        return trial.FaultLog.Effects.Where(i => i.Overlaps(from, to)).Select(i => i.Endpoint)
            .Concat(trial.FaultLog.TargetedEndpoints.Where(t => t.At >= from && t.At <= to).Select(t => t.Endpoint))
            .Concat(trial.FaultLog.CorruptedEndpoints.Where(c => c.At <= to).Select(c => c.Endpoint));
    }

    /// <summary>
    /// A delay on the leader's links slows writes through the followers more than those through the leader. An incident that only says so,
    /// and determines no cause, blames no member.
    /// </summary>
    private static bool IsSlowedByPeerDelay(TrialData trial, ReportedIncident incident) => incident.Cause == "slow"
        && trial.FaultLog.Effects.Any(i => i.FaultName == "high peer RTT" && i.Overlaps(incident.Since, incident.Since + trial.Deadline));

    private static bool OverlapsDetectableFault(TrialData trial, ReportedIncident incident) => trial.FaultLog.Effects.Any(i =>
        i.IsRequired && i.RepairStartedAt - i.ConfirmedAt > trial.Deadline
            && i.Overlaps(incident.Since - trial.Deadline, incident.Since + trial.Deadline));

    private static bool IsJustifiedByClient(TrialData trial, ReportedIncident incident)
    {
        var samples = trial.GetSamples(incident.Endpoint!, incident.Since - trial.Deadline, incident.Since + trial.Deadline);
        return ClientEvidence.GetJustifiedStates(samples, trial.Timeout).Count > 0 || ClientEvidence.MaySkipTicks(samples, trial.Interval);
    }
}
