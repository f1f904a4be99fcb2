namespace EtcdProbeExporter.Settings;

/// <summary>The settings that apply only to the <c>check</c> subcommand.</summary>
internal sealed record CheckConfiguration
{
    public CheckOutput Output { get; init; }

    /// <summary>The connection timeout, or zero to derive it from the probe timeout.</summary>
    public TimeSpan DialTimeout { get; init; }

    public FailOn FailOn { get; init; }

    /// <summary>Whether to compare the data of all members with HashKV.</summary>
    public bool Hash { get; init; }

    /// <summary>Whether the output format was set explicitly.</summary>
    internal bool IsOutputExplicit { get; init; }

    /// <summary>The URL of a running exporter to query for the start time of each problem, or null to skip the query.</summary>
    public Uri? Exporter { get; init; }

    /// <summary>The HTTP client configuration file for connecting to <see cref="Exporter"/>.</summary>
    public string? HttpConfigFile { get; init; }

    /// <summary>The etcd release to check upgrade readiness for, or null to skip that check.</summary>
    public Version? UpgradeTo { get; init; }
}

/// <summary>The lowest finding severity that makes <c>check</c> exit with code 1.</summary>
internal enum FailOn
{
    /// <summary>Tickets and pages.</summary>
    Warning,

    /// <summary>Pages only.</summary>
    Critical,
}

/// <summary>The output format of <c>check</c>.</summary>
internal enum CheckOutput
{
    Table,
    Json,
}

internal static class CheckSettings
{
    public static readonly SettingGroup<ExporterConfiguration, CheckConfiguration> Group = new(
        new(), exporter => exporter.Check, (exporter, check) => exporter with { Check = check });

    public static readonly Setting Output = Group.Add(
        "--output -o --write-out -w", ValueParsers.OneOf<CheckOutput>("format"),
        "Output format: table or json. -w and --write-out are aliases, as in etcdctl.",
        check => check.Output, (check, output) => check with { Output = output, IsOutputExplicit = true });

    public static readonly Setting DialTimeout = Group.Add(
        "--dial-timeout", ValueParsers.EtcdctlDuration, "Timeout for establishing a connection, as in etcdctl. Cannot exceed the default.",
        check => check.DialTimeout, (check, time) => check with { DialTimeout = time },
        defaultDescription: "80% of the probe timeout");

    public static readonly Setting Hash = Group.Add(
        "--hash", ValueParsers.Switch,
        "Compare the data of all members with HashKV. Each member scans its entire keyspace. Requires the root role if "
            + "authentication is enabled.",
        check => check.Hash, (check, hash) => check with { Hash = hash });

    public static readonly Setting FailOn = Group.Add(
        "--fail-on", ValueParsers.OneOf<FailOn>("severity"),
        "Lowest severity that causes exit code 1: warning (tickets and pages) or critical (pages only).",
        check => check.FailOn, (check, severity) => check with { FailOn = severity });

    public static readonly Setting UpgradeTo = Group.Add(
        "--upgrade-to", UpgradeTarget.Parser,
        "Report what blocks an upgrade to this etcd release, such as 3.7. Exits with code 1 if the upgrade is blocked.",
        check => check.UpgradeTo, (check, release) => check with { UpgradeTo = release },
        defaultDescription: "none");

    public static readonly Setting Exporter = Group.Add(
        "--exporter", ValueParsers.ExporterUrl,
        "URL of a running exporter that monitors these clusters. It is queried for the time at which each problem started.",
        check => check.Exporter, (check, url) => check with { Exporter = url },
        defaultDescription: "none");

    public static readonly Setting HttpConfigFile = Group.Add(
        "--http.config.file", ValueParsers.Text("file") with { ValidateFile = (path, files) => HttpClientConfiguration.Read(path, files) },
        "File with basic_auth and tls_config for connecting to that exporter, in promtool's format.",
        check => check.HttpConfigFile, (check, path) => check with { HttpConfigFile = path },
        defaultDescription: "none");
}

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
