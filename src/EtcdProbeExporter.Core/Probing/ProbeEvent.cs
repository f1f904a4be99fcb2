using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Probing;

/// <summary>
/// An event that probes publish to an <see cref="IProbeObserver"/>. Events update counters and histograms immediately. Current state, such
/// as the values of gauges, is read from <see cref="EndpointSnapshot"/> instead.
/// </summary>
internal abstract record ProbeEvent
{
    /// <summary>Probing of these operations has started for an endpoint, or for the cluster probe if the address is null.</summary>
    internal sealed record ProbingStarted(IReadOnlyList<ProbeOperation> Operations, EndpointAddress? Address = null) : ProbeEvent;

    /// <summary>The endpoint is no longer probed. Attempts that were in flight may still publish events, which must be ignored.</summary>
    internal sealed record ProbingStopped : ProbeEvent;

    /// <summary>An attempt started, <paramref name="Lag"/> after its tick was due.</summary>
    internal sealed record Started(TimeSpan Lag) : ProbeEvent;

    /// <summary>A tick was skipped, or its result was discarded.</summary>
    internal sealed record Skipped(ProbeOperation Operation, SkipReason Reason) : ProbeEvent;

    /// <summary>An attempt completed, or a watch event arrived or timed out. Attempts and failures are counted on this event.</summary>
    internal sealed record Finished(ProbeResult Result) : ProbeEvent
    {
        /// <summary>Whether the outcome (success or failure reason) differs from that of the previous attempt.</summary>
        public bool HasOutcomeChanged { get; init; }
    }

    /// <summary>A connection attempt succeeded or failed.</summary>
    internal sealed record ConnectAttempted(ConnectAttempt Attempt) : ProbeEvent;
}

/// <summary>The reason that a tick was skipped or its result discarded. The names are values of the <c>reason</c> label.</summary>
internal enum SkipReason
{
    /// <summary>The previous attempt is still in flight.</summary>
    InFlight,

    /// <summary>The database is so close to its quota that the probe itself could raise the NOSPACE alarm.</summary>
    QuotaGuard,

    /// <summary>A NOSPACE or CORRUPT alarm blocks all writes. Until it is cleared, only every tenth put is sent.</summary>
    Alarm,

    /// <summary>
    /// The exporter was paused or overloaded when the tick was due or while the attempt was in flight. The response may have waited in the
    /// exporter rather than in etcd, so neither the latency nor a timeout is reliable.
    /// </summary>
    Paused,
}
