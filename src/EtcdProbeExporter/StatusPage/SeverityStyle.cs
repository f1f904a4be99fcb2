using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.StatusPage;

/// <summary>Maps severities to the CSS classes of the status page.</summary>
internal static class SeverityStyle
{
    /// <summary>Returns the CSS class for a severity, or empty if there is none.</summary>
    public static string GetCssClass(Severity? level) => level switch
    {
        null => "",
        Severity.Info => "ok",
        { } other => other.Label(),
    };
}
