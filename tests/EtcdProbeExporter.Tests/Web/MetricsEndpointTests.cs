using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Web;
using Microsoft.Extensions.Logging;

namespace EtcdProbeExporter.Tests.Web;

public sealed class MetricsEndpointTests : IAsyncLifetime
{
    private static readonly MetricRegistry Registry = CreateRegistry();

    private Action _refresh = () => { };
    private readonly RecordingLogger<MetricsEndpoint> _log = new();
    private TestServer _server = null!;

    // Automatic decompression is off, because the tests inspect the bytes on the wire.
    private readonly HttpClient _client = new(new SocketsHttpHandler { AutomaticDecompression = DecompressionMethods.None });

    private static MetricRegistry CreateRegistry()
    {
        var registry = new MetricRegistry(TimeProvider.System);
        var table = new MetricTable<int>()
            .Counter("requests_total", "Help with a ü.", ["n"], count => Enumerable.Range(0, count).Select(n => new Sample(0, $"{n}")))
            .Histogram("latency_seconds", "Help.", [0.5, 1, 25], ["role"], _ => [new Sample(0.7, "5")]);
        new SeriesSet<int>(registry.GetFamilies(table)).Record(3000);
        return registry;
    }

    public async ValueTask InitializeAsync()
    {
        var errors = new InternalErrorReporter(TimeProvider.System, _log);
        var history = new IncidentStore(TimeProvider.System, null);
        var metrics = new MetricsEndpoint(Registry, () => _refresh(), errors);
        _server = await TestServer.StartAsync(app =>
            new Routes(new WebConfiguration(), new FakeExporter(), history, metrics, errors).Map(app));
        _client.BaseAddress = _server.Address;
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _client.Dispose();
    }

    [Fact]
    public async Task Default_scrape_returns_chunked_plain_text()
    {
        using var response = await _client.GetAsync("/metrics");

        response.StatusCode.Should().Be(HttpStatusCode.OK);
        GetHeader(response, "Content-Type").Should().Be("text/plain; version=0.0.4; charset=utf-8");
        GetHeader(response, "Vary").Should().Be("Accept, Accept-Encoding");
        response.Content.Headers.ContentEncoding.Should().BeEmpty();
        var body = await response.Content.ReadAsByteArrayAsync();
        response.Headers.TransferEncodingChunked.Should().BeTrue();
        ExpositionText.Parse(System.Text.Encoding.UTF8.GetString(body)).Samples("requests_total").Should().HaveCount(3000);
    }

    [Fact]
    public async Task Gzip_response_decompresses_to_the_plain_body()
    {
        var plain = await _client.GetByteArrayAsync("/metrics");

        using var response = await SendAsync(HttpMethod.Get, ("Accept-Encoding", "gzip"));

        response.Content.Headers.ContentEncoding.Should().Equal("gzip");
        GetHeader(response, "Content-Type").Should().Be("text/plain; version=0.0.4; charset=utf-8");
        GetHeader(response, "Vary").Should().Be("Accept, Accept-Encoding");
        var compressed = await response.Content.ReadAsByteArrayAsync();
        compressed.Length.Should().BeLessThan(plain.Length / 4);
        var decompressed = new MemoryStream();
        await new GZipStream(new MemoryStream(compressed), CompressionMode.Decompress).CopyToAsync(decompressed);
        decompressed.ToArray().Should().Equal(plain);
    }

    /// <summary>The cases follow RFC 9110, section 12.5.3.</summary>
    [Theory]
    [InlineData("", false)]
    [InlineData("gzip", true)]
    [InlineData("GZIP", true)]
    [InlineData("gzip, deflate, br", true)]
    [InlineData("deflate, br", false)]
    [InlineData("identity", false)]
    [InlineData("gzip;q=0.5", true)]
    [InlineData("gzip;q=0", false)]
    [InlineData("gzip;q=0, deflate", false)]
    [InlineData("*", true)]
    [InlineData("*;q=0", false)]
    [InlineData("gzip;q=0.5, identity", false)]
    [InlineData("gzip, identity;q=0.5", true)]
    public async Task Gzip_is_negotiated_from_Accept_Encoding(string accepted, bool expected)
    {
        using var response = await SendAsync(HttpMethod.Get, ("Accept-Encoding", accepted));

        response.Content.Headers.ContentEncoding.Should().Equal(expected ? ["gzip"] : Array.Empty<string>());
    }

    [Theory]
    [InlineData("application/openmetrics-text; version=1.0.0")]
    [InlineData("application/vnd.google.protobuf; proto=io.prometheus.client.MetricFamily; encoding=delimited")]
    public async Task OpenMetrics_and_protobuf_are_compressed(string accepted)
    {
        using var response = await SendAsync(HttpMethod.Get, ("Accept", accepted), ("Accept-Encoding", "gzip"));

        GetHeader(response, "Content-Type").Should().StartWith(accepted.Split(';')[0]);
        response.Content.Headers.ContentEncoding.Should().Equal("gzip");
    }

    [Theory]
    [InlineData("text/plain")]
    [InlineData("application/openmetrics-text")]
    public async Task Bucket_bounds_are_identical_in_both_text_formats(string accepted)
    {
        using var response = await SendAsync(HttpMethod.Get, ("Accept", accepted));

        var text = await response.Content.ReadAsStringAsync();
        text.Split('\n').Where(line => line.Contains("_bucket{", StringComparison.Ordinal)).Should().Equal(
            "latency_seconds_bucket{role=\"5\",le=\"0.5\"} 0", "latency_seconds_bucket{role=\"5\",le=\"1.0\"} 1",
            "latency_seconds_bucket{role=\"5\",le=\"25.0\"} 1", "latency_seconds_bucket{role=\"5\",le=\"+Inf\"} 1");
    }

    [Fact]
    public async Task Query_parameter_does_not_select_the_format()
    {
        using var response = await _client.GetAsync("/metrics?accept=application/openmetrics-text");

        GetHeader(response, "Content-Type").Should().Be("text/plain; version=0.0.4; charset=utf-8");
        (await response.Content.ReadAsStringAsync()).Should().NotContain("# EOF");
    }

    [Fact]
    public async Task Slow_client_does_not_block_updates_or_other_scrapes()
    {
        using var slow = new TcpClient { ReceiveBufferSize = 4096 };
        await slow.ConnectAsync(IPAddress.Loopback, _server.Address.Port);
        var request = "GET /metrics HTTP/1.1\r\nHost: m\r\n\r\n"u8.ToArray();
        for (var n = 0; n < 100; n++) // The responses exceed all socket and server buffers.
        {
            await slow.GetStream().WriteAsync(request);
        }

        await slow.GetStream().ReadExactlyAsync(new byte[1]); // Waits until the first response has started.
        var changed = new TaskCompletionSource();
        Registry.Updates.Post(changed.SetResult);
        (await _client.GetAsync("/metrics")).StatusCode.Should().Be(HttpStatusCode.OK);

        await changed.Task;
    }

    [Fact]
    public async Task Collection_failure_returns_500_and_is_logged()
    {
        _refresh = () => throw new InvalidOperationException("the secret reason");

        using var response = await SendAsync(HttpMethod.Get);

        response.StatusCode.Should().Be(HttpStatusCode.InternalServerError);
        GetHeader(response, "Content-Type").Should().Be("text/plain; charset=utf-8");
        (await response.Content.ReadAsStringAsync()).Should().Be("failed to collect metrics; see the exporter's log output\n");
        var entry = _log.Entries.Should().ContainSingle().Subject;
        entry.Level.Should().Be(LogLevel.Error);
        entry.Exception!.Message.Should().Be("the secret reason");
    }

    [Fact]
    public async Task Scrape_succeeds_after_a_failed_scrape()
    {
        var isBroken = true;
        _refresh = () =>
        {
            if (isBroken)
            {
                throw new InvalidOperationException();
            }
        };
        (await _client.GetAsync("/metrics")).StatusCode.Should().Be(HttpStatusCode.InternalServerError);

        isBroken = false;

        (await _client.GetAsync("/metrics")).StatusCode.Should().Be(HttpStatusCode.OK);
    }

    [Fact]
    public async Task Head_returns_headers_without_a_body()
    {
        using var response = await SendAsync(HttpMethod.Head);

        response.StatusCode.Should().Be(HttpStatusCode.OK);
        GetHeader(response, "Content-Type").Should().Be("text/plain; version=0.0.4; charset=utf-8");
        (await response.Content.ReadAsByteArrayAsync()).Should().BeEmpty();
    }

    [Theory]
    [InlineData("POST")]
    [InlineData("PUT")]
    [InlineData("DELETE")]
    public async Task Unsupported_method_returns_405(string method)
    {
        using var response = await SendAsync(new HttpMethod(method));

        response.StatusCode.Should().Be(HttpStatusCode.MethodNotAllowed);
        response.Content.Headers.Allow.Should().Equal("GET", "HEAD", "OPTIONS");
        (await response.Content.ReadAsByteArrayAsync()).Should().BeEmpty();
    }

    [Fact]
    public async Task Concurrent_scrapes_are_each_complete()
    {
        var bodies = await Task.WhenAll(Enumerable.Range(0, 16).Select(_ => _client.GetStringAsync("/metrics")));

        foreach (var body in bodies)
        {
            ExpositionText.Parse(body).Samples("requests_total").Should().HaveCount(3000);
        }
    }

    private static string GetHeader(HttpResponseMessage response, string name) =>
        response.Headers.NonValidated.TryGetValues(name, out var values)
        || response.Content.Headers.NonValidated.TryGetValues(name, out values)
            ? values.ToString()
            : "";

    private async Task<HttpResponseMessage> SendAsync(HttpMethod method, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(method, "/metrics");
        foreach (var (name, value) in headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        return await _client.SendAsync(request);
    }
}
