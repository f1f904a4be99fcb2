using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Quota;

namespace EtcdProbeExporter.Diagnostics.Checks.Space;

/// <summary>Causes for the NOSPACE alarm.</summary>
internal static class NoSpaceCauses
{
    /// <summary>A fuller database would soon raise the NOSPACE alarm again.</summary>
    private const double MaxQuotaRatioToDisarm = 0.8;

    /// <summary>A working member applies a committed entry within this time.</summary>
    private static readonly TimeSpan MaxApplyDelay = TimeSpan.FromSeconds(1.5);

    // The member has not received the entries that the other members have committed since the alarm.
    public static readonly Cause StaleNoSpaceAlarm =
        new("alarm_is_over", AlertCatalog.AlarmNoSpace, RemediationAction.Investigate)
        {
            PresentTense = "still reports a disarmed alarm",
            PastTense = "still reported a disarmed alarm",
            State = EndpointState.NoSpace,
            Condition = HasStaleAlarm,
            FormatEvidence = StallMessages.DescribeFailures,
            StepTemplate = "Cause not determined. Read the log output of member {member} on node {node}. It has not applied recent "
                + "entries, which points to its disk or its peer connections.",
        };

    // The state persists until the endpoint's probes have been repeated, which is one interval later.
    public static readonly Cause NoSpaceAlarmDisarmed = new("alarm_disarmed", AlertCatalog.AlarmNoSpace, RemediationAction.Wait)
    {
        RequiredEvidence = "A newer status reports no alarm.",
        PresentTense = "reported an alarm that has since been disarmed",
        PastTense = "reported an alarm that was then disarmed",
        State = EndpointState.NoSpace,
        Specificity = Specificity.Consequence,
        Symptom = SymptomKind.Failure,
        Condition = WasAlarmDisarmed,
        FormatEvidence = StallMessages.DescribeFailures,
        StepTemplate = "Wait for the next probes. The alarm has been disarmed. If writes still fail, run etcdctl alarm list.",
    };

    // The alarm outlasts a defragmentation and a restart with a larger quota.
    public static readonly Cause SpaceAvailable =
        new("space_available", AlertCatalog.AlarmNoSpace, RemediationAction.Disarm, RemediationTarget.Alarm)
        {
            RequiredEvidence = "A NOSPACE alarm, and every member's database is below 80% of its quota.",
            PresentTense = "has a NOSPACE alarm, although all databases are below their quota",
            PastTense = "had a NOSPACE alarm",
            State = EndpointState.NoSpace,
            Specificity = Specificity.Vague,
            StopsWrites = true,
            Condition = static (_, cluster) => IsSpaceAvailable(cluster),
            FormatEvidence = static (endpoint, _) => QuotaFindings.DescribeDatabaseSize(endpoint.Probes),
            StepTemplate = "Every member's database is below its quota. Check that the alarm is still active (etcdctl alarm list), then "
                + "follow {DatabaseSpace: Disarm the alarm}.",
        };

    // One member's alarm makes all members reject writes.
    public static readonly Cause NoSpaceElsewhere = new("no_space_elsewhere", AlertCatalog.AlarmNoSpace, RemediationAction.Investigate)
    {
        PresentTense = "rejects writes because of a NOSPACE alarm, although its own database is below its quota",
        PastTense = "rejected writes because of a NOSPACE alarm, although its own database was below its quota",
        State = EndpointState.NoSpace,
        Specificity = Specificity.Vague,
        StopsWrites = true,
        Condition = static (endpoint, _) => HasRoom(endpoint.Probes) == true,
        FormatEvidence = static (endpoint, _) => QuotaFindings.DescribeDatabaseSize(endpoint.Probes),
        StepTemplate = "Find the member whose database is full: compare each member's size with its quota. Then follow "
            + "{EtcdAlarmNoSpace: Mitigation}.",
    };

    public static readonly Cause OutOfSpace = new("no_space", AlertCatalog.AlarmNoSpace, RemediationAction.ReclaimSpace, RemediationTarget.DatabaseSpace)
    {
        RequiredEvidence = "A NOSPACE alarm.",
        PresentTense = "is out of database space",
        PastTense = "was out of database space",
        State = EndpointState.NoSpace,
        StopsWrites = true,
        StepTemplate = "Follow {DatabaseSpace: Compact and defragment; Disarm the alarm}. If the database stays full or fills again, find "
            + "the writer with etcd-probe-exporter db-usage on a snapshot.",
    };

    // The members hold the same data, so deleting some for the sake of one member would be needless.
    public static readonly Cause QuotaTooSmall = OutOfSpace with
    {
        Name = "quota_differs",
        RequiredEvidence = "A NOSPACE alarm, and the member's database would be below 80% of another member's quota.",
        PresentTense = "is out of database space, and has a smaller quota than other members",
        PastTense = "was out of database space, and had a smaller quota than other members",
        Condition = static (endpoint, cluster) => HasRoom(endpoint.Probes) == false
            && endpoint.Probes.Status?.DbSize < FindLargestQuota(cluster) * MaxQuotaRatioToDisarm,
        FormatEvidence = static (endpoint, cluster) => $"{QuotaFindings.DescribeDatabaseSize(endpoint.Probes)}; "
            + $"the largest quota is {DisplayFormat.FormatBytes(FindLargestQuota(cluster)!.Value)}",
        StepTemplate = "Compare the quota of member {member} with the others', then follow "
            + "{DatabaseSpace: Raise the quota; Disarm the alarm}. No data needs to be deleted.",
    };

    // Defragmentation shrinks the file to the size in use, so it helps only if that is well below the quota.
    public static readonly Cause OutOfSpaceAndFragmented = OutOfSpace with
    {
        Name = "fragmented",
        RequiredEvidence = "A NOSPACE alarm, and less than 80% of the quota is in use.",
        Condition = static (endpoint, _) => HasRoomAfterDefragmentation(endpoint.Probes),
        StepTemplate = "Much of the database file is unused. Check each member's free disk space, then follow "
            + "{DatabaseSpace: Defragment; Disarm the alarm}.",
    };

    /// <summary>Whether the cause is that of every member, whichever of them raised the alarm and is named by the alert.</summary>
    public static bool AppliesToAllMembers(Cause cause) =>
        cause == OutOfSpace || cause == OutOfSpaceAndFragmented || cause == SpaceAvailable;

    /// <summary>Returns whether the member's database is well below its quota, or null if the size or the quota is unknown.</summary>
    private static bool? HasRoom(EndpointSnapshot probes) =>
        probes.Status is { } status && DatabaseQuota.Find(probes) is { } quota ? status.DbSize < quota * MaxQuotaRatioToDisarm : null;

    private static bool HasRoomAfterDefragmentation(EndpointSnapshot probes)
    {
        if (probes.Status is not { DbSizeInUse: > 0 } status)
        {
            return false;
        }

        var limit = DatabaseQuota.Find(probes) is { } quota ? Math.Min(status.DbSize, quota) : status.DbSize;
        return status.DbSizeInUse < limit * MaxQuotaRatioToDisarm;
    }

    private static long? FindLargestQuota(ClusterState cluster) => cluster.Members.Max(member => DatabaseQuota.Find(member.Probes));

    /// <summary>Every voting member must be known to have room. A learner also raises the alarm, but it need not be probed.</summary>
    private static bool IsSpaceAvailable(ClusterState cluster) => cluster.View.Voters is { Count: > 0 } voters
        && voters.All(voter => voter.Endpoint?.Probes is { Status.Alarms.Count: > 0 } probes && HasRoom(probes) == true)
        && !cluster.Members.Any(member => HasRoom(member.Probes) == false);

    /// <summary>
    /// Whether the member reported an alarm although another member, which reports none, was known to be ahead of it before it was sampled.
    /// Samples are taken at different times, so an index that became known later would make a healthy member look behind.
    /// </summary>
    private static bool HasStaleAlarm(EndpointHealth endpoint, ClusterState cluster) =>
        endpoint.Probes.Sample is { Status.Alarms.Count: > 0 } sample && GetMembersPastAlarm(endpoint, cluster).Any(
            other => other.Progress?.IndexHistory.GetIndexAt(sample.SentAt - MaxApplyDelay) > sample.Status.RaftAppliedIndex);

    /// <summary>
    /// Whether a status without an alarm is newer than this endpoint's evidence of one. A rejected write still counts as current while the
    /// database is close to its quota, because the next write would raise the alarm again.
    /// </summary>
    private static bool WasAlarmDisarmed(EndpointHealth endpoint, ClusterState cluster)
    {
        if (endpoint.Probes.Sample is not { } sample)
        {
            return false;
        }

        if (sample.Status.Alarms.Count > 0)
        {
            return GetMembersPastAlarm(endpoint, cluster).Any();
        }

        var isNewerThanPut = endpoint.Probes.FindOperation(ProbeOperation.Put)?.Last is { } put && sample.SentAt > put.EndedAt;
        var isCloseToQuota = DatabaseQuota.Find(endpoint.Probes) is { } quota && sample.Status.DbSize >= quota * MaxQuotaRatioToDisarm;
        return isNewerThanPut && !isCloseToQuota;
    }

    /// <summary>Returns the members that have applied more entries than this one and report no alarm.</summary>
    private static IEnumerable<EndpointHealth> GetMembersPastAlarm(EndpointHealth endpoint, ClusterState cluster) =>
        cluster.Endpoints.Where(other => other.Probes.Status is { Alarms.Count: 0 } status && endpoint.Probes.Status is { } own
            && status.ClusterId == own.ClusterId && status.RaftAppliedIndex > own.RaftAppliedIndex);
}
