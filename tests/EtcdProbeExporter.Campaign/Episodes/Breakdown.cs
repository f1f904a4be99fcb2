using System.ComponentModel;
using System.Net.Sockets;
using EtcdProbeExporter.Campaign.Client;
using EtcdProbeExporter.Campaign.Exporters;

namespace EtcdProbeExporter.Campaign.Episodes;

/// <summary>
/// What an episode is worth that broke off. It says nothing where etcd or a tool failed, such as a cluster that did not start, and the
/// exporter had no part in it; everything else counts as misjudged, a defect of the campaign too: nobody would look for it otherwise. Pure.
/// </summary>
/// <param name="Void">Why it says nothing; null: it counts.</param>
/// <param name="Misjudged">What went wrong with the exporter, or with the campaign.</param>
internal sealed record Breakdown(string? Void, IReadOnlyList<string> Misjudged)
{
    /// <param name="cause">What it broke off with.</param>
    /// <param name="problems">Of the exporter until then, and its end if it ended by itself.</param>
    public static Breakdown Of(Exception cause, IReadOnlyList<string> problems)
    {
        var what = cause.Message.Split('\n')[0];
        return cause is ExporterFailureException ? new Breakdown(null, [.. problems.Append(what).Select(p => "exporter: " + p)])
            : problems.Count > 0 ? new Breakdown(null, [.. problems.Select(p => "exporter: " + p), $"trial aborted: {what}"])
            : IsOfEtcdOrTools(cause) ? new Breakdown(what, [])
            : new Breakdown(null, [$"test harness: {cause.GetType().Name}: {what}"]);
    }

    /// <summary>What the harness, its tools and requests to etcd throw.</summary>
    public static bool IsOfEtcdOrTools(Exception cause) => cause is InvalidOperationException and not ObjectDisposedException
        or TimeoutException or HttpRequestException or IOException or OperationCanceledException or EtcdRefusalException
        or SocketException or Win32Exception;
}
