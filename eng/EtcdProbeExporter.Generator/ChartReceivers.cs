using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;
using YamlDotNet.RepresentationModel;

namespace EtcdProbeExporter.Generator;

/// <summary>
/// Writes the example receivers of alertmanager.yml as the chart's files/receivers.json, in the Prometheus Operator's syntax. An
/// AlertmanagerConfig cannot load a template file, so each field contains the definitions from etcd.tmpl that it uses.
/// </summary>
internal static partial class ChartReceivers
{
    public static JsonObject Generate()
    {
        var definitions = DefinitionRegex().Matches(NotificationTemplate.Generate())
            .ToDictionary(definition => definition.Groups["name"].Value, definition => definition.Value);
        var pagerDuty = ReadExample("pagerduty");
        var slack = ReadExample("slack");
        var email = ReadExample("email");
        return new JsonObject
        {
            ["pagerdutyConfigs"] = new JsonObject
            {
                ["description"] = Inline(pagerDuty["description"]),
                ["details"] = ToPairs(pagerDuty["details"]),
            },
            ["slackConfigs"] = new JsonObject
            {
                ["sendResolved"] = true,
                ["title"] = Inline(slack["title"]),
                ["fallback"] = Inline(slack["fallback"]),
                ["text"] = Inline(slack["text"]),
                ["mrkdwnIn"] = new JsonArray([.. ((YamlSequenceNode)slack["mrkdwn_in"]).Select(field => (JsonNode)field.ToString())]),
            },
            ["emailConfigs"] = new JsonObject
            {
                ["sendResolved"] = true,
                ["headers"] = ToPairs(email["headers"]),
                ["text"] = Inline(email["text"]),
                ["html"] = Inline(email["html"]),
            },
        };

        JsonArray ToPairs(YamlNode mapping) =>
            [.. ((YamlMappingNode)mapping).Select(pair => new JsonObject { ["key"] = $"{pair.Key}", ["value"] = Inline(pair.Value) })];

        string Inline(YamlNode field)
        {
            var text = BlockRegex().Replace(field.ToString(), """{{ template "${name}" . }}""");
            return string.Concat(FindUsedDefinitions(text, definitions).Distinct()) + text;
        }
    }

    private static IEnumerable<string> FindUsedDefinitions(string text, Dictionary<string, string> definitions) =>
        CallRegex().Matches(text)
            .Select(call => definitions[call.Groups["name"].Value])
            .SelectMany(definition => FindUsedDefinitions(definition, definitions).Append(definition));

    private static YamlNode ReadExample(string integration)
    {
        var yaml = new YamlStream();
        yaml.Load(new StringReader(ShippedFiles.ReadResource("rules/alertmanager.yml")));
        var receivers = (YamlSequenceNode)yaml.Documents[0].RootNode["receivers"];
        return receivers.Single(receiver => receiver["name"].ToString() == integration)[$"{integration}_configs"][0];
    }

    /// <summary>Matches a definition, which extends to the next empty line or the end of the file.</summary>
    [GeneratedRegex("""^\{\{ define "(?<name>[\w.]+)" \}\}.*(\n.+)*""", RegexOptions.Multiline)]
    private static partial Regex DefinitionRegex();

    [GeneratedRegex("""\{\{ block "(?<name>[\w.]+)" \. \}\}\{\{ end \}\}""")]
    private static partial Regex BlockRegex();

    [GeneratedRegex("""\btemplate "(?<name>[\w.]+)" """)]
    private static partial Regex CallRegex();
}
