using System.Collections.Concurrent;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Monitoring;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>
/// Lists a cluster's backup files once a minute. Backups are often on a network file system, where any call can hang. Each listing
/// therefore runs on its own thread with a timeout, and at most one listing per pattern is in flight.
/// </summary>
/// <param name="cluster">The cluster whose configuration has the backup patterns.</param>
/// <param name="listFiles">Lists the files that match a pattern, like <see cref="FileGlob.Find"/>. It may block indefinitely.</param>
internal sealed class BackupProbe(ClusterContext cluster, Func<string, IReadOnlyList<ListedFile>> listFiles) : IEvidenceCollector
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan ListTimeout = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<string, BackupState> _states = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Task<IReadOnlyList<ListedFile>>> _pendingListings = new(StringComparer.Ordinal);

    /// <summary>The state of each pattern that has been checked, in configuration order.</summary>
    public IReadOnlyList<BackupState> States =>
        [.. cluster.Configuration.Backups.Select(pattern => _states.GetValueOrDefault(pattern)).OfType<BackupState>()];

    public ClusterState Attach(ClusterState state) => cluster.Configuration.Backups.Count > 0 ? state.With(States) : state;

    public void AddLoops(LoopGroup loops, double phase) =>
        loops.Add(cluster.CreateErrorBoundary(ExporterComponent.Backup, "backup check"), RunAsync);

    /// <summary>Runs until canceled. Returns immediately if no patterns are configured.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (cluster.Configuration.Backups.Count > 0)
        {
            await CheckAsync(cancellationToken);
            await Task.Delay(CheckInterval, cluster.Time, cancellationToken);
        }
    }

    /// <summary>Checks all patterns once, waiting no longer than the timeout.</summary>
    public Task CheckAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(cluster.Configuration.Backups.Select(
            async pattern => _states[pattern] = await GetStateAsync(pattern, cancellationToken)));

    private async Task<BackupState> GetStateAsync(string pattern, CancellationToken cancellationToken)
    {
        var listing = _pendingListings.GetOrAdd(pattern, name => BlockingCall.Start(() => listFiles(name)));
        try
        {
            var files = await listing.WaitAsync(ListTimeout, cluster.Time, cancellationToken);
            return BackupState.Create(pattern, files, cluster.Time.GetUtcNow());
        }
        catch (TimeoutException)
        {
            return CreateUnknownState($"the file system did not respond within {ListTimeout.TotalSeconds:0}s");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return CreateUnknownState(e switch
            {
                DirectoryNotFoundException => "no such directory",
                UnauthorizedAccessException => "permission denied",
                _ => e.Message,
            });
        }
        finally
        {
            if (listing.IsCompleted)
            {
                _pendingListings.TryRemove(pattern, out _);
            }
        }

        BackupState CreateUnknownState(string error) => new(pattern, null) { Error = error };
    }
}
