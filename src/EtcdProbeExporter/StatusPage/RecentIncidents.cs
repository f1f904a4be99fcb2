using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Text;

namespace EtcdProbeExporter.StatusPage;

/// <summary>Selects the incidents of the last 24 hours, so that the overview and a cluster's page count them alike.</summary>
internal static class RecentIncidents
{
    public static readonly TimeSpan Window = TimeSpan.FromHours(24);

    public static int Count(ClusterReport cluster) =>
        cluster.Incidents.Count(incident => (incident.Ended ?? cluster.TakenAt) >= cluster.TakenAt - Window);

    public static string FormatHeading(ClusterReport cluster) => Count(cluster) switch
    {
        0 when cluster.RecordedSince is { } since && since > cluster.TakenAt - Window =>
            $"No incidents since {TimeFormat.FormatRecent(since, cluster.TakenAt)}, when monitoring started",
        0 => "No incidents in the last 24 hours",
        1 => "1 incident in the last 24 hours",
        _ => $"{FormatCount(cluster)} incidents in the last 24 hours",
    };

    /// <summary>Formats the count, which is a lower bound if older incidents of the window may have been discarded.</summary>
    public static string FormatCount(ClusterReport cluster)
    {
        var count = Count(cluster);
        var isHistoryFull = cluster.Incidents.Count(incident => incident.Ended is not null) >= Incident.MaxRetained;
        return isHistoryFull && count == cluster.Incidents.Count ? $"{count} or more" : $"{count}";
    }
}
