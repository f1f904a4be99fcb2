using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.TestSupport;

/// <summary>Loads configurations with in-memory files and environment variables.</summary>
internal static class TestConfigurationLoader
{
    public const string Path = "/conf/etcd.yml";

    /// <summary>A certificate and its key, which together are valid content for any TLS file.</summary>
    public static readonly string Pem = CreateSelfSignedPem();

    public static ConfigurationResult Load(
        Flags? flags = null, string? yaml = null, Dictionary<string, string>? variables = null, Dictionary<string, string>? files = null)
    {
        flags = [.. flags ?? []];
        if (yaml is not null)
        {
            flags.Add("--config.file", Path);
        }

        var loader = new ConfigurationLoader(
            flags,
            name => variables?.GetValueOrDefault(name),
            CreateFileReader(yaml, files))
        {
            VariableNames = variables?.Keys ?? Enumerable.Empty<string>(),
        };
        return loader.Load();
    }

    /// <summary>
    /// Creates a file reader that serves the configuration file, the given files, PEM files under <c>/pki</c>, passwords under
    /// <c>/secret</c> and empty files under <c>/empty</c>.
    /// </summary>
    public static FileReader CreateFileReader(string? yaml, Dictionary<string, string>? files = null) => (path, _) =>
        path == Path && yaml is not null ? yaml
            : files?.GetValueOrDefault(path)
                ?? (path.StartsWith("/pki/", StringComparison.Ordinal) ? Pem
                    : path.StartsWith("/secret/", StringComparison.Ordinal) ? "password"
                    : path.StartsWith("/empty/", StringComparison.Ordinal) ? "" : throw new FileNotFoundException());

    private static string CreateSelfSignedPem()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=test", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow, DateTimeOffset.UtcNow.AddDays(1));
        return $"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}\n";
    }

    /// <summary>Returns the only cluster. Throws if the configuration has errors or another number of clusters.</summary>
    public static ClusterConfiguration SingleCluster(this ConfigurationResult result)
    {
        if (result.Errors.Count > 0)
        {
            throw new InvalidOperationException($"The configuration is invalid: {string.Join("; ", result.Errors)}");
        }

        return result.Configuration!.Clusters.Single();
    }
}

/// <summary>The parsed flags of a command line, with the values of each flag.</summary>
internal sealed class Flags : Dictionary<string, IReadOnlyList<string>>
{
    /// <summary>Adds a flag. A single null value omits the flag.</summary>
    public void Add(string name, params string?[] values)
    {
        if (values is not [null])
        {
            base.Add(name, [.. values.OfType<string>()]);
        }
    }

    public void Add(KeyValuePair<string, IReadOnlyList<string>> flag) => base.Add(flag.Key, flag.Value);
}
