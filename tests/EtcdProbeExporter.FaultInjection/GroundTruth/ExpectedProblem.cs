using EtcdProbeExporter.FaultInjection.Exporters;

namespace EtcdProbeExporter.FaultInjection.GroundTruth;

/// <summary>A problem, other than an endpoint state, that a fault causes and that the exporter must report while it lasts.</summary>
/// <param name="FaultName">The name of the fault.</param>
/// <param name="Key">The problem, as it appears in <see cref="ScrapeSample.Problems"/>.</param>
/// <param name="StartedAt">The time at which the problem began.</param>
/// <param name="Deadline">The time within which the exporter must report the problem.</param>
internal sealed record ExpectedProblem(string FaultName, string Key, TimeSpan StartedAt, TimeSpan Deadline)
{
    public TimeSpan EndedAt { get; set; } = TimeSpan.MaxValue;
}
