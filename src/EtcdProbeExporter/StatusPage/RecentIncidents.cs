using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Reports;

namespace EtcdProbeExporter.StatusPage;

/// <summary>Selects the incidents of the last 24 hours, so that the overview and a cluster's page count them alike.</summary>
internal static class RecentIncidents
{
    public static readonly TimeSpan Window = TimeSpan.FromHours(24);

    public static int Count(ClusterReport cluster) =>
        cluster.Incidents.Count(incident => (incident.Ended ?? cluster.TakenAt) >= cluster.TakenAt - Window);

    /// <summary>Formats the count, which is a lower bound if older incidents of the window may have been discarded.</summary>
    public static string FormatCount(ClusterReport cluster)
    {
        var count = Count(cluster);
        var isHistoryFull = cluster.Incidents.Count(incident => incident.Ended is not null) >= Incident.MaxRetained;
        return isHistoryFull && count == cluster.Incidents.Count ? $"{count} or more" : $"{count}";
    }
}
