namespace EtcdProbeExporter.Configuration;

/// <summary>The input from which a cluster's alerting rules were generated.</summary>
/// <param name="ValuesText">The contents of <paramref name="ValuesFile"/>, so that a reload detects a change in the file.</param>
internal sealed record RulesConfiguration(string? Profile = null, string? ValuesFile = null, string ValuesText = "")
{
    /// <summary>The threshold that follows from those values. The peer certificate is checked more often once it is reached.</summary>
    public CertificatePageThreshold CertificatePage { get; init; } = CertificatePageThreshold.Default;
}
