using YamlDotNet.RepresentationModel;

namespace EtcdProbeExporter.TestSupport;

/// <summary>Reads the generated rules from the repository's <c>rules</c> directory.</summary>
internal static class RuleFiles
{
    public static string RulesDirectory { get; } = Path.Combine(Repository.Root, "rules");

    public static string MinimalRulesPath { get; } = Path.Combine(RulesDirectory, "minimal.yml");

    public static IReadOnlyList<Rule> Alerts { get; } = [.. ReadAll().Where(r => r.Alert.Length > 0)];

    public static IReadOnlyList<Rule> MinimalAlerts { get; } = [.. ReadFile(MinimalRulesPath).Where(r => r.Alert.Length > 0)];

    public static IEnumerable<Rule> ReadAll() =>
        Directory.GetFiles(RulesDirectory, "*.rules.yml").Order(StringComparer.Ordinal).SelectMany(ReadFile);

    public static IEnumerable<Rule> ReadFile(string file)
    {
        var yaml = new YamlStream();
        using var reader = new StreamReader(file);
        yaml.Load(reader);
        var groups = (YamlSequenceNode)yaml.Documents[0].RootNode["groups"];
        return
            from ruleGroup in groups
            from rule in ((YamlSequenceNode)ruleGroup["rules"]).Cast<YamlMappingNode>()
            select new Rule(
                Path.GetFileName(file), GetString(rule, "alert"), GetString(rule, "expr"), GetMapping(rule, "labels"),
                GetMapping(rule, "annotations"), ruleGroup["name"].ToString(), GetString(rule, "for"), GetString(rule, "keep_firing_for"),
                GetString(rule, "record"));
    }

    private static string GetString(YamlMappingNode node, string key) =>
        node.Children.TryGetValue(key, out var value) ? value.ToString() : "";

    private static Dictionary<string, string> GetMapping(YamlMappingNode node, string key) => node.Children.TryGetValue(key, out var value)
        ? ((YamlMappingNode)value).Children.ToDictionary(c => c.Key.ToString(), c => c.Value.ToString(), StringComparer.Ordinal)
        : [];

    internal sealed record Rule(
        string File, string Alert, string Expression, IReadOnlyDictionary<string, string> Labels,
        IReadOnlyDictionary<string, string> Annotations, string Group, string For, string KeepFiringFor, string Record)
    {
        /// <summary>The end of an alert's description, where the notification template splits it.</summary>
        public string Step => Annotations["description"].Split(" Do now: ") is [_, var step] ? step : "";
    }
}
