using System.ComponentModel;
using System.Net.Sockets;
using EtcdProbeExporter.Campaign.Client;
using EtcdProbeExporter.Campaign.Exporters;

namespace EtcdProbeExporter.Campaign.Episodes;

/// <summary>
/// Classifies a trial that ended with an exception. The trial is inconclusive only if etcd or a tool failed and the exporter did not, for
/// example when the cluster did not start. Everything else counts as a misclassification, including bugs in this harness, which would
/// otherwise go unnoticed.
/// </summary>
/// <param name="Void">The reason that the trial is inconclusive, or null if it counts.</param>
/// <param name="Misjudged">The failures of the exporter or the harness.</param>
internal sealed record Breakdown(string? Void, IReadOnlyList<string> Misjudged)
{
    /// <summary>Classifies the exception that aborted a trial.</summary>
    /// <param name="cause">The exception.</param>
    /// <param name="problems">The exporter's failures up to that point, including an unexpected exit.</param>
    public static Breakdown Of(Exception cause, IReadOnlyList<string> problems)
    {
        var what = cause.Message.Split('\n')[0];
        return cause is ExporterFailureException ? new Breakdown(null, [.. problems.Append(what).Select(p => "exporter: " + p)])
            : problems.Count > 0 ? new Breakdown(null, [.. problems.Select(p => "exporter: " + p), $"trial aborted: {what}"])
            : IsOfEtcdOrTools(cause) ? new Breakdown(what, [])
            : new Breakdown(null, [$"test harness: {cause.GetType().Name}: {what}"]);
    }

    /// <summary>Returns whether the exception is of a type that the harness, its tools or a request to etcd can throw.</summary>
    public static bool IsOfEtcdOrTools(Exception cause) => cause is InvalidOperationException and not ObjectDisposedException
        or TimeoutException or HttpRequestException or IOException or OperationCanceledException or EtcdRefusalException
        or SocketException or Win32Exception;
}
