using EtcdProbeExporter.Cli;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.Hosting;

/// <summary>Exports the probe load, which changes with reloads and with discovery, and warns when it becomes too high.</summary>
internal sealed partial class ProbeLoadMonitor(
    ClusterRegistry registry, MetricsCollector metrics, CliEnvironment environment, TimeProvider time, InternalErrorReporter errors,
    ILoggerFactory loggerFactory) : BackgroundService
{
    private static readonly TimeSpan UpdateInterval = TimeSpan.FromSeconds(5);

    private readonly ILogger _logger = loggerFactory.CreateLogger(LogCategories.Configuration);
    private string? _lastWarning;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var boundary = new ErrorBoundary(errors, ExporterComponent.Evaluation, "probe load");
        using var timer = new PeriodicTimer(UpdateInterval, time);
        do
        {
            boundary.Run(Update);
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    private void Update()
    {
        List<ClusterLoad> clusters =
            [.. registry.Clusters.Select(cluster => new ClusterLoad(cluster.Context.Configuration, cluster.ActiveProber.Endpoints.Count))];
        metrics.RecordLoadRatio(ProbeLoadEstimator.GetLoadRatio(clusters, environment.ProcessorCount));

        var warning = ProbeLoadEstimator.GetOverloadWarning(clusters, environment.ProcessorCount);
        if (warning is not null && warning != _lastWarning)
        {
            Log.Overloaded(_logger, warning);
        }

        _lastWarning = warning;
    }

    private static partial class Log
    {
        [LoggerMessage(207, LogLevel.Warning, "probe load exceeds exporter capacity")]
        public static partial void Overloaded(ILogger logger, string error);
    }
}
