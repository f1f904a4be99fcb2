using EtcdProbeExporter.Incidents.Tracking;

namespace EtcdProbeExporter.Reports;

/// <summary>The period that a report covers.</summary>
/// <param name="Since">The start, or null to begin with what is retained.</param>
/// <param name="Until">The end, which is excluded, or null to end with the latest data.</param>
internal sealed record ReportPeriod(DateTimeOffset? Since, DateTimeOffset? Until)
{
    public bool Overlaps(Incident incident) =>
        (Since is null || incident.Ended is null || incident.Ended >= Since) && (Until is null || incident.Began < Until);

    /// <summary>Returns the end of the period, which is never in the future.</summary>
    /// <param name="observedAt">The time of the latest data, which is long ago in the journal of a stopped exporter.</param>
    public DateTimeOffset GetEnd(DateTimeOffset observedAt, DateTimeOffset now)
    {
        if (Since is null && Until is null)
        {
            return observedAt;
        }

        return Until < now ? Until.Value : now;
    }
}
