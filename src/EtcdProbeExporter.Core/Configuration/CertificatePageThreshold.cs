namespace EtcdProbeExporter.Configuration;

/// <summary>How close to its expiry a certificate pages. Both limits must be reached.</summary>
/// <param name="Remaining">The rule setting <c>EtcdCertificateExpiring.page</c>.</param>
/// <param name="LifetimeShare">The rule setting <c>EtcdCertificateExpiring.page_share</c>.</param>
internal sealed record CertificatePageThreshold(TimeSpan Remaining, double LifetimeShare)
{
    public static readonly CertificatePageThreshold Default = new(TimeSpan.FromDays(1), LifetimeShare: 0.1);
}
