using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Advice;

/// <summary>
/// Decides which steps may be shown, for every output. <see cref="DisruptionGate"/>, <see cref="SilentMemberGuard"/> and
/// <see cref="OldDataGuard"/> decide on a step that starts, stops or replaces a member, from the evidence about that member. The table in
/// <see cref="StepSafety"/> decides on the other steps, and on the own step of each alert. A step that it forbids is replaced by the step
/// for the situation.
/// </summary>
/// <param name="situations">The situations of the cluster, most serious first, each with the step that addresses it.</param>
internal sealed class StepPolicy(IReadOnlyList<(Situation Situation, FirstStep Step)> situations)
{
    public static readonly StepPolicy None = new([]);

    /// <param name="problem">The problem that ranks first, or null if there is none.</param>
    /// <param name="problemStep">The step that alerts give for that problem.</param>
    /// <param name="steps">The step of each finding, after the gate and the guard.</param>
    public static StepPolicy Create(
        Finding? problem, FirstStep? problemStep, IReadOnlyDictionary<Finding, FirstStep> steps, ClusterState state)
    {
        if (problem is null || problemStep is null)
        {
            return None;
        }

        var found = new List<(Situation, FirstStep)>();
        if (problem.IsAboutData)
        {
            found.Add((Situation.DataDiffers, problemStep));
        }

        if (problem.IsRollback || steps[problem].ProtectsOldData)
        {
            found.Add((Situation.Rollback, problemStep));
        }

        if (state.Endpoints.Any(endpoint => endpoint.Traits.FailsWrites))
        {
            found.Add((Situation.MemberFailing, problemStep));
        }

        // A fault ranks above a rollback, but does not end it.
        found.AddRange(steps.Where(entry => entry.Key.IsRollback).Select(entry => (Situation.Rollback, entry.Value)));
        return new StepPolicy(found);
    }

    /// <summary>Returns the step and the template that the gate or a guard requires instead, or null if all allow the step.</summary>
    public static (FirstStep Step, string Template)? FindSaferStep(FirstStep step, Finding finding, ClusterState state, GateDecision? gate)
    {
        var cause = step.Cause;
        var denial = gate is null && cause.IsDisruptive ? GateDenial.Unconfirmed : gate?.FindDenial(finding);
        var readOnlyStep = step with { Action = RemediationAction.Investigate, Target = RemediationTarget.None, Runbook = null };

        // To start no member at all is the more cautious step.
        var isStartDenied = cause.StartsMember && denial is not null;
        if (!isStartDenied && SilentMemberGuard.FindSafeStep(step, state) is { } cautious)
        {
            return cautious;
        }

        if (denial is { } reason)
        {
            return (readOnlyStep, DescribeDeniedStep(cause, reason, hasPeers: state.View.MemberList is not [_]));
        }

        return OldDataGuard.FindSafeStep(cause, state.FindEndpoint(finding.Endpoint), state, gate?.Memory.LargerMembership) is { } template
            ? (readOnlyStep with { ProtectsOldData = true, Runbook = AlertCatalog.DataRolledBack.Name }, template)
            : null;
    }

    /// <summary>Returns the step to show instead of the alert's own, or null if its own is safe.</summary>
    public FirstStep? FindReplacement(Alert alert) =>
        situations.Where(entry => entry.Situation.Forbids(alert.Action)).Select(entry => entry.Step).FirstOrDefault();

    /// <summary>Returns the step to show for each finding.</summary>
    public Dictionary<Finding, FirstStep> Apply(IReadOnlyDictionary<Finding, FirstStep> steps)
    {
        var shown = new Dictionary<Finding, FirstStep>(ReferenceEqualityComparer.Instance);
        foreach (var (finding, step) in steps)
        {
            var forbidding = situations.Where(entry => Forbids(entry.Situation, finding.CausedBy ?? finding, step.Cause));
            shown[finding] = forbidding.Select(entry => entry.Step).FirstOrDefault(step);
        }

        return shown;
    }

    private static bool Forbids(Situation situation, Finding finding, Cause cause)
    {
        // The remedies for a data problem stay allowed. A rollback is reported for an hour, and an outage cannot wait that long.
        if (finding.IsAboutData || (situation == Situation.Rollback && finding.IsFault))
        {
            return false;
        }

        // A cause declares how its step begins, and its alert what the step leads to, as in "Find what fills the database, then compact".
        var action = cause.Target == RemediationTarget.DatabaseSpace ? cause.Action : cause.Alert.Action;
        var isDecidedByGateAndGuard = action == RemediationAction.Start;
        return !isDecidedByGateAndGuard && situation.Forbids(action);
    }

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
}
