using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Checks.Credentials;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Checks.Lifecycle;
using EtcdProbeExporter.Diagnostics.Checks.Membership;
using EtcdProbeExporter.Diagnostics.Checks.Network;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Diagnostics.Advice;

/// <summary>
/// Makes the step for an unresponsive member more cautious if there is a reason to doubt that its data belongs to the running cluster. The
/// ordinary step is safe without this, because it states its condition. Nothing here guesses what is on the member's disk.
/// </summary>
internal static class SilentMemberGuard
{
    /// <summary>These causes show that the member is running, or that the fault is the exporter's own.</summary>
    private static readonly Cause[] NotSilent =
    [
        NetworkCauses.DnsServerUnresponsive,
        NetworkCauses.PartitionedFromClients,
        NetworkCauses.UnresponsiveNetworkPath,
        StartupCauses.RefusingClients,
        StartupCauses.CatchingUp,
        CredentialCauses.LateResponsesToLogin,
    ];

    /// <summary>Returns the step and the template to show instead, or null if the step of the cause applies.</summary>
    public static (FirstStep Step, string Template)? FindSafeStep(FirstStep step, ClusterState state)
    {
        if (state.FindEndpoint(step.Endpoint) is not { } endpoint)
        {
            var isMemberUnprobed = step.Cause == ClusterCauses.FailureToleranceExhausted && state.Endpoints.All(e => e.IsResponding);
            return isMemberUnprobed ? FindStepForUnprobedMember(step, state.View) : null;
        }

        if (!IsSilent(endpoint, step.Cause, state))
        {
            return null;
        }

        var rows = FindRows(endpoint, state);
        if (FindDoubt(endpoint, rows, state) is { } doubt)
        {
            var named = step.Member.Length > 0 ? step : step with { Member = FindName(endpoint, rows, state) };
            return KeepStopped(named with { ProtectsOldData = state.HasMissedRestore(endpoint) }, doubt);
        }

        var isUnnamed = step.Action == RemediationAction.Start && rows.Count > 0 && rows.TrueForAll(row => row.NeverStarted);
        return isUnnamed ? (step, MembershipCauses.NeverStarted.StepTemplate) : null;
    }

    /// <summary>Without a client URL, a member has no endpoint if they are discovered. Only the lost tolerance then shows it.</summary>
    private static (FirstStep, string)? FindStepForUnprobedMember(FirstStep step, ClusterView view) =>
        view.Voters?.FirstOrDefault(voter => voter.Endpoint is null && HasNeverServed(voter.Member, view)) is { } unprobed
            ? KeepStopped(step with { Member = unprobed.DisplayName }, Doubts.NeverServed)
            : null;

    private static (FirstStep, string) KeepStopped(FirstStep step, string doubt)
    {
        var cause = SplitMemberCauses.DownAfterSplit;
        var cautious = step with { Action = cause.Action, Target = cause.Target, Runbook = cause.StepRunbook, Doubt = doubt };
        return (cautious, cause.StepTemplate);
    }

    private static bool IsSilent(EndpointHealth endpoint, Cause cause, ClusterState state) =>
        cause.State is EndpointState.Unreachable or EndpointState.Unresponsive
        && !NotSilent.Contains(cause)
        && !endpoint.IsResponding
        && !EndpointConditions.IsProxy(endpoint, state);

    private static string? FindDoubt(EndpointHealth endpoint, List<ClusterMember> rows, ClusterState state)
    {
        if (state.FindLastResponse(endpoint) is { } last && last.ClusterId != state.View.MainClusterId)
        {
            return Doubts.OtherClusterId;
        }

        if (state.HasMissedRestore(endpoint))
        {
            return Doubts.MissedRestore;
        }

        return rows.Exists(row => HasNeverServed(row, state.View)) ? Doubts.NeverServed : null;
    }

    /// <summary>
    /// A member publishes its client URLs through raft when it starts (etcd server/etcdserver/server.go, publishV3). Members that start
    /// empty take only its name from --initial-cluster, and so does a restore on 3.6 and 3.7 (measured on etcd 3.4 to 3.7).
    /// </summary>
    private static bool HasNeverServed(ClusterMember row, ClusterView view) =>
        row is { Name.Length: > 0, ClientUrls.Count: 0 } && view.ClusterIds.Any(id => id == view.MainClusterId);

    /// <summary>Returns the endpoint's row in the member list. If nothing identifies it, it can be any row without an endpoint.</summary>
    private static List<ClusterMember> FindRows(EndpointHealth endpoint, ClusterState state)
    {
        var list = state.View.MemberList ?? [];
        return list.FirstOrDefault(endpoint.PointsTo) is { } own
            ? [own]
            : [.. list.Where(row => !state.Endpoints.Any(other => other.PointsTo(row)))];
    }

    private static string FindName(EndpointHealth endpoint, List<ClusterMember> rows, ClusterState state)
    {
        var last = state.FindLastResponse(endpoint);
        var isOnlyCandidate = last is null && rows.Count == 1 && state.Endpoints.Count(other => !other.IsResponding) == 1;
        var name = (isOnlyCandidate ? rows[0] : last?.Member)?.Name ?? "";
        return MemberNames.IsShared(name, state.View.MemberList) ? "" : name;
    }

    private static class Doubts
    {
        public const string OtherClusterId = "it last responded with another cluster ID";

        public const string MissedRestore = "it has not responded since a rollback or restore";

        public const string NeverServed = "the running members list no client URL for it, so they may have started without their data";
    }
}
