using System.Collections.Concurrent;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Host;

/// <summary>
/// Looks once a minute which backups of a cluster there are. They often lie on a network file system, where any call may hang: a look has
/// a thread of its own, a deadline, and no second one beside it.
/// </summary>
/// <param name="cluster">Its configuration has the patterns.</param>
/// <param name="list">What matches one, as <see cref="MatchingFiles.Of"/> does it; may never return.</param>
internal sealed class BackupWatch(ClusterContext cluster, Func<string, IReadOnlyList<ListedFile>> list)
{
    private static readonly TimeSpan Every = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<string, BackupState> _states = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Task<IReadOnlyList<ListedFile>>> _hanging = new(StringComparer.Ordinal);

    /// <summary>Of the patterns that were looked at, in the order of the configuration.</summary>
    public IReadOnlyList<BackupState> States =>
        [.. cluster.Configuration.Backups.Select(pattern => _states.GetValueOrDefault(pattern)).OfType<BackupState>()];

    /// <summary>Runs until cancelled, or ends at once where there is nothing to look at.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (cluster.Configuration.Backups.Count > 0)
        {
            await LookAsync(cancellationToken);
            await Task.Delay(Every, cluster.Time, cancellationToken);
        }
    }

    /// <summary>Looks once, for no longer than its deadline.</summary>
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
