using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Alerting;

/// <summary>The rule settings of the clusters in a configuration file that have the same profile, values and election timeout.</summary>
internal sealed record ClusterValues(IReadOnlyList<string> Names, RuleValues Values);

/// <summary>Combines the rule settings of several clusters into those of one rule set.</summary>
internal static class FleetValues
{
    /// <summary>
    /// The settings that describe the Prometheus server, and those of the alerts about the exporter, which have no cluster to match.
    /// </summary>
    private static readonly HashSet<string> SharedKeys =
    [
        "scrape_interval", RuleValues.ProbeSelectorKey, RuleValues.EtcdSelectorKey, RuleValues.ClusterLabelsKey, "object_labels",
        .. AlertCatalog.All.Where(alert => !alert.IsAboutCluster).SelectMany(alert => alert.Settings).Select(setting => setting.Key),
    ];

    /// <summary>
    /// Returns the values on which all clusters agree, and the defaults for the other settings. They apply to every series that belongs to
    /// none of the clusters. <see cref="RuleValues.Clusters"/> of the result has each cluster's own values.
    /// </summary>
    public static RuleValues Combine(RuleValues defaults, IReadOnlyList<ClusterValues> clusters, ConfigurationErrors errors)
    {
        var first = clusters[0];
        var labelKeys = clusters.SelectMany(cluster => cluster.Values.Overrides.Keys)
            .Where(key => key.StartsWith(RuleValues.LabelPrefix, StringComparison.Ordinal));
        var settings = AlertCatalog.Settings.Concat(labelKeys.Distinct().Order(StringComparer.Ordinal).Select(CreateLabelSetting));
        var texts = new Dictionary<string, string>();
        var numbers = new Dictionary<string, double>();
        var differences = new List<string>();
        foreach (var setting in settings)
        {
            var other = clusters.FirstOrDefault(cluster => !Agree(setting, first.Values, cluster.Values));
            var source = other is null ? first.Values : defaults;
            numbers[setting.Key] = source.GetNumber(setting);
            if (source.Overrides.TryGetValue(setting.Key, out var text))
            {
                texts[setting.Key] = text;
            }

            if (other is null)
            {
                continue;
            }

            if (SharedKeys.Contains(setting.Key))
            {
                errors.Add(new SettingOrigin(setting.Key),
                    $"cannot differ by cluster, but {Describe(first, setting)} and {Describe(other, setting)}; "
                        + "give every cluster the same value");
                continue;
            }

            differences.Add($"{setting.Key}={FormatValue(defaults, setting)}");
        }

        if (differences.Count > 0)
        {
            errors.AddWarning(new SettingOrigin("--config.file"),
                "the clusters' values differ, so the alerts about the exporter, clusters that the file does not name, and targets "
                    + $"without etcd_cluster get {string.Join(", ", differences)}; --set changes these defaults");
        }

        var combined = new RuleValues(texts) { ResolvedNumbers = numbers, Clusters = clusters };
        SeverityWords.Validate(combined, errors);
        return combined;
    }

    private static RuleSetting CreateLabelSetting(string key) => RuleSettings.Get(RuleValues.CustomLabelKey) with { Key = key };

    private static bool Agree(RuleSetting setting, RuleValues one, RuleValues other) => setting.Kind switch
    {
        "duration" or "edge" or "share" or "number" => one.FormatNumber(setting) == other.FormatNumber(setting),
        "switch" or "severity" => one.GetText(setting).Equals(other.GetText(setting), StringComparison.OrdinalIgnoreCase),
        _ => one.GetText(setting) == other.GetText(setting),
    };

    private static string Describe(ClusterValues cluster, RuleSetting setting) =>
        $"cluster {QuotedText.Quote(cluster.Names[0])} has {FormatValue(cluster.Values, setting)}";

    private static string FormatValue(RuleValues values, RuleSetting setting) =>
        values.Format(setting) is { Length: > 0 } text ? text : "\"\"";
}
