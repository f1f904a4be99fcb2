using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration.Settings;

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
        "Compare the data of all members with HashKV. Each member scans its entire keyspace. "
            + "Requires the root role if authentication is enabled.",
        check => check.Hash, (check, hash) => check with { Hash = hash });

    public static readonly Setting FailOn = Group.Add(
        "--fail-on", ValueParsers.OneOf<FailOn>("severity"),
        "Lowest severity that causes exit code 1: warning (tickets and pages) or critical (pages only).",
        check => check.FailOn, (check, severity) => check with { FailOn = severity });

    public static readonly Setting MinFailureTolerance = Group.Add(
        "--min-failure-tolerance",
        new ValueParser<int?>("number", raw =>
            ValueParsers.ParseWholeNumber(raw.Text) is { } number ? (number, null) : (null, "expected a whole number from 0")),
        "Exit with code 1 unless at least this many more voting members can fail. An unknown failure tolerance fails too. "
            + "With 1 or more, so does a member that rejects the credentials, or a JSON gateway that is a problem.",
        check => check.MinFailureTolerance, (check, number) => check with { MinFailureTolerance = number },
        defaultDescription: "none");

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
