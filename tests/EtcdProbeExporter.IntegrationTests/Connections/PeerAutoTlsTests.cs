using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Connections;

[Trait("Run", "each-release")]
public sealed class PeerAutoTlsTests
{
    [EtcdFact]
    public async Task Expired_peer_certificate_is_reported_unless_etcd_generated_it()
    {
        var peer = $"https://127.0.0.1:{Ports.Next()}";
        await using var etcd = await EtcdCluster.StartAsync(
            1, ["--peer-auto-tls", "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer, "--initial-cluster", $"m0={peer}"]);
        var directory = Path.Combine(etcd.DataDirectory, "m0/fixtures/peer");

        Backdate(directory, subject: null);
        var (_, generated, errors) = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints]);
        Backdate(directory, new X500DistinguishedName("CN=m0, O=etcd"));
        var (_, issued, _) = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints]);

        generated.Should().Contain("m0", errors).And.NotContain("certificate");
        issued.Should().Contain("the peer certificate of").And.Contain("expired");
    }

    /// <summary>Reissues etcd's certificate with the same key and extensions, but expired. etcd reads it at every handshake.</summary>
    private static void Backdate(string directory, X500DistinguishedName? subject)
    {
        var path = Path.Combine(directory, "cert.pem");
        using var original = X509Certificate2.CreateFromPemFile(path, Path.Combine(directory, "key.pem"));
        using var key = original.GetECDsaPrivateKey()!;
        var request = new CertificateRequest(subject ?? original.SubjectName, key, HashAlgorithmName.SHA512);
        foreach (var extension in original.Extensions)
        {
            request.CertificateExtensions.Add(extension);
        }

        using var expired = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-400), DateTimeOffset.UtcNow.AddDays(-35));
        File.WriteAllText(path, expired.ExportCertificatePem());
    }
}
