using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Degradation;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Causes;

/// <summary>The conditions for <see cref="Cause.IsSymptomOf"/>, from the weakest to the strictest.</summary>
internal static class Symptoms
{
    /// <summary>A degraded member responds or completes an fsync at least this often. A longer gap is an outage.</summary>
    private static readonly TimeSpan MaxInterruption = TimeSpan.FromSeconds(15);

    /// <summary>For slowness and for signs of recovery, which say less than any degradation does.</summary>
    public static bool Always(DegradationEvidence degradation, EndpointHealth endpoint) => true;

    /// <summary>
    /// For failures that one degraded member can cause on all others. They last only while every write waits for that member. Members
    /// that stay without a leader have another problem.
    /// </summary>
    public static bool OnAnyMember(DegradationEvidence degradation, EndpointHealth endpoint) =>
        (degradation.HasKnownCause || degradation.Affects(endpoint))
        && (endpoint.Traits.IsNormal || endpoint.Traits.IsUsable || IsBrief(endpoint) || (!degradation.IsStale
            && (degradation.Affects(endpoint) || (degradation.DelaysAllWrites && endpoint.State != EndpointState.NoLeader))));

    /// <summary>For stalls inside a member, which only that member's own lack of a resource explains.</summary>
    public static bool OnDegradedMember(DegradationEvidence degradation, EndpointHealth endpoint) =>
        degradation.HasKnownCause && degradation.Affects(endpoint) && (!degradation.IsStale || IsBrief(endpoint));

    /// <summary>For a fault that is an outage of its own if it lasts.</summary>
    public static bool WhileBrief(DegradationEvidence degradation, EndpointHealth endpoint) =>
        OnDegradedMember(degradation, endpoint) && IsBrief(endpoint);

    /// <summary>For a blocked WAL. A very slow disk looks hung between two fsyncs.</summary>
    public static bool WhileFsyncsComplete(DegradationEvidence degradation, EndpointHealth endpoint) =>
        OnDegradedMember(degradation, endpoint) && endpoint.Probes.Metrics is { TimeSinceFsync: { } gap } metrics
        && gap < (2 * metrics.WalFsync?.P99 ?? TimeSpan.Zero).AtLeast(MaxInterruption);

    private static bool IsBrief(EndpointHealth endpoint) => endpoint.StateDuration < MaxInterruption;
}
