namespace EtcdProbeExporter.Campaign.Truth;

/// <summary>A problem, other than an endpoint state, that a fault causes and that the exporter must report while it lasts.</summary>
/// <param name="Fault">The name of the fault.</param>
/// <param name="What">The problem, as it appears in <see cref="Exporters.Look.Troubles"/>.</param>
/// <param name="From">The time at which the problem began.</param>
/// <param name="Patience">The time within which the exporter must report the problem.</param>
internal sealed record Trouble(string Fault, string What, TimeSpan From, TimeSpan Patience)
{
    public TimeSpan To { get; set; } = TimeSpan.MaxValue;
}
