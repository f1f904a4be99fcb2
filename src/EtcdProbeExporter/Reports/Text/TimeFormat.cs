using EtcdProbeExporter.Incidents.Tracking;

namespace EtcdProbeExporter.Reports.Text;

/// <summary>Formats times for the status page and incident reports. All times are in UTC.</summary>
internal static class TimeFormat
{
    /// <summary>Formats the time of day, and includes the date if the time is at least 12 hours ago.</summary>
    public static string FormatRecent(DateTimeOffset at, DateTimeOffset now) =>
        now - at < TimeSpan.FromHours(12) ? FormatTimeOfDay(at) : at.UtcDateTime.ToString("yyyy-MM-dd HH:mm");

    /// <summary>Returns a formatter for an incident's times. It includes the date if the incident crosses midnight.</summary>
    public static Func<DateTimeOffset, string> CreateIncidentFormatter(Incident incident, DateTimeOffset now) =>
        incident.Began.UtcDateTime.Date == (incident.Ended ?? now).UtcDateTime.Date ? FormatTimeOfDay
            : at => at.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss");

    public static string FormatTimeOfDay(DateTimeOffset at) => at.UtcDateTime.ToString("HH:mm:ss");
}
