using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Settings;

/// <summary>
/// Reads certificate and key settings that follow the Prometheus convention. <c>cert_file</c> is a path relative to the configuration file,
/// and <c>cert</c> is inline content. Both must be PEM, the only format that etcd's own tools read.
/// </summary>
internal sealed class PemSettings(WrittenValues values, NamedFiles files)
{
    private static readonly string[] Pair = ["cert", "key"];

    public bool IsGiven(string name) => values.Has(name) || values.Has($"{name}_file");

    public void RequirePair()
    {
        foreach (var missing in Pair.Where(name => !IsGiven(name)))
        {
            files.Errors.Refuse(values.PlaceOf($"{missing}_file"), "is missing; both a certificate and its key are required");
        }
    }

    /// <summary>
    /// Reads the CA bundle, certificate and key. Each is null if it is not set or is invalid, which also records an error.
    /// </summary>
    public PemIdentity Read(string authority = "ca")
    {
        (Written? Place, PemFile? File)[] read = [Pem(authority), Pem("cert"), Pem("key")];
        var (identity, objections) = PemText.Identity(read[0].File, read[1].File, read[2].File);
        foreach (var (file, objection) in objections)
        {
            var place = read.First(one => ReferenceEquals(one.File, file)).Place!;
            var path = $"{place.Shown}: "; // The error already shows the path as the setting's value.
            files.Errors.Refuse(place, objection.StartsWith(path, StringComparison.Ordinal) ? objection[path.Length..] : objection);
        }

        return identity;
    }

    private (Written? Place, PemFile? File) Pem(string name)
    {
        if (values.Has(name) && values.Has($"{name}_file"))
        {
            files.Errors.Refuse(values.PlaceOf(name), $"set {name} or {name}_file, not both");
            return default;
        }

        return files.SkipsPem ? default
            : values[name] is { } text ? (text with { Shown = null }, new PemFile(name, text.Text)) // It may be a secret.
            : values[$"{name}_file"] is { } path && files.Read(path) is { } content ? (path, new PemFile(path.Path, content))
            : default;
    }
}
