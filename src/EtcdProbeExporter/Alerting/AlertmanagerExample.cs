using System.Text.RegularExpressions;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Alerting;

/// <summary>Adapts the example Alertmanager configuration to a deployment.</summary>
internal static partial class AlertmanagerExample
{
    /// <summary>
    /// Applies the configured severities and cluster labels. The custom labels that all alerts share are added to every matcher
    /// list, so that the routes and inhibition rules do not affect alerts from other sources.
    /// </summary>
    public static string Rewrite(string config, RuleValues values)
    {
        var withSeverities = SeverityRegex().Replace(config, match => FormatSeverityMatcher(match.Groups[1].Value, values));
        var withClusterLabels = LabelListRegex().Replace(
            withSeverities, list => $"[{values.FormatLabels(list.Groups[1].Value, clusterLabelsName: "etcd_cluster")}]");
        var sharedLabels = values.Labels.Where(label => values.All.All(variant => variant.Labels.Contains(label)));
        var customMatchers = string.Concat(sharedLabels.Select(FormatMatcher));
        return withClusterLabels.Replace("matchers: [", "matchers: [" + customMatchers, StringComparison.Ordinal);
    }

    private static string FormatSeverityMatcher(string severity, RuleValues values)
    {
        var words = SeverityWords.Find(values, severity);
        return words is [var word] ? $"severity = {word}" : $"severity =~ \"{string.Join('|', words)}\"";
    }

    private static string FormatMatcher((string Name, string Value) label) =>
        $"'{label.Name} = {QuotedText.Quote(label.Value).Replace("'", "''", StringComparison.Ordinal)}', ";

    [GeneratedRegex(@"\bseverity = (critical|warning|info)\b")]
    private static partial Regex SeverityRegex();

    [GeneratedRegex(@"(?<=\b(?:group_by|equal): )\[([^\]]*)\]")]
    private static partial Regex LabelListRegex();
}
