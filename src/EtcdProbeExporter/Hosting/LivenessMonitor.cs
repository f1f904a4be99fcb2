using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Common.Scheduling;

namespace EtcdProbeExporter.Hosting;

/// <summary>
/// Detects that the exporter has stopped probing or evaluating a cluster, which fails <c>/-/healthy</c> and ends the keep-alive messages to
/// systemd. The checks run on a dedicated thread, and use none of the timers, thread pool threads or locks that the probes need.
/// </summary>
/// <remarks>
/// Time is measured by counting checks. A paused process runs no checks, so a pause of any length counts as one interval.
/// </remarks>
/// <param name="getClusters">Returns the monitored clusters.</param>
/// <param name="onAlive">Called after each check that passes.</param>
internal sealed partial class LivenessMonitor(
    Func<IReadOnlyList<ClusterReporter>> getClusters, Action onAlive, PauseDetector pauses, InternalErrorReporter errors, ILogger logger)
    : BackgroundService
{
    public static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(2);

    private bool _hadProgress;
    private bool _wasAlive = true;

    /// <summary>Runs one check. Calls must not overlap.</summary>
    internal void Check()
    {
        // In an overloaded exporter, a cluster can wait long for its turn, and a restart would only add load. A long queue without progress
        // in any cluster is a deadlock instead.
        var elapsed = _hadProgress && pauses.IsBacklogged ? TimeSpan.Zero : CheckInterval;
        var clusters = getClusters();

        // An exception is likely to return after a restart, and a restart loop would interrupt the monitoring of the other clusters.
        var toleratesExceptions = clusters.Any(cluster => cluster.Liveness.IsEvaluating);
        _hadProgress = false;
        foreach (var cluster in clusters)
        {
            _hadProgress |= cluster.UpdateLiveness(elapsed, toleratesExceptions);
        }

        var stalled = clusters.FirstOrDefault(cluster => cluster.Liveness.Error is not null);
        if (stalled is not null && _wasAlive)
        {
            Log.Stalled(logger, stalled.Context.Name, stalled.Liveness.Error!);
        }
        else if (stalled is null && !_wasAlive)
        {
            Log.Recovered(logger);
        }

        _wasAlive = stalled is null;
        if (_wasAlive)
        {
            onAlive();
        }
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => BlockingCall.Start(() =>
    {
        var boundary = new ErrorBoundary(errors, ExporterComponent.Evaluation, "liveness check");
        do
        {
            boundary.Run(Check);
        }
        while (!stoppingToken.WaitHandle.WaitOne(CheckInterval));
    });

    private static partial class Log
    {
        [LoggerMessage(212, LogLevel.Error, "exporter stalled; failing the liveness check")]
        public static partial void Stalled(ILogger logger, string cluster, string error);

        [LoggerMessage(213, LogLevel.Information, "exporter recovered; passing the liveness check")]
        public static partial void Recovered(ILogger logger);
    }
}
