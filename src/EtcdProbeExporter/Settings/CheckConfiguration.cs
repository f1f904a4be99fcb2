namespace EtcdProbeExporter.Settings;

/// <summary>What the verb <c>check</c> is given beside the configuration that all verbs share.</summary>
internal sealed record CheckConfiguration
{
    public CheckOutput Output { get; init; }

    /// <summary>For connecting alone; zero: what the timeout of a probe leaves for it.</summary>
    public TimeSpan DialTimeout { get; init; }

    public FailOn FailOn { get; init; }

    /// <summary>Whether the data of all members is compared.</summary>
    public bool Hash { get; init; }

    /// <summary>Whether the output was asked for by name, and is not only the default.</summary>
    internal bool IsOutputChosen { get; init; }

    /// <summary>An exporter that has been watching and knows since when something is wrong; null: none is asked.</summary>
    public Uri? Exporter { get; init; }

    /// <summary>How to ask it.</summary>
    public string? HttpConfigFile { get; init; }

    /// <summary>The release that etcd is about to be upgraded to; null: that is not the question.</summary>
    public Version? UpgradeTo { get; init; }
}

/// <summary>From which findings on <c>check</c> ends with exit code 1.</summary>
internal enum FailOn
{
    /// <summary>Tickets and pages.</summary>
    Warning,

    /// <summary>Pages alone.</summary>
    Critical,
}

/// <summary>How <c>check</c> reports.</summary>
internal enum CheckOutput
{
    Table,
    Json,
}

internal static class CheckSettings
{
    public static readonly SettingRows<ExporterConfiguration, CheckConfiguration> Rows = new(
        new(), exporter => exporter.Check, (exporter, check) => exporter with { Check = check });

    public static readonly Setting Output = Rows.Add(
        "--output -o --write-out -w", ValueForms.OneOf<CheckOutput>("format"),
        "Output format: table or json. -w and --write-out are aliases, as in etcdctl.",
        check => check.Output, (check, output) => check with { Output = output, IsOutputChosen = true });

    public static readonly Setting DialTimeout = Rows.Add(
        "--dial-timeout", ValueForms.EtcdctlDuration, "Timeout for establishing a connection, as in etcdctl. Cannot exceed the default.",
        check => check.DialTimeout, (check, time) => check with { DialTimeout = time },
        otherwise: "80% of the probe timeout");

    public static readonly Setting Hash = Rows.Add(
        "--hash", ValueForms.Switch,
        "Compare the data of all members with HashKV. Each member scans its entire keyspace. Requires the root role if "
            + "authentication is enabled.",
        check => check.Hash, (check, hash) => check with { Hash = hash });

    public static readonly Setting FailOn = Rows.Add(
        "--fail-on", ValueForms.OneOf<FailOn>("severity"),
        "Lowest severity that causes exit code 1: warning (tickets and pages) or critical (pages only).",
        check => check.FailOn, (check, severity) => check with { FailOn = severity });

    public static readonly Setting UpgradeTo = Rows.Add(
        "--upgrade-to", UpgradeTarget.Form,
        "Report what blocks an upgrade to this etcd release, such as 3.7. Exits with code 1 if the upgrade is blocked.",
        check => check.UpgradeTo, (check, release) => check with { UpgradeTo = release },
        otherwise: "none");

    public static readonly Setting Exporter = Rows.Add(
        "--exporter", ValueForms.ExporterUrl,
        "URL of a running exporter that monitors these clusters. It is queried for the time at which each problem started.",
        check => check.Exporter, (check, url) => check with { Exporter = url },
        otherwise: "none");

    public static readonly Setting HttpConfigFile = Rows.Add(
        "--http.config.file", ValueForms.Text("file") with { Inspect = (path, files) => HttpClientConfiguration.Read(path, files) },
        "File with basic_auth and tls_config for connecting to that exporter, in promtool's format.",
        check => check.HttpConfigFile, (check, path) => check with { HttpConfigFile = path },
        otherwise: "none");
}

/// <summary>A release that etcd may be upgraded to, as people write it: <c>3.7</c>, <c>v3.7</c>, or a patch release.</summary>
internal static class UpgradeTarget
{
    /// <summary>The minor versions whose upgrades are known here; their patch releases go on appearing.</summary>
    public static readonly IReadOnlyList<Version> Known = [new(3, 4), new(3, 5), new(3, 6), new(3, 7)];

    public static readonly ValueForm<Version?> Form = new("release", Parse);

    /// <summary>Without its patch release.</summary>
    public static Version Minor(Version version) => new(version.Major, version.Minor);

    // Version.TryParse takes blanks, signs and leading zeros as well, which no release has.
    private static (Version? Release, string? Objection) Parse(Written written)
    {
        var number = written.Text.StartsWith('v') ? written.Text[1..] : written.Text;
        return Version.TryParse(number, out var version) && version.Revision < 0 && $"{version}" == number && Known.Contains(Minor(version))
            ? (version, null)
            : (null, $"expected one of {string.Join(", ", Known)}, or a patch release such as {Known[^1]}.4");
    }
}
