namespace EtcdProbeExporter.Etcd;

/// <summary>
/// The reason why a probe failed. The names are the complete set of values of the <c>reason</c> label, in the documented order.
/// </summary>
internal enum FailureReason : byte
{
    Timeout,
    Dns,
    Connect,
    Tls,
    Unauthenticated,
    PermissionDenied,
    NoLeader,
    LeaderChanged,
    NoSpace,
    Corrupt,
    Learner,
    TooManyRequests,
    Unavailable,
    ClusterMismatch,
    Protocol,

    /// <summary>The probe failed because of a bug in the exporter, so the result says nothing about etcd.</summary>
    Internal,
    Other,
}
