using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Causes;

// Causes for a member that is reachable but does not complete writes, apply entries or serve linearizable reads.
internal static partial class EndpointCauses
{
    /// <summary>How long to wait for a stalled read to appear in the member's slow read counter.</summary>
    private static readonly TimeSpan SlowReadCountDelay = TimeSpan.FromSeconds(9);

    /// <summary>The time that a long defragmentation, delete or compaction takes.</summary>
    private static readonly TimeSpan LongOperationDuration = TimeSpan.FromMinutes(2);

    // Heartbeats are small and still arrive. Packets with entries are dropped if the interface MTU does not allow for a tunnel's overhead.
    public static readonly Cause EntriesNotReceived =
        new("entries_lost", AlertCatalog.EndpointWriteStalled, RemediationAction.Repair, RemediationTarget.Network)
        {
            PresentTense = "receives heartbeats but no entries from the leader",
            PastTense = "received heartbeats but no entries from the leader",
            ShortText = "receiving no entries",
            State = EndpointState.WriteStalled,
            StallLocations = [StallLocation.Log, StallLocation.Unclear],
            Condition = static (endpoint, _) => endpoint.Probes.Storage is { IsRespondingWithoutWrites: true, HasSlowReads: true },
        };

    // The code that receives entries can block on writing log output, while heartbeats take a separate path.
    public static readonly Cause LogOutputBlocksWrites =
        new("log_unread", AlertCatalog.EndpointWriteStalled, RemediationAction.Start, RemediationTarget.LogReader)
        {
            PresentTense = "receives heartbeats but does not append entries",
            PastTense = "received heartbeats but did not append entries",
            ShortText = "not appending entries",
            State = EndpointState.WriteStalled,
            StallLocations = [StallLocation.Log, StallLocation.Unclear],
            Condition = static (endpoint, _) => endpoint.Probes.Storage is { IsRespondingWithoutWrites: true } storage
                && storage.Duration >= SlowReadCountDelay,
        };

    // An idle WAL looks the same whether the disk is stalled or no entries arrive.
    public static readonly Cause WalIdle = new("log_stands", AlertCatalog.EndpointWriteStalled, RemediationAction.Look)
    {
        PresentTense = "is not writing to its WAL",
        PastTense = "did not write to its WAL",
        ShortText = "no WAL writes",
        State = EndpointState.WriteStalled,
        StallLocations = [StallLocation.Log, StallLocation.Unclear],
        Condition = static (endpoint, _) => endpoint.Probes.Storage is { } storage
            && (storage.IsRespondingWithoutWrites || (storage.NeedsMoreSamples && endpoint.Stall == StallLocation.Log)),
    };

    public static readonly Cause DiskStalled =
        new("disk_hangs", AlertCatalog.EndpointWriteStalled, RemediationAction.Stop, RemediationTarget.Member)
        {
            PresentTense = "cannot write its WAL to disk",
            PastTense = "could not write its WAL to disk",
            ShortText = "disk stalled",
            State = EndpointState.WriteStalled,
            StallLocations = [StallLocation.Log, StallLocation.Disk],
        };

    public static readonly Cause BackendCommitStalled =
        new("database_hangs", AlertCatalog.EndpointWriteStalled, RemediationAction.Stop, RemediationTarget.Member)
        {
            PresentTense = "cannot commit to its backend database",
            PastTense = "could not commit to its backend database",
            ShortText = "backend stalled",
            State = EndpointState.WriteStalled,
            StallLocations = [StallLocation.Database],
        };

    // The member's metrics would distinguish a defragmentation from a stalled disk, but they are unavailable. This cause therefore applies
    // only after the time that a long defragmentation takes.
    public static readonly Cause ProlongedBackendStall = BackendCommitStalled with
    {
        PresentTense = "has a stalled backend or disk",
        PastTense = "had a stalled backend or disk",
        ShortText = "backend or disk stalled",
        StallLocations = [StallLocation.Backend],
        Condition = static (endpoint, _) => endpoint.StateDuration >= LongOperationDuration,
    };

    public static readonly Cause BackendStalled = new("backend_hangs", AlertCatalog.EndpointWriteStalled, RemediationAction.Wait)
    {
        PresentTense = "has a stalled backend or disk",
        PastTense = "had a stalled backend or disk",
        ShortText = "backend or disk stalled",
        State = EndpointState.WriteStalled,
        StallLocations = [StallLocation.Backend],
    };

    public static readonly Cause WritesTimeOutOnPeerNetwork =
        new("slow_peers", AlertCatalog.EndpointWriteStalled, RemediationAction.Repair, RemediationTarget.Network)
        {
            PresentTense = "times out on writes, although no disk is slow",
            PastTense = "timed out on writes, although no disk was slow",
            ShortText = "writes time out",
            State = EndpointState.WriteStalled,
            StallLocations = [StallLocation.Unclear],
            Specificity = Specificity.Vague,
            Condition = IsSlowDespiteFastDisks,
        };

    // The member has a leader but completes no write in time. Its metrics show slow fsyncs.
    public static readonly Cause WritesTimeOutOnDisk =
        new("crawls", AlertCatalog.EndpointWriteStalled, RemediationAction.Relieve, RemediationTarget.Disk)
        {
            PresentTense = "is too slow to complete writes within the timeout",
            PastTense = "was too slow to complete writes within the timeout",
            ShortText = "writes time out",
            State = EndpointState.WriteStalled,
            StallLocations = [StallLocation.Unclear],
            Specificity = Specificity.Vague,
            Condition = static (endpoint, cluster) => !IsProxyOrGateway(endpoint) && endpoint.Probes.Status?.HasLeader == true
                && cluster.View.HasLeader == true && cluster.Probes.IsWritable == true && HasSlowDisk(endpoint, cluster),
        };

    public static readonly Cause WritesStalled = new("writes_hang", AlertCatalog.EndpointWriteStalled, RemediationAction.Look)
    {
        PresentTense = "is not completing writes",
        PastTense = "did not complete writes",
        State = EndpointState.WriteStalled,
        StallLocations = [StallLocation.Unclear],
        Specificity = Specificity.Vague,
    };

    // All members apply the same entries, so a large request is not the cause. No measurement shows what is.
    public static readonly Cause ProlongedApplyStall =
        new("apply_hangs", AlertCatalog.EndpointWriteStalled, RemediationAction.Look)
        {
            PresentTense = "stopped applying entries minutes ago, while other members continue",
            PastTense = "did not apply entries that other members had applied",
            State = EndpointState.ApplyStalled,
            Condition = static (endpoint, cluster) => endpoint.StateDuration >= LongOperationDuration
                && cluster.View.Members.Any(other => other.Status.RaftAppliedIndex > endpoint.Probes.Status?.RaftAppliedIndex)
                && !StallMessages.IsApplyStalledOnAllVoters(cluster),
        };

    public static readonly Cause ApplyStalled = new("applies_nothing", AlertCatalog.EndpointWriteStalled, RemediationAction.Wait)
    {
        PresentTense = "persists entries but does not apply them",
        PastTense = "persisted entries but did not apply them",
        State = EndpointState.ApplyStalled,
    };

    public static readonly Cause Defragmenting = new("defragmenting", AlertCatalog.EndpointDown, RemediationAction.Wait)
    {
        PresentTense = "is defragmenting its database",
        PastTense = "was defragmenting its database",
        State = EndpointState.Defragmenting,
    };

    public static readonly Cause ReadsWaitingForLeader =
        new("reads_wait", AlertCatalog.EndpointReadStalled, RemediationAction.Repair, RemediationTarget.Network)
        {
            PresentTense = "gets no response from the leader for linearizable reads",
            PastTense = "got no response from the leader for linearizable reads",
            State = EndpointState.ReadStalled,
            Condition = static (endpoint, _) => endpoint.Probes.Storage?.HasSlowReads == true,
        };

    public static readonly Cause ReadsStalledUndiagnosed = new("reads_stand", AlertCatalog.EndpointReadStalled, RemediationAction.Look)
    {
        PresentTense = "is not serving linearizable reads",
        PastTense = "did not serve linearizable reads",
        State = EndpointState.ReadStalled,
    };

    // etcd logs and then counts a read that has waited for five seconds or more. If reads time out for longer and the counter does not
    // advance, the read loop is blocked before it can count.
    public static readonly Cause LogOutputBlocksReads =
        new("reads_hang", AlertCatalog.EndpointReadStalled, RemediationAction.Start, RemediationTarget.LogReader)
        {
            PresentTense = "is not serving linearizable reads",
            PastTense = "did not serve linearizable reads",
            State = EndpointState.ReadStalled,
            Condition = static (endpoint, _) => endpoint.Probes.Storage is { Error: null, HasSlowReads: false } storage
                && storage.Duration >= SlowReadCountDelay,
        };

    /// <summary>Whether the cause is a blocked write to the member's disk.</summary>
    public static bool IsDiskStall(Cause cause) => cause == DiskStalled || cause.Name == BackendCommitStalled.Name;
}
