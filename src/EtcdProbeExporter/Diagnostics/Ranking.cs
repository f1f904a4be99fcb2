using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>Ranks the problems of a cluster. The first one provides the headline, the first step and the cause of the incident.</summary>
internal static class Ranking
{
    /// <summary>Returns the findings that require action and that no other finding explains, most urgent first.</summary>
    public static List<Finding> Rank(IReadOnlyList<Finding> findings, ClusterState state)
    {
        // Without quorum, only the time that it takes to bring a member back matters.
        var ignoresSeverity = state.View.FailureTolerance < 0 || state.Probes.IsWritable == false;
        var isAnyLeaderless = state.Endpoints.Any(e => e is { State: EndpointState.NoLeader } or { Probes.Status.HasLeader: false });
        return
        [
            .. findings.Where(finding => finding is { Step: not null, CausedBy: null, Level: not Severity.Info })
                .OrderByDescending(finding => finding.IsAboutData)
                .ThenBy(finding => finding.Cause!.FindUrgency?.Invoke(finding, findings, state) ?? GetUrgency(finding, isAnyLeaderless))
                .ThenByDescending(finding => finding.Impact == Impact.AllWrites)
                .ThenBy(finding => ignoresSeverity ? Severity.Critical : finding.Level)
                .ThenByDescending(finding => (finding.Cause!.IsDegradation, IsTracked: finding.Impact is not null))
                .ThenBy(finding => finding.Cause!.Specificity)
                .ThenBy(finding => finding.Step!.Action)
                .ThenByDescending(finding => finding.Age)
                .ThenByDescending(finding => finding.Endpoint is not null && finding.Endpoint == state.View.Leader?.Endpoint),
        ];
    }

    private static Urgency GetUrgency(Finding finding, bool isAnyLeaderless) => finding switch
    {
        { IsFault: false } => Urgency.Prevention,
        { IsClusterImpact: true, Level: Severity.Critical } => Urgency.UnexplainedOutage,
        { IsAlwaysConsequence: true } => Urgency.Consequence,
        { IsSlowness: true } => Urgency.Degradation,
        { Cause: { IsExporterSide: true } or { Target: RemediationTarget.Configuration } } when isAnyLeaderless => Urgency.Deferred,
        { Step.Action: RemediationAction.Investigate or RemediationAction.Wait } => Urgency.Investigate,
        { Cause.IsExporterSide: true } => Urgency.RepairExporter,
        _ => Urgency.Repair,
    };
}
