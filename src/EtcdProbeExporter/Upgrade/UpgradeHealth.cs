using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Releases;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Upgrade;

/// <summary>
/// Finds the release-independent problems that affect a rolling upgrade, in which each member goes offline in turn and rejoins its peers.
/// </summary>
internal static class UpgradeHealth
{
    public static IEnumerable<UpgradeAdvice> Evaluate(Diagnosis diagnosis, RunningReleases running, UpgradeStep step)
    {
        var state = diagnosis.State;
        if (!state.Probes.HasMembers)
        {
            return [UpgradeAdvice.Blocker("the members behind these endpoints cannot be checked. Specify the members' own addresses")];
        }

        List<UpgradeAdvice> advice =
        [
            .. CheckAlarms(state), .. CheckAvailability(state), .. CheckMembership(state), .. CheckLearners(state, step),
            .. CheckVersions(state, running),
            .. CheckDatabaseSize(running, diagnosis.Thresholds),
        ];
        if (!advice.Exists(item => item.IsBlocker) && diagnosis.Findings.FirstOrDefault(BlocksUpgrade) is { } worst)
        {
            return advice.Prepend(UpgradeAdvice.Blocker($"the cluster is unhealthy ({worst.Text}). Fix that first"));
        }

        return advice;
    }

    private static bool BlocksUpgrade(Finding finding) => finding.IsFault || finding.Level == Severity.Critical;

    private static IEnumerable<UpgradeAdvice> CheckAlarms(ClusterState state) =>
        from alarm in state.View.Members.SelectMany(m => m.Status.Alarms).Distinct()
        group MemberNames.Format(alarm, state.View.MemberList) by alarm.Kind into raised
        let members = DisplayFormat.JoinNames([.. raised])
        select UpgradeAdvice.Blocker(raised.Key == AlarmKind.NoSpace
            ? $"a NOSPACE alarm is active for {members}, so etcd rejects writes. Follow the runbook EtcdAlarmNoSpace first"
            : $"a CORRUPT alarm is active for {members}. Repair the inconsistent data first, while all members run the same release");

    private static IEnumerable<UpgradeAdvice> CheckAvailability(ClusterState state)
    {
        var unhealthyByState = from endpoint in state.Endpoints
                               where endpoint.Traits is { IsNormal: false, HasAlarm: false }
                               group DisplayFormat.FormatEndpoint(endpoint.Probes, state.View) by endpoint.State;
        foreach (var unhealthy in unhealthyByState)
        {
            var subject = FormatSubject([.. unhealthy]);
            yield return UpgradeAdvice.Blocker(unhealthy.Key switch
            {
                EndpointState.Foreign => $"{subject} in another cluster. Specify the endpoints of one cluster only",
                EndpointState.Unauthorized or EndpointState.TlsError or EndpointState.Unknown =>
                    $"{subject} not accessible to this check ({unhealthy.Key.Label()}). Run the check with credentials that etcd accepts",
                _ =>
                    $"{subject} unhealthy ({unhealthy.Key.Label()}), and an upgrade takes another member offline. "
                    + "Run check without --upgrade-to, and follow its first step",
            });
        }

        if (state.View.Mismatch.NotProbed.Order(StringComparer.Ordinal).ToList() is { Count: > 0 } unprobed)
        {
            yield return UpgradeAdvice.Blocker(
                $"{FormatSubject(unprobed)} not probed and cannot be checked. List every member's endpoint"
                + (state.UsesDiscovery ? "" : ", or add --discover"));
        }

        // Such a cluster tolerates no failure by design, so this does not block the upgrade.
        if (state.View is { Voters: { Count: 1 or 2 } voters, FailureTolerance: 0 })
        {
            yield return UpgradeAdvice.Note(
                $"a {(voters.Count == 1 ? "one" : "two")}-member cluster cannot accept writes while a member restarts. Plan for downtime");
        }
    }

    private static IEnumerable<UpgradeAdvice> CheckMembership(ClusterState state)
    {
        var mismatch = state.View.Mismatch;
        if (mismatch.NeverStarted is { Count: > 0 } added)
        {
            yield return UpgradeAdvice.Blocker(
                $"{FormatSubject(added)} in the member list but never started, which reduces the failure tolerance. "
                    + "Run check without --upgrade-to, and follow its first step");
        }

        if (mismatch.LearnerDisagrees is { Count: > 0 } mismatched)
        {
            yield return UpgradeAdvice.Blocker(
                $"{DisplayFormat.JoinNames(mismatched)} and the member list disagree on learner status, and an upgrade may keep the wrong status. "
                    + "Follow the runbook EtcdMemberListMismatch first",
                "https://github.com/etcd-io/etcd/issues/20793");
        }
        else if (state.View.DistinctMemberListCount > 1)
        {
            yield return UpgradeAdvice.Blocker(
                "members disagree on the cluster membership, and an upgrade may keep the wrong list. "
                + "Run etcdctl member list against each member, and read the log of the member that differs first");
        }
    }

    // etcd 3.6 reads the learner status from a different store than 3.5, and by default does not start with two learners
    // (https://etcd.io/blog/2025/upgrade_from_3.5_to_3.6_issue).
    private static IEnumerable<UpgradeAdvice> CheckLearners(ClusterState state, UpgradeStep step)
    {
        var list = state.View.MemberList ?? [];
        var learners = list.Where(m => m.IsLearner).Select(m => MemberNames.Format(m.Id, list)).ToList();
        if (learners.Count > 0)
        {
            var isAtRisk = step.IsNewMinor && step.To == new Version(3, 6);
            var role = learners.Count == 1 ? "a learner" : "learners";
            var trigger = learners.Count == 1 ? "a second learner" : "two learners";
            var risk = isAtRisk ? $", and 3.6 may fail to start with {trigger}" : "";
            yield return new UpgradeAdvice(
                IsBlocker: isAtRisk,
                $"{FormatSubject(learners)} still {role}{risk}. Follow the runbook EtcdLearnerLagging first");
        }
    }

    private static IEnumerable<UpgradeAdvice> CheckVersions(ClusterState state, RunningReleases running)
    {
        var withoutStatus = state.Endpoints.Where(e => e.IsHealthy && e.Probes.Status is null)
            .Select(e => DisplayFormat.FormatEndpoint(e.Probes, state.View)).ToList();
        if (withoutStatus.Count > 0)
        {
            yield return UpgradeAdvice.Blocker(
                $"the version of {DisplayFormat.JoinNames(withoutStatus)} is unknown because the status request was denied. "
                    + "Use a user with the root role");
        }

        var downgrades = running.Members.Select(m => m.Status.DowngradeTarget).OfType<string>().Distinct().ToList();
        foreach (var downgrade in downgrades)
        {
            yield return UpgradeAdvice.Blocker(
                $"a downgrade to etcd {downgrade} is in progress. Finish it first, or cancel it with etcdctl downgrade cancel");
        }

        // The storage version follows the cluster version, which increases once the last member has been upgraded.
        var behind = running.Members.Where(m => EtcdVersion.Parse(m.Status.StorageVersion ?? "") is { } storage
            && UpgradeTarget.ToMinorVersion(storage) < UpgradeTarget.ToMinorVersion(m.Release)).ToList();
        if (behind.Count > 0 && running.IsSameMinorVersion && downgrades.Count == 0)
        {
            yield return UpgradeAdvice.Blocker(
                $"the storage version of {JoinNames(behind)} is still {behind[0].Status.StorageVersion}, so the previous upgrade has not finished. "
                + "Wait for it to finish");
        }
    }

    private static IEnumerable<UpgradeAdvice> CheckDatabaseSize(RunningReleases running, Thresholds thresholds)
    {
        // A full database has raised an alarm, which is already reported.
        var hasSpace = running.Members.All(m => m.Status.Alarms.All(alarm => alarm.Kind != AlarmKind.NoSpace));
        var filling = running.Members.Where(m => EvaluateQuota(m) is not null).OrderByDescending(GetQuotaUsage).ToList();
        if (hasSpace && filling is [var fullest, ..])
        {
            yield return new UpgradeAdvice(
                IsBlocker: EvaluateQuota(fullest) == Severity.Critical,
                $"the database of {JoinNames(filling)} uses {GetQuotaUsage(fullest):0%} of its quota, and etcd rejects writes when it is full. "
                    + "Follow the runbook DatabaseSpace first");
        }

        var fragmented = running.Members.Where(m => thresholds.IsFragmented(m.Status.DbSize, m.Status.DbSizeInUse)).ToList();
        if (fragmented.Count > 0)
        {
            yield return UpgradeAdvice.Note(
                $"the database of {JoinNames(fragmented)} is mostly free space, so it is slow to save and load. See the runbook DatabaseSpace");
        }

        Severity? EvaluateQuota(RunningRelease member) => thresholds.EvaluateQuota(member.Status.DbSize, member.Quota ?? 0);
    }

    private static double GetQuotaUsage(RunningRelease member) =>
        member.Quota is { } quota && quota > 0 ? (double)member.Status.DbSize / quota : 0;

    private static string JoinNames(IEnumerable<RunningRelease> members) => DisplayFormat.JoinNames([.. members.Select(m => m.Name)]);

    private static string FormatSubject(IReadOnlyList<string> names) =>
        $"{DisplayFormat.JoinNames(names)} {(names.Count == 1 ? "is" : "are")}";
}
