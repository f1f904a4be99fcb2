using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Health;
using static EtcdProbeExporter.Diagnostics.Model.DisplayFormat;

namespace EtcdProbeExporter.Diagnostics.Checks.Evidence;

/// <summary>Creates findings from the members' figures for about the last minute.</summary>
internal static class WindowFindings
{
    public static Finding CreateFinding(
        Cause cause, MemberWindow? suspect, IEnumerable<MemberWindow> degraded, string summary, string evidence = "") =>
        Finding.Create(cause, suspect?.Label, summary, evidence) with { DegradedEndpoints = [.. degraded.Select(m => m.Label)] };

    public static string Format(TimeSpan? latency) => latency is { } known ? DisplayFormat.FormatLatency(known) : "unknown";

    public static Finding CreateLatencyNote(
        Alert alert, string symptom, string values, LatencyThreshold threshold, List<EndpointHealth> members) => Finding.CreatePendingNote(
        alert,
        null,
        $"{symptom}: {values} (p99 over {FormatDuration(members.Max(m => m.Probes.Metrics!.Window))}; "
            + $"warning from {FormatLatency(threshold.Warning)})");
}
