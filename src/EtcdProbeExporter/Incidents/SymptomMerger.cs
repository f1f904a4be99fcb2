using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Causes;

namespace EtcdProbeExporter.Incidents;

/// <summary>
/// Keeps one fault for a degradation instead of one for each state that it causes on each member. The timeline still has those states, and
/// the impact on the whole cluster keeps its own faults.
/// </summary>
internal static class SymptomMerger
{
    /// <summary>Whether the fault of a degradation stands for the finding.</summary>
    public static bool IsMerged(Finding finding) =>
        finding is { CausedBy.Cause.IsDegradation: true } and not { IsAlwaysConsequence: true, Endpoint: null };

    /// <summary>Merges the symptoms that were recorded before the degradation was diagnosed. It began with the earliest of them.</summary>
    public static Incident Merge(Incident incident, Diagnosis diagnosis)
    {
        if (diagnosis.Memory.Degradation.Current is not { Evidence.HasKnownCause: true } degradation
            || incident.Faults.FirstOrDefault(f => f.Until is null && f.Cause == degradation.Evidence.Cause.Name) is not { } root)
        {
            return incident;
        }

        var state = diagnosis.State;
        var earliest = state.TakenAt - (state.Probes.TakenAt - degradation.EarliestSymptomAt);
        var symptoms = incident.Faults.Where(fault => fault != root && fault.Since >= earliest && IsSymptom(fault)).ToList();
        if (symptoms.Count == 0)
        {
            return incident;
        }

        var since = symptoms.Append(root).Min(fault => fault.Since);
        var merged = root with { Since = since, Seconds = root.Seconds + (root.Since - since).TotalSeconds };
        return incident with { Faults = [.. incident.Faults.Except(symptoms).Select(fault => fault == root ? merged : fault)] };

        // A specific fault that lasted was an outage of its own.
        bool IsSymptom(Fault fault) => fault.Definition.Specificity switch
        {
            _ when fault.Until is null =>
                diagnosis.Findings.Any(f => IsMerged(f) && (f.Runbook, f.Endpoint) == (fault.Alert, fault.Endpoint)),
            _ when fault.Cause == root.Cause => true, // Another member was the suspect at first.
            Specificity.Consequence => fault.Endpoint is not null,
            Specificity.Specific when fault.Seconds > RootCauseSelector.DetectionWindow.TotalSeconds => false,
            _ => degradation.IsSymptom(fault.Definition.Symptom, fault.Endpoint, state, age: TimeSpan.Zero),
        };
    }
}
