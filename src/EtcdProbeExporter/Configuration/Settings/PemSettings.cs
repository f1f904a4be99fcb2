using EtcdProbeExporter.Common.Certificates;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration.Settings;

/// <summary>
/// Reads certificate and key settings that follow the Prometheus convention. <c>cert_file</c> is a path relative to the configuration file,
/// and <c>cert</c> is inline content. Both must be PEM, the only format that etcd's own tools read.
/// </summary>
internal sealed class PemSettings(RawSettings values, SettingFileReader files)
{
    private static readonly string[] KeyPairNames = ["cert", "key"];

    public bool IsSet(string name) => values.Has(name) || values.Has($"{name}_file");

    public void RequireKeyPair()
    {
        foreach (var missing in KeyPairNames.Where(name => !IsSet(name)))
        {
            files.Errors.Add(values.GetOrigin($"{missing}_file"), "is missing; both a certificate and its key are required");
        }
    }

    /// <summary>
    /// Reads the CA bundle, certificate and key. Each is null if it is not set or is invalid, which also records an error.
    /// </summary>
    public PemIdentity Read(string caKey = "ca")
    {
        (RawSetting? Source, PemFile? File)[] sources = [ReadPem(caKey), ReadPem("cert"), ReadPem("key")];
        var (identity, errors) = PemParser.ParseIdentity(sources[0].File, sources[1].File, sources[2].File);
        foreach (var (file, error) in errors)
        {
            var source = sources.First(entry => ReferenceEquals(entry.File, file)).Source!;
            var path = $"{source.DisplayText}: "; // The error already shows the path as the setting's value.
            files.Errors.Add(source, error.StartsWith(path, StringComparison.Ordinal) ? error[path.Length..] : error);
        }

        return identity;
    }

    private (RawSetting? Source, PemFile? File) ReadPem(string name)
    {
        if (values.Has(name) && values.Has($"{name}_file"))
        {
            files.Errors.Add(values.GetOrigin(name), $"set {name} or {name}_file, not both");
            return default;
        }

        if (files.SkipsCredentials)
        {
            return default;
        }

        if (values[name] is { } text)
        {
            return (text with { DisplayText = null }, new PemFile(name, text.Text)); // It may be a secret.
        }

        if (values[$"{name}_file"] is { } path && files.Read(path, PemFile.Encoding) is { } content)
        {
            return (path, new PemFile(path.Path, content));
        }

        return default;
    }
}
