using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>
/// Generates the chart's files/rules.json: the rule templates with everything expanded that does not depend on a setting. The chart's
/// _rules.tpl fills in the remaining placeholders.
/// </summary>
internal static class ChartRules
{
    /// <summary>Phrases with several lines include the indentation of an expression in its template file.</summary>
    private const string ExpressionIndent = "\n          ";

    private static readonly Dictionary<string, string> Phrases = ShippedFiles.ReadYamlTemplate("phrases.yml")
        .ToDictionary(phrase => phrase.Key, phrase => phrase.Value.ToString().Replace(ExpressionIndent, "\n", StringComparison.Ordinal));

    /// <summary>Makes <see cref="SelectorRewriter"/> insert a placeholder wherever it would insert matchers or cluster labels.</summary>
    private static readonly RuleValues Placeholders =
        new(new[] { "probe_selector", "etcd_selector", "cluster_labels" }.ToDictionary(key => key, key => $"${{{key}}}"));

    public static JsonObject Generate()
    {
        var groups = AlertCatalog.Files.SelectMany(file => Yaml.ParseDocuments(file.Template).Single()["groups"].Items())
            .Select(group => group.DeepClone()).ToArray();
        var rules = groups.SelectMany(group => group["rules"].Items()).ToList();
        foreach (var rule in rules)
        {
            rule["expr"] = SelectorRewriter.RewriteExpression(Expand($"{rule["expr"]}", alert: null), Placeholders);
        }

        foreach (var (rule, alert) in rules.Where(rule => rule["alert"] is not null).Zip(AlertCatalog.All))
        {
            PrepareAlert(rule, alert);
        }

        return new JsonObject { ["groups"] = new JsonArray(groups) };
    }

    /// <summary>Replaces the rule's duration and severity with the keys of their settings, and expands its texts.</summary>
    private static void PrepareAlert(JsonNode rule, Alert alert)
    {
        var (labels, annotations) = (rule["labels"]!, rule["annotations"]!);
        rule["enabled"] = alert.EnabledSetting.Key;
        rule["dashboard"] = $"{annotations["dashboard_url"]}";
        labels["severity"] = alert.SeveritySetting.Key;
        if (alert.ForSetting is { } duration)
        {
            rule["for"] = duration.Key;
        }

        if (alert.HasNodeLabel)
        {
            labels["node"] = Expand($"{labels["node"]}", alert);
        }

        annotations["description"] = ExpandAnnotation($"{annotations["description"]}");
        annotations["runbook_url"] = ExpandAnnotation("${default_runbook_url}");
        annotations["dashboard_url"] = ExpandAnnotation("${exporter_url}{{ else }}" + rule["dashboard"] + "{{ end }}");

        string ExpandAnnotation(string text) =>
            Regex.Replace(SelectorRewriter.RewriteAnnotation(Expand(text, alert), Placeholders), "[ \n]+", " ").Trim();
    }

    private static string Expand(string text, Alert? alert) => Regex.Replace(text, @"\$\{(\w+)\}", match => match.Groups[1].Value switch
    {
        "name" => alert!.Name,
        "do_now" => RunbookSteps.ForAlert(alert!.Name).GetDescriptionTemplate(alert),
        var name => Phrases.TryGetValue(name, out var phrase) ? Expand(phrase, alert) : match.Value,
    });
}
