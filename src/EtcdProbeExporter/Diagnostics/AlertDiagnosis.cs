using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Checks.Space;
using EtcdProbeExporter.Diagnostics.Model;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>The headline that alerts and dashboards show. It is a metric label, so it contains no changing figures.</summary>
internal static class AlertDiagnosis
{
    /// <summary>Returns the headline, or null if nothing fails, is slow or puts data at risk.</summary>
    public static string? Format(Diagnosis diagnosis) =>
        diagnosis.Problem is { Cause: { } cause } problem ? string.Join(' ', Describe(problem, cause, diagnosis)) : null;

    private static IEnumerable<string> Describe(Finding problem, Cause cause, Diagnosis diagnosis)
    {
        if (NoSpaceCauses.AppliesToAllMembers(cause))
        {
            yield return $"The cluster {cause.PresentTense}.";
            yield break;
        }

        var subject = DisplayFormat.FormatSubject(GetSubject(problem), diagnosis.State.Name);
        yield return $"{problem.Headline ?? $"{subject} {cause.PresentTense}"}.";
        if (problem.IsSlowness || problem.Endpoint is null)
        {
            yield break; // The symptoms of a degradation change with every probe.
        }

        var faults = diagnosis.Findings.Where(finding => finding.IsFault).ToList();
        var others = faults.Where(f => f.HasSameCause(problem) && f.Endpoint is not null && f.Endpoint != problem.Endpoint)
            .Select(GetSubject).Distinct().Order(StringComparer.Ordinal).ToList();
        if (others.Count > 0)
        {
            yield return $"{DisplayFormat.JoinNames(others)} {(others.Count == 1 ? "has" : "have")} the same problem.";
        }

        if (faults.Exists(finding => finding.Cause == ClusterCauses.QuorumLost))
        {
            yield return $"The cluster {ClusterCauses.QuorumLost.PresentTense}.";
        }

        string GetSubject(Finding finding) => diagnosis.State.FindEndpoint(finding.Endpoint) is { } endpoint
            ? DisplayFormat.GetShortName(endpoint.Probes, diagnosis.State.View)
            : "The cluster";
    }
}
