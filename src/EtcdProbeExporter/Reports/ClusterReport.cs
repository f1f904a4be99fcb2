using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Upgrade;

namespace EtcdProbeExporter.Reports;

/// <summary>
/// The state, diagnosis and history of a cluster at one evaluation. The status page, the JSON API and <c>check</c> all read this immutable
/// record, so they cannot contradict each other.
/// </summary>
internal sealed record ClusterReport(Diagnosis Diagnosis)
{
    public ClusterState State => Diagnosis.State;

    /// <summary>The configured name of the cluster.</summary>
    public string Name => State.Name;

    public DateTimeOffset TakenAt => State.TakenAt;

    /// <summary>The most recent incidents, oldest first. An open incident is last.</summary>
    public IReadOnlyList<Incident> Incidents { get; init; } = [];

    /// <summary>The open incident, or null if there is none or no history is recorded.</summary>
    public Incident? Incident => Incidents is [.., { Ended: null } open] ? open : null;

    /// <summary>The time since which <see cref="Incidents"/> has every incident, or null if no history is recorded.</summary>
    public DateTimeOffset? RecordedSince { get; init; }

    /// <summary>What changed when the problem began. Null if there is none, or the comparison would show an earlier problem.</summary>
    public ChangeSummary? Changes => Incidents.Any(HasEarlierProblemInComparison) ? null : Diagnosis.Changes;

    /// <summary>The result of the etcd upgrade check, or null if the check was not requested.</summary>
    public UpgradePlan? Upgrade { get; init; }

    /// <summary>
    /// An incident headline built from this evaluation alone, without the history that a tracked incident has. Null if there is no fault.
    /// The fault may have begun before the first probe, so durations are lower bounds.
    /// </summary>
    public string? Headline => IncidentTracker.Default.Update(Diagnosis, EvaluationDelta.Empty).Incident is { } incident
        ? StatusWording.GetHeadline(incident, Diagnosis, isSingleEvaluation: true) : null;

    /// <param name="history">The recorder that has just recorded the diagnosis.</param>
    public static ClusterReport Create(Diagnosis diagnosis, IncidentRecorder history) =>
        new(diagnosis) { Incidents = history.Incidents, RecordedSince = history.RecordedSince };

    /// <summary>Creates a report whose only finding is an internal error, so that the cluster does not appear healthy.</summary>
    /// <param name="action">What the exporter failed to do with the cluster, such as "diagnose".</param>
    public static ClusterReport ForInternalError(ClusterState state, string action)
    {
        var summary = $"the exporter failed to {action} this cluster because of an internal error; see its log output";
        var finding = new Finding(Severity.Warning, Endpoint: null, summary, AlertCatalog.ProbeInternalError);
        return new ClusterReport(new Diagnosis(state, [finding], FirstStep: null));
    }

    /// <summary>Within the open incident, that is a fault of another cause that was over before the current one began.</summary>
    private bool HasEarlierProblemInComparison(Incident incident)
    {
        var from = Diagnosis.Changes?.ComparedFrom;
        if (incident.Ended is not null)
        {
            return incident.Overlaps(from, TakenAt);
        }

        var cause = incident.Cause;
        return incident.Faults.Where(fault => fault.Endpoint is not null && !fault.HasSameCause(cause))
            .Select(fault => fault.IsInQuietPeriod ? fault.LastSymptomAt : fault.Until).Any(end => end > from && end < cause.Since);
    }
}
