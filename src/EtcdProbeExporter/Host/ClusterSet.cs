using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Host;

/// <summary>
/// The clusters that are watched now. A new configuration changes only what is different in it: a cluster that is configured as before goes
/// on with its connections, its counters and its history. One call of <see cref="SwitchAsync"/> or <see cref="StopAsync"/> at a time.
/// </summary>
internal sealed partial class ClusterSet(Records records, InternalErrors errors, TimeProvider time, ILogger logger)
{
    // Part of every value written; only for people who look at a probe key and wonder who writes it. Not from RandomNumberGenerator, which
    // is OpenSSL's: loading that takes 4 MB, and where there is no TLS nothing else needs it.
    private readonly uint _exporter = BitConverter.ToUInt32(Guid.NewGuid().ToByteArray());
    private readonly FirstCalls _firstCalls = new();
    private readonly Lock _lock = new();
    private List<WatchedCluster> _watched = [];
    private IReadOnlyList<ClusterContext> _accepted = [];

    /// <summary>Of this machine, for what is said of its <see cref="Load"/>.</summary>
    public required int Processors { private get; init; }

    /// <inheritdoc cref="Load.Of"/>
    public double LoadRatio => Load.Of(Configurations, Processors);

    /// <summary>One round of every cluster is done, well or not.</summary>
    public bool Ready => Now().All(w => w.Monitor.RoundDone);

    /// <summary>What is watched now, as it was configured.</summary>
    public IReadOnlyList<ClusterConfiguration> Configurations => [.. Now().Select(w => w.Context.Configuration)];

    /// <summary>The members whose own metrics can be had.</summary>
    public IEnumerable<MemberTarget> Targets() =>
        Now().SelectMany(w => MemberTarget.AllOf(w.Context.Configuration, w.Context.Credentials, w.Monitor.Newest));

    /// <summary>The newest round of each.</summary>
    public IReadOnlyList<Round> Rounds() => [.. Now().Select(w => w.Monitor.Newest)];

    /// <summary>
    /// Takes these clusters for the next <see cref="SwitchAsync"/>. Returns why it cannot (files of credentials that are no good); then
    /// nothing was changed.
    /// </summary>
    public string? Accept(IReadOnlyList<ClusterConfiguration> clusters)
    {
        var before = Now();
        var accepted = new List<ClusterContext>();
        foreach (var cluster in clusters)
        {
            var probe = Load.Attainable(cluster.Probe, clusters);
            if (before.Find(w => w.Context.Configuration == cluster && w.Context.Probe.Interval == probe.Interval) is { } kept)
            {
                accepted.Add(kept.Context);
                continue;
            }

            var (credentials, objection) = ClusterCredentials.Open(cluster, logger);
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
                Time = time,
                FirstCalls = _firstCalls,
                Logger = logger,
                Errors = errors,
            });
        }

        _accepted = accepted;
        return null;
    }

    /// <summary>Watches exactly the accepted clusters from now on.</summary>
    public async Task SwitchAsync()
    {
        var before = Now();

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

        lock (_lock)
        {
            _watched = after;
        }

        records.History.Keep([.. after.Select(w => w.Context.Name)]);
        if (Load.Objection(Configurations, Processors) is { } objection)
        {
            Log.TooMuch(logger, objection);
        }
    }

    public Task StopAsync() => Task.WhenAll(Now().Select(watched => watched.StopAsync()));

    private List<WatchedCluster> Now()
    {
        lock (_lock)
        {
            return _watched;
        }
    }

    private WatchedCluster Start(ClusterContext context)
    {
        var cluster = new WatchedCluster(context, records);
        cluster.Start();
        return cluster;
    }

    private static partial class Log
    {
        [LoggerMessage(205, LogLevel.Warning, "too much for this machine: {Objection}")]
        public static partial void TooMuch(ILogger logger, string objection);
    }
}

/// <summary>Where what happens in clusters is recorded.</summary>
internal sealed record Records(ProductMetrics Metrics, History History);
