using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Incidents.Timeline;

namespace EtcdProbeExporter.Incidents.Tracking;

/// <summary>Formats the durations of an incident, so that the headline, the report and the status page agree.</summary>
internal static class IncidentDuration
{
    /// <summary>
    /// Whether the exporter saw the incident begin. If an endpoint failed from its first probe, durations are lower bounds.
    /// </summary>
    public static bool IsStartKnown(Incident incident) =>
        incident.Timeline.FirstOrDefault(e => e.Kind == EventKind.State) is not { } first
            || EnumLabels.Find<EndpointState>(first.Before) != EndpointState.Unknown;

    /// <summary>Formats the duration of the whole incident.</summary>
    public static string Format(Incident incident) => FormatOutage(incident, incident.DurationSeconds);

    /// <summary>Formats the duration of a write outage within the incident.</summary>
    public static string FormatOutage(Incident incident, double seconds) =>
        (IsStartKnown(incident) || seconds < 1 ? "" : "at least ") + FormatSeconds(seconds);

    /// <summary>Formats a measured duration. A fault that only one evaluation saw measures zero, although it did take time.</summary>
    public static string FormatSeconds(double seconds) =>
        seconds > 0 ? DisplayFormat.FormatDuration(TimeSpan.FromSeconds(seconds)) : "less than a second";
}
