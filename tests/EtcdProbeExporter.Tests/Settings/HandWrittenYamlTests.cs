namespace EtcdProbeExporter.Tests.Settings;

/// <summary>Covers configuration files that were pasted from web pages, chat tools or word processors.</summary>
public sealed class HandWrittenYamlTests
{
    [Fact]
    public void Quotes_of_a_text_processor_are_no_part_of_a_value()
    {
        var result = Loading.Load(
            yaml: "clusters:\n  - name: \u201cprod\u201d\n    endpoints: [a]\n"
                + "    probe: { write: \u2018Commit\u2019, watch: \u00a0false }\n");

        result.Only().Name.Should().Be("prod");
        result.Warnings.Should().Contain(warning => warning.StartsWith("/conf/etcd.yml:2: clusters[0].name: the typographic quotes"));
    }

    [Fact]
    public void Quotes_that_YAML_was_told_to_keep_are_kept() =>
        Loading.Load(yaml: "clusters: [{name: '\"a\"', endpoints: [a]}]").Only().Name.Should().Be("\"a\"");

    [Theory]
    [InlineData("clusters:\n  - name:\u00a0a\n    endpoints: [a]\n", "line 2 contains a non-breaking space")]
    [InlineData("```yaml\nclusters: [{endpoints: [a]}]\n```\n", "line 1 is a Markdown code fence")]
    public void What_nobody_sees_is_named(string yaml, string error) =>
        Loading.Load(yaml: yaml).Errors.Should().Contain(e => e.ToString().Contains(error));

    [Theory]
    [InlineData("INFO")]
    [InlineData("Info")]
    public void Words_are_the_same_in_capitals(string level) =>
        Loading.Load(new Flags { { "--log.level", level } }).IsValid.Should().BeTrue();
}
