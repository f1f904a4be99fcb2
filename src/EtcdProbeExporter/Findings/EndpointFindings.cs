using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Findings;

/// <summary>Produces the findings that concern one endpoint.</summary>
internal static class EndpointFindings
{
    /// <summary>The write latency, in excess of the baseline, at which a note is reported.</summary>
    public static readonly TimeSpan Slow = TimeSpan.FromSeconds(RuleValues.Default.Of("EtcdProbeSlowWrites.slow"));

    /// <summary>The excess write latency at which a warning is reported. A disk this slow causes leader elections.</summary>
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
    /// Returns a warning for an unnamed loopback endpoint whose member advertises another address, or null. Exporters that run next to
    /// their members would all report different members under the same endpoint label.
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
            : $"a loopback address, but its member {member.Name} advertises {advertised[0]}. Alerts from different nodes would look "
                + $"the same. Use the node's address, or name the endpoint: {(isNamed ? member.Name : "NAME")}={endpoint.Address}";
    }

    // These are not problems, but the kind of an endpoint limits what can be reported about it.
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
            yield return Finding.Fault(
                EndpointCauses.ComesAndGoes, label, $"{who} is flapping", $"{outages}. Its last failure state was {last.Label()}");
        }
        else if (EndpointCauses.Of(endpoint, round) is { } cause)
        {
            // Reported once, for the cluster.
            if (cause != EndpointCauses.AppliesNothing || !StallWords.AllApplyNothing(round))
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
                ? $"{who} denied the status request ({Wording.Failure(status)}). This etcd release requires the root role for it, so "
                    + "the leader, database size and alarms are unknown for this endpoint"
                : $"the status request to {who} failed ({Wording.Failure(status)})");
        }
    }

    /// <summary>Returns the summary and the evidence for the cause of an endpoint's state.</summary>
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
                (slow.Summary, $"{slow.Evidence}. The members' metrics show no slow disk"),
            _ when endpoint.Traits.Hangs => StallWords.Of(endpoint, round),
            EndpointState.Slow => StallWords.OfSlow(endpoint, round),
            EndpointState.ReadStalled => StallWords.OfReads(endpoint, round),
            EndpointState.WatchStalled => StallWords.OfWatch(endpoint, round),
            EndpointState.NoSpace => (
                $"{who} has a NOSPACE alarm ({AlarmOf(probes, AlarmKind.NoSpace, round)})",
                "etcd rejects writes until space is freed and the alarm is disarmed"),
            EndpointState.Corrupt => (
                $"{who} has a CORRUPT alarm ({AlarmOf(probes, AlarmKind.Corrupt, round)})",
                "etcd reported inconsistent data between members. Read the runbook before you restart or defragment a member"),
            EndpointState.Foreign => (
                $"{who} {cause.Now}",
                $"its cluster ID is {Cluster(probes.Status?.ClusterId)}, and that of the other endpoints is "
                + Cluster(round.View.MainClusterId)),
            _ => what,
        };
    }

    private static string AlarmOf(EndpointSnapshot probes, AlarmKind kind, Round round)
    {
        var members = probes.Status?.Alarms.Where(a => a.Kind == kind)
            .Select(a => MemberNames.Of(a.MemberId, round.View.MemberList)).Distinct().ToList() ?? [];
        return members.Count > 0 ? $"raised for {string.Join(", ", members)}" : "reported by a rejected write";
    }

    private static string Cluster(ulong? id) => id is { } known ? EtcdId.Format(known) : "unknown";

    private static string Lag(EndpointSnapshot probes, ClusterView view)
    {
        if (probes.Status is not { } learner || view.Members.Count == 0)
        {
            return "";
        }

        var ahead = view.Members.Max(m => m.Status.RaftAppliedIndex);
        return ahead > learner.RaftAppliedIndex ? $", {ahead - learner.RaftAppliedIndex} entries behind" : " and has caught up";
    }

    private static IEnumerable<Finding> Data(EndpointVerdict endpoint, Round round)
    {
        if (endpoint.State != EndpointState.Corrupt && EndpointCauses.HasOtherData(endpoint, round))
        {
            yield return Finding.Fault(
                EndpointCauses.DataDifferSilently,
                endpoint.Label,
                $"{Wording.Who(endpoint.Probes, round.View)} has data that differs from the {round.Data!.Members - 1} members it was "
                + "compared with",
                "reads through this endpoint can return incorrect results");
        }
    }

    private static IEnumerable<Finding> Speed(EndpointVerdict endpoint, Round round)
    {
        if (endpoint is { IsHealthy: true, Probes: var probes }
            && probes.Operation(ProbeOperation.Put)?.Last is { Succeeded: true, IsThrottled: false } put && put.Excess >= Slow)
        {
            var text = $"a put through {Wording.Who(probes, round.View)} took {Wording.Of(put.Duration)}"
                + (put.Way >= Slow / 10 ? $", including {Wording.Of(put.Way)} of network latency" : "");
            yield return (put.Excess >= TooSlow, probes.IsWaySlow) switch
            {
                (false, _) => Finding.Note(Alerts.ProbeSlowWrites, endpoint.Label, text),
                (_, true) =>
                    Finding.Of(Conditions.SlowWritesOnTheWay, endpoint.Label, $"{text}. Requests that do not use the disk are also slow"),
                _ when EndpointCauses.WaitsForNoDisk(endpoint, round) =>
                    Finding.Of(Conditions.SlowWritesBetweenPeers, endpoint.Label, $"{text}. No member has a slow disk"),
                _ => Finding.Of(Conditions.SlowWrites, endpoint.Label, text),
            };
        }
    }

    private static IEnumerable<Finding> LargeValues(EndpointVerdict endpoint, Round round)
    {
        var probes = endpoint.Probes;
        // An unauthorized endpoint does not attempt large values.
        if (probes.AreLargeValuesLost == true && endpoint.State != EndpointState.Unauthorized)
        {
            yield return Finding.Fault(
                EndpointCauses.LargePacketsLost,
                probes.Address.Label,
                $"4 KiB values fail to reach or return from {Wording.Who(probes, round.View)}, but small values succeed",
                "the network path likely drops large packets, for example in an overlay or VPN with a smaller MTU. Clients on the same "
                + "path hang when a request or response exceeds one packet");
        }
    }

    private static IEnumerable<Finding> Watch(EndpointSnapshot probes, Round round)
    {
        if (probes.WatchDelayBesideReads is { } delay && delay >= WatchBesideReads.Late)
        {
            yield return Finding.Fault(
                EndpointCauses.WatchStarved,
                probes.Address.Label,
                $"a watch event through {Wording.Who(probes, round.View)} was delayed by {Wording.Of(delay)} during large range reads "
                + "on the same connection",
                "another connection was served during that time. API servers that list many objects through this endpoint see changes "
                + "late");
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
                    $"{who} is not renewing leases, although it accepts writes",
                    $"keep-alives fail ({Wording.Failure(lease.KeepAlives.Last!.Value)}). Clients that hold a lock or a leader election "
                    + "through this endpoint lose it when their lease expires"),
                LeaseTrouble.EndedEarly => Finding.Of(
                    EndpointCauses.LeaseEndedEarly,
                    probes.Address.Label,
                    $"a lease held through {who} expired early, {Wording.Of(lease.SinceEndedEarly!.Value)} ago",
                    "unless it was revoked manually, other clients may also have lost leases, and locks that they believe they hold"),
                _ => Finding.Of(
                    EndpointCauses.LeaseNeverEnds,
                    probes.Address.Label,
                    $"a lease granted through {who} still exists {Wording.Of(lease.Overdue!.Value + LeaseProbe.Grace)} after it should "
                    + "have expired",
                    "locks held by clients that have exited are not released"),
            },
        ];
    }

    /// <summary>
    /// Whether the leader is stalled, even intermittently. A leader with a slow backend fails its own puts while puts through other members
    /// succeed.
    /// </summary>
    private static bool LeaderHangs(Round round) => round.Endpoint(round.View.Leader?.Endpoint) is { } leader
        && (!leader.Traits.IsUsable || (leader.Probes.IsWaySlow != true && LostSlots.Any(leader.Probes, since: TimeSpan.Zero)));

    private static IEnumerable<Finding> Room(EndpointSnapshot probes, Round round)
    {
        if (probes.Status is { DbSizeQuota: > 0 and var quota, DbSize: var size } && size >= quota * QuotaNotice)
        {
            yield return Finding.Of(
                size > quota * Full ? Conditions.FillingUp : Conditions.QuotaLow,
                probes.Address.Label,
                $"the database of {Wording.Who(probes, round.View)} uses {Wording.OfBytes(size)} of its {Wording.OfBytes(quota)} quota");
        }
    }
}
