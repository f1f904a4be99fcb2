using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration;

/// <summary>Parses the target release of an etcd upgrade, such as <c>3.7</c>, <c>v3.7</c> or <c>3.7.4</c>.</summary>
internal static class UpgradeTarget
{
    /// <summary>The supported minor versions. Any patch number is accepted because new patch releases keep appearing.</summary>
    public static readonly IReadOnlyList<Version> SupportedVersions = [new(3, 4), new(3, 5), new(3, 6), new(3, 7)];

    public static readonly ValueParser<Version?> Parser = new("release", Parse);

    /// <summary>Removes the patch number from a version.</summary>
    public static Version ToMinorVersion(Version version) => new(version.Major, version.Minor);

    // The round-trip comparison rejects whitespace, signs and leading zeros, which Version.TryParse accepts.
    private static (Version? Release, string? Error) Parse(RawSetting raw)
    {
        var number = raw.Text.StartsWith('v') ? raw.Text[1..] : raw.Text;
        return Version.TryParse(number, out var version) && version.Revision < 0 && $"{version}" == number
            && SupportedVersions.Contains(ToMinorVersion(version))
            ? (version, null)
            : (null, $"expected one of {string.Join(", ", SupportedVersions)}, or a patch release such as {SupportedVersions[^1]}.4");
    }
}
