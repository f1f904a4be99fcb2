using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>Describes when an optional probe runs and how it is created.</summary>
/// <param name="Create">Creates the probe for one endpoint.</param>
internal sealed record OptionalProbeRegistration(Func<EndpointContext, IOptionalProbe> Create)
{
    /// <summary>The endpoint probes whose results the core evaluates or exports.</summary>
    public static readonly IReadOnlyList<OptionalProbeRegistration> Core =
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

    /// <summary>Returns whether the settings enable the probe. By default, it always runs.</summary>
    public Func<ProbeConfiguration, bool> IsEnabled { get; init; } = static _ => true;

    /// <summary>The operation under which the probe's attempts are counted in the metrics, or null if they are not counted.</summary>
    public ProbeOperation? Operation { get; init; }
}
