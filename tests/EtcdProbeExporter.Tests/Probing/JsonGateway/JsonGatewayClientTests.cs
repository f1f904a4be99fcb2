using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Probing.JsonGateway;
using EtcdProbeExporter.Tests.Common;
using Google.Protobuf;

namespace EtcdProbeExporter.Tests.Probing.JsonGateway;

public sealed class JsonGatewayClientTests
{
    private const string Token = "abcdef.17";

    [Fact]
    public async Task Reads_carry_the_token_and_share_one_connection()
    {
        await using var gateway = await FakeJsonGateway.StartAsync();
        using var client = CreateClient(gateway);

        (await client.ReadAsync(Token, CancellationToken.None)).Should().BeNull();
        (await client.ReadAsync("", CancellationToken.None)).Should().BeNull();

        const string Body = """{"key":"YQ==","serializable":true,"count_only":true}""";
        var expected = new FakeJsonGateway.Request("POST /v3/kv/range HTTP/1.1", Body, Token, gateway.Requests[0].Connection);
        gateway.Requests.Should().Equal(expected, expected with { Token = null });
    }

    [Theory]
    [InlineData(404, "404 page not found\n", "NotFound", "HTTP 404: 404 page not found")]
    [InlineData(400, "CommonName of client sending a request against gateway", "CommonName", "HTTP 400: CommonName of client*")]
    [InlineData(400, """{"code":3,"message":"etcdserver: user name is empty"}""", "Other", "HTTP 400: etcdserver: user name is empty")]
    [InlineData(503, """{"message":"connection\nclosed"}""", "Unavailable", "HTTP 503: connection closed")]
    [InlineData(500, """{"message":7}""", "Other", "HTTP 500: 7")]
    [InlineData(500, """{"message":""", "Other", """HTTP 500: {"message":""")]
    [InlineData(200, "Welcome to nginx!", "Other", "HTTP 200: Welcome to nginx!")]
    [InlineData(200, """<div class="header">""", "Other", "HTTP 200: <div*")]
    [InlineData(200, """{"page":"header"}""", "Other", "HTTP 200: {*")]
    [InlineData(307, "", "Other", "HTTP 307")]
    [InlineData(403, $"denied: {Token}", "Other", "HTTP 403: denied: <secret>")]
    public async Task Failure_has_the_status_and_the_message_of_one_request(int status, string body, string kind, string text)
    {
        await using var gateway = await FakeJsonGateway.StartAsync();
        gateway.Respond = _ => (status, body);
        using var client = CreateClient(gateway);

        var failure = await client.ReadAsync(Token, CancellationToken.None);

        $"{failure!.Kind}".Should().Be(kind);
        failure.ToString().Should().Match(text);
        gateway.Requests.Should().ContainSingle();
    }

    [Fact]
    public async Task Only_the_start_of_a_large_response_is_read()
    {
        await using var gateway = await FakeJsonGateway.StartAsync();
        gateway.Respond = _ => (200, new string('x', 100_000) + "\"header\"");
        using var client = CreateClient(gateway);

        var failure = await client.ReadAsync("", CancellationToken.None);

        failure!.Message.Should().HaveLength(UntrustedText.MaxLength);
    }

    [Fact]
    public async Task Token_of_a_TLS_endpoint_is_never_sent_in_plaintext()
    {
        await using var gateway = await FakeJsonGateway.StartAsync();
        using var client = CreateClient(gateway, scheme: "https");

        var failure = await client.ReadAsync(Token, CancellationToken.None);

        failure!.Message.Should().Contain("needs an https:// URL");
        gateway.Requests.Should().BeEmpty();
    }

    private static JsonGatewayClient CreateClient(FakeJsonGateway gateway, string scheme = "http") => new(
        TestDependencies.CreateClusterContext(ClusterConfiguration.Default),
        new EndpointAddress(scheme, "127.0.0.1", gateway.Url.Port) { JsonGatewayUrl = gateway.Url },
        ByteString.CopyFromUtf8("a"));
}
