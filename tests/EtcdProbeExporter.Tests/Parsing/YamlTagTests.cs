using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Tests.Parsing;

/// <summary>Tests the reader that the configuration, the web and HTTP configurations and the rule settings share.</summary>
public sealed class YamlTagTests
{
    private readonly ConfigurationErrors _errors = new();

    [Theory]
    [InlineData("name: !env CLUSTER", "name")]
    [InlineData("name: !vault |\n  secret", "name")]
    [InlineData("name: !secret", "name")] // An unquoted password.
    [InlineData("name: ! secret", "name")]
    [InlineData("name: !!binary c2VjcmV0", "name")]
    [InlineData("name: !!null secret", "name")]
    [InlineData("!env name: a", "name")]
    [InlineData("list: [!env A]", "list[0]")]
    [InlineData("list: !reference [a]", "list")]
    [InlineData("list: !!str [a]", "list")]
    [InlineData("tls: !include", "tls")]
    [InlineData("--- !config\nname: a", "(file)")]
    public void Unsupported_tag_is_rejected_without_being_quoted(string yaml, string key)
    {
        Read(yaml);

        _errors.Errors.Should().ContainSingle().Which.ToString().Should().Contain($"{key}: unsupported YAML tag").And.NotContain("secret");
    }

    [Theory]
    [InlineData("name: !!str 123", "123")]
    [InlineData("name: !!str null", "null")]
    [InlineData("name: !!int 5", "5")]
    [InlineData("name: !!float 0.5", "0.5")]
    [InlineData("name: !!bool true", "true")]
    [InlineData("name: '!env CLUSTER'", "!env CLUSTER")]
    [InlineData("name: a!b", "a!b")]
    [InlineData("list: !!seq [a]", "a")]
    [InlineData("!!map { !!str name: a, tls: !!null }", "a")]
    public void Standard_tag_or_quoted_value_is_accepted(string yaml, string value)
    {
        Read(yaml).Scalars.Select(pair => pair.Value.Text).Should().Equal(value);

        _errors.Errors.Should().BeEmpty();
    }

    private RawSettings Read(string yaml) => new YamlFile("a.yml", ["name", "list[]", "tls.ca"], _errors).Read(yaml);
}
