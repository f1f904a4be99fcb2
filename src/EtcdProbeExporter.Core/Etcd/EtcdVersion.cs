namespace EtcdProbeExporter.Etcd;

/// <summary>Parses the versions that a member reports.</summary>
internal static class EtcdVersion
{
    /// <summary>Ignores any suffix, as in <c>3.6.0-rc.1</c>. Returns null if the text is not a valid version.</summary>
    public static Version? Parse(string version)
    {
        var end = version.AsSpan().IndexOfAny('-', '+');
        var withoutSuffix = end < 0 ? version : version[..end];
        return Version.TryParse(withoutSuffix, out var release) && release is { Build: >= 0, Revision: < 0 } ? release : null;
    }
}
