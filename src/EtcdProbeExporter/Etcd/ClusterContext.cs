using System.Diagnostics.CodeAnalysis;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Etcd;

/// <summary>What everything that probes one cluster has in common.</summary>
internal sealed record ClusterContext
{
    public required ClusterConfiguration Configuration { get; init; }

    public required ClusterCredentials Credentials { get; init; }

    /// <summary>Number of this process; part of every value written, for people who look at a probe key.</summary>
    public required uint Exporter { get; init; }

    public required TimeProvider Time { get; init; }

    /// <summary>Says when its endpoints make their first calls.</summary>
    public FirstCalls FirstCalls { get; init; } = new();

    /// <summary>How names become addresses.</summary>
    public NameLookup Lookup { get; init; } = NameLookups.OfTheMachine.LookUpAsync;

    /// <summary>Creates the logger of each component; see <see cref="LogCategories"/>.</summary>
    public required ILoggerFactory LoggerFactory { get; init; }

    public required InternalErrors Errors { get; init; }

    public string Name => Configuration.Name;

    /// <summary>As configured, unless the exporter has to probe less often.</summary>
    public ProbeConfiguration Probe { get => field ?? Configuration.Probe; init; }

    public ProbeKeys Keys => field ??= new(Probe.KeyPrefix);

    public ClusterIdentity Identity { get; } = new();

    /// <summary>A part of the probing of this cluster whose unforeseen exceptions are reported as such.</summary>
    public SupervisedPart Part(ExporterPart where, string what) => new(Errors, where, $"{what}, cluster {Name}");
}

/// <summary>
/// Lets some endpoints at a time open their connections and make their first calls. Hundreds at once take as many of .NET's buffers, which
/// it keeps for ever after (docs/performance.md). All clusters of a process share it.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "A semaphore without a wait handle holds nothing to dispose of.")]
internal sealed class FirstCalls
{
    /// <summary>How many endpoints have a turn at a time.</summary>
    public const int AtOnce = 8;

    /// <summary>A silent endpoint goes on by itself after this, and the next one has its turn.</summary>
    public static readonly TimeSpan LongestTurn = TimeSpan.FromMilliseconds(100);

    private readonly SemaphoreSlim _turns = new(AtOnce);

    /// <summary>Waits for a turn, makes the calls and waits for their end.</summary>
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
