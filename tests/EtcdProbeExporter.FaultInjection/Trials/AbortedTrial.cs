using System.ComponentModel;
using System.Net.Sockets;
using EtcdProbeExporter.FaultInjection.Client;
using EtcdProbeExporter.FaultInjection.Exporters;

namespace EtcdProbeExporter.FaultInjection.Trials;

/// <summary>
/// Classifies a trial that ended with an exception. The trial is inconclusive only if etcd or a tool failed and the exporter did not, for
/// example when the cluster did not start. Everything else counts as a misclassification, including bugs in this harness, which would
/// otherwise go unnoticed.
/// </summary>
/// <param name="InconclusiveReason">The reason that the trial is inconclusive, or null if it counts.</param>
/// <param name="Misclassifications">The failures of the exporter or the harness.</param>
internal sealed record AbortedTrial(string? InconclusiveReason, IReadOnlyList<string> Misclassifications)
{
    /// <summary>Classifies the exception that aborted a trial.</summary>
    /// <param name="cause">The exception.</param>
    /// <param name="exporterFailures">The exporter's failures up to that point, including an unexpected exit.</param>
    public static AbortedTrial FromException(Exception cause, IReadOnlyList<string> exporterFailures)
    {
        var message = cause.Message.Split('\n')[0];
        return cause is ExporterFailureException
            ? new AbortedTrial(null, [.. exporterFailures.Append(message).Select(p => "exporter: " + p)])
            : exporterFailures.Count > 0
                ? new AbortedTrial(null, [.. exporterFailures.Select(p => "exporter: " + p), $"trial aborted: {message}"])
            : IsInfrastructureError(cause) ? new AbortedTrial(message, [])
            : new AbortedTrial(null, [$"test harness: {cause.GetType().Name}: {message}"]);
    }

    /// <summary>Returns whether the exception is of a type that the harness, its tools or a request to etcd can throw.</summary>
    public static bool IsInfrastructureError(Exception cause) => cause is InvalidOperationException and not ObjectDisposedException
        or TimeoutException or HttpRequestException or IOException or OperationCanceledException or EtcdGatewayException
        or SocketException or Win32Exception;
}
