using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Advice;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>
/// Finds the alerts that give the step of a diagnosis: those that it explains, and those whose own step is unsafe. Every other alert keeps
/// its own. For example, a defragmentation does not explain why a member has stopped writing its WAL.
/// </summary>
internal static class ExplainedAlerts
{
    /// <summary>
    /// Returns the name of each explained alert with its subject, which is empty for the whole cluster. A member is listed by its name and
    /// by its endpoint, because an alert may have only one of those labels.
    /// </summary>
    public static IEnumerable<(string Alert, string Subject)> Find(Diagnosis diagnosis)
    {
        if (diagnosis.Problem is not { } problem)
        {
            return [];
        }

        var explained =
            from finding in diagnosis.Findings
            where Explains(problem, finding, diagnosis)
            from alert in GetAlerts(finding)
            from subject in GetSubjects(GetEndpoints(finding, diagnosis), diagnosis)
            select (alert.Name, subject);

        // The metrics carry only one step. If a fault ranks above a rollback, the rules insert the step for that rollback themselves.
        var heldBack =
            from alert in AlertCatalog.All
            where diagnosis.Policy.FindReplacement(alert) is { } step && step == diagnosis.ProblemStep
            from subject in GetSubjects(diagnosis.State.Endpoints, diagnosis)
            select (alert.Name, subject);
        return explained.Union(heldBack).Where(entry => MayCarry(entry.Name, diagnosis.ProblemStep));
    }

    /// <summary>Returns the step that the alert gives for the subject instead of its own, or null if it keeps its own.</summary>
    public static FirstStep? FindStep(Diagnosis diagnosis, Alert alert, string subject) =>
        Find(diagnosis).Contains((alert.Name, subject)) ? diagnosis.ProblemStep : diagnosis.Policy.FindReplacement(alert);

    /// <summary>
    /// Returns whether the alert may give the step. Prometheus does not update an alert's annotations during <c>keep_firing_for</c>
    /// (rules/alerting.go), so an alert with a long hold repeats its last step long after the repair.
    /// </summary>
    /// <remarks>
    /// The cause's action counts even while the gate denies it. The rules remember an explanation for two minutes, and would join it with
    /// the approved step. The action of the cause's alert covers a step that only leads to a change, such as a compaction.
    /// </remarks>
    private static bool MayCarry(string alertName, FirstStep? step)
    {
        var hasLongHold = AlertCatalog.All.Any(alert => alert.Name == alertName && alert.MinKeepFiringFor is not null);
        if (!hasLongHold || step is null)
        {
            return true;
        }

        return !step.Cause.Action.IsUnsafeWhenLate() && !step.Cause.Alert.Action.IsUnsafeWhenLate();
    }

    private static bool Explains(Finding problem, Finding finding, Diagnosis diagnosis)
    {
        var root = finding.CausedBy ?? finding;
        if (root.HasSameCause(problem))
        {
            // A step names one member, so another member with the same cause keeps its own.
            return root.Endpoint is null || problem.Endpoint is null || root.Endpoint == problem.Endpoint;
        }

        if (root.IsDegradation && diagnosis.ProblemStep is { KeepsMemberStopped: false }
            && Ranking.MakesQuorumWait(problem, root, diagnosis.State))
        {
            return true;
        }

        // While the cluster commits nothing, requests fail on its healthy members too.
        var failsWithCluster = diagnosis.State.Probes.IsWritable == false && finding.Symptom == SymptomKind.Failure;
        return problem is { IsAboutData: false, IsRollback: false } && (finding.IsAlwaysConsequence || failsWithCluster);
    }

    /// <summary>The budgets count the writes of the cluster probe, which fails over, so only a problem of all writes burns them.</summary>
    private static IEnumerable<Alert> GetAlerts(Finding finding) => finding.Cause is not { } cause ? [] :
    [
        cause.Alert,
        .. cause.OtherAlerts,
        .. cause.StopsWrites || finding.Impact == Impact.AllWrites ? AlertCatalog.BudgetAlerts : [],
    ];

    /// <summary>A finding about the whole cluster applies to each of its members.</summary>
    private static IEnumerable<EndpointHealth> GetEndpoints(Finding finding, Diagnosis diagnosis) => diagnosis.State.Endpoints
        .Where(e => finding.Endpoint is null || finding.Endpoint == e.Label || finding.DegradedEndpoints.Contains(e.Label));

    private static IEnumerable<string> GetSubjects(IEnumerable<EndpointHealth> endpoints, Diagnosis diagnosis) => endpoints
        .SelectMany(e => (string[])[e.Label, diagnosis.State.View.FindMember(e.Probes)?.Name ?? ""])
        .Append("");
}
