using System.Text.RegularExpressions;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Alerting;

/// <summary>
/// Determines how often a rule is written for clusters with different values. The variants stay in the rule's group, because a series
/// from another group can be one evaluation old, which would delay a page.
/// </summary>
internal static partial class RuleVariants
{
    /// <summary>
    /// Returns the values for each variant, with selectors that no two variants share a cluster in. The first variant matches every series
    /// that the others do not, including those without <c>etcd_cluster</c>.
    /// </summary>
    /// <param name="format">Formats the rule. Clusters for which it returns the same text share a variant.</param>
    public static IReadOnlyList<RuleValues> Split(Rule rule, RuleValues values, Func<RuleValues, string> format)
    {
        if (values.Clusters.Count == 0 || rule is Alert { IsAboutCluster: false })
        {
            return [values];
        }

        var commonText = format(values);
        var variants = values.Clusters.GroupBy(cluster => format(cluster.Values))
            .Where(variant => variant.Key != commonText)
            .Select(variant => new ClusterValues([.. variant.SelectMany(cluster => cluster.Names)], variant.First().Values))
            .ToList();
        if (variants.Count == 0)
        {
            return [values];
        }

        return
        [
            values.WithMatcher(FormatMatcher("!=", "!~", [.. variants.SelectMany(variant => variant.Names)])),
            .. variants.Select(variant => variant.Values.WithMatcher(FormatMatcher("=", "=~", variant.Names))),
        ];
    }

    /// <summary>Returns a PromQL string with a regular expression that matches exactly these names.</summary>
    public static string FormatPattern(IEnumerable<string> names) =>
        QuotedText.Quote(string.Join('|', names.Select(name => MetacharacterRegex().Replace(name, @"\$0"))));

    private static string FormatMatcher(string literalOperator, string regexOperator, IReadOnlyList<string> names) => names is [var name]
        ? $"etcd_cluster{literalOperator}{QuotedText.Quote(name)}"
        : $"etcd_cluster{regexOperator}{FormatPattern(names)}";

    /// <summary>Matches what Go's regexp.QuoteMeta escapes. <see cref="Regex.Escape"/> follows the syntax of .NET instead of RE2.</summary>
    [GeneratedRegex(@"[\\.+*?()|\[\]{}^$]")]
    private static partial Regex MetacharacterRegex();
}
