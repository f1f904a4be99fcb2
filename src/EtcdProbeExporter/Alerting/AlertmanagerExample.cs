using System.Text.RegularExpressions;
using EtcdProbeExporter.Configuration.Parsing;

namespace EtcdProbeExporter.Alerting;

/// <summary>
/// Adapts the generic rules to a deployment. It adds the configured matchers to every selector, and adds the configured cluster labels
/// wherever series or alerts are grouped or matched by <c>etcd_cluster</c>.
/// </summary>
internal static partial class SelectorRewriter
{
    public static string RewriteExpression(string expression, RuleValues values) =>
        AddClusterLabels(AddMatchers(expression, values, escapeQuotes: false), values);

    /// <summary>Adds the matchers to the queries in an annotation. They are escaped, because the queries are template strings.</summary>
    public static string RewriteAnnotation(string annotation, RuleValues values) => AddMatchers(annotation, values, escapeQuotes: true);

    /// <summary>
    /// Applies the configured severities and cluster labels to the example Alertmanager configuration. Custom labels are added to every
    /// matcher list, so that the routes and inhibition rules do not affect alerts from other sources.
    /// </summary>
    public static string RewriteAlertmanagerConfig(string config, RuleValues values) => LabelListRegex().Replace(
        SeverityRegex().Replace(config, severity => values.GetText("severity." + severity.Value)),
        list => $"[{string.Join(", ", ExpandClusterLabel(list.Groups[1].Value, SplitList(values.GetText("cluster_labels"))))}]")
        .Replace("matchers: [", "matchers: [" + string.Concat(values.Labels.Select(FormatMatcher)), StringComparison.Ordinal);

    private static string FormatMatcher((string Name, string Value) label) =>
        $"'{label.Name} = {QuotedText.Quote(label.Value).Replace("'", "''", StringComparison.Ordinal)}', ";

    public static IReadOnlyList<string> SplitList(string names) =>
        names.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private static string AddMatchers(string text, RuleValues values, bool escapeQuotes) => MetricRegex().Replace(text, metric =>
    {
        var setting = metric.Groups[1].Value.StartsWith("etcd_probe_", StringComparison.Ordinal) ? "probe_selector" : "etcd_selector";
        var matchers = values.GetText(setting).Trim().TrimEnd(',');
        if (matchers.Length == 0)
        {
            return metric.Value;
        }

        matchers = escapeQuotes ? matchers.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)
            : matchers;
        return metric.Groups[2].Success ? $"{metric.Groups[1].Value}{{{matchers}," : $"{metric.Groups[1].Value}{{{matchers}}}";
    });

    // PromQL allows a label only once in a list, and not in both on() and group_left() or group_right().
    private static string AddClusterLabels(string expression, RuleValues values)
    {
        var labels = SplitList(values.GetText("cluster_labels"));
        return labels is ["etcd_cluster"] ? expression : GroupingRegex().Replace(
            expression, group => $"{group.Groups[1].Value}({string.Join(", ", ExpandClusterLabel(group.Groups[2].Value, labels))})");
    }

    /// <summary>Replaces <c>etcd_cluster</c> in a label list with all the labels that identify a cluster.</summary>
    private static IEnumerable<string> ExpandClusterLabel(string list, IReadOnlyList<string> clusterLabels) =>
        SplitList(list).SelectMany(label => label == "etcd_cluster" ? clusterLabels : [label]).Distinct();

    /// <summary>Matches an exporter or etcd metric name and its opening brace, if any. Labels and recorded series do not match.</summary>
    [GeneratedRegex(@"(?<![\w:])(etcd_(?:probe|disk|server|mvcc|network|debugging)_\w+)(?![\w:])(\{)?")]
    private static partial Regex MetricRegex();

    [GeneratedRegex(@"(\b(?:by|on|group_left|group_right) )\(([^()]*)\)")]
    private static partial Regex GroupingRegex();

    [GeneratedRegex(@"(?<=\bseverity = )(critical|warning|info)\b")]
    private static partial Regex SeverityRegex();

    [GeneratedRegex(@"(?<=\b(?:group_by|equal): )\[([^\]]*)\]")]
    private static partial Regex LabelListRegex();
}
