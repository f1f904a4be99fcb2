using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Probing;

/// <summary>
/// Lets a request whose result is no longer needed run until its deadline, because etcd can count a canceled one as failed.
/// </summary>
internal static class UnawaitedCall
{
    /// <summary>Reports the call's unexpected exception, which would otherwise go unobserved. The returned task never fails.</summary>
    public static async Task ReportFaultAsync(this Task call, ErrorBoundary errorBoundary)
    {
        await call.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (call.Exception?.InnerException is { } exception)
        {
            errorBoundary.Report(exception);
        }
    }
}
