using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Findings;

/// <summary>What is to be said of one endpoint. Pure.</summary>
internal static class EndpointFindings
{
    /// <summary>From here on a write is worth a word.</summary>
    public static readonly TimeSpan Slow = TimeSpan.FromSeconds(RuleValues.Default.Of("EtcdProbeSlowWrites.slow"));

    /// <summary>As slow as this, a disk costs leaders their terms.</summary>
    public static readonly TimeSpan TooSlow = TimeSpan.FromSeconds(RuleValues.Default.Of("EtcdWalFsyncSlow.page"));

    private static readonly double QuotaNotice = RuleValues.Default.Of("EtcdDatabaseQuotaLow.ticket");

    private static readonly double Full = RuleValues.Default.Of("EtcdDatabaseFillingUp.page");

    public static IEnumerable<Finding> Of(EndpointVerdict endpoint, Round round) =>
    [
        .. Kind(endpoint, round),
        .. State(endpoint, round),
        .. Data(endpoint, round),
        .. Speed(endpoint, round),
        .. LargeValues(endpoint, round),
        .. Watch(endpoint.Probes, round),
        .. Leases(endpoint.Probes, round),
        .. CertificateFindings.Of(endpoint.Probes, round),
        .. Room(endpoint.Probes, round),
    ];

    /// <summary>
    /// A loopback address that means this member here and another one on every other node: exporters beside their members would all call
    /// them by the same name. Null: there is no reason to warn.
    /// </summary>
    public static string? LoopbackObjection(EndpointSnapshot endpoint, ClusterView view)
    {
        if (endpoint.Address is not { IsLoopback: true, Name: null } || view.MemberAt(endpoint) is not { } member)
        {
            return null;
        }

        var advertised = view.MemberList?.FirstOrDefault(m => m.Id == member.Id)?.ClientUrls ?? [];
        var isNamed = member.Name.Length > 0 && !MemberNames.IsShared(member.Name, view.MemberList);
        return advertised.Count == 0
            || advertised.Any(EndpointAddress.LeadsBack)
            ? null
            : $"a loopback address, and its member {member.Name} advertises {advertised[0]}: alerts of several nodes would look alike; "
                + $"use the node's address, or give it a name: {(isNamed ? member.Name : "NAME")}={endpoint.Address}";
    }

    // What it is decides what can be said of it, so it is said, though nothing is wrong with it.
    private static IEnumerable<Finding> Kind(EndpointVerdict endpoint, Round round)
    {
        if (endpoint.Probes.Kind is { } kind && kind.Explain() is { Length: > 0 } what)
        {
            yield return Finding.Note(
                Alerts.MemberListMismatch, endpoint.Label, $"{Wording.Who(endpoint.Probes, round.View)} {what}");
        }

        foreach (var missing in endpoint.Probes.Unsupported)
        {
            yield return Finding.Note(
                Alerts.MemberListMismatch, endpoint.Label, $"{Wording.Who(endpoint.Probes, round.View)} {missing.Explain()}");
        }

        if (LoopbackObjection(endpoint.Probes, round.View) is { } objection)
        {
            yield return Finding.Note(Alerts.MemberListMismatch, endpoint.Label, $"{endpoint.Label} is {objection}");
        }
    }

    private static IEnumerable<Finding> State(EndpointVerdict endpoint, Round round)
    {
        var (probes, who) = (endpoint.Probes, Wording.Who(endpoint.Probes, round.View));
        var label = probes.Address.Label;
        if (endpoint.Traits.IsUsable && endpoint.Outages is { ComeAndGo: true, LastState: var last } outages)
        {
            yield return Finding.Fault(EndpointCauses.ComesAndGoes, label, $"{who} comes and goes", $"{outages}, {last.Label()} last");
        }
        else if (EndpointCauses.Of(endpoint, round) is { } cause)
        {
            if (cause != EndpointCauses.AppliesNothing || !StallWords.AllApplyNothing(round)) // said once, of the cluster
            {
                var (summary, evidence) = Describe(cause, endpoint, round);
                yield return Finding.Fault(cause, label, summary, evidence);
            }
        }
        else if (endpoint.State == EndpointState.Learner)
        {
            yield return Finding.Note(Alerts.LearnerLagging, label, $"{who} is a learner{Lag(probes, round.View)}");
        }
        else if (probes.Operation(ProbeOperation.Status)?.Last is { Failure: { } reason } status)
        {
            yield return Finding.Note(Alerts.EndpointDown, label, ((FailureReason?)reason).IsWithheld()
                ? $"{who} withholds its status ({Wording.Failure(status)}): this release of etcd gives it to root only, so leader, sizes "
                    + "and alarms are unknown there"
                : $"{who} did not answer for its status ({Wording.Failure(status)})");
        }
    }

    /// <summary>What is wrong with it, and by what that is known.</summary>
    private static (string Summary, string Evidence) Describe(Cause cause, EndpointVerdict endpoint, Round round)
    {
        var (probes, who) = (endpoint.Probes, Wording.Who(endpoint.Probes, round.View));
        var failures = probes.NewConnectionObjection is { } objection ? objection.Detail : StallWords.Failures(probes);
        var what = ($"{who} {cause.Now}", failures);
        return endpoint.State switch
        {
            _ when cause.Name == EndpointCauses.PartHangs.Name || cause.Name == EndpointCauses.FullNoMore.Name => what,
            _ when cause == EndpointCauses.PeersCrawl || cause == EndpointCauses.ApplyHangs || cause == EndpointCauses.Rejoins => what,
            _ when cause == EndpointCauses.SlowPeers && StallWords.OfSlow(endpoint, round) is var slow =>
                (slow.Summary, $"{slow.Evidence}; by their metrics no member's disk is slow"),
            _ when endpoint.Traits.Hangs => StallWords.Of(endpoint, round),
            EndpointState.Slow => StallWords.OfSlow(endpoint, round),
            EndpointState.ReadStalled => (StallWords.OfReads(endpoint, round), ""),
            EndpointState.WatchStalled => (StallWords.OfWatch(endpoint, round), ""),
            EndpointState.NoSpace => ($"{who} is under a NOSPACE alarm ({AlarmOf(probes, AlarmKind.NoSpace, round)})", "no writes until "
                + "space is freed and the alarm disarmed"),
            EndpointState.Corrupt => ($"{who} is under a CORRUPT alarm ({AlarmOf(probes, AlarmKind.Corrupt, round)})", "members' data "
                + "differ, do not restart or defragment before reading the runbook"),
            EndpointState.Foreign => ($"{who} {cause.Now}", $"it answers for {Cluster(probes.Status?.ClusterId)}, the others for "
                + Cluster(round.View.MainClusterId)),
            _ => what,
        };
    }

    private static string AlarmOf(EndpointSnapshot probes, AlarmKind kind, Round round)
    {
        var members = probes.Status?.Alarms.Where(a => a.Kind == kind)
            .Select(a => MemberNames.Of(a.MemberId, round.View.MemberList)).Distinct().ToList() ?? [];
        return members.Count > 0 ? $"raised for {string.Join(", ", members)}" : "a write was refused because of it";
    }

    private static string Cluster(ulong? id) => id is { } known ? EtcdId.Format(known) : "an unknown one";

    private static string Lag(EndpointSnapshot probes, ClusterView view)
    {
        if (probes.Status is not { } learner || view.Members.Count == 0)
        {
            return "";
        }

        var ahead = view.Members.Max(m => m.Status.RaftAppliedIndex);
        return ahead > learner.RaftAppliedIndex ? $", {ahead - learner.RaftAppliedIndex} entries behind" : ", in step with the voters";
    }

    private static IEnumerable<Finding> Data(EndpointVerdict endpoint, Round round)
    {
        if (endpoint.State != EndpointState.Corrupt && EndpointCauses.HasOtherData(endpoint, round))
        {
            yield return Finding.Fault(
                EndpointCauses.DataDifferSilently,
                endpoint.Label,
                $"{Wording.Who(endpoint.Probes, round.View)} has other data than the {round.Data!.Members - 1} members that it was "
                    + "compared with",
                "clients that read through it get wrong answers");
        }
    }

    private static IEnumerable<Finding> Speed(EndpointVerdict endpoint, Round round)
    {
        if (endpoint is { IsHealthy: true, Probes: var probes }
            && probes.Operation(ProbeOperation.Put)?.Last is { Succeeded: true, IsThrottled: false } put && put.Excess >= Slow)
        {
            var text = $"a put through {Wording.Who(probes, round.View)} took {Wording.Of(put.Duration)}"
                + (put.Way >= Slow / 10 ? $", {Wording.Of(put.Way)} of it for the way" : "");
            yield return (put.Excess >= TooSlow, probes.IsWaySlow) switch
            {
                (false, _) => Finding.Note(Alerts.ProbeSlowWrites, endpoint.Label, text),
                (_, true) => Finding.Of(Conditions.SlowWritesOnTheWay, endpoint.Label, $"{text}, and calls that need no disk wait as well"),
                _ when EndpointCauses.WaitsForNoDisk(endpoint, round) =>
                    Finding.Of(Conditions.SlowWritesBetweenPeers, endpoint.Label, $"{text}, and no member's disk is slow"),
                _ => Finding.Of(Conditions.SlowWrites, endpoint.Label, text),
            };
        }
    }

    private static IEnumerable<Finding> LargeValues(EndpointVerdict endpoint, Round round)
    {
        var probes = endpoint.Probes;
        if (probes.AreLargeValuesLost == true && endpoint.State != EndpointState.Unauthorized) // who is refused tries none
        {
            yield return Finding.Fault(
                EndpointCauses.LargePacketsLost,
                probes.Address.Label,
                $"values of 4 KiB do not get through to {Wording.Who(probes, round.View)} or back, and small ones do", "something on "
                    + "the way drops large packets, such as an overlay or a VPN with a smaller MTU. Clients on the same way hang "
                    + "when they read or write more than fits a packet");
        }
    }

    private static IEnumerable<Finding> Watch(EndpointSnapshot probes, Round round)
    {
        if (probes.WatchDelayBesideReads is { } delay && delay >= WatchBesideReads.Late)
        {
            yield return Finding.Fault(
                EndpointCauses.WatchStarved,
                probes.Address.Label,
                $"a watch through {Wording.Who(probes, round.View)} waited {Wording.Of(delay)} while large ranges were read on its "
                    + "connection, and another connection was served meanwhile",
                "API servers that list many objects there see changes late");
        }
    }

    public static IEnumerable<Finding> Leases(EndpointSnapshot probes, Round round)
    {
        if (LeaseTroubles.Of(probes) is not { } trouble)
        {
            return [];
        }

        var (who, lease) = (Wording.Who(probes, round.View), probes.Lease!);
        return
        [
            trouble switch
            {
                LeaseTrouble.NotRenewed => Finding.Fault(
                    LeaderHangs(round) ? EndpointCauses.LeasesWaitForLeader : EndpointCauses.LeasesNotRenewed,
                    probes.Address.Label,
                    $"{who} renews no leases ({Wording.Failure(lease.KeepAlives.Last!.Value)}), while it takes writes. Clients that hold a "
                        + "lock or a leadership through it lose it when the time of their lease is over"),
                LeaseTrouble.EndedEarly => Finding.Of(
                    EndpointCauses.LeaseEndedEarly,
                    probes.Address.Label,
                    $"a lease that was held through {who} ended before its time, {Wording.Of(lease.SinceEndedEarly!.Value)} ago. If no "
                        + "person revoked it, other clients may have lost theirs too, and with it a lock that they believe they hold"),
                _ => Finding.Of(
                    EndpointCauses.LeaseNeverEnds,
                    probes.Address.Label,
                    $"a lease that was left alone through {who} should have ended {Wording.Of(lease.Overdue!.Value + LeaseProbe.Grace)} "
                        + "ago and is still there. Locks of clients that are gone stay taken"),
            },
        ];
    }

    /// <summary>Also now and then: one whose database is slow loses puts of its own while those through the others are served.</summary>
    private static bool LeaderHangs(Round round) => round.Endpoint(round.View.Leader?.Endpoint) is { } leader
        && (!leader.Traits.IsUsable || (leader.Probes.IsWaySlow != true && LostSlots.Any(leader.Probes, since: TimeSpan.Zero)));

    private static IEnumerable<Finding> Room(EndpointSnapshot probes, Round round)
    {
        if (probes.Status is { DbSizeQuota: > 0 and var quota, DbSize: var size } && size >= quota * QuotaNotice)
        {
            yield return Finding.Of(
                size > quota * Full ? Conditions.FillingUp : Conditions.QuotaLow,
                probes.Address.Label,
                $"the database of {Wording.Who(probes, round.View)} fills {Wording.OfBytes(size)} of its quota of "
                    + $"{Wording.OfBytes(quota)}");
        }
    }
}
