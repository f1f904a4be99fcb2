using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Host;

/// <summary>
/// The hosted service that owns the monitored clusters and reloads the configuration, on request or when the file changes. Reloads run one
/// at a time. An invalid configuration is reported, and the previous one stays in effect. A valid configuration restarts only the clusters
/// that changed, so the others keep their connections, counters and history.
/// </summary>
internal sealed partial class ProbingService(
    LoadedConfiguration loaded, ProductMetrics metrics, History history, InternalErrors errors, ILoggerFactory loggerFactory)
    : IHostedService, IServedExporter, IDisposable
{
    // This ID is part of every written value, so that an operator can tell which exporter writes a probe key. RandomNumberGenerator is
    // avoided because it loads OpenSSL, which takes 4 MB and is otherwise not needed without TLS.
    private readonly uint _exporter = BitConverter.ToUInt32(Guid.NewGuid().ToByteArray());
    private readonly ILogger _logger = loggerFactory.CreateLogger(LogCategories.Configuration);
    private readonly FirstCalls _firstCalls = new();
    private volatile List<WatchedCluster> _watched = []; // Copy-on-write.
    private IReadOnlyList<ClusterContext> _accepted = [];

    private readonly CancellationTokenSource _stopping = new();
    private readonly SemaphoreSlim _gate = new(0, 1); // Serializes reloads. It is closed before startup and after shutdown.

    private volatile ConfigurationResult? _tried; // The latest reload attempt, or null if there has been none.
    private Task _watching = Task.CompletedTask;

    public required CliEnvironment Environment { private get; init; }

    public string Version => BuildInformation.Current.Version;

    public string Configuration => EffectiveConfiguration.Print(loaded.Configuration with { Clusters = Configurations });

    public bool Ready => _watched.All(w => w.Monitor.RoundDone);

    /// <inheritdoc cref="ProbeLoad.Of"/>
    public double LoadRatio => ProbeLoad.Of(Configurations, Environment.Processors);

    /// <summary>The configurations of the currently monitored clusters.</summary>
    private IReadOnlyList<ClusterConfiguration> Configurations => [.. _watched.Select(w => w.Context.Configuration)];

    public IReadOnlyList<Round> Rounds() => [.. _watched.Select(w => w.Monitor.Newest)];

    public ClusterContext? ContextOf(string cluster) => _watched.Find(w => w.Context.Name == cluster)?.Context;

    /// <summary>
    /// Prepares these clusters for the next <see cref="SwitchAsync"/>. Returns an error if a credential file is invalid, in which case
    /// nothing is changed.
    /// </summary>
    public string? Accept(IReadOnlyList<ClusterConfiguration> clusters)
    {
        var before = _watched;
        var accepted = new List<ClusterContext>();
        foreach (var cluster in clusters)
        {
            var probe = ProbeLoad.Attainable(cluster.Probe, clusters);
            if (before.Find(w => w.Context.Configuration == cluster && w.Context.Probe.Interval == probe.Interval) is { } kept)
            {
                accepted.Add(kept.Context);
                continue;
            }

            var (credentials, objection) = ClusterCredentials.Open(cluster, loggerFactory.CreateLogger(LogCategories.Etcd));
            if (credentials is null)
            {
                return $"cluster {cluster.Name}: {objection}";
            }

            accepted.Add(new ClusterContext
            {
                Configuration = cluster,
                Probe = probe,
                Credentials = credentials,
                Exporter = _exporter,
                Time = Environment.Time,
                FirstCalls = _firstCalls,
                LoggerFactory = loggerFactory,
                Errors = errors,
            });
        }

        _accepted = accepted;
        return null;
    }

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        await SwitchAsync();
        _gate.Release();
        var file = new FileWatch(loaded.Configuration.AutoReloadInterval, Environment.Time);
        _watching = file.RunAsync(SaysSomethingElseAsync, ReloadAsync, _stopping.Token);
    }

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        await _stopping.CancelAsync();
        await _watching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // The loop ends only by cancellation.
        await _gate.WaitAsync(CancellationToken.None);
        await Task.WhenAll(_watched.Select(watched => watched.StopAsync()));
    }

    /// <summary>Reloads the configuration. Returns the errors, or an empty list if the new configuration is in effect.</summary>
    public async Task<IReadOnlyList<string>> ReloadAsync()
    {
        await _gate.WaitAsync();
        try
        {
            var objections = await ApplyAsync();
            metrics.ConfigurationLoaded(accepted: objections.Count == 0);
            history.ConfigurationObjections = objections;
            foreach (var objection in objections)
            {
                Log.Refused(_logger, objection);
                history.Add(EventKind.Configuration, $"config reload failed; keeping the previous config: {objection}");
            }

            if (objections.Count == 0)
            {
                Log.Reloaded(_logger, Configurations.Count);
                history.Add(EventKind.Configuration, "config reloaded");
            }

            return objections;
        }
        finally
        {
            _gate.Release();
        }
    }

    public void Dispose()
    {
        _gate.Dispose();
        _stopping.Dispose();
    }

    /// <summary>
    /// Returns a fingerprint of the configuration on disk if it differs from the last one attempted, valid or not. Otherwise returns null.
    /// </summary>
    private async Task<string?> SaysSomethingElseAsync()
    {
        try
        {
            var (objections, clustersNow) = Content(await loaded.Reload());
            var (triedErrors, triedClusters) = _tried is { } tried ? Content(tried) : ([], Configurations);
            return objections.SequenceEqual(triedErrors) && clustersNow.SequenceEqual(triedClusters)
                ? null
                : string.Join('\n', [.. objections, .. clustersNow.Select(c => c.ToString())]);
        }
        catch (Exception e)
        {
            errors.Report(ExporterPart.Reload, "config change detection", e);
            return null;
        }
    }

    private static (IReadOnlyList<string> Errors, IReadOnlyList<ClusterConfiguration> Clusters) Content(ConfigurationResult result) =>
        ([.. result.Errors.Select(e => e.ToString())], result.Configuration?.Clusters ?? []);

    private async Task<IReadOnlyList<string>> ApplyAsync()
    {
        try
        {
            var result = _tried = await loaded.Reload();
            if (!result.IsValid)
            {
                return [.. result.Errors.Select(e => e.ToString())];
            }

            if (Accept(result.Configuration.Clusters) is { } objection)
            {
                return [objection];
            }

            await SwitchAsync();
            return [];
        }
        catch (Exception e)
        {
            errors.Report(ExporterPart.Reload, "config reload", e);
            return [$"internal error ({e.GetType().Name}); see the exporter's log output"];
        }
    }

    /// <summary>Starts and stops clusters so that exactly the prepared ones are monitored.</summary>
    private async Task SwitchAsync()
    {
        var before = _watched;

        // Stop the old clusters first. A changed cluster reuses the same series, and a series can have only one owner.
        foreach (var gone in before.Where(w => !_accepted.Contains(w.Context)))
        {
            await gone.StopAsync();
        }

        var after = new List<WatchedCluster>();
        foreach (var context in _accepted)
        {
            var kept = before.Find(w => w.Context == context);
            kept?.Context.Credentials.Refresh(); // A reload picks up renewed credential files immediately.
            after.Add(kept ?? Start(context));
        }

        _watched = after;
        history.Keep([.. after.Select(w => w.Context.Name)]);
        if (ProbeLoad.Objection(Configurations, Environment.Processors) is { } objection)
        {
            Log.TooMuch(_logger, objection);
        }
    }

    private WatchedCluster Start(ClusterContext context)
    {
        var cluster = new WatchedCluster(context, metrics, history);
        cluster.Start();
        return cluster;
    }

    private static partial class Log
    {
        [LoggerMessage(205, LogLevel.Information, "config reloaded; journal, disk, web and log settings require a restart")]
        public static partial void Reloaded(ILogger logger, int clusters);

        [LoggerMessage(206, LogLevel.Error, "config reload failed; keeping the previous config")]
        public static partial void Refused(ILogger logger, string error);

        [LoggerMessage(207, LogLevel.Warning, "probe load exceeds exporter capacity")]
        public static partial void TooMuch(ILogger logger, string objection);
    }
}

/// <summary>
/// Detects file changes by polling. Kubernetes updates a ConfigMap volume by swapping symlinks, which a watcher on the file is not notified
/// of. Sending a reload signal is often not possible there either.
/// </summary>
/// <param name="every">The polling interval, or zero to disable polling.</param>
internal sealed class FileWatch(TimeSpan every, TimeProvider time)
{
    /// <summary>How long a change must be stable before it is applied, because an editor or a copy may still be writing.</summary>
    private static readonly TimeSpan Settled = TimeSpan.FromSeconds(1);

    /// <summary>Polls until canceled.</summary>
    /// <param name="look">Returns a fingerprint of the changed content, or null if nothing has changed.</param>
    /// <param name="changed">Called when a change has been stable for <see cref="Settled"/>.</param>
    public async Task RunAsync(Func<Task<string?>> look, Func<Task> changed, CancellationToken cancellationToken)
    {
        while (every > TimeSpan.Zero)
        {
            await Task.Delay(every, time, cancellationToken);
            if (await look() is { } seen)
            {
                await Task.Delay(Settled, time, cancellationToken);
                if (await look() == seen)
                {
                    await changed();
                }
            }
        }
    }
}
