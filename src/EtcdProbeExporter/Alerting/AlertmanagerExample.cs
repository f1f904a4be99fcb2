using System.Text.RegularExpressions;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Alerting;

/// <summary>Adapts the example Alertmanager configuration to a deployment.</summary>
internal static partial class AlertmanagerExample
{
    /// <summary>
    /// Applies the configured severities and cluster labels. Custom labels are added to every matcher list, so that the routes and
    /// inhibition rules do not affect alerts from other sources.
    /// </summary>
    public static string Rewrite(string config, RuleValues values)
    {
        var withSeverities = SeverityRegex().Replace(config, severity => values.GetText("severity." + severity.Value));
        var withClusterLabels = LabelListRegex().Replace(
            withSeverities, list => $"[{values.FormatLabels(list.Groups[1].Value, clusterLabelsName: "etcd_cluster")}]");
        var customMatchers = string.Concat(values.Labels.Select(FormatMatcher));
        return withClusterLabels.Replace("matchers: [", "matchers: [" + customMatchers, StringComparison.Ordinal);
    }

    private static string FormatMatcher((string Name, string Value) label) =>
        $"'{label.Name} = {QuotedText.Quote(label.Value).Replace("'", "''", StringComparison.Ordinal)}', ";

    [GeneratedRegex(@"(?<=\bseverity = )(critical|warning|info)\b")]
    private static partial Regex SeverityRegex();

    [GeneratedRegex(@"(?<=\b(?:group_by|equal): )\[([^\]]*)\]")]
    private static partial Regex LabelListRegex();
}
