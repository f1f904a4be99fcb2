using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Stalls;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics.Checks.Disk;

/// <summary>Causes for a disk that completes no writes.</summary>
internal static class StalledDiskCauses
{
    public static readonly Cause DiskStalled =
        new("disk_hangs", AlertCatalog.EndpointWriteStalled, RemediationAction.Stop)
        {
            RequiredEvidence = "Entries are waiting, but no fsync completes and the member does not react to the leader.",
            PresentTense = "cannot write its WAL to disk",
            PastTense = "could not write its WAL to disk",
            ShortText = "disk stalled",
            State = EndpointState.WriteStalled,
            StallLocations = [StallLocation.Wal, StallLocation.Disk],
            Condition = static (endpoint, _) => endpoint.Stall == StallLocation.Disk || IsWalWriteBlocked(endpoint.Probes),
            Symptom = SymptomKind.BlockedWal,
            StepTemplate = "Check the disk of node {node} (iostat -x, dmesg), which likely blocks the WAL of member {member}. If it still "
                + "hangs, follow {Platforms: Move the clients}.",
        };

    // A stall that was traced to the disk stays one while the samples are inconclusive, as when Status starts to hang.
    public static readonly Cause DiskStillStalled = DiskStalled with
    {
        StallLocations = [StallLocation.Wal, StallLocation.Backend],
        Condition = static (endpoint, _) =>
            endpoint.Probes.Storage is not { IsDroppingMessages: true } && !HasWalAdvanced(endpoint.Probes),
        ContextCondition = HasJustHung,
    };

    // After its disk recovers, a member responds to heartbeats before it receives the entries that it missed.
    public static readonly Cause RejoiningAfterDiskStall = LeaderCauses.Rejoining with
    {
        StallLocations = [StallLocation.Wal, StallLocation.Undetermined],
        Condition = static (endpoint, _) => endpoint.Probes.Storage is { IsRespondingWithoutWrites: true },
        ContextCondition = HasJustHung,
    };

    private static bool HasJustHung(CauseContext context) =>
        context.FailingDisk?.HungAt is { } hungAt && context.State.Probes.TakenAt - hungAt < LeaderCauses.CatchUpGracePeriod;

    private static bool HasWalAdvanced(EndpointSnapshot probes) =>
        probes.Storage?.Samples is [var previous, var current] && current.HasWalAdvancedSince(previous);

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
