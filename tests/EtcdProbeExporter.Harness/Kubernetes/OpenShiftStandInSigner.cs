using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace EtcdProbeExporter.Harness.Kubernetes;

/// <summary>A CA that issues certificates like those of OpenShift's etcd operator (docs/etcd-tls-assets.md).</summary>
internal sealed class OpenShiftStandInSigner : IDisposable
{
    private readonly X509Certificate2 _ca;

    public OpenShiftStandInSigner(string name)
    {
        using var key = RSA.Create(2048);
        var request = CreateRequest($"CN=openshift-etcd_{name}", key, isCa: true);
        _ca = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddYears(5));
    }

    public string Pem => _ca.ExportCertificatePem() + "\n";

    /// <summary>Writes a key pair to <paramref name="path"/>.crt and <paramref name="path"/>.key.</summary>
    /// <param name="path">The path without an extension.</param>
    /// <param name="address">The node's address, or null for a client certificate.</param>
    public void Issue(string path, string? address = null)
    {
        using var key = RSA.Create(2048);

        // Unlike OpenShift's, the node certificates have no common name.
        var request = CreateRequest(address is null ? "O=system:etcd, CN=etcd-client" : "O=system:etcd-peers", key, false);
        OidCollection usages = [new Oid("1.3.6.1.5.5.7.3.2")];
        if (address is not null)
        {
            usages.Add(new Oid("1.3.6.1.5.5.7.3.1"));
            var names = new SubjectAlternativeNameBuilder();
            names.AddDnsName("etcd.openshift-etcd.svc");
            names.AddDnsName("localhost");
            names.AddIpAddress(IPAddress.Parse(address));
            names.AddIpAddress(IPAddress.Loopback);
            request.CertificateExtensions.Add(names.Build());
        }

        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension(usages, critical: false));
        request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromCertificate(_ca, true, false));
        using var certificate = request.Create(
            _ca, DateTimeOffset.UtcNow.AddHours(-1), DateTimeOffset.UtcNow.AddYears(3), RandomNumberGenerator.GetBytes(8));
        File.WriteAllText(path + ".crt", certificate.ExportCertificatePem() + "\n");
        File.WriteAllText(path + ".key", key.ExportRSAPrivateKeyPem() + "\n");
    }

    public void Dispose() => _ca.Dispose();

    private static CertificateRequest CreateRequest(string subject, RSA key, bool isCa)
    {
        var request = new CertificateRequest(subject, key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        var usage = X509KeyUsageFlags.DigitalSignature | X509KeyUsageFlags.KeyEncipherment;
        request.CertificateExtensions.Add(new X509KeyUsageExtension(isCa ? usage | X509KeyUsageFlags.KeyCertSign : usage, true));
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(isCa, false, 0, true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, false));
        return request;
    }
}
