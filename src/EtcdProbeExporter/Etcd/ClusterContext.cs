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
    public required uint Exporter { get; init; }

    public required TimeProvider Time { get; init; }

    /// <summary>Limits how many endpoints make their first calls concurrently.</summary>
    public FirstCalls FirstCalls { get; init; } = new();

    /// <summary>Resolves host names to IP addresses.</summary>
    public NameLookup Lookup { get; init; } = NameLookups.OfTheMachine.LookUpAsync;

    /// <summary>Creates the logger of each component; see <see cref="LogCategories"/>.</summary>
    public required ILoggerFactory LoggerFactory { get; init; }

    public required InternalErrors Errors { get; init; }

    public string Name => Configuration.Name;

    /// <summary>The probe settings in effect. They equal the configured settings unless the exporter has to probe less often.</summary>
    public ProbeConfiguration Probe { get => field ?? Configuration.Probe; init; }

    public ProbeKeys Keys => field ??= new(Probe.KeyPrefix);

    public ClusterIdentity Identity { get; } = new();

    /// <summary>Creates an error boundary that reports unexpected exceptions from a component of this cluster as internal errors.</summary>
    public SupervisedPart Part(ExporterPart where, string what) => new(Errors, where, $"{what}, cluster {Name}");
}

/// <summary>
/// Limits how many endpoints open their connections and make their first calls concurrently. Hundreds of concurrent warm-ups allocate as
/// many pooled buffers, which .NET never releases (docs/performance.md). All clusters in the process share one instance.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "A semaphore without a wait handle holds nothing to dispose of.")]
internal sealed class FirstCalls
{
    /// <summary>The maximum number of endpoints that warm up concurrently.</summary>
    public const int AtOnce = 8;

    /// <summary>
    /// The maximum time that an endpoint holds a permit. After that, its calls continue but no longer block the next endpoint.
    /// </summary>
    public static readonly TimeSpan LongestTurn = TimeSpan.FromMilliseconds(100);

    private readonly SemaphoreSlim _turns = new(AtOnce);

    /// <summary>Acquires a permit, starts the calls and waits for them to complete.</summary>
    public async Task MakeAsync(Func<Task> calls, TimeProvider time, CancellationToken cancellationToken)
    {
        await _turns.WaitAsync(cancellationToken);
        Task made;
        try
        {
            made = calls();
            await made.WaitAsync(LongestTurn, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        finally
        {
            _turns.Release();
        }

        await made;
    }
}
