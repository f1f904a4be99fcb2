using EtcdProbeExporter.Cli;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Logging;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Hosting;

/// <summary>
/// The hosted service that owns the monitored clusters and reloads the configuration, on request or when the file changes. Reloads run one
/// at a time. An invalid configuration is reported, and the previous one stays in effect. A valid configuration restarts only the clusters
/// that changed, so the others keep their connections, counters and history.
/// </summary>
internal sealed partial class ProbingService(
    LoadedConfiguration loaded, MetricsCollector metrics, HistoryStore history, InternalErrorReporter errors, ILoggerFactory loggerFactory)
    : IHostedService, IExporterStatus, IDisposable
{
    // This ID is part of every written value, so that an operator can tell which exporter writes a probe key. RandomNumberGenerator is
    // avoided because it loads OpenSSL, which takes 4 MB and is otherwise not needed without TLS.
    private readonly uint _exporterId = BitConverter.ToUInt32(Guid.NewGuid().ToByteArray());
    private readonly ILogger _logger = loggerFactory.CreateLogger(LogCategories.Configuration);
    private readonly WarmUpLimiter _warmUpLimiter = new();
    private volatile List<MonitoredCluster> _clusters = []; // Copy-on-write.
    private IReadOnlyList<ClusterContext> _prepared = [];

    private readonly CancellationTokenSource _stopping = new();
    private readonly SemaphoreSlim _reloadLock = new(0, 1); // Serializes reloads. It is closed before startup and after shutdown.

    private volatile ConfigurationResult? _lastAttempt; // The latest reload attempt, or null if there has been none.
    private Task _pollingTask = Task.CompletedTask;

    public required CliEnvironment Environment { private get; init; }

    public string Version => BuildInformation.Current.Version;

    public string Configuration => EffectiveConfiguration.Format(loaded.Configuration with { Clusters = Configurations });

    public bool IsReady => _clusters.All(w => w.Monitor.IsFirstRoundComplete);

    /// <inheritdoc cref="ProbeLoadEstimator.GetLoadRatio"/>
    public double LoadRatio => ProbeLoadEstimator.GetLoadRatio(Configurations, Environment.ProcessorCount);

    /// <summary>The configurations of the currently monitored clusters.</summary>
    private IReadOnlyList<ClusterConfiguration> Configurations => [.. _clusters.Select(w => w.Context.Configuration)];

    public IReadOnlyList<ClusterReport> GetClusterReports() => [.. _clusters.Select(cluster => cluster.Latest)];

    public ClusterContext? FindClusterContext(string cluster) => _clusters.Find(w => w.Context.Name == cluster)?.Context;

    /// <summary>
    /// Prepares these clusters for the next <see cref="ApplyPreparedAsync"/>. Returns an error if a credential file is invalid, in which
    /// case nothing is changed.
    /// </summary>
    public string? Prepare(IReadOnlyList<ClusterConfiguration> clusters)
    {
        var previous = _clusters;
        var prepared = new List<ClusterContext>();
        foreach (var cluster in clusters)
        {
            var probe = ProbeLoadEstimator.LimitProbeRate(cluster.Probe, clusters);
            if (previous.Find(w => w.Context.Configuration == cluster && w.Context.Probe.Interval == probe.Interval) is { } existing)
            {
                prepared.Add(existing.Context);
                continue;
            }

            var (credentials, error) = ClusterCredentials.Load(cluster, loggerFactory.CreateLogger(LogCategories.Etcd));
            if (credentials is null)
            {
                return $"cluster {cluster.Name}: {error}";
            }

            prepared.Add(new ClusterContext
            {
                Configuration = cluster,
                Probe = probe,
                Credentials = credentials,
                ExporterId = _exporterId,
                Time = Environment.Time,
                WarmUpLimiter = _warmUpLimiter,
                LoggerFactory = loggerFactory,
                Errors = errors,
            });
        }

        _prepared = prepared;
        return null;
    }

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        await ApplyPreparedAsync();
        _reloadLock.Release();
        var poller = new FilePoller(loaded.Configuration.AutoReloadInterval, Environment.Time);
        _pollingTask = poller.RunAsync(DetectConfigChangeAsync, ReloadAsync, _stopping.Token);
    }

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        await _stopping.CancelAsync();
        await _pollingTask.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // The loop ends only by cancellation.
        await _reloadLock.WaitAsync(CancellationToken.None);
        await Task.WhenAll(_clusters.Select(cluster => cluster.StopAsync()));
    }

    /// <summary>Reloads the configuration. Returns the errors, or an empty list if the new configuration is in effect.</summary>
    public async Task<IReadOnlyList<string>> ReloadAsync()
    {
        await _reloadLock.WaitAsync();
        try
        {
            var configErrors = await LoadAndApplyAsync();
            metrics.RecordConfigLoad(succeeded: configErrors.Count == 0);
            history.ConfigurationErrors = configErrors;
            foreach (var error in configErrors)
            {
                Log.ReloadFailed(_logger, error);
                history.AddEvent(EventKind.Configuration, $"config reload failed; keeping the previous config: {error}");
            }

            if (configErrors.Count == 0)
            {
                Log.Reloaded(_logger, Configurations.Count);
                history.AddEvent(EventKind.Configuration, "config reloaded");
            }

            return configErrors;
        }
        finally
        {
            _reloadLock.Release();
        }
    }

    public void Dispose()
    {
        _reloadLock.Dispose();
        _stopping.Dispose();
    }

    /// <summary>
    /// Returns a fingerprint of the configuration on disk if it differs from the last one attempted, valid or not. Otherwise returns null.
    /// </summary>
    private async Task<string?> DetectConfigChangeAsync()
    {
        try
        {
            var (configErrors, currentClusters) = GetContent(await loaded.Reload());
            var (lastErrors, lastClusters) = _lastAttempt is { } lastAttempt ? GetContent(lastAttempt) : ([], Configurations);
            return configErrors.SequenceEqual(lastErrors) && currentClusters.SequenceEqual(lastClusters)
                ? null
                : string.Join('\n', [.. configErrors, .. currentClusters.Select(c => c.ToString())]);
        }
        catch (Exception e)
        {
            errors.Report(ExporterComponent.Reload, "config change detection", e);
            return null;
        }
    }

    private static (IReadOnlyList<string> Errors, IReadOnlyList<ClusterConfiguration> Clusters) GetContent(ConfigurationResult result) =>
        ([.. result.Errors.Select(e => e.ToString())], result.Configuration?.Clusters ?? []);

    private async Task<IReadOnlyList<string>> LoadAndApplyAsync()
    {
        try
        {
            var result = _lastAttempt = await loaded.Reload();
            if (!result.IsValid)
            {
                return [.. result.Errors.Select(e => e.ToString())];
            }

            if (Prepare(result.Configuration.Clusters) is { } error)
            {
                return [error];
            }

            await ApplyPreparedAsync();
            return [];
        }
        catch (Exception e)
        {
            errors.Report(ExporterComponent.Reload, "config reload", e);
            return [$"internal error ({e.GetType().Name}); see the exporter's log output"];
        }
    }

    /// <summary>Starts and stops clusters so that exactly the prepared ones are monitored.</summary>
    private async Task ApplyPreparedAsync()
    {
        var previous = _clusters;

        // Stop the old clusters first. A changed cluster reuses the same series, and a series can have only one owner.
        foreach (var removed in previous.Where(w => !_prepared.Contains(w.Context)))
        {
            await removed.StopAsync();
        }

        var updated = new List<MonitoredCluster>();
        foreach (var context in _prepared)
        {
            var existing = previous.Find(w => w.Context == context);
            existing?.Context.Credentials.Refresh(); // A reload picks up renewed credential files immediately.
            updated.Add(existing ?? StartCluster(context));
        }

        _clusters = updated;
        history.RetainClusters([.. updated.Select(w => w.Context.Name)]);
        if (ProbeLoadEstimator.GetOverloadWarning(Configurations, Environment.ProcessorCount) is { } warning)
        {
            Log.Overloaded(_logger, warning);
        }
    }

    private MonitoredCluster StartCluster(ClusterContext context)
    {
        var cluster = new MonitoredCluster(context, metrics, history);
        cluster.Start();
        return cluster;
    }

    private static partial class Log
    {
        [LoggerMessage(205, LogLevel.Information, "config reloaded; journal, disk, web and log settings require a restart")]
        public static partial void Reloaded(ILogger logger, int clusters);

        [LoggerMessage(206, LogLevel.Error, "config reload failed; keeping the previous config")]
        public static partial void ReloadFailed(ILogger logger, string error);

        [LoggerMessage(207, LogLevel.Warning, "probe load exceeds exporter capacity")]
        public static partial void Overloaded(ILogger logger, string objection);
    }
}
