using System.Diagnostics.CodeAnalysis;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Etcd;

/// <summary>The configuration and services shared by all components that probe one cluster.</summary>
internal sealed record ClusterContext
{
    public required ClusterConfiguration Configuration { get; init; }

    public required ClusterCredentials Credentials { get; init; }

    /// <summary>
    /// The ID of this exporter process. Probe values include it, so that an operator can tell which exporter wrote a key.
    /// </summary>
    public required uint ExporterId { get; init; }

    public required TimeProvider Time { get; init; }

    /// <summary>Limits how many endpoints make their first calls concurrently.</summary>
    public WarmUpLimiter WarmUpLimiter { get; init; } = new();

    /// <summary>Resolves host names to IP addresses.</summary>
    public HostResolver Resolver { get; init; } = DnsResolver.Default.ResolveAsync;

    /// <summary>Creates the logger of each component; see <see cref="LogCategories"/>.</summary>
    public required ILoggerFactory LoggerFactory { get; init; }

    public required InternalErrorReporter Errors { get; init; }

    public string Name => Configuration.Name;

    /// <summary>The probe settings in effect. They equal the configured settings unless the exporter has to probe less often.</summary>
    public ProbeConfiguration Probe { get => field ?? Configuration.Probe; init; }

    public ProbeKeys Keys => field ??= new(Probe.KeyPrefix);

    public ClusterIdentity Identity { get; } = new();

    /// <summary>Creates an error boundary that reports unexpected exceptions from a component of this cluster as internal errors.</summary>
    public ErrorBoundary CreateErrorBoundary(ExporterComponent component, string description) =>
        new(Errors, component, $"{description}, cluster {Name}");
}

/// <summary>
/// Limits how many endpoints open their connections and make their first calls concurrently. Hundreds of concurrent warm-ups allocate as
/// many pooled buffers, which .NET never releases (docs/performance.md). All clusters in the process share one instance.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "A semaphore without a wait handle holds nothing to dispose of.")]
internal sealed class WarmUpLimiter
{
    /// <summary>The maximum number of endpoints that warm up concurrently.</summary>
    public const int MaxConcurrency = 8;

    /// <summary>
    /// The maximum time that an endpoint holds a permit. After that, its calls continue but no longer block the next endpoint.
    /// </summary>
    public static readonly TimeSpan MaxHoldDuration = TimeSpan.FromMilliseconds(100);

    private readonly SemaphoreSlim _permits = new(MaxConcurrency);

    /// <summary>Acquires a permit, starts the calls and waits for them to complete.</summary>
    public async Task RunAsync(Func<Task> calls, TimeProvider time, CancellationToken cancellationToken)
    {
        await _permits.WaitAsync(cancellationToken);
        Task pending;
        try
        {
            pending = calls();
            await pending.WaitAsync(MaxHoldDuration, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        finally
        {
            _permits.Release();
        }

        await pending;
    }
}
