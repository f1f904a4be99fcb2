using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Tests.Configuration.Settings;

/// <summary>Covers the endpoint list formats that users, templates and other tools produce.</summary>
public sealed class EndpointListTests
{
    public static TheoryData<string> Lists { get; } =
    [
        "http://a:1,http://[::1]:2",
        "http://a:1, http://[::1]:2",
        "http://a:1 http://[::1]:2",
        "http://a:1;http://[::1]:2",
        "http://a:1\nhttp://[::1]:2\n",
        "http://a:1\r\nhttp://[::1]:2\r\n",
        "\"http://a:1\",\"http://[::1]:2\"",
        "[\"http://a:1\",\"http://[::1]:2\"]",
        "\"[\"http://a:1\", \"http://[::1]:2\"]\"",
        "['a:1', '[::1]:2']",
        "[http://a:1 http://[::1]:2]", // Go's format for a slice.
        "\u201ca:1\u201d \u201c[::1]:2\u201d",
    ];

    [Theory]
    [MemberData(nameof(Lists))]
    public void Common_list_formats_are_accepted_from_every_source(string list)
    {
        var inFile = QuotedText.Quote(list).Replace("\\u000d", "\\r", StringComparison.Ordinal);

        foreach (var result in new[]
        {
            TestConfigurationLoader.Load(new Flags { { "--endpoints", list } }),
            TestConfigurationLoader.Load(variables: new() { ["ETCDCTL_ENDPOINTS"] = list }),
            TestConfigurationLoader.Load(yaml: $"clusters: [{{endpoints: {inFile}}}]"),
            TestConfigurationLoader.Load(yaml: $"clusters: [{{endpoints: [{inFile}]}}]"),
        })
        {
            result.SingleCluster().Endpoints.Select(endpoint => endpoint.ToString()).Should().Equal("http://a:1", "http://[::1]:2");
        }
    }

    [Theory]
    [InlineData("[::1]", "http://[::1]:2379")]
    [InlineData("[::1],[::2]", "http://[::1]:2379 http://[::2]:2379")]
    [InlineData("[[::1],[::2]]", "http://[::1]:2379 http://[::2]:2379")]
    [InlineData("[10.0.0.1]", "http://10.0.0.1:2379")]
    [InlineData("[a:1]", "http://a:1")]
    [InlineData("m1=[10.0.0.1]:1,m2='b:1'", "http://10.0.0.1:1 http://b:1")]
    public void Address_brackets_are_distinguished_from_list_brackets(string text, string expected) =>
        string.Join(' ', TestConfigurationLoader.Load(new Flags { { "--endpoints", text } }).SingleCluster().Endpoints).Should()
            .Be(expected);

    /// <summary>An empty entry may come from an unset variable in a template, so the intended endpoint is unknown.</summary>
    [Theory]
    [InlineData("a:1,")]
    [InlineData("a:1,,b:1")]
    [InlineData("[\"a:1\",]")]
    public void Empty_list_entry_is_rejected(string text) =>
        TestConfigurationLoader.Load(new Flags { { "--endpoints", text } }).Errors.Select(error => error.ToString()).Should().Equal(
            "--endpoints \"\": the list has an empty entry; add the missing endpoint or remove the extra separator");

    [Fact]
    public void Host_placeholder_is_expanded_in_an_endpoint_metrics_url() =>
        TestConfigurationLoader.Load(yaml: "clusters: [{ endpoints: [{ url: 'a:1', metrics_url: 'http://{host}:2381' }] }]").SingleCluster()
            .Endpoints[0].MetricsUrl
            .Should().Be(new Uri("http://a:2381/metrics"));

    [Fact]
    public void Endpoint_name_with_a_trailing_line_break_is_rejected() =>
        TestConfigurationLoader.Load(yaml: """clusters: [{ endpoints: [{ url: 'a:1', name: "a\n" }] }]""").Errors
            .Should().ContainSingle().Which.Key.Should().Be("clusters[0].endpoints[0].name");
}
