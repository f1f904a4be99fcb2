using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Tests.Alerting;

public sealed class RuleFileParserTests
{
    private const string Template = """
        ## Only in the template.
        # About the file.
        groups:
          - name: example
            rules:
              # About the rule.
              - alert: EtcdExample
                expr: |-
                  max by (${cluster_labels, cluster}) (rate(etcd_new_total{${etcd_selector}}[${range_5m}]))
                    > etcd_probe_x{${probe_selector},a="b"}
                for: 5m
                labels:
                  severity: warning
                annotations:
                  summary: Example.
                  description: "For ${for}. Do now: Check the cluster."

        """;

    [Fact]
    public void Default_values_leave_no_trace_of_the_placeholders() => Generate(Template, []).Should().Contain("""
        # About the file.
        groups:
        - name: example
          rules:
          # About the rule.
          - alert: EtcdExample
            expr: |-
              max by (etcd_cluster, cluster) (rate(etcd_new_total[5m]))
                > etcd_probe_x{a="b"}
            for: 5m
        """).And.ContainAll("For 5 minutes.", "Do now: Check the cluster.");

    [Fact]
    public void Settings_replace_the_placeholders_without_repeating_a_label() => Generate(
        Template,
        new()
        {
            ["cluster_labels"] = "cluster,etcd_cluster",
            ["etcd_selector"] = "job=\"e\"",
            ["probe_selector"] = "job=\"p\"",
            ["scrape_interval"] = "2m",
        })
        .Should().ContainAll("max by (cluster, etcd_cluster) (rate(etcd_new_total{job=\"e\"}[8m]))", "etcd_probe_x{job=\"p\",a=\"b\"}");

    [Theory]
    [InlineData("${for}", "${fro}", "EtcdExample: unknown or misplaced placeholder ${fro}")]
    [InlineData("${range_5m}", "${range_5}", "*placeholder ${range_5}")]
    [InlineData("${etcd_selector}", "${other_selector}", "*placeholder {${other_selector}}")]
    [InlineData("{${etcd_selector}}", "{a=\"b\",${etcd_selector}}", "*placeholder ${etcd_selector}")]
    [InlineData("cluster_labels,", "cluster_label,", "*placeholder ${cluster_label, cluster}")]
    [InlineData("        for: 5m\n", "", "*placeholder ${for}")]
    [InlineData("for: 5m", "fro: 5m", "example.yml:7: unknown key fro")]
    [InlineData("          summary: Example.\n", "", "example.yml:15: missing key summary")]
    [InlineData("warning", "page", "example.yml:13: invalid severity")]
    public void Invalid_template_is_rejected(string valid, string invalid, string error) =>
        FluentActions.Invoking(() => Generate(Template.Replace(valid, invalid, StringComparison.Ordinal), []))
            .Should().Throw<FormatException>().WithMessage(error);

    private static string Generate(string template, Dictionary<string, string> overrides) =>
        RuleGenerator.GenerateFile(new RuleFileParser("example.yml", template).Parse(), new RuleValues(overrides));
}
