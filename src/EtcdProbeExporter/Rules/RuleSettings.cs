using YamlDotNet.RepresentationModel;

namespace EtcdProbeExporter.Rules;

/// <summary>The settings defined in <c>Templates/settings.yml</c>: the general settings and the thresholds of individual alerts.</summary>
internal static class RuleSettings
{
    public static IReadOnlyList<RuleSetting> All { get; } =
        [.. ShippedFiles.Yaml("settings.yml").Select(row => Read(row.Key, (YamlMappingNode)row.Value))];

    /// <summary>The settings that are not specific to one alert.</summary>
    public static IEnumerable<RuleSetting> General => All.Where(setting => !setting.Key.StartsWith("Etcd", StringComparison.Ordinal));

    public static RuleSetting Of(string key) => All.First(setting => setting.Key == key);

    private static RuleSetting Read(string key, YamlMappingNode row)
    {
        var facts = row.ToDictionary(fact => fact.Key.ToString(), fact => fact.Value.ToString());
        var kind = facts.Keys.First(RuleForm.ByName.ContainsKey);
        return new(key, kind, facts[kind], facts["help"])
        {
            Limits = facts.GetValueOrDefault("limits"),
            Below = facts.GetValueOrDefault("below"),
            GrowsWith = facts.GetValueOrDefault("grows_with"),
        };
    }
}

/// <summary>
/// A value in the rules that users can override with <c>--set KEY=VALUE</c> or in the <c>--values</c> file. General settings and thresholds
/// are defined in <c>Templates/settings.yml</c>.
/// </summary>
internal sealed record RuleSetting(string Key, string Kind, string Default, string Help)
{
    public RuleForm Form => RuleForm.ByName[Kind];

    /// <summary>
    /// The allowed range (<c>1ms to 8s</c>, <c>at least 1</c>, <c>at most 1h</c>), or null if any valid value is allowed.
    /// </summary>
    public string? Limits { get; init; }

    /// <summary>The key of another setting that this value must be less than, or null if there is no such constraint.</summary>
    public string? Below { get; init; }

    /// <summary>The key of another setting whose value multiplies the default, or null if the default is fixed.</summary>
    public string? GrowsWith { get; init; }

    /// <summary>Returns an error if the value is invalid, or null if it is valid. Constraints between settings are not checked.</summary>
    public string? Objection(string text)
    {
        var (value, error) = Form.Read(text);
        (string? least, string? most) = Limits?.Split(' ') switch
        {
            [var from, "to", var to] => (from, to),
            ["at", "least", var from] => (from, null),
            ["at", "most", var to] => (null, to),
            _ => (null, null),
        };
        return error is not null ? error
            : (least is null || value >= Form.Read(least).Number) && (most is null || value <= Form.Read(most).Number) ? null
            : least is null || most is null ? $"must be {Limits}"
            : $"must be between {least} and {most}";
    }
}
