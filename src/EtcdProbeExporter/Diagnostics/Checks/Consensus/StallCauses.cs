using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics.Causes;

// Causes for a member that is reachable but does not complete writes, apply entries or serve linearizable reads.
internal static partial class EndpointCauses
{
    private static readonly TimeSpan MinRememberedStall = TimeSpan.FromSeconds(3);

    // Heartbeats are small and take their own path, so they survive both a wrong MTU and blocked log output. The disk is ruled out.
    public static readonly Cause EntriesNotAppended = new("entries_lost", AlertCatalog.EndpointWriteStalled, RemediationAction.Investigate)
    {
        PresentTense = "responds to heartbeats but does not append entries",
        PastTense = "responded to heartbeats but did not append entries",
        StepAssumesPeers = true,
        ShortText = "not appending entries",
        State = EndpointState.WriteStalled,
        StallLocations = [StallLocation.Wal, StallLocation.Undetermined],
        Condition = static (endpoint, _) => endpoint.Probes.Storage is { IsRespondingWithoutWrites: true }
            && (endpoint.Probes.LoginFailure is null || endpoint.Stall == StallLocation.Wal), // Otherwise, there may be no entries.
        Symptom = SymptomKind.InternalStall,
    };

    public static readonly Cause DiskStalled =
        new("disk_hangs", AlertCatalog.EndpointWriteStalled, RemediationAction.Stop, RemediationTarget.Member)
        {
            RequiredEvidence = "Entries are waiting, but no fsync completes and the member does not react to the leader.",
            PresentTense = "cannot write its WAL to disk",
            PastTense = "could not write its WAL to disk",
            ShortText = "disk stalled",
            OtherAlerts = AlertCatalog.DiskAlerts,
            State = EndpointState.WriteStalled,
            StallLocations = [StallLocation.Wal, StallLocation.Disk],
            Condition = static (endpoint, _) => endpoint.Stall == StallLocation.Disk || IsWalWriteBlocked(endpoint.Probes),
            Symptom = SymptomKind.BlockedWal,
        };

    // A stall that was traced to the disk stays one while the samples are inconclusive, as when Status starts to hang.
    public static readonly Cause DiskStillStalled = DiskStalled with
    {
        StallLocations = [StallLocation.Wal, StallLocation.Backend],
        Condition = static (endpoint, _) =>
            endpoint.Probes.Storage is not { IsDroppingMessages: true } && !HasWalAdvanced(endpoint.Probes),
        ContextCondition = WasDiskStalled,
    };

    // A long transaction, a snapshot, a defragmentation and a hung disk all block the backend. A stop would prolong the first three.
    public static readonly Cause BackendStalled = new("backend_hangs", AlertCatalog.EndpointWriteStalled, RemediationAction.Investigate)
    {
        PresentTense = "has a blocked backend database",
        PastTense = "had a blocked backend database",
        ShortText = "backend blocked",
        State = EndpointState.WriteStalled,
        StallLocations = [StallLocation.Backend, StallLocation.Database, StallLocation.Disk],
        Symptom = SymptomKind.InternalStall,
    };

    // Without the member's metrics, a stopped raft index looks the same whether the disk is stalled or no entries arrive.
    public static readonly Cause WritesStalled = new("writes_hang", AlertCatalog.EndpointWriteStalled, RemediationAction.Investigate)
    {
        PresentTense = "is not completing writes",
        PastTense = "did not complete writes",
        StepAssumesPeers = true,
        State = EndpointState.WriteStalled,
        StallLocations = [StallLocation.Wal, StallLocation.Undetermined],
        Specificity = Specificity.Vague,
        Symptom = SymptomKind.Failure,
    };

    public static readonly Cause ApplyStalled = new("applies_nothing", AlertCatalog.EndpointWriteStalled, RemediationAction.Investigate)
    {
        PresentTense = "persists entries but does not apply them",
        PastTense = "persisted entries but did not apply them",
        State = EndpointState.ApplyStalled,
        Symptom = SymptomKind.InternalStall,
    };

    public static readonly Cause Defragmenting = new("defragmenting", AlertCatalog.EndpointDown, RemediationAction.Wait)
    {
        RequiredEvidence = "The member's metrics report a defragmentation.",
        PresentTense = "is defragmenting its database",
        PastTense = "was defragmenting its database",
        State = EndpointState.Defragmenting,
    };

    public static readonly Cause ReadsStalled = new("reads_stand", AlertCatalog.EndpointReadStalled, RemediationAction.Investigate)
    {
        PresentTense = "is not serving linearizable reads",
        PastTense = "did not serve linearizable reads",
        StepAssumesPeers = true,
        State = EndpointState.ReadStalled,
        Symptom = SymptomKind.Failure,
    };

    /// <summary>
    /// Remembers the disk stalls that have lasted for a few seconds, whether or not the gate has approved a stop. An operator may stop the
    /// member in either case.
    /// </summary>
    public static DiagnosisMemory RecordDiskStalls(DiagnosisMemory memory, IEnumerable<Finding> findings, ClusterState state)
    {
        var known = memory.StalledDisks;
        var now = state.Probes.TakenAt;
        var recovered = known.Keys.Where(label => state.FindEndpoint(label) is null or { Traits.IsUsable: true });
        var stalled = findings.Where(f => f.Cause?.Name == DiskStalled.Name).Select(f => state.FindEndpoint(f.Endpoint)!);
        var confirmed = stalled.Where(HasLasted).Select(endpoint => KeyValuePair.Create(endpoint.Label, now));
        return memory with { StalledDisks = known.RemoveRange(recovered).SetItems(confirmed) };

        bool HasLasted(EndpointHealth endpoint) =>
            endpoint.StateDuration >= MinRememberedStall
            || known.ContainsKey(endpoint.Label)
            || (memory.Suspects.TryGetValue(endpoint.Label, out var suspect) && now - suspect.Since >= memory.HoldDuration);
    }

    private static bool HasWalAdvanced(EndpointSnapshot probes) =>
        probes.Storage?.Samples is [var previous, var current] && current.HasWalAdvancedSince(previous);

    /// <summary>Whether the previous evaluation diagnosed a disk stall that had been confirmed.</summary>
    private static bool WasDiskStalled(CauseContext context)
    {
        var (endpoint, state, memory, _) = context;
        return memory.Suspects.GetValueOrDefault(endpoint.Label)?.Cause.Name == DiskStalled.Name
            || (memory.StalledDisks.TryGetValue(endpoint.Label, out var at) && at == memory.EvaluatedAt
                && state.Probes.TakenAt - at <= memory.MaxSampleAge);
    }

    /// <summary>
    /// Whether a member whose raft index has stopped is blocked in a WAL write. One loop writes the WAL, responds to heartbeats and records
    /// a change of leader (etcd server/etcdserver/raft.go). A member that only lacks entries still does the last two.
    /// </summary>
    private static bool IsWalWriteBlocked(EndpointSnapshot probes)
    {
        if (probes.Storage is { Error: null, Samples: [var previous, var current] } storage)
        {
            return !current.HasWalAdvancedSince(previous) && !current.HasRespondedToLeaderSince(previous) && !storage.IsDroppingMessages;
        }

        return probes.Status is { } status && status.Leader == status.MemberId;
    }
}
