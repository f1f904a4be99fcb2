using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Causes;

// Causes for the NOSPACE and CORRUPT alarms, and for data that differs between members.
internal static partial class EndpointCauses
{
    // The member has not received the entries that the other members have committed since the alarm.
    public static readonly Cause StaleNoSpaceAlarm =
        new("alarm_is_over", AlertCatalog.AlarmNoSpace, RemediationAction.Stop, RemediationTarget.Member)
        {
            PresentTense = "still reports a disarmed alarm (it likely has a stalled disk or is partitioned from its peers)",
            PastTense = "still reported a disarmed alarm (it likely had a stalled disk or was partitioned from its peers)",
            State = EndpointState.NoSpace,
            Condition = HasStaleAlarm,
        };

    public static readonly Cause StaleCorruptAlarm =
        StaleNoSpaceAlarm with { Alert = AlertCatalog.AlarmCorrupt, State = EndpointState.Corrupt };

    public static readonly Cause OutOfSpace = new("no_space", AlertCatalog.AlarmNoSpace, RemediationAction.Free, RemediationTarget.Space)
    {
        PresentTense = "is out of database space",
        PastTense = "was out of database space",
        State = EndpointState.NoSpace,
        StopsWrites = true,
    };

    public static readonly Cause CorruptAlarmWithHashMismatch =
        new("data_differ", AlertCatalog.AlarmCorrupt, RemediationAction.Replace, RemediationTarget.Member)
        {
            PresentTense = "has data that differs from the other members",
            PastTense = "had data that differed from the other members",
            State = EndpointState.Corrupt,
            StopsWrites = true,
            Condition = HasHashMismatch,
        };

    public static readonly Cause HashMismatchWithoutAlarm = CorruptAlarmWithHashMismatch with
    {
        Alert = AlertCatalog.ConsistencyViolation,
        State = null,
        StopsWrites = false,
    };

    public static readonly Cause CorruptAlarmWithMatchingHashes =
        new("data_agree", AlertCatalog.AlarmCorrupt, RemediationAction.Disarm, RemediationTarget.Alarm)
        {
            PresentTense = "has a CORRUPT alarm, although the data of all members matches",
            PastTense = "had a CORRUPT alarm, although the data of all members matched",
            State = EndpointState.Corrupt,
            StopsWrites = true,
            Condition = static (_, cluster) => cluster.HashComparison is { AllMatch: true, MemberCount: var compared }
                && compared == cluster.View.Voters?.Count,
        };

    public static readonly Cause CorruptAlarmOnSingleMember = CorruptAlarmWithMatchingHashes with
    {
        Name = "only_member",
        PresentTense = "has a CORRUPT alarm and is the only member",
        PastTense = "had a CORRUPT alarm and was the only member",
        Condition = static (_, cluster) => cluster.View.Voters?.Count == 1,
    };

    public static readonly Cause CorruptAlarm = new("corrupt", AlertCatalog.AlarmCorrupt, RemediationAction.Look)
    {
        PresentTense = "has a CORRUPT alarm",
        PastTense = "had a CORRUPT alarm",
        State = EndpointState.Corrupt,
        StopsWrites = true,
    };

    /// <summary>Whether the member's hash differs from the other members' hashes. etcd itself may not have detected the mismatch.</summary>
    public static bool HasHashMismatch(EndpointHealth endpoint, ClusterState cluster) =>
        cluster.HashComparison?.DifferingEndpoints.Contains(endpoint.Label) == true;

    /// <summary>Whether another member has applied more entries and reports no alarm.</summary>
    private static bool HasStaleAlarm(EndpointHealth endpoint, ClusterState cluster) => endpoint.Probes.Status is { } status
        && cluster.View.Members.Any(other => other.Status.RaftAppliedIndex > status.RaftAppliedIndex && other.Status.Alarms.Count == 0);
}
