using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>Describes when an optional probe runs and how it is created.</summary>
/// <param name="Create">Creates the probe for one endpoint.</param>
internal sealed record OptionalProbeRegistration(Func<EndpointContext, IOptionalProbe> Create)
{
    /// <summary>Returns whether the settings enable the probe. By default, it always runs.</summary>
    public Func<ProbeConfiguration, bool> IsEnabled { get; init; } = static _ => true;

    /// <summary>The operation under which the probe's attempts are counted in the metrics, or null if they are not counted.</summary>
    public ProbeOperation? Operation { get; init; }
}
