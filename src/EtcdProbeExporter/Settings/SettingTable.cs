namespace EtcdProbeExporter.Settings;

/// <summary>
/// The table of settings. A row stands beside the record that it sets (<see cref="ProbeSettings"/> beside
/// <see cref="ProbeConfiguration"/>); a new setting is a property there, its row, and its use.
/// </summary>
internal static class SettingTable
{
    /// <summary>The rows in the order of help, docs/configuration.md and check-config, under the headings of the help.</summary>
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

/// <summary>Rows under one heading of the help, and what else there is to say of them.</summary>
internal sealed record Topic(string Heading, IReadOnlyList<Setting> Rows, string? Note = null);

/// <summary>
/// The configuration in effect, as a YAML file that loads again; secrets are replaced, flags that have no place in the file are comments.
/// </summary>
internal static class EffectiveConfiguration
{
    /// <summary>What stands in place of a secret.</summary>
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
