using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Tests.Alerting;

/// <summary>
/// The generator does not parse PromQL, so a template that lacks a placeholder would ignore the setting. These tests generate the rules
/// with recognizable settings, and search the queries for places that the settings did not reach.
/// </summary>
public sealed class MissingPlaceholderTests
{
    private static readonly RuleValues Values = new(new Dictionary<string, string>
    {
        ["probe_selector"] = "probe=\"1\"",
        ["etcd_selector"] = "etcd=\"1\"",
        ["cluster_labels"] = "etcd_cluster,region",
        ["scrape_interval"] = "2m",
    });

    private static readonly string[] Keywords = ["and", "or", "unless", "offset", "bool", "group_left", "group_right"];

    /// <summary>Every job has these metrics, so the rules restrict them by a join with a metric that has a selector.</summary>
    private static readonly string[] JoinedMetrics = ["ALERTS", "up", "process_open_fds", "process_max_fds"];

    [Fact]
    public void Every_metric_grouping_and_short_range_in_an_expression_has_its_placeholder() =>
        GetRules().Should().NotBeEmpty().And.AllSatisfy(rule => FindMissing(rule.Expression).Should().BeEmpty(rule.Name));

    /// <summary>Annotations have no selectors, so each query must start from a recorded series, whose name contains a colon.</summary>
    [Fact]
    public void Annotations_query_only_recorded_series() => GetRules()
        .SelectMany(rule => Regex.Matches(rule.Annotations, @"(?<=(printf ""|query `)(topk\(1, ?)?)[\w:]+(?=\{)"))
        .Select(query => query.Value)
        .Should().NotBeEmpty().And.OnlyContain(series => series.Contains(':'));

    [Theory]
    [InlineData("etcd_unlisted_prefix_total > 0", "etcd_unlisted_prefix_total")]
    [InlineData("sum(grpc_server_handled_total{a=\"b\"})", "grpc_server_handled_total")]
    [InlineData("etcd_probe_success{etcd=\"1\"}", "etcd_probe_success")]
    [InlineData("etcd_server_has_leader{probe=\"1\"}", "etcd_server_has_leader")]
    [InlineData("max by(etcd_cluster) (a:b:c)", "by(etcd_cluster)")]
    [InlineData("a:b:c and on (job,\n etcd_cluster) a:b:c", "on (job,\n etcd_cluster)")]
    [InlineData("rate(a:b:c[5m])", "[5m]")]
    public void Missing_placeholder_is_found(string expression, string expected) => FindMissing(expression).Should().Equal(expected);

    private static IEnumerable<(string Name, string Expression, string Annotations)> GetRules() =>
        from ruleGroup in Yaml.ParseDocuments(RuleGenerator.GenerateGroups(Values)).Single().AsArray()
        from rule in ruleGroup!["rules"]!.AsArray()
        select ($"{rule!["alert"] ?? rule["record"]}", $"{rule["expr"]}",
            string.Join('\n', rule["annotations"]?.AsObject().Select(annotation => annotation.Value) ?? []));

    private static IEnumerable<string> FindMissing(string expression)
    {
        var code = RemoveStrings(expression);
        var groupings = Regex.Matches(code, @"\b(by|on|without|ignoring|group_left|group_right)\s*\([^()]*\betcd_cluster\b[^()]*\)")
            .Select(grouping => grouping.Value)
            .Where(grouping => !Regex.IsMatch(grouping, "^(without|ignoring)|region")); // The first two keep the other cluster labels.

        // The templates explain why these two ranges do not grow.
        var ranges = Regex.Matches(code, @"\[\w+\]").Select(range => range.Value)
            .Where(range => range is not ("[1m15s]" or "[1m30s]"))
            .Where(range => PrometheusDuration.Parse(range[1..^1]) is ({ TotalMinutes: < 8 }, _));
        return [.. FindMetricsWithoutSelector(expression), .. groupings, .. ranges];
    }

    /// <summary>Treats every identifier as a metric unless it is a function, keyword, label or recorded series.</summary>
    private static IEnumerable<string> FindMetricsWithoutSelector(string query)
    {
        var code = RemoveStrings(
            Regex.Replace(query, @"(?<![\w:])((etcd_probe_|instance:)[\w:]+\{probe|(?!etcd_probe_)\w+\{etcd)=""1""", "{"));
        code = Regex.Replace(code, @"\{[^}]*\}|\[[^\]]*\]|\b(by|on|without|ignoring|group_left|group_right)\s*\([^()]*\)", " ");
        return Regex.Matches(code, @"(?<![\w:])[a-zA-Z_]\w*(?![\w:]|\s*\()").Select(name => name.Value).Except(Keywords)
            .Except(JoinedMetrics);
    }

    private static string RemoveStrings(string query) => Regex.Replace(query, @"""(?:[^""\\]|\\.)*""|`[^`]*`", "\"\"");
}
