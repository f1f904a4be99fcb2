using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Stalls;

namespace EtcdProbeExporter.Diagnostics.Checks.Consensus;

/// <summary>Causes for a member that is reachable but does not complete writes, apply entries or serve linearizable reads.</summary>
internal static class StallCauses
{
    // Heartbeats are small and take their own path, so they survive both a wrong MTU and blocked log output. The disk is ruled out.
    public static readonly Cause EntriesNotAppended = new("entries_lost", AlertCatalog.EndpointWriteStalled, RemediationAction.Investigate)
    {
        PresentTense = "responds to heartbeats but does not append entries",
        PastTense = "responded to heartbeats but did not append entries",
        ShortText = "not appending entries",
        State = EndpointState.WriteStalled,
        StallLocations = [StallLocation.Wal, StallLocation.Undetermined],
        Condition = static (endpoint, _) => endpoint.Probes.Storage is { IsRespondingWithoutWrites: true }
            && (endpoint.Probes.LoginFailure is null || endpoint.Stall == StallLocation.Wal), // Otherwise, there may be no entries.
        Symptom = SymptomKind.InternalStall,
        IsMatchedByRules = true,
        StepTemplate = "Cause not determined. Test the peer network of node {node} with large packets to check the MTU, and check that "
            + "the log output of member {member} is not blocked.",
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
        StepTemplate = "Cause not determined. Check the disk of node {node} (iostat -x, dmesg), and the log output of member {member} for "
            + "a defragmentation, snapshot or large request.",
    };

    // Without the member's metrics, a stopped raft index looks the same whether the disk is stalled or no entries arrive.
    public static readonly Cause WritesStalled = new("writes_hang", AlertCatalog.EndpointWriteStalled, RemediationAction.Investigate)
    {
        PresentTense = "is not completing writes",
        PastTense = "did not complete writes",
        State = EndpointState.WriteStalled,
        StallLocations = [StallLocation.Wal, StallLocation.Undetermined],
        Specificity = Specificity.Vague,
        Symptom = SymptomKind.Failure,
        StepTemplate = "Cause not determined. Read the log output of member {member} on node {node}: slow fdatasync points to its disk, "
            + "peer errors to the network, and slow applies to expensive requests.",
    };

    public static readonly Cause ApplyStalled = new("applies_nothing", AlertCatalog.EndpointWriteStalled, RemediationAction.Investigate)
    {
        PresentTense = "persists entries but does not apply them",
        PastTense = "persisted entries but did not apply them",
        State = EndpointState.ApplyStalled,
        Symptom = SymptomKind.InternalStall,
        StepTemplate = "Cause not determined. Read the log output of member {member}, and check the CPU and disk of node {node}. Do not "
            + "restart it: a large delete or compaction would start over.",
    };

    public static readonly Cause Defragmenting = new("defragmenting", AlertCatalog.EndpointDown, RemediationAction.Wait)
    {
        RequiredEvidence = "The member's metrics report a defragmentation.",
        PresentTense = "is defragmenting its database",
        PastTense = "was defragmenting its database",
        State = EndpointState.Defragmenting,
        StepTemplate = "Wait while member {member} defragments, and do not restart it or defragment another member. If it takes longer "
            + "than usual, check the disk of node {node} (iostat -x, dmesg).",
    };

    public static readonly Cause ReadsStalled = new("reads_stand", AlertCatalog.EndpointReadStalled, RemediationAction.Investigate)
    {
        PresentTense = "is not serving linearizable reads",
        PastTense = "did not serve linearizable reads",
        State = EndpointState.ReadStalled,
        Symptom = SymptomKind.Failure,
        StepTemplate = "Cause not determined. Read the log output of member {member} on node {node}. ReadIndex warnings point to the "
            + "leader or the peer network, and no recent output to a blocked log reader.",
    };
}
