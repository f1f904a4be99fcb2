using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Tests.Settings;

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
    public void A_list_with_one_meaning_is_understood_wherever_it_stands(string list)
    {
        var inFile = QuotedText.Of(list).Replace("\\u000d", "\\r", StringComparison.Ordinal);

        foreach (var result in new[]
        {
            Loading.Load(new Flags { { "--endpoints", list } }),
            Loading.Load(variables: new() { ["ETCDCTL_ENDPOINTS"] = list }),
            Loading.Load(yaml: $"clusters: [{{endpoints: {inFile}}}]"),
            Loading.Load(yaml: $"clusters: [{{endpoints: [{inFile}]}}]"),
        })
        {
            result.Only().Endpoints.Select(endpoint => endpoint.ToString()).Should().Equal("http://a:1", "http://[::1]:2");
        }
    }

    [Theory]
    [InlineData("[::1]", "http://[::1]:2379")]
    [InlineData("[::1],[::2]", "http://[::1]:2379 http://[::2]:2379")]
    [InlineData("[[::1],[::2]]", "http://[::1]:2379 http://[::2]:2379")]
    [InlineData("[10.0.0.1]", "http://10.0.0.1:2379")]
    [InlineData("[a:1]", "http://a:1")]
    [InlineData("m1=[10.0.0.1]:1,m2='b:1'", "http://10.0.0.1:1 http://b:1")]
    public void Brackets_of_an_address_are_told_from_those_of_a_list(string text, string expected) =>
        string.Join(' ', Loading.Load(new Flags { { "--endpoints", text } }).Only().Endpoints).Should().Be(expected);

    /// <summary>An empty entry may come from an unset variable in a template, so the intended endpoint is unknown.</summary>
    [Theory]
    [InlineData("a:1,")]
    [InlineData("a:1,,b:1")]
    [InlineData("[\"a:1\",]")]
    public void A_separator_without_an_endpoint_is_refused(string text) =>
        Loading.Load(new Flags { { "--endpoints", text } }).Errors.Select(error => error.ToString()).Should().Equal(
            "--endpoints \"\": the list has an empty entry; add the missing endpoint or remove the extra separator");

    [Fact]
    public void The_metrics_url_of_one_endpoint_has_its_host_filled_in() =>
        Loading.Load(yaml: "clusters: [{ endpoints: [{ url: 'a:1', metrics_url: 'http://{host}:2381' }] }]").Only().Endpoints[0].MetricsUrl
            .Should().Be(new Uri("http://a:2381/metrics"));

    [Fact]
    public void A_name_ends_with_no_line_break() =>
        Loading.Load(yaml: """clusters: [{ endpoints: [{ url: 'a:1', name: "a\n" }] }]""").Errors
            .Should().ContainSingle().Which.Key.Should().Be("clusters[0].endpoints[0].name");
}
