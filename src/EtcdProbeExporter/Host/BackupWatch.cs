using System.Collections.Concurrent;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Host;

/// <summary>
/// Lists a cluster's backup files once a minute. Backups are often on a network file system, where any call can hang. Each listing
/// therefore runs on its own thread with a timeout, and at most one listing per pattern is in flight.
/// </summary>
/// <param name="cluster">The cluster whose configuration has the backup patterns.</param>
/// <param name="list">Lists the files that match a pattern, like <see cref="MatchingFiles.Of"/>. It may block indefinitely.</param>
internal sealed class BackupWatch(ClusterContext cluster, Func<string, IReadOnlyList<ListedFile>> list)
{
    private static readonly TimeSpan Every = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<string, BackupState> _states = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Task<IReadOnlyList<ListedFile>>> _hanging = new(StringComparer.Ordinal);

    /// <summary>The state of each pattern that has been checked, in configuration order.</summary>
    public IReadOnlyList<BackupState> States =>
        [.. cluster.Configuration.Backups.Select(pattern => _states.GetValueOrDefault(pattern)).OfType<BackupState>()];

    /// <summary>Runs until canceled. Returns immediately if no patterns are configured.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (cluster.Configuration.Backups.Count > 0)
        {
            await LookAsync(cancellationToken);
            await Task.Delay(Every, cluster.Time, cancellationToken);
        }
    }

    /// <summary>Checks all patterns once, waiting no longer than the timeout.</summary>
    public Task LookAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(cluster.Configuration.Backups.Select(
            async pattern => _states[pattern] = await StateOfAsync(pattern, cancellationToken)));

    private async Task<BackupState> StateOfAsync(string pattern, CancellationToken cancellationToken)
    {
        var look = _hanging.GetOrAdd(pattern, name => BlockingCall.Start(() => list(name)));
        try
        {
            var files = await look.WaitAsync(Patience, cluster.Time, cancellationToken);
            return BackupState.Of(pattern, files, cluster.Time.GetUtcNow());
        }
        catch (TimeoutException)
        {
            return Unknown($"the file system did not respond within {Patience.TotalSeconds:0}s");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return Unknown(e switch
            {
                DirectoryNotFoundException => "no such directory",
                UnauthorizedAccessException => "permission denied",
                _ => e.Message,
            });
        }
        finally
        {
            if (look.IsCompleted)
            {
                _hanging.TryRemove(pattern, out _);
            }
        }

        BackupState Unknown(string why) => new(pattern, null) { Objection = why };
    }
}
