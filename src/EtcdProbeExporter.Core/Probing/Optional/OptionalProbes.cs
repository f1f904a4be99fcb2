using System.Collections.Immutable;
using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>
/// Creates the optional probes that the settings enable for one endpoint. A probe has its own property only if another probe calls it.
/// </summary>
internal sealed class OptionalProbes
{
    /// <param name="getLastPut">Returns the result of the endpoint's latest regular put.</param>
    public OptionalProbes(EndpointContext endpoint, Func<ProbeResult?> getLastPut)
    {
        var options = endpoint.Cluster.Probe;
        var lease = IsLeaseEnabled(options) ? new LeaseProbe(endpoint, getLastPut) : null;
        var watchStarvation = options.WatchLoadPrefix is { Length: > 0 } ? new WatchStarvationProbe(endpoint) : null;
        Watch = IsWatchEnabled(options) ? new WatchProbe(endpoint) : null;
        LargeValues = options is { LargeValueEvery: > 0, Write: WriteMode.Put } ? new LargeValueProbe(endpoint) : null;

        // These probes have no setting.
        var newConnections = new NewConnectionProbe(endpoint);
        PeerCertificate = new PeerCertificateProbe(endpoint);
        NetworkDelay = new NetworkDelayProbe(endpoint);

        IOptionalProbe?[] probes = [lease, Watch, watchStarvation, LargeValues, PeerCertificate, newConnections, NetworkDelay];
        All = [.. probes.OfType<IOptionalProbe>()];
    }

    public ImmutableArray<IOptionalProbe> All { get; }

    public WatchProbe? Watch { get; }

    public LargeValueProbe? LargeValues { get; }

    public PeerCertificateProbe PeerCertificate { get; }

    public NetworkDelayProbe NetworkDelay { get; }

    /// <summary>Returns the operations that the enabled probes add to the metrics.</summary>
    public static IEnumerable<ProbeOperation> GetOperations(ProbeConfiguration options)
    {
        if (IsLeaseEnabled(options))
        {
            yield return ProbeOperation.Lease;
        }

        if (IsWatchEnabled(options))
        {
            yield return ProbeOperation.Watch;
        }
    }

    /// <summary>Returns whether the lease probe is enabled. It requires real puts, because granting a lease is a write.</summary>
    private static bool IsLeaseEnabled(ProbeConfiguration options) => options is { Lease: true, Write: WriteMode.Put };

    /// <summary>Returns whether the watch probe is enabled. It requires real puts, because only those produce events.</summary>
    private static bool IsWatchEnabled(ProbeConfiguration options) => options is { Watch: true, Write: WriteMode.Put };
}
