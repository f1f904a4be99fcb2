using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Monitoring;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>Lists the probes that run in addition to put, get and status. A host can add its own to <see cref="Core"/>.</summary>
/// <remarks>
/// A probe whose attempts are counted like those of a put also needs a <see cref="ProbeOperation"/>, with its phase in
/// <see cref="ProbeTimetable"/> and its failure reasons in <see cref="Metrics.ValidLabelSets"/>.
/// </remarks>
/// <param name="Endpoint">The probes that run on each endpoint.</param>
/// <param name="Collectors">Creates each evidence collector of the cluster. The monitor has no state yet at that time.</param>
internal sealed record OptionalProbeCatalog(
    IReadOnlyList<OptionalProbeRegistration> Endpoint, IReadOnlyList<Func<ClusterMonitor, IEvidenceCollector>> Collectors)
{
    private static readonly OptionalProbeRegistration[] CoreEndpointProbes =
    [
        // These three require real puts: granting a lease is a write, and only a put produces a watch event or stores a value.
        new(endpoint => new LeaseProbe(endpoint))
        {
            IsEnabled = options => options is { Lease: true, Write: WriteMode.Put },
            Operation = ProbeOperation.Lease,
        },
        new(endpoint => new WatchProbe(endpoint))
        {
            IsEnabled = options => options is { Watch: true, Write: WriteMode.Put },
            Operation = ProbeOperation.Watch,
        },
        new(endpoint => new LargeValueProbe(endpoint)) { IsEnabled = options => options is { LargeValueEvery: > 0, Write: WriteMode.Put } },

        new(endpoint => new PeerCertificateProbe(endpoint)),
        new(endpoint => new NewConnectionProbe(endpoint)),
        new(endpoint => new NetworkDelayProbe(endpoint)),
        new(endpoint => new HandshakeProbe(endpoint)),
    ];

    /// <summary>The probes whose results the core evaluates or exports.</summary>
    public static readonly OptionalProbeCatalog Core = new(
        CoreEndpointProbes,
        [monitor => new HashProbe(monitor.Cluster, monitor.Prober, () => monitor.Latest.View.MinRevision, monitor.ReportViolation)]);
}
