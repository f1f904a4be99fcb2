namespace EtcdProbeExporter.Tests.Parsing;

/// <summary>Covers configuration files that were pasted from web pages, chat tools or word processors.</summary>
public sealed class HandWrittenYamlTests
{
    [Fact]
    public void Typographic_quotes_are_removed_with_a_warning()
    {
        var result = TestConfigurationLoader.Load(
            yaml: "clusters:\n  - name: \u201cprod\u201d\n    endpoints: [a]\n"
                + "    probe: { write: \u2018Commit\u2019, watch: \u00a0false }\n");

        result.SingleCluster().Name.Should().Be("prod");
        result.Warnings.Should().Contain(warning => warning.StartsWith("/conf/etcd.yml:2: clusters[0].name: the typographic quotes"));
    }

    [Fact]
    public void Quotes_inside_a_quoted_scalar_are_kept() =>
        TestConfigurationLoader.Load(yaml: "clusters: [{name: '\"a\"', endpoints: [a]}]").SingleCluster().Name.Should().Be("\"a\"");

    [Theory]
    [InlineData("clusters:\n  - name:\u00a0a\n    endpoints: [a]\n", "line 2 contains a non-breaking space")]
    [InlineData("```yaml\nclusters: [{endpoints: [a]}]\n```\n", "line 1 is a Markdown code fence")]
    public void Syntax_error_points_out_a_non_breaking_space_or_code_fence(string yaml, string error) =>
        TestConfigurationLoader.Load(yaml: yaml).Errors.Should().Contain(e => e.ToString().Contains(error));

    [Theory]
    [InlineData("INFO")]
    [InlineData("Info")]
    public void Enumerated_values_are_case_insensitive(string level) =>
        TestConfigurationLoader.Load(new Flags { { "--log.level", level } }).IsValid.Should().BeTrue();
}
