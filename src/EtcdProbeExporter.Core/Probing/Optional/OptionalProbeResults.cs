using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>
/// Collects the results of the optional probes for one <see cref="EndpointSnapshot"/>, which documents the properties. The class is mutable
/// so that the probes do not each copy the snapshot. A disabled probe leaves its property null.
/// </summary>
internal sealed class OptionalProbeResults
{
    public LeaseSnapshot? Lease { get; set; }

    public OperationSnapshot? Watch { get; set; }

    public TimeSpan? WatchDelayUnderLoad { get; set; }

    public bool? AreLargeValuesDropped { get; set; }

    public bool? IsNetworkSlow { get; set; }

    public CertificateValidity? PeerPortCertificate { get; set; }

    public GrpcFailure? NewConnectionError { get; set; }
}
