using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Host;

/// <summary>
/// Probing as a service of the host: it runs from the host's start to its stop, and takes a new configuration between them, one at a time:
/// when it is asked to, and when the file says something else. A bad one keeps the old in force and says why. A good one changes only what
/// is different in it: a cluster that is configured as before goes on with its connections, its counters and its history.
/// </summary>
internal sealed partial class ProbingService(
    LoadedConfiguration loaded, ProductMetrics metrics, History history, InternalErrors errors, ILoggerFactory loggerFactory)
    : IHostedService, IServedExporter, IDisposable
{
    // Part of every value written; only for people who look at a probe key and wonder who writes it. Not from RandomNumberGenerator, which
    // is OpenSSL's: loading that takes 4 MB, and where there is no TLS nothing else needs it.
    private readonly uint _exporter = BitConverter.ToUInt32(Guid.NewGuid().ToByteArray());
    private readonly ILogger _logger = loggerFactory.CreateLogger(LogCategories.Configuration);
    private readonly FirstCalls _firstCalls = new();
    private volatile List<WatchedCluster> _watched = []; // replaced as a whole, never changed
    private IReadOnlyList<ClusterContext> _accepted = [];

    private readonly CancellationTokenSource _stopping = new();
    private readonly SemaphoreSlim _gate = new(0, 1); // a reload waits until probing has started, and for ever after its stop

    private volatile ConfigurationResult? _tried; // null: what the process was started with
    private Task _watching = Task.CompletedTask;

    public required CliEnvironment Environment { private get; init; }

    public string Version => BuildInformation.Current.Version;

    public string Configuration => EffectiveConfiguration.Print(loaded.Configuration with { Clusters = Configurations });

    public bool Ready => _watched.All(w => w.Monitor.RoundDone);

    /// <inheritdoc cref="ProbeLoad.Of"/>
    public double LoadRatio => ProbeLoad.Of(Configurations, Environment.Processors);

    /// <summary>What is watched now, as it was configured.</summary>
    private IReadOnlyList<ClusterConfiguration> Configurations => [.. _watched.Select(w => w.Context.Configuration)];

    public IReadOnlyList<Round> Rounds() => [.. _watched.Select(w => w.Monitor.Newest)];

    public ClusterContext? ContextOf(string cluster) => _watched.Find(w => w.Context.Name == cluster)?.Context;

    /// <summary>
    /// Takes these clusters for the next <see cref="SwitchAsync"/>. Returns why it cannot (files of credentials that are no good); then
    /// nothing was changed.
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
        await _watching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // it ends by cancellation only
        await _gate.WaitAsync(CancellationToken.None);
        await Task.WhenAll(_watched.Select(watched => watched.StopAsync()));
    }

    /// <summary>Returns every reason why the old configuration stays in force; none: the new one is.</summary>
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

    /// <summary>What would be loaded now, if it is something else than what was tried last, whether that was good or not.</summary>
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

    /// <summary>Watches exactly the accepted clusters from now on.</summary>
    private async Task SwitchAsync()
    {
        var before = _watched;

        // Removed first: a cluster that changed has the same series, and these may have one owner only.
        foreach (var gone in before.Where(w => !_accepted.Contains(w.Context)))
        {
            await gone.StopAsync();
        }

        var after = new List<WatchedCluster>();
        foreach (var context in _accepted)
        {
            var kept = before.Find(w => w.Context == context);
            kept?.Context.Credentials.Refresh(); // a reload after renewing a file is to count at once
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
/// Follows what files say by reading them: a ConfigMap's file is replaced by way of links, which the kernel does not tell a
/// watcher of the file, and where the exporter runs no signal can be sent.
/// </summary>
/// <param name="every">How often; zero: not at all.</param>
internal sealed class FileWatch(TimeSpan every, TimeProvider time)
{
    /// <summary>An editor, or a copy, may be half done: what stays the same for so long is meant.</summary>
    private static readonly TimeSpan Settled = TimeSpan.FromSeconds(1);

    /// <summary>Runs until cancelled.</summary>
    /// <param name="look">What is new in them; null: nothing.</param>
    /// <param name="changed">Called when there is something new, and it stayed.</param>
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
