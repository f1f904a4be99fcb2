using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Space;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Checks.Data;

/// <summary>Causes for the CORRUPT alarm, and for data that differs between members.</summary>
internal static class CorruptionCauses
{
    public static readonly Cause StaleCorruptAlarm =
        NoSpaceCauses.StaleNoSpaceAlarm with { Alert = AlertCatalog.AlarmCorrupt, State = EndpointState.Corrupt };

    public static readonly Cause CorruptAlarmDisarmed =
        NoSpaceCauses.NoSpaceAlarmDisarmed with { Alert = AlertCatalog.AlarmCorrupt, State = EndpointState.Corrupt };

    public static readonly Cause CorruptAlarmWithHashMismatch =
        new("data_differ", AlertCatalog.AlarmCorrupt, RemediationAction.Replace)
        {
            RequiredEvidence = "The hash of this member differs from that of a majority at the same revision.",
            PresentTense = "has data that differs from the other members",
            PastTense = "had data that differed from the other members",
            State = EndpointState.Corrupt,
            StopsWrites = true,
            Kind = CauseKind.Data,
            Condition = HasHashMismatch,
            StepTemplate = "Compare the data of member {member} with the others' (etcdctl endpoint hashkv --rev). If it still differs, "
                + "follow {EtcdAlarmCorrupt: Mitigation}.",
        };

    public static readonly Cause HashMismatchWithoutAlarm = CorruptAlarmWithHashMismatch with
    {
        Alert = AlertCatalog.ConsistencyViolation,
        State = null,
        StopsWrites = false,
        StepTemplate = "Compare the data of member {member} with the others' (etcdctl endpoint hashkv --rev). If it still differs, follow "
            + "{EtcdConsistencyViolation: Mitigation}.",
    };

    // The kind is not Data, because the hashes show that the members agree.
    public static readonly Cause CorruptAlarmWithMatchingHashes =
        new("data_agree", AlertCatalog.AlarmCorrupt, RemediationAction.Disarm, RemediationTarget.Alarm)
        {
            RequiredEvidence = "A CORRUPT alarm, and the hashes of all voting members match.",
            PresentTense = "has a CORRUPT alarm, although the data of all members matches",
            PastTense = "had a CORRUPT alarm, although the data of all members matched",
            State = EndpointState.Corrupt,
            StopsWrites = true,
            Condition = static (_, cluster) => cluster.HashComparison is { AllMatch: true, MemberCount: var compared }
                && compared == cluster.View.Voters?.Count,
            StepTemplate = "The hashes of all members match. Check that the alarm is still active (etcdctl alarm list), then follow "
                + "{EtcdAlarmCorrupt: Mitigation}.",
        };

    public static readonly Cause CorruptAlarm = new("corrupt", AlertCatalog.AlarmCorrupt, RemediationAction.Investigate)
    {
        PresentTense = "has a CORRUPT alarm",
        PastTense = "had a CORRUPT alarm",
        State = EndpointState.Corrupt,
        StopsWrites = true,
        Kind = CauseKind.Data,
        StepTemplate = "Cause not determined. Compare the members at one revision with etcdctl endpoint hashkv --rev, and read their log "
            + "output. Do not restart or defragment a member yet.",
    };

    /// <summary>Whether the member's hash differs from the other members' hashes. etcd itself may not have detected the mismatch.</summary>
    public static bool HasHashMismatch(EndpointHealth endpoint, ClusterState cluster) =>
        cluster.HashComparison?.DifferingEndpoints.Contains(endpoint.Label) == true;
}
