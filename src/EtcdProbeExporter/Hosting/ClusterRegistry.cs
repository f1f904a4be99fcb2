using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.Hosting;

/// <summary>
/// Owns the monitored clusters. A new configuration restarts only the clusters that changed, so the others keep their connections, counters
/// and history. The properties can be read from any thread, but calls to the methods must not overlap.
/// </summary>
internal sealed class ClusterRegistry(
    ClusterContextFactory contexts, MetricsCollector metrics, IncidentStore incidentStore, ExporterFindings exporterFindings)
{
    private volatile List<ClusterReporter> _clusters = []; // Copy-on-write.
    private IReadOnlyList<ClusterContext> _prepared = [];

    /// <summary>The monitored clusters, in configuration order.</summary>
    public IReadOnlyList<ClusterReporter> Clusters => _clusters;

    public IReadOnlyList<ClusterConfiguration> Configurations => [.. _clusters.Select(cluster => cluster.Context.Configuration)];

    /// <summary>
    /// Returns the running cluster that this configuration would continue or replace. A renamed cluster is recognized by its addresses,
    /// unless the name is that of another cluster.
    /// </summary>
    public ClusterContext? FindRunning(ClusterConfiguration cluster)
    {
        var clusters = _clusters;
        var running = clusters.Find(c => c.Context.Name == cluster.Name)
            ?? clusters.Find(c => cluster.SharesAddressWith(c.Context.Configuration.Endpoints));
        return running?.Context;
    }

    /// <summary>
    /// Prepares these clusters for the next <see cref="ApplyPreparedAsync"/>. Returns an error if a cluster that is being probed would
    /// lose its credentials, in which case nothing is changed.
    /// </summary>
    public string? Prepare(IReadOnlyList<ClusterConfiguration> clusters)
    {
        var previous = _clusters;
        var prepared = new List<ClusterContext>();
        foreach (var cluster in clusters)
        {
            var probe = ProbeLoadEstimator.LimitProbeRate(cluster.Probe, clusters);
            if (previous.Find(c => c.Context.Configuration == cluster && c.Context.Probe.Interval == probe.Interval) is { } existing)
            {
                prepared.Add(existing.Context);
                continue;
            }

            var context = contexts.Create(cluster, probe);
            if (context.Credentials.LoadError is { } error && FindRunning(cluster) is { Credentials.LoadError: null })
            {
                return $"cluster {cluster.Name}: {error}";
            }

            prepared.Add(context);
        }

        _prepared = prepared;
        return null;
    }

    /// <summary>Starts and stops clusters so that exactly the prepared ones are monitored.</summary>
    public async Task ApplyPreparedAsync()
    {
        var previous = _clusters;
        var updated = CreateClusters(previous);
        foreach (var cluster in updated)
        {
            if (previous.Contains(cluster))
            {
                cluster.Context.Credentials.Refresh(); // A reload picks up renewed credential files immediately.
            }
            else
            {
                await cluster.StartAsync();
            }
        }

        // A changed cluster is stopped by its successor, once the successor has probe results.
        _clusters = updated;
        await Task.WhenAll(previous.Where(old => !updated.Exists(c => c.Context.Name == old.Context.Name)).Select(old => old.StopAsync()));
        incidentStore.RetainClusters([.. updated.Select(c => c.Context.Name)]);
        metrics.RecordClusterCount(updated.Count);
    }

    public Task StopAsync() => Task.WhenAll(_clusters.Select(cluster => cluster.StopAsync()));

    /// <summary>Returns an instance for each prepared cluster. If one cannot be created, the running clusters are not affected.</summary>
    private List<ClusterReporter> CreateClusters(List<ClusterReporter> running)
    {
        var clusters = new List<ClusterReporter>();
        try
        {
            foreach (var context in _prepared)
            {
                var existing = running.Find(c => c.Context.Name == context.Name);
                var isUnchanged = ReferenceEquals(existing?.Context, context);
                clusters.Add(isUnchanged ? existing! : new ClusterReporter(context, metrics, incidentStore, exporterFindings, existing));
            }

            return clusters;
        }
        catch
        {
            foreach (var created in clusters.Except(running))
            {
                created.Dispose();
            }

            throw;
        }
    }
}
