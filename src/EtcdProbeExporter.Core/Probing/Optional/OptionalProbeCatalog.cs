using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>Lists the optional probes of each endpoint. To add one, implement <see cref="IOptionalProbe"/> and list it here.</summary>
/// <remarks>
/// A probe whose attempts are counted like those of a put also needs a <see cref="ProbeOperation"/>, with its phase in
/// <see cref="ProbeTimetable"/> and its failure reasons in <see cref="Metrics.ValidLabelSets"/>.
/// </remarks>
internal static class OptionalProbeCatalog
{
    public static IReadOnlyList<OptionalProbeRegistration> All { get; } =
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

        new(endpoint => new WatchStarvationProbe(endpoint)) { IsEnabled = options => options.WatchLoadPrefix is { Length: > 0 } },
        new(endpoint => new PeerCertificateProbe(endpoint)),
        new(endpoint => new NewConnectionProbe(endpoint)),
        new(endpoint => new NetworkDelayProbe(endpoint)),
    ];
}
