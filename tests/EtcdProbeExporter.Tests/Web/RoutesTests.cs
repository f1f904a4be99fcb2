using System.Net;
using System.Net.Sockets;
using System.Text;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Tests.Web;

/// <summary>Tests all HTTP routes over real sockets, including hostile and malformed requests.</summary>
public sealed class RoutesTests : IAsyncDisposable
{
    private readonly RecordingLoggerFactory _log = new();
    private readonly InternalErrorReporter _errors;
    private readonly FakeExporter _exporter = new();
    private TestServer? _server;
    private Uri? _externalUrl;

    public RoutesTests()
    {
        _errors = new InternalErrorReporter(TimeProvider.System, _log.CreateLogger("InternalErrors"));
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
    [InlineData("GET", "/api/v1/health?max_latency=1.5s", 200)]
    [InlineData("GET", "/api/v1/health?max_latency=1ms", 503)]
    [InlineData("GET", "/api/v1/health?endpoint=m2:2379&max_latency=500ms", 200)]
    [InlineData("GET", "/api/v1/health?endpoint=m2:2379&max_latency=1ms", 503)]
    [InlineData("GET", "/api/v1/health?max_latency=", 400)]
    [InlineData("GET", "/api/v1/health?max_latency=0s", 400)]
    [InlineData("GET", "/api/v1/health?max_latency=-1s", 400)]
    [InlineData("GET", "/api/v1/health?max_latency=500", 400)]
    [InlineData("GET", "/api/v1/health?max_latency=1s&max_latency=2s", 400)]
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
    public async Task Route_returns_the_expected_status_with_no_store_and_nosniff(string method, string path, int status)
    {
        using var response = await SendAsync(method, path);

        ((int)response.StatusCode).Should().Be(status);
        response.Headers.GetValues("X-Content-Type-Options").Should().Equal("nosniff");
        response.Headers.CacheControl!.NoStore.Should().BeTrue();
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
    public async Task Get_head_and_options_return_the_same_status(string path, int status)
    {
        foreach (var method in new[] { "GET", "HEAD", "OPTIONS" })
        {
            using var response = await SendAsync(method, path);

            ((int)response.StatusCode).Should().Be(status, method);
        }
    }

    /// <summary>These are the requests of HAProxy's "option httpchk", with its defaults and with the variants in its manual.</summary>
    [Theory]
    [InlineData("OPTIONS / HTTP/1.0\r\n\r\n")]
    [InlineData("OPTIONS * HTTP/1.1\r\nHost: www\r\nConnection: close\r\n\r\n")]
    [InlineData("OPTIONS /api/v1/health HTTP/1.0\r\n\r\n")]
    public async Task HAProxy_options_check_returns_200(string request) =>
        (await SendRawAsync(request)).Should().StartWith("HTTP/1.1 200");

    [Fact]
    public async Task Status_page_supports_gzip_and_head()
    {
        using var plain = await SendAsync("GET", "/");
        using var compressed = await SendAsync("GET", "/", ("Accept-Encoding", "gzip"));
        using var head = await SendAsync("HEAD", "/");

        compressed.Content.Headers.ContentEncoding.Should().Equal("gzip");
        var length = (await plain.Content.ReadAsByteArrayAsync()).Length;
        (await compressed.Content.ReadAsByteArrayAsync()).Length.Should().BeLessThan(length / 2);
        head.Content.Headers.ContentType.Should().Be(plain.Content.Headers.ContentType);
        (await head.Content.ReadAsByteArrayAsync()).Should().BeEmpty();
    }

    [Fact]
    public async Task Status_page_of_an_unknown_cluster_names_it_as_text_and_links_to_the_known_clusters()
    {
        using var response = await SendAsync("GET", "/?cluster=%3Cb%3Eprd");

        response.StatusCode.Should().Be(HttpStatusCode.NotFound);
        response.Content.Headers.ContentType!.MediaType.Should().Be("text/html");
        (await response.Content.ReadAsStringAsync()).Should().Contain("<title>Cluster not found").And.Contain("&lt;b&gt;prd")
            .And.Contain("<a href=\"?cluster=prod\">prod</a>");
    }

    [Theory]
    [InlineData("/runbooks/EtcdDiskStalled", "EtcdDiskStalled\n")]
    [InlineData("/runbooks/EtcdDiskStalled.md", "# EtcdDiskStalled\n")]
    [InlineData("/runbooks/Platforms", "Platforms\n")]
    [InlineData("/runbooks", "EtcdAlarmCorrupt  ")]
    [InlineData("/runbooks/README.md", "# Runbooks\n")]
    public async Task Runbook_is_served_as_plain_text_by_default(string path, string expectedStart)
    {
        using var response = await SendAsync("GET", path);

        response.Content.Headers.ContentType!.ToString().Should().Be("text/plain; charset=utf-8");
        (await response.Content.ReadAsStringAsync()).Should().StartWith(expectedStart);
    }

    /// <summary>A phone's browser gets a page that loads no external resources and contains the cluster's addresses.</summary>
    [Theory]
    [InlineData("/runbooks/EtcdEndpointWriteStalled?cluster=prod&endpoint=m1:2379", "blocks the WAL of member m1")]
    [InlineData("/runbooks/EtcdEndpointWriteStalled", "blocks the WAL of member m1")]
    [InlineData("/runbooks/EtcdDiskStalled?cluster=prod", "href=\"Platforms?cluster=prod#stop-a-member\"")]
    [InlineData("/runbooks/Platforms?cluster=prod", " id=\"stop-and-start-a-member\">")]
    [InlineData("/runbooks/", "<a href=\"Platforms?cluster=prod\">")]
    [InlineData("/runbooks/EtcdEndpointWriteStalled?cluster=prod&endpoint=m2:2379", "export ENDPOINT=m2:2379</code>")]
    [InlineData("/runbooks/", "<a href=\"EtcdDiskStalled?cluster=prod\">")]
    [InlineData("/runbooks", "<a href=\"runbooks/EtcdDiskStalled?cluster=prod\">")]
    [InlineData("/runbooks/?cluster=prod", "<a href=\"EtcdDiskStalled?cluster=prod\">")]
    [InlineData("/runbooks/EtcdDiskStalled?cluster=%22%3E%3Cscript%3E", "?cluster=%22%3E%3Cscript%3E")]
    public async Task Runbook_is_served_as_HTML_to_browsers(string path, string content)
    {
        using var response = await SendAsync("GET", path, ("Accept", "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8"));

        response.Content.Headers.ContentType!.ToString().Should().Be("text/html; charset=utf-8");
        response.Headers.GetValues("Content-Security-Policy").Single().Should().StartWith("default-src 'none'; ").And.NotContain("unsafe");
        response.Headers.Vary.Should().Contain("Accept");
        (await response.Content.ReadAsStringAsync()).Should().Contain(content).And.NotContain("><script>\"");
    }

    [Theory]
    [InlineData("/runbooks/EtcdDiskStalled", "text/plain")]
    [InlineData("/runbooks/EtcdDiskStalled", "*/*")]
    [InlineData("/runbooks/EtcdDiskStalled", "text/html;q=0.5, text/plain")]
    [InlineData("/runbooks/EtcdDiskStalled", "text/;;q=,")]
    public async Task Plain_text_runbook_contains_the_cluster_addresses(string path, string accept)
    {
        using var response = await SendAsync("GET", path + "?cluster=prod&endpoint=m1:2379", ("Accept", accept));

        response.Content.Headers.ContentType!.ToString().Should().Be("text/plain; charset=utf-8");
        (await response.Content.ReadAsStringAsync()).Should().StartWith("EtcdDiskStalled\n")
            .And.Contain("Check the disk of node m1").And.Contain("    export ETCDCTL_ENDPOINTS=m1:2379,m2:2379,m3:2379\n")
            .And.NotContain("{member}");
    }

    [Theory]
    [InlineData("/runbooks/EtcdEndpointWriteStalled", "href=\"Platforms?cluster=prod&amp;endpoint=m1%3A2379#move-the-clients\">")]
    [InlineData("/runbooks/Restore", "Cluster <strong>prod</strong>")]
    [InlineData("/runbooks/", "Cluster <strong>prod</strong>")]
    [InlineData("/runbooks/Restore?endpoint=m2:2379", "href=\"./?cluster=prod&amp;endpoint=m2%3A2379\"")]
    [InlineData("/runbooks/Restore?cluster=unknown", "<a href=\"?cluster=prod\">prod</a>")]
    [InlineData("/runbooks/MemberWillNotStart?endpoint=m1:2379", "<code>export LOST_MEMBER=MEMBER_NAME</code>")]
    public async Task Runbook_page_names_its_cluster_and_links_to_the_section_of_the_step(string path, string content)
    {
        using var response = await SendAsync("GET", path, ("Accept", "text/html"));

        (await response.Content.ReadAsStringAsync()).Should().Contain(content);
    }

    [Fact]
    public async Task Runbook_with_a_trailing_slash_redirects_to_where_its_links_resolve()
    {
        var response = await SendRawAsync(
            "GET /runbooks/Restore/?cluster=prod HTTP/1.1\r\nHost: e\r\nAccept: text/html\r\nConnection: close\r\n\r\n");

        response.Should().StartWith("HTTP/1.1 302").And.Contain("Location: ../Restore?cluster=prod\r\n");
    }

    [Fact]
    public async Task Markdown_runbook_is_filled_in()
    {
        using var response = await SendAsync("GET", "/runbooks/EtcdEndpointWriteStalled.md?cluster=prod");

        (await response.Content.ReadAsStringAsync()).Should().ContainAll(
            "for cluster prod.", "**Do now:** Check the disk of node m1", "(Platforms.md?cluster=prod#connect-with-etcdctl)",
            "\nexport ETCDCTL_ENDPOINTS=m1:2379,m2:2379,m3:2379\n", "\nexport ENDPOINT=m1:2379\n").And.NotContain(".invalid");
    }

    [Fact]
    public async Task Runbook_for_an_unknown_cluster_lists_the_available_clusters()
    {
        using var response = await SendAsync("GET", "/runbooks/EtcdDiskStalled?cluster=unknown");

        (await response.Content.ReadAsStringAsync()).Should()
            .Contain("?cluster=NAME to the URL to fill in the endpoints (available: prod).")
            .And.Contain("    # export ETCDCTL_ENDPOINTS=<host1>:2379,").And.NotContain("\n    export ETCDCTL_ENDPOINTS=");
    }

    [Theory]
    [InlineData("exporter:10379")]
    [InlineData("10.0.0.1")]
    [InlineData("[::1]:10379")]
    public async Task Valid_host_header_becomes_the_discovery_target(string host) =>
        (await GetWithHostAsync("/sd/etcd", host)).Should().StartWith("HTTP/1.1 200").And.Contain($"\"targets\":[\"{host}\"]");

    [Theory]
    [InlineData("")]
    [InlineData(":10379")]
    [InlineData("a:b")]
    [InlineData("a:99999")]
    [InlineData("a%zz")]
    [InlineData("[::1]179")]
    [InlineData("[::1")]
    public async Task Invalid_host_header_returns_400(string host) =>
        (await GetWithHostAsync("/sd/etcd", host)).Should().StartWith("HTTP/1.1 400").And.NotContain("targets\":");

    [Fact]
    public async Task Empty_host_header_suggests_the_external_URL_but_allows_direct_targets()
    {
        (await GetWithHostAsync("/sd/etcd", "")).Should().Contain("set --web.external-url");
        (await GetWithHostAsync("/sd/etcd?direct=true", "")).Should().StartWith("HTTP/1.1 200").And.Contain("\"targets\":[\"m1:2379\"]");
    }

    [Fact]
    public async Task External_URL_overrides_the_host_header()
    {
        _externalUrl = new Uri("https://mon.example/probe/");

        (await GetWithHostAsync("/sd/etcd", "")).Should().Contain("\"targets\":[\"mon.example\"]")
            .And.Contain("\"__scheme__\":\"https\"").And.Contain("\"__metrics_path__\":\"/probe/etcd/metrics\"");
    }

    [Theory]
    [InlineData("Origin", "http://evil.example")]
    [InlineData("Origin", "null")]
    [InlineData("Origin", "http://127.0.0.1:1")]
    [InlineData("Sec-Fetch-Site", "cross-site")]
    [InlineData("Sec-Fetch-Site", "same-site")]
    public async Task Cross_origin_reload_is_rejected(string header, string value)
    {
        using var response = await SendAsync("POST", "/-/reload", (header, value));

        response.StatusCode.Should().Be(HttpStatusCode.Forbidden);
        _exporter.ReloadCount.Should().Be(0);
    }

    [Theory]
    [InlineData("Origin", "own")]
    [InlineData("Origin", "https://mon.example")]
    [InlineData("Sec-Fetch-Site", "same-origin")]
    [InlineData("Sec-Fetch-Site", "none")]
    public async Task Same_origin_reload_is_allowed(string header, string value)
    {
        _externalUrl = new Uri("https://mon.example/probe");

        using var response = await SendAsync(
            "POST", "/-/reload", (header, value == "own" ? $"http://{(await GetServerAsync()).Address.Authority}" : value));

        response.StatusCode.Should().Be(HttpStatusCode.OK);
        _exporter.ReloadCount.Should().Be(1);
    }

    [Fact]
    public async Task Handler_exception_is_logged_and_counted_without_affecting_other_requests()
    {
        _exporter.ExceptionToThrow = new InvalidOperationException("the secret reason");

        using var response = await SendAsync("GET", "/");
        using var status = await SendAsync("GET", "/api/v1/status");
        using var healthy = await SendAsync("GET", "/-/healthy");

        response.StatusCode.Should().Be(HttpStatusCode.InternalServerError);
        response.Content.Headers.ContentType!.ToString().Should().Be("text/plain; charset=utf-8");
        response.Headers.GetValues("X-Content-Type-Options").Should().Equal("nosniff");
        (await response.Content.ReadAsStringAsync()).Should().Be("internal error; see the exporter's log output\n");
        status.StatusCode.Should().Be(HttpStatusCode.InternalServerError);
        healthy.StatusCode.Should().Be(HttpStatusCode.OK);
        _errors.GetCount(ExporterComponent.HttpRequest).Should().Be(2);
        _log.Lines.Should().ContainMatch("*where=page what=/ err=\"InvalidOperationException*");
    }

    [Theory]
    [InlineData("/", true)]
    [InlineData("/api/v1/status", true)]
    [InlineData("/sd/etcd", false)]
    public async Task Cluster_that_cannot_be_rendered_does_not_affect_other_clusters(string path, bool showsError)
    {
        var state = _exporter.State;
        var broken = state with { Probes = state.Probes with { Name = "broken" }, View = null! };
        _exporter.OtherReports.Add(new ClusterReport(new Diagnosis(broken, [], null)));
        _exporter.OtherClusters.Add(_exporter.Cluster with { Name = "broken" });

        using var response = await SendAsync("GET", path);

        response.StatusCode.Should().Be(HttpStatusCode.OK);
        var body = await response.Content.ReadAsStringAsync();
        body.Should().Contain("m2:2379");
        body.Contains("EtcdProbeInternalError", StringComparison.Ordinal).Should().Be(showsError);
        _errors.GetCount(ExporterComponent.HttpRequest).Should().Be(1);
    }

    private Routes CreateRoutes() => new(
        new WebConfiguration { ExternalUrl = _externalUrl, EnableLifecycle = true },
        _exporter,
        new IncidentStore(TimeProvider.System, null),
        new MetricsEndpoint(new MetricRegistry(TimeProvider.System), () => { }, _errors),
        _errors);

    // The server starts on the first request, so that a test can change its settings first.
    private async Task<TestServer> GetServerAsync() => _server ??= await TestServer.StartAsync(app => CreateRoutes().Map(app));

    private async Task<HttpResponseMessage> SendAsync(string method, string path, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        foreach (var (name, value) in headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        return await (await GetServerAsync()).Client.SendAsync(request);
    }

    /// <summary>Sends a handwritten request, because HTTP clients do not send invalid Host headers.</summary>
    private Task<string> GetWithHostAsync(string path, string host) =>
        SendRawAsync($"GET {path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n");

    private async Task<string> SendRawAsync(string request)
    {
        using var socket = new TcpClient();
        var address = (await GetServerAsync()).Address;
        await socket.ConnectAsync(address.Host, address.Port);
        await using var stream = socket.GetStream();
        await stream.WriteAsync(Encoding.ASCII.GetBytes(request));
        using var reader = new StreamReader(stream);
        return await reader.ReadToEndAsync();
    }
}
