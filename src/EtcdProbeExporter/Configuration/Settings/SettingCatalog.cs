namespace EtcdProbeExporter.Configuration.Settings;

/// <summary>
/// The catalog of all settings. Each setting is declared next to the record that it populates, for example in <see cref="ProbeSettings"/>
/// for <see cref="ProbeConfiguration"/>. To add a setting, add a property to the record and a definition to the corresponding settings
/// class.
/// </summary>
internal static class SettingCatalog
{
    /// <summary>The settings grouped by help heading, in the order used by the help page, docs/configuration.md and check-config.</summary>
    public static IReadOnlyList<HelpTopic> Topics { get; } =
    [
        new("Endpoints and credentials, as in etcdctl (precedence: flag, file, environment):",
            [.. ClusterSettings.Group.All, .. TlsSettings.Group.All, .. AuthSettings.Group.All],
            "Except for --discover, these are rejected if the file has multiple clusters."),
        new("Configuration file:", ConfigurationFile.Group.All, "--config.check is an alias for the check-config subcommand."),
        new("Probing (applies to all clusters and overrides the configuration file):",
            ProbeSettings.Group.All,
            "Durations are written as 500ms, 5s or 1m30s."),
        new("Thresholds (apply to all clusters and override the configuration file):", RulesSettings.Group.All),
        new("Sharding, as in kube-state-metrics:", ShardSettings.Group.All),
        new("Journal:", JournalSettings.Group.All),
        new("Disk:", DiskSettings.Group.All),
        new("Web:", WebSettings.Group.All),
        new("Logging (to standard error):", LogSettings.Group.All),
        new("Flags of the check subcommand:", CheckSettings.Group.All),
    ];

    public static IReadOnlyList<Setting> All { get; } = [.. Topics.SelectMany(topic => topic.Settings)];

    public static IReadOnlyList<Setting<ClusterConfiguration>> PerCluster { get; } = [.. All.OfType<Setting<ClusterConfiguration>>()];

    public static IReadOnlyList<Setting<ExporterConfiguration>> Global { get; } = [.. All.OfType<Setting<ExporterConfiguration>>()];
}

/// <summary>The settings under one heading of the help page, with an optional note.</summary>
internal sealed record HelpTopic(string Heading, IReadOnlyList<Setting> Settings, string? Note = null);
