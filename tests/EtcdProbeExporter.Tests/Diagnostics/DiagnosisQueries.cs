using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Tests.Diagnostics;

internal static class DiagnosisQueries
{
    /// <summary>Returns the step of each finding, which is empty for a note.</summary>
    public static IEnumerable<string> GetStepTexts(this Diagnosis diagnosis) => diagnosis.Findings.Select(diagnosis.GetStepText);

    /// <summary>Returns the step of the only finding that matches.</summary>
    public static FirstStep GetSingleStep(this Diagnosis diagnosis, Func<Finding, bool> predicate) =>
        diagnosis.GetStep(diagnosis.Findings.Single(predicate))!;

    public static string? FindFaultStepText(this Diagnosis diagnosis, EndpointHealth endpoint) =>
        diagnosis.FindFault(endpoint) is { } fault ? diagnosis.GetStepText(fault) : null;
}
