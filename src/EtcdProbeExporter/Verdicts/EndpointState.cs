using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts;

/// <summary>The overall state of an endpoint. <see cref="EndpointStateClassifier"/> defines which evidence produces which state.</summary>
internal enum EndpointState
{
    Healthy,
    Slow,
    WriteStalled,
    ApplyStalled,
    ReadStalled,
    WatchStalled,
    Defragmenting,
    Unresponsive,
    Unreachable,
    TlsError,
    Unauthorized,
    NoLeader,
    NoSpace,
    Corrupt,
    Learner,
    Foreign,
    Unknown,
}

/// <summary>
/// Maps evidence to an endpoint state. The rules are checked in the following order, and the first match wins. docs/states.md describes the
/// same states for operators.
/// <list type="number">
/// <item><c>unknown</c>: no probe has completed yet.</item>
/// <item><c>tls_error</c>, <c>unreachable</c>, <c>unresponsive</c>: no request got a response, because TLS failed, the connection failed,
/// or the requests timed out, respectively.</item>
/// <item><c>foreign</c>: the member belongs to another cluster, so the rest of its status is irrelevant.</item>
/// <item><c>corrupt</c>, <c>no_space</c>: the alarm is active, or a request was rejected because of it.</item>
/// <item><c>learner</c>: the member has no vote and rejects requests that only voting members serve.</item>
/// <item><c>unauthorized</c>: the exporter is not allowed to run its probes.</item>
/// <item><c>no_leader</c>: the member reports no leader. If a stalled WAL is the reason, the state is <c>write_stalled</c>.</item>
/// <item><c>write_stalled</c>, <c>apply_stalled</c>, <c>defragmenting</c>: the member responds to some requests, but writes hang. The stall
/// location selects the state. A member that rejects writes because apply is thousands of entries behind is also
/// <c>apply_stalled</c>.</item>
/// <item><c>unknown</c>: a probe fails for a reason that is not in this list.</item>
/// <item><c>unreachable</c>: the established connection works, but new connections fail.</item>
/// <item><c>read_stalled</c>: linearizable reads time out while everything else succeeds promptly.</item>
/// <item><c>slow</c>: some of the last ten ticks timed out or were skipped while others succeeded.</item>
/// <item><c>watch_stalled</c>: only the watch fails to deliver events.</item>
/// <item><c>unknown</c>: some operation has not completed its first tick.</item>
/// <item><c>healthy</c>: none of the above applies. Status may be denied to the exporter, and an isolated tick may have been missed.</item>
/// </list>
/// </summary>
internal static class EndpointStateClassifier
{
    public static EndpointState Classify(EndpointEvidence evidence)
    {
        if (!evidence.Any(static _ => true))
        {
            return EndpointState.Unknown;
        }

        if (ClassifyNoResponse(evidence) is { } noResponseState)
        {
            return noResponseState;
        }

        bool PutOrGetFailedWith(params ReadOnlySpan<FailureReason> reasons) =>
            (evidence.Put?.Failure is { } put && reasons.Contains(put)) || (evidence.Get?.Failure is { } get && reasons.Contains(get));
        bool HasAlarm(AlarmKind kind) => evidence.Member?.Alarms.Select(static a => a.Kind).Contains(kind) == true;

        if (evidence.IsForeign || PutOrGetFailedWith(FailureReason.ClusterMismatch))
        {
            return EndpointState.Foreign;
        }

        if (HasAlarm(AlarmKind.Corrupt) || PutOrGetFailedWith(FailureReason.Corrupt))
        {
            return EndpointState.Corrupt;
        }

        if (HasAlarm(AlarmKind.NoSpace) || PutOrGetFailedWith(FailureReason.NoSpace))
        {
            return EndpointState.NoSpace;
        }

        if (evidence.Member?.IsLearner == true || PutOrGetFailedWith(FailureReason.Learner))
        {
            return EndpointState.Learner;
        }

        if (PutOrGetFailedWith(FailureReason.Unauthenticated, FailureReason.PermissionDenied)
            || evidence.GetLocal?.Failure is FailureReason.Unauthenticated or FailureReason.PermissionDenied)
        {
            return EndpointState.Unauthorized;
        }

        if (evidence.Member is { HasLeader: false } || evidence.Status?.Failure == FailureReason.NoLeader
            || PutOrGetFailedWith(FailureReason.NoLeader, FailureReason.LeaderChanged))
        {
            return evidence.IsStalledWithoutLeader ? EndpointState.WriteStalled : EndpointState.NoLeader;
        }

        if (evidence.Stall is { } stall)
        {
            return stall.ToEndpointState();
        }

        if (PutOrGetFailedWith(FailureReason.TooManyRequests))
        {
            return EndpointState.ApplyStalled;
        }

        var dataServed = IsServed(evidence.Put) && IsServed(evidence.Get) && IsServed(evidence.GetLocal);
        var statusServed = IsServed(evidence.Status) || evidence.Status?.Failure.IsStatusDenied() == true;
        return !dataServed || !statusServed ? EndpointState.Unknown
            : evidence.RejectsNewConnections ? EndpointState.Unreachable
            : evidence.AreReadsStalled ? EndpointState.ReadStalled
            : evidence.IsSlow ? EndpointState.Slow
            : evidence.IsWatchStalled ? EndpointState.WatchStalled
            : evidence.HasPendingFirstProbe ? EndpointState.Unknown
            : EndpointState.Healthy;
    }

    private static bool IsServed(ProbeResult? result) => result is null or { Succeeded: true } or { Failure: FailureReason.Timeout };

    /// <summary>Classifies an endpoint that sent no response. Returns null if there was any response, even an error from etcd.</summary>
    private static EndpointState? ClassifyNoResponse(EndpointEvidence evidence)
    {
        // A MemberList response distinguishes a stalled member from an unresponsive one, but it counts only if a probe timed out. If the
        // probes failed to connect, the response either predates the failure or arrived before the first probe after recovery.
        if (evidence.Any(static v => !v.Failure.IsUnresponsive())
            || (evidence.HasMemberListResponse && evidence.Any(static v => v.Failure == FailureReason.Timeout)))
        {
            return null;
        }

        if (evidence.Any(static v => v.Failure == FailureReason.Tls))
        {
            return EndpointState.TlsError;
        }

        // A mix of connection failures and timeouts means that the process died during a probe or is starting up. No server is listening in
        // either case.
        return evidence.Any(static v => v.Failure is FailureReason.Connect or FailureReason.Dns or FailureReason.Unavailable)
            ? EndpointState.Unreachable
            : EndpointState.Unresponsive;
    }
}

/// <summary>
/// Where writes are stalled on a member that still responds to some requests, as far as the evidence shows. The member names are the values
/// of the <c>where</c> label of <c>etcd_probe_endpoint_stall_info</c>.
/// </summary>
internal enum StallLocation
{
    /// <summary>A WAL write is blocked. The member's raft index has stopped advancing and is behind that of other members.</summary>
    Log,

    /// <summary>
    /// The raft index advances but the applied index does not. The member persists committed entries but does not apply them.
    /// </summary>
    Apply,

    /// <summary>The member's metrics report a defragmentation, which blocks every request that needs the backend.</summary>
    Defragmentation,

    /// <summary>Status hangs while WAL fsyncs continue, so only the backend database is blocked.</summary>
    Database,

    /// <summary>Status hangs and WAL fsyncs have stopped while the cluster makes progress, so the whole disk is blocked.</summary>
    Disk,

    /// <summary>
    /// Status hangs, and the member's metrics are unavailable or inconclusive. The cause may be a defragmentation, a snapshot or the disk.
    /// </summary>
    Backend,

    /// <summary>
    /// Writes hang, but no index has stopped, or the raft index stopped while the member had no leader. The cause may be the disk or the
    /// peers.
    /// </summary>
    Unclear,
}

internal static class StallLocationExtensions
{
    public static EndpointState ToEndpointState(this StallLocation location) => location switch
    {
        StallLocation.Apply => EndpointState.ApplyStalled,
        StallLocation.Defragmentation => EndpointState.Defragmenting,
        _ => EndpointState.WriteStalled,
    };

    /// <summary>Returns whether the location identifies one component instead of several candidates.</summary>
    public static bool IsLocated(this StallLocation location) => location is not (StallLocation.Backend or StallLocation.Unclear);

    /// <summary>Returns whether the member still writes its WAL, which is all that a quorum needs from it.</summary>
    public static bool CanWriteWal(this StallLocation location) =>
        location is StallLocation.Apply or StallLocation.Defragmentation or StallLocation.Database;
}

/// <summary>The properties of each endpoint state, in one table so that a new state has to be described in only one place.</summary>
/// <param name="DisplayName">A short name for display in tables. Alerts and queries use the state's label instead.</param>
/// <param name="Participation">Whether a member in this state counts toward quorum.</param>
internal sealed record EndpointStateTraits(string DisplayName, QuorumParticipation Participation)
{
    private static readonly Dictionary<EndpointState, EndpointStateTraits> Definitions = new()
    {
        [EndpointState.Healthy] = new("healthy", QuorumParticipation.Always) { IsNormal = true, IsUsable = true },
        [EndpointState.Slow] = new("slow", QuorumParticipation.Always) { IsUsable = true },
        [EndpointState.WriteStalled] =
            new("writes stalled", QuorumParticipation.WhileLeaderless)
            {
                FailsWrites = true,
                IsOutage = true,
                HasStallLocation = true,
                NeedsMetrics = true,
            },
        [EndpointState.ApplyStalled] = new("apply stalled", QuorumParticipation.Always)
        {
            FailsWrites = true,
            IsOutage = true,
            HasStallLocation = true,
        },
        [EndpointState.ReadStalled] = new("reads stalled", QuorumParticipation.Always) { IsOutage = true, NeedsMetrics = true },
        [EndpointState.WatchStalled] = new("watch stalled", QuorumParticipation.Always) { IsUsable = true },
        [EndpointState.Defragmenting] = new("defragmenting", QuorumParticipation.Always) { FailsWrites = true, HasStallLocation = true },
        [EndpointState.Unresponsive] = new("unresponsive", QuorumParticipation.Never)
        {
            FailsWrites = true,
            IsOutage = true,
            HasNoResponse = true,
        },
        [EndpointState.Unreachable] =
            new("unreachable", QuorumParticipation.IfResponding)
            {
                FailsWrites = true,
                IsOutage = true,
                IsDisconnected = true,
                HasNoResponse = true,
            },
        [EndpointState.TlsError] = new("TLS error", QuorumParticipation.Always)
        {
            FailsWrites = true,
            IsOutage = true,
            IsDisconnected = true,
        },
        [EndpointState.Unauthorized] = new("unauthorized", QuorumParticipation.Always),
        [EndpointState.NoLeader] = new("no leader", QuorumParticipation.WhileLeaderless) { FailsWrites = true },
        [EndpointState.NoSpace] = new("database full", QuorumParticipation.Always) { FailsWrites = true, HasAlarm = true },
        [EndpointState.Corrupt] = new("corrupt", QuorumParticipation.Always) { FailsWrites = true, HasAlarm = true },
        // This applies to a learner that was just promoted. The member list shows the promotion before the member's own status does.
        [EndpointState.Learner] = new("learner", QuorumParticipation.Always) { IsNormal = true },
        [EndpointState.Foreign] = new("foreign cluster", QuorumParticipation.Never),
        [EndpointState.Unknown] = new("unknown", QuorumParticipation.IfResponding),
    };

    /// <summary>Whether the state indicates no problem.</summary>
    public bool IsNormal { get; private init; }

    /// <summary>Whether clients can be sent to the endpoint.</summary>
    public bool IsUsable { get; private init; }

    /// <summary>
    /// Whether writes fail for clients that use only this endpoint. A problem with the exporter's own credentials does not count.
    /// </summary>
    public bool FailsWrites { get; private init; }

    /// <summary>
    /// Whether the endpoint itself is failing. Clients also fail on a member that has no leader or is out of space, but those are reported
    /// as cluster problems.
    /// </summary>
    public bool IsOutage { get; private init; }

    /// <summary>Whether connections to the endpoint fail.</summary>
    public bool IsDisconnected { get; private init; }

    /// <summary>Whether a new client gets no response at all, not even a TLS error.</summary>
    public bool HasNoResponse { get; private init; }

    /// <summary>
    /// Whether the member responds to some requests but completes no writes, and therefore has a <see cref="StallLocation"/>.
    /// </summary>
    public bool HasStallLocation { get; private init; }

    /// <summary>Whether the member's own metrics are needed, because the possible causes look the same from outside.</summary>
    public bool NeedsMetrics { get; private init; }

    /// <summary>Whether an etcd alarm rejects all writes.</summary>
    public bool HasAlarm { get; private init; }

    public static EndpointStateTraits Get(EndpointState state) => Definitions[state];
}

/// <summary>Whether a member in a given endpoint state counts toward quorum.</summary>
internal enum QuorumParticipation
{
    /// <summary>
    /// The member participates in raft regardless of what clients see. This includes a member that writes its WAL and stalls at a later
    /// stage.
    /// </summary>
    Always,

    /// <summary>
    /// The member counts only while there is no leader, because any voting member that responds may be part of the next quorum.
    /// </summary>
    WhileLeaderless,

    /// <summary>The member counts if it responds.</summary>
    IfResponding,
    /// <summary>The member does not count.</summary>
    Never,
}
