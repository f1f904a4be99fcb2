using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Health;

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

    /// <summary>Returns the CSS class for the severity of the state's alert in a cluster with a leader.</summary>
    public static string GetCssClass(EndpointState state) => GetCssClass(CauseCatalog.GetSeverity(state, hasLeader: true));
}
