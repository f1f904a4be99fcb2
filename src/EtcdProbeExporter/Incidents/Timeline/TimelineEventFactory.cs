using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Data;
using EtcdProbeExporter.Diagnostics.Checks.Exporter;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Health.SplitBrain;
using EtcdProbeExporter.Health.Stalls;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.JsonGateway;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Incidents.Timeline;

/// <summary>Creates timeline events from the differences between two consecutive cluster states.</summary>
internal static class TimelineEventFactory
{
    public static IReadOnlyList<TimelineEvent> FromChanges(Diagnosis previous, Diagnosis current) =>
    [
        .. GetRestoreEvents(current.State),
        .. GetEndpointStateEvents(previous.State, current),
        .. GetWritableEvents(previous.State, current.State),
        .. GetQuorumEvents(IsQuorumLost(previous.State), current.State),
        .. GetLeaderEvents(previous.State, current.State),
        .. GetSplitBrainEvents(previous.State.SplitBrain, current.State),
        .. GetAlarmEvents(previous.State, current.State),
        .. GetMembershipEvents(previous.State, current.State),
        .. current.State.Changes.Violations.Select(
            v => Create(current.State, EventKind.Violation, $"a consistency guarantee was violated ({v.Kind.Label()}): {v.Description}")),
        .. GetJsonGatewayEvents(previous.State, current.State),
        .. GetCertificateEvents(previous, current),
        .. GetCredentialEvents(previous.State, current.State),
    ];

    /// <summary>Creates events for the problems that are already present in the first evaluation.</summary>
    /// <param name="failingEndpoints">The endpoints that had an ongoing fault before a reload or a restart.</param>
    public static IReadOnlyList<TimelineEvent> FromInitialState(Diagnosis current, params IEnumerable<string> failingEndpoints) =>
    [
        .. failingEndpoints.Distinct().Where(endpoint => current.State.FindEndpoint(endpoint) is null)
            .Select(endpoint => CreateEndpointRemovedEvent(endpoint, current.State)),
        .. current.State.Endpoints.Where(e => !e.Traits.IsNormal && !HasNoResults(e.Probes))
            .Select(e => CreateStateEvent(e, null, current)),
        .. GetQuorumEvents(wasLost: false, current.State),
        .. GetSplitBrainEvents(SplitBrainStatus.None, current.State),
    ];

    /// <summary>Returns whether too few voting members respond. A member that responds and completes no write may still vote.</summary>
    public static bool IsQuorumLost(ClusterState state) =>
        state.View.FailureTolerance < 0 && state.View.RespondingVoterCount < state.View.QuorumSize;

    private static IEnumerable<TimelineEvent> GetQuorumEvents(bool wasLost, ClusterState current)
    {
        var isLost = IsQuorumLost(current);
        if (isLost == wasLost)
        {
            yield break;
        }

        var view = current.View;
        var count = $"{view.RespondingVoterCount} of {view.Voters?.Count} voting members responded";
        var text = view switch
        {
            _ when isLost => $"the cluster lost quorum: {count}",
            _ when view.RespondingVoterCount >= view.QuorumSize => $"the loss of quorum ended: {count}",
            { FailureTolerance: null } => "it is no longer known whether the cluster has quorum",
            _ => "the loss of quorum ended", // A successful request shows that before the members' statuses do.
        };
        yield return Create(current, EventKind.Membership, text) with
        {
            Before = wasLost ? "no_quorum" : "quorum",
            After = isLost ? "no_quorum" : "quorum",
        };
    }

    private static IEnumerable<TimelineEvent> GetRestoreEvents(ClusterState current)
    {
        if (current.Changes.Restore is { } restored)
        {
            yield return Create(current, EventKind.Restore, RestoreFinding.DescribeEvent(restored));
        }

        if (current.Changes.ClusterIdChange is { } idChange)
        {
            yield return Create(
                current, EventKind.Restore,
                $"most endpoints now point to a different cluster: the cluster ID changed from {EtcdId.Format(idChange.Before)} to "
                    + EtcdId.Format(idChange.After));
        }
    }

    private static IEnumerable<TimelineEvent> GetEndpointStateEvents(ClusterState previous, Diagnosis current)
    {
        var known = previous.Endpoints.ToDictionary(e => e.Label, StringComparer.Ordinal);
        foreach (var endpoint in current.State.Endpoints)
        {
            var label = endpoint.Label;
            if (!known.Remove(label, out var last))
            {
                yield return Create(current.State, EventKind.Membership, $"{label} is now probed") with { Endpoint = label };
            }

            var previousState = last?.State ?? EndpointState.Unknown;
            var startsNormally = previousState == EndpointState.Unknown && endpoint.Traits.IsNormal;
            var changed = endpoint.State != previousState && !HasNoResults(endpoint.Probes) && !startsNormally;

            // A stall may be reported before its location is known. The incident report names the location, so the timeline must record it
            // too.
            var located = last?.Stall?.IsLocated() == false && endpoint.Stall?.IsLocated() == true;
            if (changed || located)
            {
                yield return CreateStateEvent(endpoint, last, current);
            }
        }

        foreach (var removed in known.Keys)
        {
            yield return CreateEndpointRemovedEvent(removed, current.State);
        }
    }

    private static TimelineEvent CreateEndpointRemovedEvent(string endpoint, ClusterState current) =>
        Create(current, EventKind.Membership, $"{endpoint} is no longer probed") with { Endpoint = endpoint };

    private static TimelineEvent CreateStateEvent(EndpointHealth endpoint, EndpointHealth? last, Diagnosis current) =>
        Create(current.State, EventKind.State, DescribeState(endpoint, last, current)) with
        {
            Endpoint = endpoint.Label,
            Before = (last?.State ?? EndpointState.Unknown).Label(),
            After = endpoint.State.Label(),
        };

    // A recovery event has no duration. The time in the last state is shorter than the fault, which began before it was detected and may
    // have passed through several states.
    private static string DescribeState(EndpointHealth endpoint, EndpointHealth? last, Diagnosis current)
    {
        if (current.FindFault(endpoint) is { } fault && !endpoint.Traits.IsNormal)
        {
            return fault.Text;
        }

        var name = DisplayFormat.FormatEndpoint(endpoint.Probes, current.State.View);
        if (endpoint.State == EndpointState.Learner)
        {
            return $"{name} is a learner";
        }

        var hasRecovered = endpoint.IsHealthy && last is { Traits.IsNormal: false };
        if (current.IsDegraded(endpoint))
        {
            return hasRecovered ? $"{name} has left the {last!.State.Label()} state, but is still degraded" : $"{name} responds";
        }

        return $"{name} is {endpoint.State.Label()}{(hasRecovered ? " again" : "")}";
    }

    /// <summary>Whether no probe of the endpoint has completed yet.</summary>
    private static bool HasNoResults(EndpointSnapshot endpoint) => endpoint.Operations.All(o => o.Last is null);

    private static IEnumerable<TimelineEvent> GetWritableEvents(ClusterState previous, ClusterState current)
    {
        if (UnseenCluster.IsUnseen(previous) || OwnFailures.HideWritability(current))
        {
            yield break;
        }

        if (current.Probes.IsWritable is { } writable && previous.Probes.IsWritable is { } wasWritable && writable != wasWritable)
        {
            var text = writable ? "the cluster is writable again" : "writes fail on all endpoints";
            yield return Create(current, EventKind.Writable, text) with
            {
                Before = wasWritable ? "writable" : "not_writable",
                After = writable ? "writable" : "not_writable",
            };
        }
    }

    private static IEnumerable<TimelineEvent> GetLeaderEvents(ClusterState previous, ClusterState current)
    {
        var previousLeader = previous.View.Leader;
        var leader = current.View.Leader;
        if (leader?.MemberId != previousLeader?.MemberId && current.View.HasLeader is not null)
        {
            var last = previousLeader ?? previous.PreviousLeader;
            yield return Create(current, EventKind.Leader, DescribeLeaderChange(last, leader, current)) with
            {
                Endpoint = leader is { Endpoint.Length: > 0 } ? leader.Endpoint : null,
                Before = last is null ? null : GetLeaderName(last, current),
                After = leader is null ? null : GetLeaderName(leader, current),
            };
        }
        else if (current.Changes.Leadership.TermIncreased && leader is not null)
        {
            var leaderText = DescribeLeaderInNewTerm(leader, previous, current);
            yield return Create(current, EventKind.Term, $"the term increased to {current.View.MaxTerm}, and {leaderText}");
        }
    }

    private static string DescribeLeaderChange(LeaderClaim? last, LeaderClaim? leader, ClusterState current)
    {
        if (leader is null)
        {
            return last is null ? "the cluster has no leader" : $"the cluster has no leader (last leader: {GetLeaderName(last, current)})";
        }

        var atTerm = current.Term is { } term ? $" at term {term}" : "";
        var predecessor = last is null || last.MemberId == leader.MemberId ? "" : $" (previous leader: {GetLeaderName(last, current)})";
        return $"{GetLeaderName(leader, current)} is the leader{atTerm}{predecessor}";
    }

    // Statuses are sampled at different times. The first status with a new term arrives while others still report the old leader.
    private static string DescribeLeaderInNewTerm(LeaderClaim leader, ClusterState previous, ClusterState current)
    {
        var name = GetLeaderName(leader, current);
        if (current.Term is not { } term)
        {
            return $"the last agreed leader was {name}";
        }

        if (term < current.View.MaxTerm)
        {
            return $"the last agreed leader was {name} at term {term}";
        }

        return previous.IsLeaderTermUnknown ? $"{name} is its leader" : $"{name} is still the leader";
    }

    private static IEnumerable<TimelineEvent> GetSplitBrainEvents(SplitBrainStatus previousStatus, ClusterState current)
    {
        var status = current.SplitBrain;
        if (status.State != previousStatus.State || status.ActualLeader?.MemberId != previousStatus.ActualLeader?.MemberId)
        {
            var text = status.State switch
            {
                SplitBrainState.None => "the leadership conflict is resolved",
                SplitBrainState.Suspected => $"split brain suspected: {status.Evidence}",
                SplitBrainState.Confirmed => $"split brain confirmed: {status.Evidence}",
                _ => status.Evidence,
            };
            yield return Create(current, EventKind.SplitBrain, text) with
            {
                Before = previousStatus.State.Label(),
                After = status.State.Label(),
            };
        }
    }

    private static IEnumerable<TimelineEvent> GetAlarmEvents(ClusterState previous, ClusterState current)
    {
        if (previous.View.Members.Count == 0 || current.View.Members.Count == 0)
        {
            yield break; // Without a member status, the alarms are unknown.
        }

        var previousAlarms = GetAlarms(previous.View);
        var alarms = GetAlarms(current.View);
        foreach (var raised in alarms.Except(previousAlarms))
        {
            yield return Create(
                current, EventKind.Alarm, $"alarm {raised.Label} was raised for {GetAlarmSubject(raised.MemberId, previous, current)}");
        }

        foreach (var cleared in previousAlarms.Except(alarms))
        {
            yield return Create(
                current, EventKind.Alarm, $"alarm {cleared.Label} was disarmed for {GetAlarmSubject(cleared.MemberId, previous, current)}");
        }
    }

    private static HashSet<MemberAlarm> GetAlarms(ClusterView view) => [.. view.Members.SelectMany(m => m.Status.Alarms)];

    private static IEnumerable<TimelineEvent> GetMembershipEvents(ClusterState previous, ClusterState current)
    {
        if (previous.View.MemberList is not { } previousList || current.View.MemberList is not { } list
            || ReferenceEquals(previousList, list))
        {
            yield break;
        }

        // Removals come first, because one evaluation may see both the removal and the addition of a replaced member.
        foreach (var removed in previousList.Where(m => list.All(l => l.Id != m.Id)))
        {
            yield return Create(current, EventKind.Membership, $"member {MemberNames.Format(removed.Id, previousList)} was removed");
        }

        foreach (var member in list)
        {
            var known = previousList.FirstOrDefault(m => m.Id == member.Id);
            var change = known switch
            {
                null => member.IsLearner ? "was added as a learner" : "was added as a voting member",
                { IsLearner: true } when !member.IsLearner => "was promoted to a voting member",
                _ => null,
            };
            if (change is not null)
            {
                yield return Create(current, EventKind.Membership, $"member {MemberNames.Format(member.Id, list)} {change}");
            }
        }
    }

    private static IEnumerable<TimelineEvent> GetJsonGatewayEvents(ClusterState previous, ClusterState current)
    {
        foreach (var endpoint in current.Endpoints)
        {
            var wasProblem = previous.JsonGateways?.LastFailures.GetValueOrDefault(endpoint.Label) is { IsProblem: true };
            if (!wasProblem && current.JsonGateways?.LastFailures.GetValueOrDefault(endpoint.Label) is { IsProblem: true } problem)
            {
                yield return CreateEvent(endpoint, $"is failing JSON gateway requests: {problem.Failure}");
            }
            else if (wasProblem && JsonGatewayState.FindResult(endpoint) is { Failure: null })
            {
                yield return CreateEvent(endpoint, "serves JSON gateway requests again");
            }
        }

        TimelineEvent CreateEvent(EndpointHealth endpoint, string change) =>
            Create(current, EventKind.State, $"{DisplayFormat.FormatEndpoint(endpoint.Probes, current.View)} {change}") with
            {
                Endpoint = endpoint.Label,
                Before = endpoint.State.Label(),
                After = endpoint.State.Label(),
            };
    }

    private static IEnumerable<TimelineEvent> GetCertificateEvents(Diagnosis previous, Diagnosis current)
    {
        var known = previous.State.Endpoints.Where(e => e.Probes.ServerCertificate is not null)
            .ToDictionary(e => e.Label, e => e.Probes.ServerCertificate!, StringComparer.Ordinal);
        foreach (var probes in current.State.Endpoints.Select(e => e.Probes).Where(p => p.Kind != EndpointKind.Gateway))
        {
            if (probes.ServerCertificate is { } certificate && known.TryGetValue(probes.Address.Label, out var old)
                && certificate.NotAfter != old.NotAfter)
            {
                yield return Create(
                    current.State,
                    EventKind.Certificate,
                    $"{DisplayFormat.FormatEndpoint(probes, current.State.View)} presents a new certificate, valid until "
                        + DisplayFormat.FormatTimestampToMinute(certificate.NotAfter)) with
                {
                    Endpoint = probes.Address.Label,
                };
            }
        }

        foreach (var finding in current.Findings.Where(f => IsNewExpiry(f, previous)))
        {
            yield return Create(current.State, EventKind.Certificate, finding.Text) with { Endpoint = finding.Endpoint };
        }
    }

    private static bool IsNewExpiry(Finding finding, Diagnosis previous) =>
        finding.Expiry is not null && !previous.Findings.Any(b => b.Endpoint == finding.Endpoint && b.Expiry == finding.Expiry);

    private static IEnumerable<TimelineEvent> GetCredentialEvents(ClusterState previous, ClusterState current)
    {
        foreach (var error in current.CredentialErrors.Except(previous.CredentialErrors))
        {
            yield return Create(current, EventKind.Configuration, $"the credential files are unusable: {error}");
        }

        if (current.CredentialErrors.Count == 0 && previous.CredentialErrors.Count > 0)
        {
            yield return Create(current, EventKind.Configuration, "the credential files are usable again");
        }
    }

    private static string GetLeaderName(LeaderClaim leader, ClusterState current) => MemberNames.Format(leader, current.View.MemberList);

    private static string GetAlarmSubject(ulong id, ClusterState previous, ClusterState current)
    {
        if (id == 0)
        {
            return "the cluster";
        }

        // A member that was just removed is only in the previous list.
        var isCurrentMember = current.View.MemberList is { } members && members.Any(m => m.Id == id);
        return MemberNames.Format(id, isCurrentMember ? current.View.MemberList : previous.View.MemberList);
    }

    public static TimelineEvent Create(ClusterState current, EventKind kind, string text) =>
        new() { At = current.TakenAt, Cluster = current.Name, Kind = kind, Text = text };
}
