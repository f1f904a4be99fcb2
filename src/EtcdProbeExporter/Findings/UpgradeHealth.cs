using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// Finds the release-independent problems that affect a rolling upgrade, in which each member goes offline in turn and rejoins its peers.
/// </summary>
internal static class UpgradeHealth
{
    private static readonly double Full = RuleValues.Default.Of("EtcdDatabaseFillingUp.page");

    private static readonly double NearlyFull = RuleValues.Default.Of("EtcdDatabaseQuotaLow.ticket");

    private static readonly double InUse = RuleValues.Default.Of("EtcdDatabaseFragmented.ticket");

    private static readonly double WorthDefragmenting = RuleValues.Default.Of("EtcdDatabaseFragmented.at_least");

    public static IEnumerable<UpgradePoint> Of(Round round, RunningReleases running, UpgradeStep step)
    {
        if (!round.Probes.HasMembers)
        {
            return [UpgradePoint.First("the members behind these endpoints cannot be checked. Specify the members' own addresses")];
        }

        List<UpgradePoint> points =
        [
            .. Alarms(round), .. Absent(round), .. Membership(round), .. Learners(round, step), .. Versions(round, running),
            .. Room(running),
        ];
        return points.Exists(point => point.ComesFirst) || round.Findings.FirstOrDefault(IsInTheWay) is not { } worst
            ? points
            : points.Prepend(UpgradePoint.First($"the cluster is unhealthy ({worst.Text}). Fix that first"));
    }

    private static bool IsInTheWay(Finding finding) => finding.IsFault || finding.Level == Severity.Critical;

    private static IEnumerable<UpgradePoint> Alarms(Round round) =>
        from alarm in round.View.Members.SelectMany(m => m.Status.Alarms).Distinct()
        group MemberNames.Of(alarm.MemberId, round.View.MemberList) by alarm.Kind into raised
        let members = Wording.List([.. raised])
        select UpgradePoint.First(raised.Key == AlarmKind.NoSpace
            ? $"a NOSPACE alarm is active for {members}, so etcd rejects writes. Free space and disarm the alarm first"
            : $"a CORRUPT alarm is active for {members}. Repair the inconsistent data first, while all members run the same release");

    private static IEnumerable<UpgradePoint> Absent(Round round)
    {
        var ill = from endpoint in round.Endpoints
                  where endpoint.Traits is { IsWell: false, IsAlarmed: false }
                  group Wording.Who(endpoint.Probes, round.View) by endpoint.State;
        foreach (var state in ill)
        {
            var (who, them) = (Subject([.. state]), Them(state.Count()));
            yield return UpgradePoint.First(state.Key switch
            {
                EndpointState.Foreign => $"{who} in another cluster. Specify the endpoints of one cluster only",
                EndpointState.Unauthorized or EndpointState.TlsError or EndpointState.Unknown =>
                    $"{who} not accessible to this check ({state.Key.Label()}). Run the check with credentials that etcd accepts",
                _ => $"{who} unhealthy ({state.Key.Label()}), and an upgrade takes another member offline. Bring {them} back first",
            });
        }

        if (round.View.Mismatch.NotProbed.Order(StringComparer.Ordinal).ToList() is { Count: > 0 } unseen)
        {
            yield return UpgradePoint.First(
                $"{Subject(unseen)} not probed and cannot be checked. List every member's endpoint, or add --discover");
        }

        // Such a cluster tolerates no failure by design, so this does not block the upgrade.
        if (round.View is { Voters: { Count: 1 or 2 } voters, FailureTolerance: 0 })
        {
            yield return UpgradePoint.Look(
                $"a {(voters.Count == 1 ? "one" : "two")}-member cluster cannot accept writes while a member restarts. Plan for downtime");
        }
    }

    private static IEnumerable<UpgradePoint> Membership(Round round)
    {
        var mismatch = round.View.Mismatch;
        if (mismatch.NeverStarted is { Count: > 0 } added)
        {
            yield return UpgradePoint.First(
                $"{Subject(added)} in the member list but never started, which reduces the failure tolerance. Start or remove "
                    + $"{Them(added.Count)} first");
        }

        if (mismatch.LearnerDisagrees is { Count: > 0 } torn)
        {
            yield return UpgradePoint.First(
                $"{Wording.List(torn)} and the member list disagree on learner status, and an upgrade may keep the wrong status. "
                + $"Restart {Them(torn.Count)} first. If that does not help, remove and re-add {Them(torn.Count)}",
                "https://github.com/etcd-io/etcd/issues/20793");
        }
        else if (round.View.MemberListViews > 1)
        {
            yield return UpgradePoint.First(
                "members disagree on the cluster membership, and an upgrade may keep the wrong list. Run etcdctl member list against "
                + "each member, and restart the member that differs first");
        }
    }

    // etcd 3.6 reads the learner status from a different store than 3.5, and by default does not start with two learners
    // (https://etcd.io/blog/2025/upgrade_from_3.5_to_3.6_issue).
    private static IEnumerable<UpgradePoint> Learners(Round round, UpgradeStep step)
    {
        var list = round.View.MemberList ?? [];
        var learners = list.Where(m => m.IsLearner).Select(m => MemberNames.Of(m.Id, list)).ToList();
        if (learners.Count > 0)
        {
            var isAtRisk = step.IsNewMinor && step.To == new Version(3, 6);
            yield return new UpgradePoint(
                isAtRisk,
                $"{Subject(learners)} still {(learners.Count == 1 ? "a learner" : "learners")}"
                + (isAtRisk ? $", and 3.6 may fail to start with {(learners.Count == 1 ? "a second learner" : "two learners")}" : "")
                + $". Promote or remove {Them(learners.Count)} first");
        }
    }

    private static IEnumerable<UpgradePoint> Versions(Round round, RunningReleases running)
    {
        var silent = round.Endpoints.Where(e => e.IsHealthy && e.Probes.Status is null)
            .Select(e => Wording.Who(e.Probes, round.View)).ToList();
        if (silent.Count > 0)
        {
            yield return UpgradePoint.First(
                $"the version of {Wording.List(silent)} is unknown because the status request was denied. Use a user with the root role");
        }

        var downgrades = running.Members.Select(m => m.Status.DowngradeTarget).OfType<string>().Distinct().ToList();
        foreach (var downgrade in downgrades)
        {
            yield return UpgradePoint.First(
                $"a downgrade to etcd {downgrade} is in progress. Finish it first, or cancel it with etcdctl downgrade cancel");
        }

        // The storage version follows the cluster version, which increases once the last member has been upgraded.
        var behind = running.Members.Where(m => EtcdReleaseNotes.Parse(m.Status.StorageVersion ?? "") is { } storage
            && UpgradeTarget.Minor(storage) < UpgradeTarget.Minor(m.Release)).ToList();
        if (behind.Count > 0 && running.IsOneMinor && downgrades.Count == 0)
        {
            yield return UpgradePoint.First(
                $"the storage version of {Names(behind)} is still {behind[0].Status.StorageVersion}, so the previous upgrade has not "
                + "finished. Wait for it to finish");
        }
    }

    private static IEnumerable<UpgradePoint> Room(RunningReleases running)
    {
        // A full database has raised an alarm, which is already reported.
        var hasRoom = running.Members.All(m => m.Status.Alarms.All(alarm => alarm.Kind != AlarmKind.NoSpace));
        var filling = running.Members.Where(m => FilledOf(m) >= NearlyFull).OrderByDescending(FilledOf).ToList();
        if (hasRoom && filling is [var fullest, ..])
        {
            yield return new UpgradePoint(
                ComesFirst: FilledOf(fullest) > Full,
                $"the database of {Names(filling)} uses {FilledOf(fullest):0%} of its quota, and etcd rejects writes when it is full. "
                + "Compact and defragment it first");
        }

        var empty = running.Members.Where(m => m.Status.DbSize > WorthDefragmenting && m.Status.DbSizeInUse > 0
            && m.Status.DbSizeInUse < m.Status.DbSize * InUse).ToList();
        if (empty.Count > 0)
        {
            yield return UpgradePoint.Look(
                $"the database of {Names(empty)} is mostly free space. Defragment it so that it is faster to save and load");
        }
    }

    private static double FilledOf(RunningRelease member) =>
        member.Status.DbSizeQuota is > 0 and var quota ? (double)member.Status.DbSize / quota : 0;

    private static string Names(IEnumerable<RunningRelease> members) => Wording.List([.. members.Select(m => m.Name)]);

    private static string Subject(IReadOnlyList<string> names) => $"{Wording.List(names)} {(names.Count == 1 ? "is" : "are")}";

    private static string Them(int count) => count == 1 ? "it" : "them";
}
