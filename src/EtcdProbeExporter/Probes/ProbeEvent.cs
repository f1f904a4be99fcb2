using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// What happens while probing: what a <see cref="ProbeObserver"/> is told. Counters and histograms are fed from these; everything that
/// describes a present state is read from <c>EndpointSnapshot</c> instead.
/// </summary>
internal abstract record ProbeEvent
{
    /// <summary>These operations are probed from now on, at this address or, without one, through any.</summary>
    internal sealed record Opened(IReadOnlyList<ProbeOperation> Operations, EndpointAddress? Address = null) : ProbeEvent;

    /// <summary>The endpoint is no longer probed: what has already begun there may still be told, and counts for nothing.</summary>
    internal sealed record Closed : ProbeEvent;

    /// <summary>A slot started, <paramref name="Lag"/> after it was due.</summary>
    internal sealed record Started(ProbeOperation Operation, TimeSpan Lag) : ProbeEvent;

    /// <summary>A slot did not start, or does not count.</summary>
    internal sealed record Skipped(ProbeOperation Operation, SkipReason Reason) : ProbeEvent;

    /// <summary>
    /// A started slot ended, or an event of the watch came or is late: the attempt is counted here, with what came of it.
    /// </summary>
    internal sealed record Finished(ProbeResult Result) : ProbeEvent
    {
        /// <summary>It ended otherwise than the one before: success, or failure for a certain reason.</summary>
        public bool IsNews { get; init; }
    }

    /// <summary>A connection was opened, or not.</summary>
    internal sealed record Connected(ConnectAttempt Attempt) : ProbeEvent;
}

/// <summary>Why a slot was not started, or does not count; the label <c>reason</c> of skipped slots.</summary>
internal enum SkipReason
{
    /// <summary>The probe of an earlier slot is still running.</summary>
    InFlight,

    /// <summary>The database is so near its quota that the probe itself could raise the NOSPACE alarm.</summary>
    QuotaGuard,

    /// <summary>A NOSPACE or CORRUPT alarm refuses all writes; only every tenth write slot is used until it is gone.</summary>
    Alarm,

    /// <summary>
    /// The exporter itself stood still when the slot was due, or while its probe was under way: then the answer may have waited here and
    /// not in etcd, and says neither how long it took nor that it was late. Or it has more to do than it manages.
    /// </summary>
    Paused,
}

/// <summary>
/// Is told everything that happens while one cluster is probed, as it happens, on any thread. What is told of one operation comes in order.
/// </summary>
/// <param name="endpoint">Where it happened; null: in the probe of the cluster as a whole.</param>
internal delegate void ProbeObserver(EndpointAddress? endpoint, ProbeEvent happened);
