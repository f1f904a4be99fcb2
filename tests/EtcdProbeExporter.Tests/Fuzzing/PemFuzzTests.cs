using EtcdProbeExporter.Common.Certificates;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Tests.Fuzzing;

/// <summary>Any certificate, key and CA file must produce either credentials or an error that does not leak the key.</summary>
public sealed class PemFuzzTests
{
    private static readonly string[] Fragments =
    [
        "-----BEGIN CERTIFICATE-----", "-----END CERTIFICATE-----", "-----BEGIN PRIVATE KEY-----", "-----END PRIVATE KEY-----",
        "-----BEGIN ENCRYPTED PRIVATE KEY-----", "-----BEGIN EC PRIVATE KEY-----", "-----BEGIN RSA PRIVATE KEY-----", "-----", "\n", "\r\n",
        "=", "==", "AAAA", "MII", "\0", "é",
    ];

    [Fact]
    public void Mutated_PEM_files_yield_credentials_or_an_error_that_hides_the_key()
    {
        using var authority = new TestCertificates();
        var pair = authority.Sign("client");
        var (ca, certificate, key) = (File.ReadAllText(authority.CaFile), File.ReadAllText(pair.CertFile), File.ReadAllText(pair.KeyFile));
        Fuzz.Run(25_000, random => // This is the most expensive fuzz test because it parses keys.
        {
            string MaybeMutate(string valid) => random.Next(3) == 0 ? valid : random.Mutate(valid, Fragments);
            var (credentials, error) = TlsCredentials.Create(new TlsMaterial
            {
                Ca = random.Next(2) == 0 ? null : new PemFile("ca", MaybeMutate(ca)),
                Certificate = new PemFile("cert", MaybeMutate(certificate)),
                Key = new PemFile("key", MaybeMutate(key)),
            });
            if (credentials is null == error is null)
            {
                throw new InvalidOperationException("expected either credentials or an error");
            }

            if (error is not null
                && key.Split('\n')
                .Any(line =>
                line.Length > 20 && !line.StartsWith("-----", StringComparison.Ordinal)
                && error.Contains(line, StringComparison.Ordinal)))
            {
                throw new InvalidOperationException("the error message leaks the private key");
            }
        });
    }
}
