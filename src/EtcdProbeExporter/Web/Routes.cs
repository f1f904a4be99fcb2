using System.Text;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Views;
using Microsoft.AspNetCore.ResponseCompression;

namespace EtcdProbeExporter.Web;

/// <summary>Which path is answered by what.</summary>
/// <param name="web">Where metrics are served, under which address others reach the exporter, and whether it may be reloaded.</param>
internal sealed class Routes(
    WebConfiguration web, IServedExporter exporter, History history, MetricsEndpoint metrics, InternalErrors errors)
{
    /// <summary>
    /// Alike, so that whatever asks by whichever of them gets the same status: HAProxy's checks say OPTIONS unless told otherwise
    /// (option httpchk), and Patroni's documentation has them say so.
    /// </summary>
    public static readonly string[] Reading = [HttpMethods.Get, HttpMethods.Head, HttpMethods.Options];

    private readonly StatusPage _page = new(exporter.Version, web.TelemetryPath);
    private readonly MemberMetricsEndpoint _memberMetrics = new(exporter);

    /// <summary>What <see cref="Map"/> needs of the framework.</summary>
    public static void AddServices(IServiceCollection services)
    {
        services.AddRoutingCore();
        services.AddResponseCompression(compression =>
        {
            // Label sets repeat line by line: about a tenth is left even at the fastest level, which is the provider's own. Brotli and the
            // rest are no gain for it, and no scraper asks for them.
            compression.Providers.Add<GzipCompressionProvider>();
            compression.EnableForHttps = true; // nothing secret is in any answer
            compression.MimeTypes =
            [
                .. ResponseCompressionDefaults.MimeTypes, "application/openmetrics-text", "application/vnd.google.protobuf",
            ];
        });
    }

    public void Map(WebApplication app)
    {
        app.Use(AnswerAsync);
        app.UseResponseCompression();
        app.UseRouting();
        metrics.Map(app, web.TelemetryPath);
        Read("/", PageAsync);
        Read("/api/v1/status", StatusAsync);
        var past = new HistoryEndpoints(history, exporter);
        Read("/api/v1/incidents", past.IncidentsAsync);
        Read("/api/v1/events", past.EventsAsync);
        Read("/api/v1/health", past.HealthAsync);
        Read("/sd/etcd", TargetsAsync);
        Read("/runbooks/{name?}", new Runbooks(exporter, ScrapedAt).AnswerAsync);
        Read("/-/healthy", context => Answers.SendAsync(context, StatusCodes.Status200OK, "the exporter is running\n"));
        Read("/-/ready", context => exporter.Ready
            ? Answers.SendAsync(context, StatusCodes.Status200OK, "ready: every cluster has been probed\n")
            : Answers.SendAsync(context, StatusCodes.Status503ServiceUnavailable, "not ready: waiting for the first probe results\n"));
        app.MapMethods("/etcd/metrics", [HttpMethods.Get], _memberMetrics.HandleAsync); // no HEAD: the member would be asked for everything
        app.MapMethods("/-/reload", [HttpMethods.Post], ReloadAsync);
        void Read(string path, RequestDelegate answer) => app.MapMethods(path, Reading, answer);
    }

    /// <summary>Around every answer. A defect in one ends this request and nothing else.</summary>
    private async Task AnswerAsync(HttpContext context, RequestDelegate next)
    {
        Answers.SetCommonHeaders(context.Response);
        try
        {
            await next(context);
            if (context.GetEndpoint() is null && !context.Response.HasStarted)
            {
                await Answers.SendAsync(context, StatusCodes.Status404NotFound, "not found\n");
            }
        }
        catch (Exception) when (context.RequestAborted.IsCancellationRequested)
        {
            // the client has gone
        }
        catch (Exception e) when (e is not BadHttpRequestException) // that one is the client's, and the server answers it
        {
            // Never the path that was asked for: what the client wrote has no place in the log.
            var path = (context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText ?? "unmatched route";
            errors.Report(path == web.TelemetryPath ? ExporterPart.Scrape : ExporterPart.Page, path, e);
            await FailAsync(context);
        }
    }

    private Task StatusAsync(HttpContext context)
    {
        context.Response.ContentType = Answers.Json;
        var address = ScrapedAt(context.Request) is { } at
            && Uri.TryCreate($"{at.Scheme}://{at.Authority}{at.PathPrefix}", UriKind.Absolute, out var url) ? url : null;
        return new StatusDocument(exporter.Rounds(), round => OpenIncidentDocument.Of(round.Incident), address)
            .WriteAsync(context.Response.Body, context.RequestAborted);
    }

    private Task PageAsync(HttpContext context)
    {
        var page = _page.Of(exporter.Rounds(), context.Request.Asked("cluster"), exporter.Configuration);
        if (page is null)
        {
            return Answers.SendAsync(context, StatusCodes.Status404NotFound, "cluster not found\n");
        }

        context.Response.Headers.ContentSecurityPolicy = StatusPage.ContentSecurityPolicy;
        return Answers.SendAsync(context, StatusCodes.Status200OK, "text/html; charset=utf-8", Encoding.UTF8.GetBytes(page));
    }

    private Task TargetsAsync(HttpContext context)
    {
        var direct = context.Request.Query["direct"] == "true";
        if (ScrapedAt(context.Request) is not { } address)
        {
            if (!direct)
            {
                return Answers.SendAsync(
                    context,
                    StatusCodes.Status400BadRequest,
                    "cannot build target addresses: missing or invalid Host header; send a valid one or set --web.external-url\n");
            }

            address = new ScrapeAddress("http", "", "");
        }

        return Answers.SendAsync(
            context, StatusCodes.Status200OK, Answers.Json, ServiceDiscovery.Write(exporter, address, direct));
    }

    // The address under which the one who asks reaches us is the one under which it will scrape, unless the configuration says another.
    // Kestrel answers 400 to a Host header that is no host or host:port (HttpUtilities.IsHostHeaderValid); it may be empty.
    private ScrapeAddress? ScrapedAt(HttpRequest request) => (web.ExternalUrl, request.Host) switch
    {
        ({ } url, _) => new ScrapeAddress(url.Scheme, url.Authority, url.AbsolutePath.TrimEnd('/')),
        (null, { Value: { Length: > 0 } host, Port: null or (> 0 and <= ushort.MaxValue) }) => new ScrapeAddress(
            request.Scheme, host, request.PathBase.Value ?? ""),
        _ => null,
    };

    private async Task ReloadAsync(HttpContext context)
    {
        if (!web.EnableLifecycle)
        {
            await Answers.SendAsync(context, StatusCodes.Status403Forbidden, "reloading over HTTP requires --web.enable-lifecycle\n");
            return;
        }

        if (Requests.IsForeign(context.Request, web.ExternalUrl))
        {
            await Answers.SendAsync(context, StatusCodes.Status403Forbidden, "cross-origin reload requests are not allowed\n");
            return;
        }

        var errors = await exporter.ReloadAsync();
        await (errors.Count == 0
            ? Answers.SendAsync(context, StatusCodes.Status200OK, "configuration reloaded\n")
            : Answers.SendAsync(
                context, StatusCodes.Status500InternalServerError,
                $"config reload failed; keeping the previous config:\n{string.Join('\n', errors)}\n"));
    }

    private static async Task FailAsync(HttpContext context)
    {
        if (context.Response.HasStarted)
        {
            context.Abort(); // the status is out already: only a broken connection still shows that this is not all
            return;
        }

        context.Response.Clear();
        Answers.SetCommonHeaders(context.Response);
        await Answers.SendAsync(context, StatusCodes.Status500InternalServerError, "internal error; see the exporter's log output\n");
    }
}

/// <summary>What a request asks for, and where it comes from.</summary>
internal static class Requests
{
    /// <summary>A parameter of its query; an empty one is none.</summary>
    public static string? Asked(this HttpRequest request, string name) =>
        request.Query[name].ToString() is { Length: > 0 } value ? value : null;

    /// <summary>
    /// Whether a browser sends this on behalf of another site's page. Other clients send neither header. The host may be the one
    /// of this request or, behind a proxy that rewrites it, the one under which the exporter is reached.
    /// </summary>
    public static bool IsForeign(HttpRequest request, Uri? externalUrl)
    {
        // https://www.w3.org/TR/fetch-metadata/: "none" is a person who typed the address.
        if (request.Headers["Sec-Fetch-Site"].ToString() is not ("" or "same-origin" or "none"))
        {
            return true;
        }

        var origin = request.Headers.Origin.ToString();
        return origin.Length > 0
            && !(Uri.TryCreate(origin, UriKind.Absolute, out var from)
                && (Same(from.Authority, request.Host.Value) || Same(from.Authority, externalUrl?.Authority)));
    }

    private static bool Same(string authority, string? host) =>
        authority.Length > 0 && authority.Equals(host, StringComparison.OrdinalIgnoreCase);
}

/// <summary>The running exporter, as far as it is served.</summary>
internal interface IServedExporter
{
    /// <summary>Of this build.</summary>
    string Version { get; }

    /// <summary>The configuration in effect as text, secrets hidden.</summary>
    string Configuration { get; }

    /// <summary>Whether one round of every cluster is done.</summary>
    bool Ready { get; }

    /// <summary>Each cluster by its newest round, in the order of the configuration.</summary>
    IReadOnlyList<Round> Rounds();

    /// <summary>How the cluster of that name is reached; null: there is none, or none any more.</summary>
    ClusterContext? ContextOf(string cluster);

    /// <summary>Reads the configuration again; returns every reason why the old one stays in force.</summary>
    Task<IReadOnlyList<string>> ReloadAsync();
}

/// <summary>How every answer is put together.</summary>
internal static class Answers
{
    public const string PlainText = "text/plain; charset=utf-8";

    public const string Json = "application/json";

    /// <summary>
    /// Set before anything else, so that no answer lacks them. All of it is of this moment, and part of it is what a member said: a browser
    /// must never take that for a page of ours.
    /// </summary>
    public static void SetCommonHeaders(HttpResponse response)
    {
        response.Headers.CacheControl = "no-store";
        response.Headers.XContentTypeOptions = "nosniff";
    }

    public static Task SendAsync(HttpContext context, int status, string text) =>
        SendAsync(context, status, PlainText, Encoding.UTF8.GetBytes(text));

    /// <summary>To HEAD, too: the server leaves out the body then, and keeps its length.</summary>
    public static Task SendAsync(HttpContext context, int status, string contentType, ReadOnlyMemory<byte> body)
    {
        context.Response.StatusCode = status;
        context.Response.ContentType = contentType;
        context.Response.ContentLength = body.Length;
        return context.Response.Body.WriteAsync(body, context.RequestAborted).AsTask();
    }
}
