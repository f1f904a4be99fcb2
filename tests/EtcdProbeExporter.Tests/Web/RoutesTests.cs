using System.Net;
using System.Net.Sockets;
using System.Text;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Tests.Web;

/// <summary>Tests all HTTP routes over real sockets, including hostile and malformed requests.</summary>
public sealed class RoutesTests : IAsyncDisposable
{
    private readonly RecordingLoggerFactory _log = new();
    private readonly InternalErrors _errors;
    private readonly ShownExporter _exporter = new();
    private TestServer? _server;
    private Uri? _externalUrl;

    public RoutesTests()
    {
        _errors = new InternalErrors(TimeProvider.System, _log.CreateLogger("InternalErrors"));
    }

    public async ValueTask DisposeAsync()
    {
        if (_server is not null)
        {
            await _server.DisposeAsync();
        }
    }

    [Theory]
    [InlineData("GET", "/metrics", 200)]
    [InlineData("POST", "/metrics", 405)]
    [InlineData("GET", "/", 200)]
    [InlineData("GET", "/api/v1/status", 200)]
    [InlineData("GET", "/?cluster=prod", 200)]
    [InlineData("GET", "/?cluster=unknown", 404)]
    [InlineData("GET", "/api/v1/incidents", 200)]
    [InlineData("GET", "/api/v1/events?since=2h&cluster=c", 200)]
    [InlineData("GET", "/api/v1/events?since=2026-03-01T03:00:00Z", 200)]
    [InlineData("GET", "/api/v1/events?since=yesterday", 400)]
    [InlineData("GET", "/api/v1/health?cluster=prod", 200)]
    [InlineData("HEAD", "/api/v1/health", 200)]
    [InlineData("GET", "/api/v1/health?endpoint=m1:2379", 503)]
    [InlineData("GET", "/api/v1/health?endpoint=m2:2379", 200)]
    [InlineData("GET", "/api/v1/health?endpoint=m9:2379", 404)]
    [InlineData("GET", "/api/v1/health?cluster=unknown", 404)]
    [InlineData("GET", "/sd/etcd", 200)]
    [InlineData("GET", "/etcd/metrics", 404)]
    [InlineData("GET", "/-/healthy", 200)]
    [InlineData("GET", "/-/ready", 200)]
    [InlineData("GET", "/-/reload", 405)]
    [InlineData("POST", "/-/reload", 200)]
    [InlineData("HEAD", "/metrics", 200)]
    [InlineData("HEAD", "/", 200)]
    [InlineData("HEAD", "/-/reload", 405)]
    [InlineData("DELETE", "/api/v1/status", 405)]
    [InlineData("HEAD", "/etcd/metrics", 405)]
    [InlineData("POST", "/elsewhere", 404)]
    [InlineData("GET", "/-/unknown", 404)]
    [InlineData("GET", "/runbooks/EtcdQuorumLost", 200)]
    [InlineData("HEAD", "/runbooks/", 200)]
    [InlineData("POST", "/runbooks/EtcdQuorumLost", 405)]
    [InlineData("GET", "/runbooks/EtcdNothing", 404)]
    [InlineData("GET", "/runbooks/..%2Falertmanager.yml", 404)]
    [InlineData("GET", "/runbooks/EtcdQuorumLost/more", 404)]
    [InlineData("GET", "/elsewhere", 404)]
    public async Task No_answer_is_kept_or_taken_for_something_else(string method, string path, int status)
    {
        using var answer = await SendAsync(method, path);

        ((int)answer.StatusCode).Should().Be(status);
        answer.Headers.GetValues("X-Content-Type-Options").Should().Equal("nosniff");
        answer.Headers.CacheControl!.NoStore.Should().BeTrue();
    }

    /// <summary>Load balancers, container runtimes and uptime monitors may use any of these three methods.</summary>
    [Theory]
    [InlineData("/", 200)]
    [InlineData("/metrics", 200)]
    [InlineData("/-/healthy", 200)]
    [InlineData("/-/ready", 200)]
    [InlineData("/api/v1/health", 200)]
    [InlineData("/api/v1/health?endpoint=m1:2379", 503)]
    [InlineData("/api/v1/health?endpoint=m9:2379", 404)]
    public async Task A_check_gets_the_same_status_by_each_method(string path, int status)
    {
        foreach (var method in new[] { "GET", "HEAD", "OPTIONS" })
        {
            using var answer = await SendAsync(method, path);

            ((int)answer.StatusCode).Should().Be(status, method);
        }
    }

    /// <summary>These are the requests of HAProxy's "option httpchk", with its defaults and with the variants in its manual.</summary>
    [Theory]
    [InlineData("OPTIONS / HTTP/1.0\r\n\r\n")]
    [InlineData("OPTIONS * HTTP/1.1\r\nHost: www\r\nConnection: close\r\n\r\n")]
    [InlineData("OPTIONS /api/v1/health HTTP/1.0\r\n\r\n")]
    public async Task A_load_balancer_need_not_name_a_method_or_a_host(string request) =>
        (await ExchangeAsync(request)).Should().StartWith("HTTP/1.1 200");

    [Fact]
    public async Task A_page_is_packed_for_those_who_ask_and_headed_without_a_body()
    {
        using var plain = await SendAsync("GET", "/");
        using var packed = await SendAsync("GET", "/", ("Accept-Encoding", "gzip"));
        using var headed = await SendAsync("HEAD", "/");

        packed.Content.Headers.ContentEncoding.Should().Equal("gzip");
        var length = (await plain.Content.ReadAsByteArrayAsync()).Length;
        (await packed.Content.ReadAsByteArrayAsync()).Length.Should().BeLessThan(length / 2);
        headed.Content.Headers.ContentLength.Should().Be(length);
        (await headed.Content.ReadAsByteArrayAsync()).Should().BeEmpty();
    }

    [Theory]
    [InlineData("/runbooks/EtcdDiskStalled", "EtcdDiskStalled\n")]
    [InlineData("/runbooks/EtcdDiskStalled.md", "# EtcdDiskStalled\n")]
    [InlineData("/runbooks", "EtcdAlarmCorrupt  ")]
    [InlineData("/runbooks/README.md", "# Runbooks\n")]
    public async Task A_runbook_is_text_that_a_browser_shows(string path, string begin)
    {
        using var answer = await SendAsync("GET", path);

        answer.Content.Headers.ContentType!.ToString().Should().Be("text/plain; charset=utf-8");
        (await answer.Content.ReadAsStringAsync()).Should().StartWith(begin);
    }

    /// <summary>A phone's browser gets a page that loads no external resources and contains the cluster's addresses.</summary>
    [Theory]
    [InlineData("/runbooks/EtcdEndpointWriteStalled?cluster=prod&endpoint=m1:2379", "Stop member m1 on node m1")]
    [InlineData("/runbooks/EtcdEndpointWriteStalled", "Stop member m1 on node m1")]
    [InlineData("/runbooks/EtcdEndpointWriteStalled?cluster=unknown", "Stop the affected member")]
    [InlineData("/runbooks/EtcdEndpointWriteStalled?cluster=prod&endpoint=m2:2379", "export ENDPOINT=m2:2379</code>")]
    [InlineData("/runbooks/", "<a href=\"EtcdDiskStalled\">")]
    [InlineData("/runbooks", "<a href=\"runbooks/EtcdDiskStalled\">")]
    [InlineData("/runbooks/?cluster=prod", "<a href=\"EtcdDiskStalled?cluster=prod\">")]
    [InlineData("/runbooks/EtcdDiskStalled?cluster=%22%3E%3Cscript%3E", "?cluster=%22%3E%3Cscript%3E")]
    public async Task A_browser_gets_a_page(string path, string content)
    {
        using var answer = await SendAsync("GET", path, ("Accept", "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8"));

        answer.Content.Headers.ContentType!.ToString().Should().Be("text/html; charset=utf-8");
        answer.Headers.GetValues("Content-Security-Policy").Single().Should().StartWith("default-src 'none'; ").And.NotContain("unsafe");
        answer.Headers.Vary.Should().Contain("Accept");
        (await answer.Content.ReadAsStringAsync()).Should().Contain(content).And.NotContain("><script>\"");
    }

    [Theory]
    [InlineData("/runbooks/EtcdDiskStalled", "text/plain")]
    [InlineData("/runbooks/EtcdDiskStalled", "*/*")]
    [InlineData("/runbooks/EtcdDiskStalled", "text/html;q=0.5, text/plain")]
    [InlineData("/runbooks/EtcdDiskStalled", "text/;;q=,")]
    public async Task Others_get_text_with_the_same_addresses(string path, string accept)
    {
        using var answer = await SendAsync("GET", path + "?cluster=prod&endpoint=m1:2379", ("Accept", accept));

        answer.Content.Headers.ContentType!.ToString().Should().Be("text/plain; charset=utf-8");
        (await answer.Content.ReadAsStringAsync()).Should().StartWith("EtcdDiskStalled\n")
            .And.Contain("Stop member m1 on node m1").And.Contain("    export ETCDCTL_ENDPOINTS=m1:2379,m2:2379,m3:2379\n")
            .And.NotContain("{member}");
    }

    [Fact]
    public async Task Without_a_name_of_a_cluster_that_it_has_it_says_which_there_are()
    {
        using var answer = await SendAsync("GET", "/runbooks/EtcdDiskStalled?cluster=unknown");

        (await answer.Content.ReadAsStringAsync()).Should().Contain("?cluster=NAME to the URL to fill in the endpoints (available: prod).")
            .And.Contain("    # export ETCDCTL_ENDPOINTS=10.0.0.1:2379,").And.NotContain("\n    export ETCDCTL_ENDPOINTS=");
    }

    [Theory]
    [InlineData("exporter:10379")]
    [InlineData("10.0.0.1")]
    [InlineData("[::1]:10379")]
    public async Task A_proper_host_becomes_the_target(string host) =>
        (await RawAsync("/sd/etcd", host)).Should().StartWith("HTTP/1.1 200").And.Contain($"\"targets\":[\"{host}\"]");

    [Theory]
    [InlineData("")]
    [InlineData(":10379")]
    [InlineData("a:b")]
    [InlineData("a:99999")]
    [InlineData("a%zz")]
    [InlineData("[::1]179")]
    [InlineData("[::1")]
    public async Task Any_other_host_is_refused(string host) =>
        (await RawAsync("/sd/etcd", host)).Should().StartWith("HTTP/1.1 400").And.NotContain("targets\":");

    [Fact]
    public async Task The_refusal_says_what_to_do_and_direct_targets_need_no_host()
    {
        (await RawAsync("/sd/etcd", "")).Should().Contain("set --web.external-url");
        (await RawAsync("/sd/etcd?direct=true", "")).Should().StartWith("HTTP/1.1 200").And.Contain("\"targets\":[\"m1:2379\"]");
    }

    [Fact]
    public async Task An_external_address_beats_the_host()
    {
        _externalUrl = new Uri("https://mon.example/probe/");

        (await RawAsync("/sd/etcd", "")).Should().Contain("\"targets\":[\"mon.example\"]")
            .And.Contain("\"__scheme__\":\"https\"").And.Contain("\"__metrics_path__\":\"/probe/etcd/metrics\"");
    }

    [Theory]
    [InlineData("Origin", "http://evil.example")]
    [InlineData("Origin", "null")]
    [InlineData("Origin", "http://127.0.0.1:1")]
    [InlineData("Sec-Fetch-Site", "cross-site")]
    [InlineData("Sec-Fetch-Site", "same-site")]
    public async Task A_page_of_another_origin_cannot_reload(string header, string value)
    {
        using var answer = await SendAsync("POST", "/-/reload", (header, value));

        answer.StatusCode.Should().Be(HttpStatusCode.Forbidden);
        _exporter.Reloads.Should().Be(0);
    }

    [Theory]
    [InlineData("Origin", "own")]
    [InlineData("Origin", "https://mon.example")]
    [InlineData("Sec-Fetch-Site", "same-origin")]
    [InlineData("Sec-Fetch-Site", "none")]
    public async Task Programs_people_and_our_own_page_can(string header, string value)
    {
        _externalUrl = new Uri("https://mon.example/probe");

        using var answer = await SendAsync(
            "POST", "/-/reload", (header, value == "own" ? $"http://{(await ServerAsync()).Address.Authority}" : value));

        answer.StatusCode.Should().Be(HttpStatusCode.OK);
        _exporter.Reloads.Should().Be(1);
    }

    [Fact]
    public async Task A_defect_in_one_request_is_told_and_counted_and_no_other_request_notices()
    {
        _exporter.Defect = new InvalidOperationException("the secret reason");

        using var answer = await SendAsync("GET", "/");
        using var status = await SendAsync("GET", "/api/v1/status");
        using var healthy = await SendAsync("GET", "/-/healthy");

        answer.StatusCode.Should().Be(HttpStatusCode.InternalServerError);
        answer.Content.Headers.ContentType!.ToString().Should().Be("text/plain; charset=utf-8");
        answer.Headers.GetValues("X-Content-Type-Options").Should().Equal("nosniff");
        (await answer.Content.ReadAsStringAsync()).Should().Be("internal error; see the exporter's log output\n");
        status.StatusCode.Should().Be(HttpStatusCode.InternalServerError);
        healthy.StatusCode.Should().Be(HttpStatusCode.OK);
        _errors.Count(ExporterPart.Page).Should().Be(2);
        _log.Lines.Should().ContainMatch("*where=page what=/ err=\"InvalidOperationException*");
    }

    private Routes Routes() => new(
        new WebConfiguration { ExternalUrl = _externalUrl, EnableLifecycle = true },
        _exporter,
        new History(TimeProvider.System, null),
        new MetricsEndpoint(new MetricRegistry(TimeProvider.System), () => { }, _errors),
        _errors);

    // The server starts on the first request, so that a test can change its settings first.
    private async Task<TestServer> ServerAsync() => _server ??= await TestServer.StartAsync(app => Routes().Map(app));

    private async Task<HttpResponseMessage> SendAsync(string method, string path, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        foreach (var (name, value) in headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        return await (await ServerAsync()).Client.SendAsync(request);
    }

    /// <summary>Sends a handwritten request, because HTTP clients do not send invalid Host headers.</summary>
    private Task<string> RawAsync(string path, string host) =>
        ExchangeAsync($"GET {path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n");

    private async Task<string> ExchangeAsync(string request)
    {
        using var socket = new TcpClient();
        var address = (await ServerAsync()).Address;
        await socket.ConnectAsync(address.Host, address.Port);
        await using var stream = socket.GetStream();
        await stream.WriteAsync(Encoding.ASCII.GetBytes(request));
        using var reader = new StreamReader(stream);
        return await reader.ReadToEndAsync();
    }
}
