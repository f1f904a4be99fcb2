using YamlDotNet.RepresentationModel;

namespace EtcdProbeExporter.Alerting;

/// <summary>The settings defined in <c>Templates/settings.yml</c>: the general settings and the thresholds of individual alerts.</summary>
internal static class RuleSettings
{
    public static IReadOnlyList<RuleSetting> All { get; } =
        [.. ShippedFiles.ReadYamlTemplate("settings.yml").Select(definition => Parse(definition.Key, (YamlMappingNode)definition.Value))];

    /// <summary>The settings that are not specific to one alert.</summary>
    public static IEnumerable<RuleSetting> General => All.Where(setting => !setting.Key.StartsWith("Etcd", StringComparison.Ordinal));

    public static RuleSetting Get(string key) => All.First(setting => setting.Key == key);

    private static RuleSetting Parse(string key, YamlMappingNode definition)
    {
        var fields = definition.ToDictionary(pair => pair.Key.ToString(), pair => pair.Value.ToString());
        var kind = fields.Keys.First(RuleValueParser.ByKind.ContainsKey);
        return new(key, kind, fields[kind], fields["help"])
        {
            Limits = fields.GetValueOrDefault("limits"),
            LessThanKey = fields.GetValueOrDefault("below"),
            ScalesWithKey = fields.GetValueOrDefault("grows_with"),
            ShrinksWithKey = fields.GetValueOrDefault("shrinks_with"),
            TwiceKey = fields.GetValueOrDefault("twice"),
        };
    }
}
