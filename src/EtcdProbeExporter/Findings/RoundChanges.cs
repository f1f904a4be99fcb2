using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Findings;

/// <summary>Creates timeline events from the differences between two consecutive cluster states.</summary>
internal static class RoundChanges
{
    public static IReadOnlyList<TimelineEvent> Between(Round before, Round now) =>
    [
        .. Restores(now),
        .. States(before, now),
        .. Writable(before, now),
        .. Leader(before, now),
        .. Verdict(before.SplitBrain, now),
        .. Alarms(before, now),
        .. Members(before, now),
        .. now.News.Violations.Select(
            v => Of(now, EventKind.Violation, $"a consistency guarantee was violated ({v.Kind.Label()}): {v.What}")),
        .. Certificates(before, now),
        .. Credentials(before, now),
    ];

    /// <summary>Creates events for the problems that are already present in the first evaluation.</summary>
    /// <param name="faults">The faults of the incident that was open before a reload or a restart.</param>
    public static IReadOnlyList<TimelineEvent> First(Round now, params IEnumerable<Fault> faults) =>
    [
        .. faults.Where(f => f is { Until: null, Endpoint: not null } && now.Endpoint(f.Endpoint) is null)
            .DistinctBy(f => f.Endpoint).Select(f => Dropped(f.Endpoint!, now)),
        .. now.Endpoints.Where(e => !e.Traits.IsWell && !IsNew(e.Probes)).Select(e => StateOf(e, null, now)),
        .. Verdict(SplitBrainVerdict.None, now),
    ];

    private static IEnumerable<TimelineEvent> Restores(Round now)
    {
        if (now.News.Restored is { } restored)
        {
            yield return Of(now, EventKind.Restore, $"the cluster was restored from a snapshot: {restored}");
        }

        if (now.News.Exchanged is { } exchange)
        {
            yield return Of(
                now, EventKind.Restore,
                $"most endpoints now point to a different cluster: the cluster ID changed from {EtcdId.Format(exchange.Before)} to "
                    + EtcdId.Format(exchange.After));
        }
    }

    private static IEnumerable<TimelineEvent> States(Round before, Round now)
    {
        var known = before.Endpoints.ToDictionary(e => e.Label, StringComparer.Ordinal);
        foreach (var endpoint in now.Endpoints)
        {
            var label = endpoint.Label;
            if (!known.Remove(label, out var last))
            {
                yield return Of(now, EventKind.Membership, $"{label} is now probed") with { Endpoint = label };
            }

            var state = last?.State ?? EndpointState.Unknown;
            var changed = endpoint.State != state
                && !(IsNew(endpoint.Probes) || (state == EndpointState.Unknown && endpoint.Traits.IsWell));

            // A stall may be reported before its location is known. The incident report names the location, so the timeline must record it
            // too.
            var located = last?.Stall?.IsLocated() == false && endpoint.Stall?.IsLocated() == true;
            if (changed || located)
            {
                yield return StateOf(endpoint, last, now);
            }
        }

        foreach (var gone in known.Keys)
        {
            yield return Dropped(gone, now);
        }
    }

    private static TimelineEvent Dropped(string endpoint, Round now) =>
        Of(now, EventKind.Membership, $"{endpoint} is no longer probed") with { Endpoint = endpoint };

    private static TimelineEvent StateOf(EndpointVerdict endpoint, EndpointVerdict? last, Round now) =>
        Of(now, EventKind.State, Words(endpoint, last, now)) with
        {
            Endpoint = endpoint.Label,
            Before = (last?.State ?? EndpointState.Unknown).Label(),
            After = endpoint.State.Label(),
        };

    private static string Words(EndpointVerdict endpoint, EndpointVerdict? last, Round now) =>
        now.FaultAt(endpoint) is { } fault && !endpoint.Traits.IsWell
            ? fault.Text
            : $"{Wording.Who(endpoint.Probes, now.View)} is {endpoint.State.Label()}"
                + (last is null || endpoint.Entered <= last.Entered || last.Traits.IsWell ? ""
                    : $" again after {Wording.OfSpan(endpoint.Entered - last.Entered)} in state {last.State.Label()}");

    /// <summary>Whether no probe of the endpoint has completed yet.</summary>
    private static bool IsNew(EndpointSnapshot endpoint) => endpoint.Operations.All(o => o.Last is null);

    private static IEnumerable<TimelineEvent> Writable(Round before, Round now)
    {
        if (now.Probes.Writable is { } writable && before.Probes.Writable is { } was && writable != was)
        {
            yield return Of(now, EventKind.Writable, writable ? "the cluster is writable again" : "writes fail on all endpoints") with
            {
                Before = was ? "writable" : "not_writable",
                After = writable ? "writable" : "not_writable",
            };
        }
    }

    private static IEnumerable<TimelineEvent> Leader(Round before, Round now)
    {
        var (was, leader) = (before.View.Leader, now.View.Leader);
        if (leader?.MemberId != was?.MemberId && now.View.HasLeader is not null)
        {
            var last = was ?? now.LeaderBefore;
            var text = leader is null ? $"the cluster has no leader{(last is null ? "" : $" (last leader: {Name(last, now)})")}"
                : $"{Name(leader, now)} is the leader at term {leader.Term}"
                    + (last is null || last.MemberId == leader.MemberId ? "" : $" (previous leader: {Name(last, now)})");
            yield return Of(now, EventKind.Leader, text) with
            {
                Endpoint = leader is { Endpoint.Length: > 0 } ? leader.Endpoint : null,
                Before = last is null ? null : Name(last, now),
                After = leader is null ? null : Name(leader, now),
            };
        }
        else if (now.News.Leadership.TermRose && leader is not null)
        {
            // Statuses are sampled at different times. The first status with a new term arrives while others still report the old leader.
            var who = leader.Term < now.View.MaxTerm
                ? $"the last agreed leader was {Name(leader, now)} at term {leader.Term}"
                : $"{Name(leader, now)} is still the leader";
            yield return Of(now, EventKind.Term, $"the term increased to {now.View.MaxTerm}, and {who}");
        }
    }

    private static IEnumerable<TimelineEvent> Verdict(SplitBrainVerdict was, Round now)
    {
        var verdict = now.SplitBrain;
        if (verdict.State != was.State || verdict.TrueLeader?.MemberId != was.TrueLeader?.MemberId)
        {
            var text = verdict.State switch
            {
                SplitBrainState.None => "the leadership conflict is resolved",
                SplitBrainState.Suspected => $"split brain suspected: {verdict.Evidence}",
                SplitBrainState.Confirmed => $"split brain confirmed: {verdict.Evidence}",
                _ => verdict.Evidence,
            };
            yield return Of(now, EventKind.Verdict, text) with { Before = was.State.Label(), After = verdict.State.Label() };
        }
    }

    private static IEnumerable<TimelineEvent> Alarms(Round before, Round now)
    {
        if (before.View.Members.Count == 0 || now.View.Members.Count == 0)
        {
            yield break; // Without a member status, the alarms are unknown.
        }

        var (was, alarms) = (AlarmsOf(before.View), AlarmsOf(now.View));
        foreach (var raised in alarms.Except(was))
        {
            yield return Of(now, EventKind.Alarm, $"alarm {raised.Label} was raised for {MemberOf(raised.MemberId, now.View)}");
        }

        foreach (var cleared in was.Except(alarms))
        {
            yield return Of(now, EventKind.Alarm, $"alarm {cleared.Label} was disarmed for {MemberOf(cleared.MemberId, now.View)}");
        }
    }

    private static HashSet<MemberAlarm> AlarmsOf(ClusterView view) => [.. view.Members.SelectMany(m => m.Status.Alarms)];

    private static IEnumerable<TimelineEvent> Members(Round before, Round now)
    {
        if (before.View.MemberList is not { } was || now.View.MemberList is not { } list || ReferenceEquals(was, list))
        {
            yield break;
        }

        // Removals come first, because one evaluation may see both the removal and the addition of a replaced member.
        foreach (var removed in was.Where(m => list.All(l => l.Id != m.Id)))
        {
            yield return Of(now, EventKind.Membership, $"member {MemberNames.Of(removed.Id, was)} was removed");
        }

        foreach (var member in list)
        {
            var known = was.FirstOrDefault(m => m.Id == member.Id);
            var change = known is null ? $"was added as a {(member.IsLearner ? "learner" : "voting member")}"
                : known.IsLearner && !member.IsLearner ? "was promoted to a voting member"
                : null;
            if (change is not null)
            {
                yield return Of(now, EventKind.Membership, $"member {MemberNames.Of(member.Id, list)} {change}");
            }
        }
    }

    private static IEnumerable<TimelineEvent> Certificates(Round before, Round now)
    {
        var known = before.Endpoints.Where(e => e.Probes.PeerCertificate is not null)
            .ToDictionary(e => e.Label, e => e.Probes.PeerCertificate!, StringComparer.Ordinal);
        foreach (var probes in now.Endpoints.Select(e => e.Probes).Where(p => p.Kind != EndpointKind.Gateway))
        {
            if (probes.PeerCertificate is { } shown && known.TryGetValue(probes.Address.Label, out var old)
                && shown.NotAfter != old.NotAfter)
            {
                yield return Of(
                    now,
                    EventKind.Certificate,
                    $"{Wording.Who(probes, now.View)} presents a new certificate, valid until "
                        + Wording.OfMinute(shown.NotAfter)) with
                {
                    Endpoint = probes.Address.Label,
                };
            }
        }

        foreach (var finding in now.Findings.Where(f => IsNewExpiry(f, before)))
        {
            yield return Of(now, EventKind.Certificate, finding.Text) with { Endpoint = finding.Endpoint };
        }
    }

    private static bool IsNewExpiry(Finding finding, Round before) =>
        finding.Expiry is not null && !before.Findings.Any(b => b.Endpoint == finding.Endpoint && b.Expiry == finding.Expiry);

    private static IEnumerable<TimelineEvent> Credentials(Round before, Round now)
    {
        foreach (var objection in now.CredentialObjections.Except(before.CredentialObjections))
        {
            yield return Of(now, EventKind.Configuration, $"the credential files are unusable: {objection}");
        }

        if (now.CredentialObjections.Count == 0 && before.CredentialObjections.Count > 0)
        {
            yield return Of(now, EventKind.Configuration, "the credential files are usable again");
        }
    }

    private static string Name(LeaderClaim leader, Round now) => MemberNames.Of(leader, now.View.MemberList);

    private static string MemberOf(ulong id, ClusterView view) => id == 0 ? "the cluster" : MemberNames.Of(id, view.MemberList);

    public static TimelineEvent Of(Round now, EventKind kind, string text) =>
        new() { At = now.At, Cluster = now.Name, Kind = kind, Text = text };
}
