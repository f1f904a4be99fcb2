using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Monitoring;

namespace EtcdProbeExporter.Hosting;

/// <summary>
/// Probes one cluster and exports the results. Each probe event updates the counters and histograms, and each evaluated state updates
/// the gauges.
/// </summary>
internal sealed class ClusterProbingService(ClusterConfiguration cluster, ClusterContextFactory contexts, MetricsCollector metrics)
    : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var (context, error) = contexts.Create(cluster, cluster.Probe);
        using var instruments = new ClusterInstruments(metrics, cluster);
        using var monitor = new ClusterMonitor(context ?? throw new InvalidOperationException(error), instruments);
        instruments.Prober = monitor.Prober;
        await monitor.RunAsync(stoppingToken);
    }
}
