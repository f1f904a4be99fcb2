using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts;

/// <summary>The one word on an endpoint. Which evidence leads to which is in <see cref="EndpointStates"/>.</summary>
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
/// Evidence to state. The rules are asked in this order and the first that holds decides. docs/states.md has the same list for operators.
/// <list type="number">
/// <item><c>unknown</c>: no probe has ended yet.</item>
/// <item><c>tls_error</c>, <c>unreachable</c>, <c>unresponsive</c>: nothing was answered at all; TLS was refused; or no connection; or
/// silence.</item>
/// <item><c>foreign</c>: it answers for another cluster, so nothing else it says counts.</item>
/// <item><c>corrupt</c>, <c>no_space</c>: an alarm names this condition, or a write was refused because of it.</item>
/// <item><c>learner</c>: it has no vote, and refuses what only voters do.</item>
/// <item><c>unauthorized</c>: we may not do what we want to probe with.</item>
/// <item><c>no_leader</c>: it says that it sees no leader, and not because its log hangs.</item>
/// <item><c>write_stalled</c>, <c>apply_stalled</c>, <c>defragmenting</c>: something of it answers, and writes do not end, by where they
/// hang; also <c>apply_stalled</c>: it refuses writes because applying is thousands of entries behind.</item>
/// <item><c>unknown</c>: a probe fails for a reason that is not in this list.</item>
/// <item><c>unreachable</c>, too: all is served on the connection that is there, and new ones fail.</item>
/// <item><c>read_stalled</c>: linearizable reads do not end, and all else does, promptly.</item>
/// <item><c>slow</c>: some of its last ten slots ran out of time or were skipped, and others succeeded.</item>
/// <item><c>watch_stalled</c>: only its watch is silent.</item>
/// <item><c>unknown</c>, too: not every operation has ended once.</item>
/// <item><c>healthy</c>: everything that is probed succeeds (Status may be withheld from us; one slot may have been lost).</item>
/// </list>
/// </summary>
internal static class EndpointStates
{
    public static EndpointState Of(EndpointEvidence evidence)
    {
        if (!evidence.Any(static _ => true))
        {
            return EndpointState.Unknown;
        }

        if (Unanswered(evidence) is { } silence)
        {
            return silence;
        }

        bool AnyConsensus(params ReadOnlySpan<FailureReason> reasons) =>
            (evidence.Put?.Failure is { } put && reasons.Contains(put)) || (evidence.Get?.Failure is { } get && reasons.Contains(get));
        bool Alarmed(AlarmKind kind) => evidence.Member?.Alarms.Select(static a => a.Kind).Contains(kind) == true;

        if (evidence.IsForeign || AnyConsensus(FailureReason.ClusterMismatch))
        {
            return EndpointState.Foreign;
        }

        if (Alarmed(AlarmKind.Corrupt) || AnyConsensus(FailureReason.Corrupt))
        {
            return EndpointState.Corrupt;
        }

        if (Alarmed(AlarmKind.NoSpace) || AnyConsensus(FailureReason.NoSpace))
        {
            return EndpointState.NoSpace;
        }

        if (evidence.Member?.IsLearner == true || AnyConsensus(FailureReason.Learner))
        {
            return EndpointState.Learner;
        }

        if (AnyConsensus(FailureReason.Unauthenticated, FailureReason.PermissionDenied)
            || evidence.GetLocal?.Failure is FailureReason.Unauthenticated or FailureReason.PermissionDenied)
        {
            return EndpointState.Unauthorized;
        }

        if (evidence.Member is { HasLeader: false } || evidence.Status?.Failure == FailureReason.NoLeader
            || AnyConsensus(FailureReason.NoLeader, FailureReason.LeaderChanged))
        {
            return evidence.HangsWithoutLeader ? EndpointState.WriteStalled : EndpointState.NoLeader;
        }

        if (evidence.Stall is { } stall)
        {
            return stall.State();
        }

        if (AnyConsensus(FailureReason.TooManyRequests))
        {
            return EndpointState.ApplyStalled;
        }

        var dataServed = IsServed(evidence.Put) && IsServed(evidence.Get) && IsServed(evidence.GetLocal);
        var statusServed = IsServed(evidence.Status) || evidence.Status?.Failure.IsWithheld() == true;
        return !dataServed || !statusServed ? EndpointState.Unknown
            : evidence.IsClosedToNewClients ? EndpointState.Unreachable
            : evidence.AreReadsStalled ? EndpointState.ReadStalled
            : evidence.IsSlow ? EndpointState.Slow
            : evidence.IsWatchSilent ? EndpointState.WatchStalled
            : evidence.IsNew ? EndpointState.Unknown
            : EndpointState.Healthy;
    }

    private static bool IsServed(ProbeResult? result) => result is null or { Succeeded: true } or { Failure: FailureReason.Timeout };

    /// <summary>Null when anything at all was answered, be it an error of etcd's own.</summary>
    private static EndpointState? Unanswered(EndpointEvidence evidence)
    {
        // The member list separates a hang from silence. Where no connection was had, it is from before that, or ahead of the first probe
        // after it.
        if (evidence.Any(static v => !v.Failure.IsSilence())
            || (evidence.MemberListAnswered && evidence.Any(static v => v.Failure == FailureReason.Timeout)))
        {
            return null;
        }

        if (evidence.Any(static v => v.Failure == FailureReason.Tls))
        {
            return EndpointState.TlsError;
        }

        // A mix of refused and timed out is a process that died while a probe hung in it, or one that is coming back: there is no server.
        return evidence.Any(static v => v.Failure is FailureReason.Connect or FailureReason.Dns or FailureReason.Unavailable)
            ? EndpointState.Unreachable
            : EndpointState.Unresponsive;
    }
}

/// <summary>
/// Where a member hangs that answers something and ends no write, as far as the evidence shows. The label <c>where</c> of
/// <c>etcd_probe_endpoint_stall_info</c>.
/// </summary>
internal enum StallSite
{
    /// <summary>Its raft index stands still behind the others': a write to its log does not return.</summary>
    Log,

    /// <summary>Its raft index goes on and its applied index does not: it persists committed entries but does not apply them.</summary>
    Apply,

    /// <summary>It says itself that it defragments its database, which holds everything that needs the database.</summary>
    Defragmentation,

    /// <summary>Status hangs, and syncs of its log go on: what hangs is the database alone.</summary>
    Database,

    /// <summary>Status hangs, and syncs of its log stand still as well, while the cluster goes on: the disk as a whole.</summary>
    Disk,

    /// <summary>Status hangs, and its own metrics could not be had, or not often enough yet: defragmentation, snapshot or disk.</summary>
    Backend,

    /// <summary>Writes do not end, and nothing else stands still, or its log since it had no leader: its disk, or its peers.</summary>
    Unclear,
}

internal static class StallSites
{
    public static EndpointState State(this StallSite site) => site switch
    {
        StallSite.Apply => EndpointState.ApplyStalled,
        StallSite.Defragmentation => EndpointState.Defragmenting,
        _ => EndpointState.WriteStalled,
    };

    /// <summary>It names one place, and no choice of several.</summary>
    public static bool IsLocated(this StallSite site) => site is not (StallSite.Backend or StallSite.Unclear);

    /// <summary>Its log is written all the same, and that is all that a quorum needs of it.</summary>
    public static bool SavesLog(this StallSite site) => site is StallSite.Apply or StallSite.Defragmentation or StallSite.Database;
}

/// <summary>What follows from the state of an endpoint. A new state is a row here, and cannot be forgotten anywhere.</summary>
/// <param name="Word">As an operator would say it, short enough for a table. Alerts and searches go by the label.</param>
/// <param name="Vote">Whether a quorum can count on the member.</param>
internal sealed record StateTraits(string Word, Vote Vote)
{
    private static readonly Dictionary<EndpointState, StateTraits> Rows = new()
    {
        [EndpointState.Healthy] = new("healthy", Vote.Counts) { IsWell = true, IsUsable = true },
        [EndpointState.Slow] = new("slow", Vote.Counts) { IsUsable = true },
        [EndpointState.WriteStalled] =
            new("writes stalled", Vote.WhileNobodyLeads) { LosesWrites = true, IsOut = true, Hangs = true, MetricsTellWhy = true },
        [EndpointState.ApplyStalled] = new("apply stalled", Vote.Counts) { LosesWrites = true, IsOut = true, Hangs = true },
        [EndpointState.ReadStalled] = new("reads stalled", Vote.Counts) { IsOut = true, MetricsTellWhy = true },
        [EndpointState.WatchStalled] = new("watch stalled", Vote.Counts) { IsUsable = true },
        [EndpointState.Defragmenting] = new("defragmenting", Vote.Counts) { LosesWrites = true, Hangs = true },
        [EndpointState.Unresponsive] = new("unresponsive", Vote.None) { LosesWrites = true, IsOut = true, IsSilent = true },
        [EndpointState.Unreachable] =
            new("unreachable", Vote.IfItAnswers) { LosesWrites = true, IsOut = true, IsGone = true, IsSilent = true },
        [EndpointState.TlsError] = new("TLS error", Vote.Counts) { LosesWrites = true, IsOut = true, IsGone = true },
        [EndpointState.Unauthorized] = new("unauthorized", Vote.Counts),
        [EndpointState.NoLeader] = new("no leader", Vote.WhileNobodyLeads) { LosesWrites = true },
        [EndpointState.NoSpace] = new("database full", Vote.Counts) { LosesWrites = true, IsAlarmed = true },
        [EndpointState.Corrupt] = new("corrupt", Vote.Counts) { LosesWrites = true, IsAlarmed = true },
        // Promoted a moment ago: the member list says so before its own status does.
        [EndpointState.Learner] = new("learner", Vote.Counts) { IsWell = true },
        [EndpointState.Foreign] = new("foreign cluster", Vote.None),
        [EndpointState.Unknown] = new("unknown", Vote.IfItAnswers),
    };

    /// <summary>Nothing is wrong with it.</summary>
    public bool IsWell { get; private init; }

    /// <summary>Clients may be sent to it.</summary>
    public bool IsUsable { get; private init; }

    /// <summary>Clients that have no other endpoint cannot write, and that is etcd's doing and not that of who we are.</summary>
    public bool LosesWrites { get; private init; }

    /// <summary>
    /// The endpoint itself fails. Clients of a member without a leader, or of one that is full, fail as well; but that is the cluster's
    /// doing, which is told of it.
    /// </summary>
    public bool IsOut { get; private init; }

    /// <summary>There is no connection to it.</summary>
    public bool IsGone { get; private init; }

    /// <summary>A client that comes now hears nothing from it, not even a refusal of TLS.</summary>
    public bool IsSilent { get; private init; }

    /// <summary>It answers something and ends no write: it has a <see cref="StallSite"/>.</summary>
    public bool Hangs { get; private init; }

    /// <summary>Its causes look alike from outside, and differ in the member's own metrics.</summary>
    public bool MetricsTellWhy { get; private init; }

    /// <summary>An alarm refuses all writes.</summary>
    public bool IsAlarmed { get; private init; }

    public static StateTraits Of(EndpointState state) => Rows[state];
}

/// <summary>Whether the vote of a member in some state can be counted on.</summary>
internal enum Vote
{
    /// <summary>It takes part in raft, whatever clients meet; also one that saves what it is sent and hangs behind that.</summary>
    Counts,

    /// <summary>While there is no leader, every voter that answers may be part of the next quorum.</summary>
    WhileNobodyLeads,

    IfItAnswers,
    None,
}
