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
        "table or json; -w and --write-out, as in etcdctl, are the same",
        check => check.Output, (check, output) => check with { Output = output, IsOutputChosen = true });

    public static readonly Setting DialTimeout = Rows.Add(
        "--dial-timeout", ValueForms.EtcdctlDuration, "after this time connecting has failed, as in etcdctl",
        check => check.DialTimeout, (check, time) => check with { DialTimeout = time },
        otherwise: "what the timeout leaves");

    public static readonly Setting Hash = Rows.Add(
        "--hash", ValueForms.Switch, "compare the data of all members by HashKV; each scans all its keys, and needs root under auth",
        check => check.Hash, (check, hash) => check with { Hash = hash });

    public static readonly Setting FailOn = Rows.Add(
        "--fail-on", ValueForms.OneOf<FailOn>("severity"),
        "which findings make the exit code 1: warning, tickets and pages; critical, pages alone",
        check => check.FailOn, (check, severity) => check with { FailOn = severity });

    public static readonly Setting UpgradeTo = Rows.Add(
        "--upgrade-to", UpgradeTarget.Form,
        "say what stands in the way of upgrading etcd to that release, such as 3.7; the exit code is 1 if anything does",
        check => check.UpgradeTo, (check, release) => check with { UpgradeTo = release },
        otherwise: "none");

    public static readonly Setting Exporter = Rows.Add(
        "--exporter", ValueForms.ExporterUrl,
        "a running exporter that watches these clusters: check asks it since when something is wrong",
        check => check.Exporter, (check, url) => check with { Exporter = url },
        otherwise: "none");

    public static readonly Setting HttpConfigFile = Rows.Add(
        "--http.config.file", ValueForms.Text("file") with { Inspect = (path, files) => HttpClientConfiguration.Read(path, files) },
        "password and TLS for asking that exporter, as in promtool: basic_auth, tls_config",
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
            : (null, $"expected one of {string.Join(", ", Known)}, or a patch release of these, such as {Known[^1]}.4");
    }
}
