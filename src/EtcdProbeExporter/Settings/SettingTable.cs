namespace EtcdProbeExporter.Settings;

/// <summary>
/// The catalog of all settings. Each setting is declared next to the record that it populates, for example in <see cref="ProbeSettings"/>
/// for <see cref="ProbeConfiguration"/>. To add a setting, add a property to the record and a definition to the corresponding settings
/// class.
/// </summary>
internal static class SettingTable
{
    /// <summary>The settings grouped by help heading, in the order used by the help page, docs/configuration.md and check-config.</summary>
    public static IReadOnlyList<Topic> Topics { get; } =
    [
        new("Endpoints and credentials, as in etcdctl (precedence: flag, environment, file):",
            [.. ClusterSettings.Rows.All, .. TlsSettings.Rows.All, .. AuthSettings.Rows.All],
            "Except for --discover, these are rejected if the file has multiple clusters."),
        new("Configuration file:", ConfigurationFile.Rows.All, "--config.check is an alias for the check-config subcommand."),
        new("Probing (applies to all clusters and overrides the configuration file):",
            ProbeSettings.Rows.All,
            "Durations are written as 500ms, 5s or 1m30s."),
        new("Journal:", JournalSettings.Rows.All),
        new("Disk:", DiskSettings.Rows.All),
        new("Web:", WebSettings.Rows.All),
        new("Logging (to standard error):", LogSettings.Rows.All),
        new("Flags of the check subcommand:", CheckSettings.Rows.All),
    ];

    public static IReadOnlyList<Setting> All { get; } = [.. Topics.SelectMany(topic => topic.Rows)];

    public static IReadOnlyList<Setting<ClusterConfiguration>> OfCluster { get; } = [.. All.OfType<Setting<ClusterConfiguration>>()];

    public static IReadOnlyList<Setting<ExporterConfiguration>> OfExporter { get; } = [.. All.OfType<Setting<ExporterConfiguration>>()];
}

/// <summary>The settings under one heading of the help page, with an optional note.</summary>
internal sealed record Topic(string Heading, IReadOnlyList<Setting> Rows, string? Note = null);

/// <summary>
/// Formats the effective configuration as YAML that can be loaded again. Secrets are redacted, and settings that exist only as flags become
/// comments.
/// </summary>
internal static class EffectiveConfiguration
{
    /// <summary>The text that is printed instead of a secret.</summary>
    public const string Secret = "<secret>";

    public static string Print(ExporterConfiguration configuration) => string.Concat(
        Lines(SettingTable.OfExporter.Where(setting => !setting.IsOfCheck), configuration).Append("clusters:")
            .Concat(configuration.Clusters.SelectMany(cluster =>
                Lines(SettingTable.OfCluster, cluster).Select((line, index) => $"{(index == 0 ? "  - " : "    ")}{line}")))
            .Select(line => $"{line}\n"));

    private static IEnumerable<string> Lines<TOwner>(IEnumerable<Setting<TOwner>> settings, TOwner owner) =>
        settings.GroupBy(setting => setting.Section).SelectMany(rows =>
        {
            List<string> lines = [.. rows.SelectMany(setting => setting.Lines(owner))];
            return rows.Key.Length == 0 || lines.Count == 0 ? lines : lines.Select(line => $"  {line}").Prepend($"{rows.Key}:");
        });
}
