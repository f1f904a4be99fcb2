using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.MemberMetrics;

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

    /// <summary>Detects pauses of this process, on the clock of <see cref="Time"/>.</summary>
    public required PauseDetector Pauses { get; init; }

    public FleetLimits Limits { get; init; } = new();

    /// <summary>Resolves host names to IP addresses.</summary>
    public HostResolver Resolver { get; init; } = SystemResolver.Default.ResolveAsync;

    /// <summary>Creates the logger of each component; see <see cref="LogCategories"/>.</summary>
    public required ILoggerFactory LoggerFactory { get; init; }

    public required InternalErrorReporter Errors { get; init; }

    public string Name => Configuration.Name;

    /// <summary>The probe settings in effect. They equal the configured settings unless the exporter has to probe less often.</summary>
    public ProbeConfiguration Probe { get => field ?? Configuration.Probe; init; }

    public ProbeKeys Keys => field ??= new(Probe.KeyPrefix);

    /// <summary>The cluster ID and its votes. A monitor that continues a <c>ClusterHistory</c> replaces them with the history's.</summary>
    public ClusterIdentity Identity { get; init; } = new();

    public MemberMetricsStore MemberMetrics { get; } = new();

    public UnawaitedCalls UnawaitedCalls { get; } = new();

    /// <summary>Creates an error boundary that reports unexpected exceptions from a component of this cluster as internal errors.</summary>
    public ErrorBoundary CreateErrorBoundary(ExporterComponent component, string description) =>
        new(Errors, component, $"{description}, cluster {Name}");
}
