using System.Net;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Metrics;

/// <summary>Determines which label combinations can occur. No series is initialized for the others.</summary>
internal static class ValidLabelSets
{
    /// <param name="address">The probed endpoint, or null for the cluster probe.</param>
    public static bool CanOccur(FailureReason reason, ProbeOperation operation, EndpointAddress? address) => reason switch
    {
        FailureReason.Dns => address is null || CanOccur(ConnectPhase.Dns, address),
        FailureReason.Tls => address is null || address.IsTls,
        FailureReason.NoSpace => operation is ProbeOperation.Put or ProbeOperation.Lease,
        FailureReason.LeaderChanged or FailureReason.Learner or FailureReason.TooManyRequests or FailureReason.ClusterMismatch =>
            operation is ProbeOperation.Put or ProbeOperation.Get or ProbeOperation.Lease,
        FailureReason.NoLeader => operation is not (ProbeOperation.GetLocal or ProbeOperation.Status),
        FailureReason.Corrupt => operation is not (ProbeOperation.Status or ProbeOperation.Watch),
        _ => true,
    };

    /// <summary>
    /// Returns whether an operation can be skipped for a reason. Only puts are suppressed by alarms and the quota guard. A watch has no
    /// ticks, so its events are skipped only if an exporter pause invalidates them.
    /// </summary>
    public static bool CanOccur(SkipReason reason, ProbeOperation operation) => reason switch
    {
        SkipReason.Paused => true,
        SkipReason.InFlight => operation != ProbeOperation.Watch,
        _ => operation == ProbeOperation.Put,
    };

    public static bool CanOccur(ConnectPhase phase, EndpointAddress address) => phase switch
    {
        ConnectPhase.Dns => !IPAddress.TryParse(address.Host, out _),
        ConnectPhase.Tls => address.IsTls,
        _ => true,
    };
}
