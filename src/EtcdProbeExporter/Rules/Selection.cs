using System.Text.RegularExpressions;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Rules;

/// <summary>
/// Adapts the generic rules to a deployment. It adds the configured matchers to every selector, and adds the configured cluster labels
/// wherever series or alerts are grouped or matched by <c>etcd_cluster</c>.
/// </summary>
internal static partial class Selection
{
    public static string Apply(string expression, RuleValues site) => WithLabels(WithMatchers(expression, site, escaped: false), site);

    /// <summary>Adds the matchers to the queries in an annotation. They are escaped, because the queries are template strings.</summary>
    public static string ApplyToText(string description, RuleValues site) => WithMatchers(description, site, escaped: true);

    /// <summary>
    /// Applies the configured severities and cluster labels to the example Alertmanager configuration. Custom labels are added to every
    /// matcher list, so that the routes and inhibition rules do not affect alerts from other sources.
    /// </summary>
    public static string ApplyToRouting(string example, RuleValues site) => Lists().Replace(
        Severity().Replace(example, severity => site.Text("severity." + severity.Value)),
        list => $"[{string.Join(", ", WithClusters(list.Groups[1].Value, Split(site.Text("cluster_labels"))))}]")
        .Replace("matchers: [", "matchers: [" + string.Concat(site.Labels.Select(Matcher)), StringComparison.Ordinal);

    private static string Matcher((string Name, string Value) label) =>
        $"'{label.Name} = {QuotedText.Of(label.Value).Replace("'", "''", StringComparison.Ordinal)}', ";

    public static IReadOnlyList<string> Split(string names) =>
        names.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private static string WithMatchers(string text, RuleValues site, bool escaped) => Metric().Replace(text, metric =>
    {
        var setting = metric.Groups[1].Value.StartsWith("etcd_probe_", StringComparison.Ordinal) ? "probe_selector" : "etcd_selector";
        var matchers = site.Text(setting).Trim().TrimEnd(',');
        if (matchers.Length == 0)
        {
            return metric.Value;
        }

        matchers = escaped ? matchers.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)
            : matchers;
        return metric.Groups[2].Success ? $"{metric.Groups[1].Value}{{{matchers}," : $"{metric.Groups[1].Value}{{{matchers}}}";
    });

    // PromQL allows a label only once in a list, and not in both on() and group_left() or group_right().
    private static string WithLabels(string expression, RuleValues site)
    {
        var labels = Split(site.Text("cluster_labels"));
        return labels is ["etcd_cluster"] ? expression : Grouping().Replace(
            expression, group => $"{group.Groups[1].Value}({string.Join(", ", WithClusters(group.Groups[2].Value, labels))})");
    }

    /// <summary>Replaces <c>etcd_cluster</c> in a label list with all the labels that identify a cluster.</summary>
    private static IEnumerable<string> WithClusters(string list, IReadOnlyList<string> clusters) =>
        Split(list).SelectMany(label => label == "etcd_cluster" ? clusters : [label]).Distinct();

    /// <summary>Matches an exporter or etcd metric name and its opening brace, if any. Labels and recorded series do not match.</summary>
    [GeneratedRegex(@"(?<![\w:])(etcd_(?:probe|disk|server|mvcc|network|debugging)_\w+)(?![\w:])(\{)?")]
    private static partial Regex Metric();

    [GeneratedRegex(@"(\b(?:by|on|group_left|group_right) )\(([^()]*)\)")]
    private static partial Regex Grouping();

    [GeneratedRegex(@"(?<=\bseverity = )(critical|warning|info)\b")]
    private static partial Regex Severity();

    [GeneratedRegex(@"(?<=\b(?:group_by|equal): )\[([^\]]*)\]")]
    private static partial Regex Lists();
}
