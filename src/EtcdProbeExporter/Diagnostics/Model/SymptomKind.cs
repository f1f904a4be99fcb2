namespace EtcdProbeExporter.Diagnostics.Model;

/// <summary>The ways in which a cause can be the symptom of a degradation. <c>Attribution</c> tests them.</summary>
internal enum SymptomKind
{
    /// <summary>No degradation explains the cause.</summary>
    None,

    /// <summary>Requests are slow.</summary>
    Slowness,

    /// <summary>Requests fail or time out, or the leader is lost. A degraded leader can cause that on every member.</summary>
    Failure,

    /// <summary>A stall that is located inside a member, such as in its backend. Only that member's own resources explain it.</summary>
    InternalStall,

    /// <summary>A blocked WAL. A very slow disk looks hung between two fsyncs.</summary>
    BlockedWal,

    /// <summary>A fault of the degraded member that is an outage of its own if it lasts.</summary>
    BriefOutage,

    /// <summary>The process keeps exiting. k3s exits with its embedded etcd if a stalled disk ends its leader election.</summary>
    Exit,
}
