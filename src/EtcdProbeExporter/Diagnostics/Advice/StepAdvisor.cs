using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Credentials;
using EtcdProbeExporter.Diagnostics.Checks.Latency;
using EtcdProbeExporter.Diagnostics.Checks.Membership;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Sampling;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics.Advice;

/// <summary>
/// Turns the step that a finding proposes into the one that is shown. The step must be safe to follow without any other knowledge, so it
/// stops, restarts or replaces a member only if <see cref="DisruptionGate"/> has approved that.
/// </summary>
internal static class StepAdvisor
{
    /// <summary>Returns the step for each finding that has one. A consequence gets the step of its root cause.</summary>
    public static Dictionary<Finding, FirstStep> AdviseAll(
        IEnumerable<Finding> findings, ClusterState state, GateDecision? gate = null, Signal? largestChange = null)
    {
        var steps = new Dictionary<Finding, FirstStep>(ReferenceEqualityComparer.Instance);
        foreach (var finding in findings)
        {
            if (Advise(finding.CausedBy ?? finding, state, gate, largestChange) is { } step)
            {
                steps[finding] = step;
            }
        }

        return steps;
    }

    /// <param name="state">The cluster state that produced the finding.</param>
    /// <param name="gate">The gate's decision for this evaluation. If null, every disruptive step is denied.</param>
    /// <param name="largestChange">The signal that rose most when the problem began, or null.</param>
    public static FirstStep? Advise(Finding finding, ClusterState state, GateDecision? gate = null, Signal? largestChange = null)
    {
        if (finding.Cause is not { } cause)
        {
            return null;
        }

        var endpoint = state.FindEndpoint(finding.Endpoint);
        var proposed = finding.StepTemplate;
        var correctsAddress = cause is { IsExporterSide: true, Target: RemediationTarget.Configuration };
        if (correctsAddress && endpoint?.Probes.Source == EndpointSource.Discovered)
        {
            // The address is not in the configuration, so there is nothing to correct there.
            cause = cause with { Action = RemediationAction.Investigate, Target = RemediationTarget.None };
            proposed = RunbookSteps.ForAlert(AlertCatalog.EndpointDown.Name).GetText(["discovered"]);
        }

        var step = new FirstStep(cause, Text: "")
        {
            Endpoint = endpoint?.Label,
            Member = endpoint is null ? "" : DisplayFormat.GetUniqueMemberName(endpoint.Probes, state.View),
            Node = endpoint is null ? "" : DisplayFormat.GetNodeName(endpoint.Probes, state.View),
            EndpointOrder = cause.Target == RemediationTarget.DatabaseSpace ? GetEndpointsLeaderLast(state) : [],
        };

        var denial = gate is null && cause.IsDisruptive ? GateDenial.Unconfirmed : gate?.FindDenial(finding);
        if (denial is { } reason)
        {
            var readOnlyStep = step with { Action = RemediationAction.Investigate, Target = RemediationTarget.None };
            return readOnlyStep.WithText(DescribeDeniedStep(cause, reason, hasPeers: state.View.MemberList is not [_]), state);
        }

        if (OldDataGuard.FindSafeStep(cause, endpoint, state, gate?.Memory.LargerMembership) is var (action, template))
        {
            var target = action == cause.Action ? cause.Target : RemediationTarget.None;
            var safeStep = step with { Action = action, Target = target, ProtectsOldData = true };
            return safeStep.WithText(template, state) with { Runbook = AlertCatalog.DataRolledBack.Name };
        }

        // The cause's own step is also in the runbook and must hold without any measurements, so a step that uses them is preferred.
        proposed ??= UndeterminedStep.Find(finding, cause, state, largestChange) ?? cause.StepTemplate;
        return step.WithText(proposed, state) with { Runbook = cause.StepRunbook };
    }

    /// <summary>Returns the step with the template as its text, and the placeholders filled in.</summary>
    private static FirstStep WithText(this FirstStep step, string template, ClusterState state)
    {
        var command = template.EndsWith("{command}", StringComparison.Ordinal) ? PermissionGrant.FormatCommand(state.Access) : null;
        return step with { Text = RunbookSteps.FillPlaceholders(template, ResolvePlaceholder), Command = command };

        string ResolvePlaceholder(string name) => name switch
        {
            "cluster" => state.Probes.Name,
            "permission" => PermissionGrant.Describe(state.Access),
            "command" => command!,
            "member" when MembershipCauses.IsNeverStarted(step.Cause) => FormatMembersThatNeverStarted(state.View),
            _ when step.Endpoint is null => $"that {name}",
            "member" when step.Member.Length > 0 => step.Member,
            "node" => step.Node,
            _ => step.Endpoint,
        };
    }

    /// <summary>A member has no name until it starts.</summary>
    private static string FormatMembersThatNeverStarted(ClusterView view) => DisplayFormat.JoinNames(
        [.. view.MemberList!.Where(m => m.NeverStarted).Select(m => m.PeerUrls is [var url, ..] ? url : EtcdId.Format(m.Id))]);

    /// <summary>
    /// Returns the step that replaces a denied disruptive one. An API server that uses only the stalled member fails whether or not that
    /// member is stopped, and moving its clients helps as long as the rest of the cluster works and has the same data.
    /// </summary>
    private static string DescribeDeniedStep(Cause cause, GateDenial denial, bool hasPeers)
    {
        if (cause.StartsMember)
        {
            return "Do not start any member yet: the members' data may differ. "
                + "Back up every data directory first, as the runbook EtcdConsistencyViolation describes.";
        }

        var canMoveClients = cause.Action == RemediationAction.Stop
            && denial is GateDenial.Unconfirmed or GateDenial.NeededForQuorum or GateDenial.AnotherMember;
        var reason = !hasPeers && denial == GateDenial.NoQuorum ? "Leave the member running: it is the only one." : DescribeDenial(denial);
        return $"{GetInvestigation(cause, hasPeers)} {reason}"
            + (canMoveClients ? " On kubeadm, set the --etcd-servers of its API server to the other members." : "");
    }

    private static string GetInvestigation(Cause cause, bool hasPeers) => cause.Action switch
    {
        RemediationAction.Replace => "Compare the data of member {member} with the others: run etcdctl endpoint hashkv --rev.",
        RemediationAction.Restart => "Check the process state and the log output of member {member} on node {node}.",
        _ => "Check the disk of node {node} (iostat -x, dmesg), and the log output of member {member}"
            + (hasPeers ? " for peer errors." : "."),
    };

    private static string DescribeDenial(GateDenial denial) => denial switch
    {
        GateDenial.ExpiredCertificate => "Leave the member running: an expired certificate may explain the problem.",
        GateDenial.SplitBrain => "Leave the member running: a split brain may explain the problem.",
        GateDenial.DataAtRisk => "Leave the member running: the members' data may differ.",
        GateDenial.NoQuorum => "Leave the member running: the cluster has likely lost quorum.",
        GateDenial.NeededForQuorum => "Leave the member running: the cluster may need it for quorum.",
        GateDenial.AnotherMember => "Leave the member running: a step for another member is pending or was just taken.",
        _ => "Leave the member running until repeated probes confirm the cause.",
    };

    private static IReadOnlyList<string> GetEndpointsLeaderLast(ClusterState state) =>
    [
        .. state.Endpoints.Select(e => (e.Label, Member: e.Metadata?.MemberId))
            .Where(e => e.Member is not null).OrderBy(e => e.Member == state.View.Leader?.MemberId)
            .DistinctBy(e => e.Member).Select(e => e.Label),
    ];
}
