using EtcdProbeExporter.Cli;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Parsing;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Hosting;

/// <summary>
/// The hosted service that starts and stops probing and reloads the configuration, on request or when the file changes. Reloads run one at
/// a time. An invalid configuration is reported, and the previous one stays in effect.
/// </summary>
internal sealed class ExporterService(
    LoadedConfiguration loaded, ClusterRegistry registry, ReloadReporter reloadReporter, InternalErrorReporter errors, TimeProvider time)
    : IHostedService, IExporterStatus, IDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private readonly SemaphoreSlim _reloadLock = new(0, 1); // Serializes reloads. It is closed before startup and after shutdown.

    private volatile ConfigurationResult? _lastAttempt; // The latest reload attempt, or null if there has been none.
    private volatile IReadOnlyDictionary<string, IReadOnlyList<ConfigurationError>> _credentialErrors = loaded.CredentialErrors;
    private Task _pollingTask = Task.CompletedTask;

    public string Version => BuildInformation.Current.Version;

    public string Configuration => EffectiveConfiguration.Format(loaded.Configuration with { Clusters = registry.Configurations });

    public ShardConfiguration Shard => loaded.Configuration.Shard;

    public bool IsReady => registry.Clusters.All(cluster => cluster.IsReady);

    public string? LivenessError => registry.Clusters
        .Select(cluster => cluster.Liveness.Error is { } error ? $"cluster {cluster.Context.Name}: {error}" : null)
        .FirstOrDefault(error => error is not null);

    public IReadOnlyList<ClusterReport> GetClusterReports() => [.. registry.Clusters.Select(cluster => cluster.Latest)];

    public ClusterProber? FindProber(string cluster) => registry.Clusters.FirstOrDefault(c => c.Context.Name == cluster)?.ActiveProber;

    public ClusterContext? FindClusterContext(string cluster) => registry.Clusters.FirstOrDefault(c => c.Context.Name == cluster)?.Context;

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        await registry.ApplyPreparedAsync();
        _reloadLock.Release();
        var poller = new FilePoller(loaded.Configuration.AutoReloadInterval, time);
        _pollingTask = poller.RunAsync(DetectConfigChangeAsync, ReloadAsync, _stopping.Token);
    }

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        await _stopping.CancelAsync();
        await _pollingTask.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // The loop ends only by cancellation.
        await _reloadLock.WaitAsync(CancellationToken.None);
        await registry.StopAsync();
    }

    /// <summary>Reloads the configuration. Returns the errors, or an empty list if the new configuration is in effect.</summary>
    public async Task<IReadOnlyList<string>> ReloadAsync()
    {
        await _reloadLock.WaitAsync();
        try
        {
            var configErrors = await LoadAndApplyAsync();
            reloadReporter.Report(configErrors, registry.Clusters.Count);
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
            var (configErrors, currentClusters) = GetContent(await LoadAsync());
            var (lastErrors, lastClusters) = _lastAttempt is { } lastAttempt ? GetContent(lastAttempt) : ([], registry.Configurations);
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

    /// <summary>Loads the configuration. It is invalid if it adds a credential error.</summary>
    private async Task<ConfigurationResult> LoadAsync()
    {
        var result = await loaded.Reload();
        if (!result.IsValid)
        {
            return result;
        }

        List<ConfigurationError> added = [.. result.Configuration.Clusters.SelectMany(cluster => FindAddedErrors(cluster, result))];
        return added.Count == 0 ? result : result with { Configuration = null, Errors = added };
    }

    /// <summary>Returns the cluster's credential errors, except those about files that have been unusable since the start.</summary>
    private IEnumerable<ConfigurationError> FindAddedErrors(ClusterConfiguration cluster, ConfigurationResult result)
    {
        var credentialErrors = result.CredentialErrors.GetValueOrDefault(cluster.Name, []);
        if (credentialErrors.Count == 0 || registry.FindRunning(cluster) is not { Credentials.LoadError: not null } running)
        {
            return credentialErrors;
        }

        var knownFiles = _credentialErrors.GetValueOrDefault(running.Name, []).Select(error => error.Value);
        return credentialErrors.Where(error => !knownFiles.Contains(error.Value));
    }

    private async Task<IReadOnlyList<string>> LoadAndApplyAsync()
    {
        try
        {
            var result = _lastAttempt = await LoadAsync();
            if (!result.IsValid)
            {
                return [.. result.Errors.Select(e => e.ToString())];
            }

            if (registry.Prepare(result.Configuration.Clusters) is { } error)
            {
                return [error];
            }

            await registry.ApplyPreparedAsync();
            _credentialErrors = result.CredentialErrors;
            return [];
        }
        catch (Exception e)
        {
            errors.Report(ExporterComponent.Reload, "config reload", e);
            return [$"internal error ({e.GetType().Name}); see the exporter's log output"];
        }
    }
}
