using System.Text;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Json;
using EtcdProbeExporter.StatusPage;

namespace EtcdProbeExporter.Web;

/// <summary>Maps each HTTP route to its handler, and provides the error handling that all routes share.</summary>
/// <param name="web">The web settings: the metrics path, the external URL and whether reloading over HTTP is enabled.</param>
internal sealed class Routes(
    WebConfiguration web, IExporterStatus exporter, IncidentStore incidentStore, MetricsEndpoint metrics, InternalErrorReporter errors)
{
    private readonly StatusPageRenderer _page = new(exporter.Version, web.TelemetryPath) { Shard = exporter.Shard };
    private readonly MemberMetricsEndpoint _memberMetrics = new(exporter);
    private readonly RenderGuard _guard = new(errors);
    private readonly FleetRoute _pageRoute = new("text/html; charset=utf-8");
    private readonly FleetRoute _statusRoute = new(HttpResponseExtensions.Json);
    private readonly FleetRoute _targetsRoute = new(HttpResponseExtensions.Json);

    public void Map(WebApplication app)
    {
        app.Use(HandleErrorsAsync);
        app.UseResponseCompression();
        app.UseRouting();
        metrics.Map(app, web.TelemetryPath);
        MapRead("/", HandleStatusPageAsync);
        MapRead("/api/v1/status", HandleStatusAsync);
        var incidentEndpoints = new IncidentEndpoints(incidentStore, exporter, _guard);
        MapRead("/api/v1/incidents", incidentEndpoints.HandleIncidentsAsync);
        MapRead("/api/v1/events", incidentEndpoints.HandleEventsAsync);
        MapRead("/api/v1/health", incidentEndpoints.HandleHealthAsync);
        MapRead("/sd/etcd", HandleTargetsAsync);
        MapRead("/runbooks/{name?}", new RunbookEndpoints(exporter, GetScrapeAddress).HandleAsync);
        MapRead("/-/healthy", context => exporter.LivenessError is { } error
            ? HttpResponseExtensions.SendAsync(context, StatusCodes.Status503ServiceUnavailable, $"the exporter is stalled: {error}\n")
            : HttpResponseExtensions.SendAsync(context, StatusCodes.Status200OK, "the exporter is running\n"));
        MapRead("/-/ready", context => exporter.IsReady
            ? HttpResponseExtensions.SendAsync(context, StatusCodes.Status200OK, "ready: every cluster has been probed\n")
            : HttpResponseExtensions.SendAsync(
                context, StatusCodes.Status503ServiceUnavailable, "not ready: waiting for the first probe results\n"));
        app.MapMethods("/etcd/metrics", [HttpMethods.Get], _memberMetrics.HandleAsync); // HEAD would still fetch the full body.
        app.MapMethods("/-/reload", [HttpMethods.Post], HandleReloadAsync);
        void MapRead(string path, RequestDelegate handler) => app.MapMethods(path, MetricsEndpoint.ReadMethods, handler);
    }

    /// <summary>Wraps every request, so that an unhandled exception fails only that request.</summary>
    private async Task HandleErrorsAsync(HttpContext context, RequestDelegate next)
    {
        HttpResponseExtensions.SetCommonHeaders(context.Response);
        try
        {
            await next(context);
            if (context.GetEndpoint() is null && !context.Response.HasStarted)
            {
                await HttpResponseExtensions.SendAsync(context, StatusCodes.Status404NotFound, "not found\n");
            }
        }
        catch (Exception) when (context.RequestAborted.IsCancellationRequested)
        {
            // The client disconnected.
        }
        catch (Exception e) when (e is not BadHttpRequestException) // Kestrel responds to bad requests itself.
        {
            // Log the route pattern instead of the request path, which is untrusted input.
            var path = (context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText ?? "unmatched route";
            errors.Report(path == web.TelemetryPath ? ExporterComponent.Scrape : ExporterComponent.HttpRequest, path, e);
            await FailAsync(context);
        }
    }

    private Task HandleStatusAsync(HttpContext context)
    {
        var address = GetScrapeAddress(context.Request) is { } at
            && Uri.TryCreate($"{at.Scheme}://{at.Authority}{at.PathPrefix}", UriKind.Absolute, out var url) ? url : null;
        return ServeReportsAsync(context, _statusRoute, "/api/v1/status", (response, reports) =>
        {
            using var body = response.Begin();
            new StatusDocument(reports, report => OpenIncidentDocument.FromIncident(report.Incident), address).Write(body);
        });
    }

    private Task HandleStatusPageAsync(HttpContext context)
    {
        var cluster = context.Request.GetQueryValue("cluster");
        context.Response.Headers.ContentSecurityPolicy = StatusPageRenderer.ContentSecurityPolicy;
        return ServeReportsAsync(context, _pageRoute, "/", (response, reports) =>
        {
            var exists = cluster is null || reports.Any(report => report.Name == cluster);
            using var body = response.Begin(exists ? StatusCodes.Status200OK : StatusCodes.Status404NotFound);
            body.Write(Encoding.UTF8.GetBytes(_page.Render(reports, cluster, exporter.Configuration)));
        });
    }

    private Task HandleTargetsAsync(HttpContext context)
    {
        var direct = context.Request.Query["direct"] == "true";
        if (GetScrapeAddress(context.Request) is not { } address)
        {
            if (!direct)
            {
                return HttpResponseExtensions.SendAsync(
                    context,
                    StatusCodes.Status400BadRequest,
                    "cannot build target addresses: missing or invalid Host header; send a valid one or set --web.external-url\n");
            }

            address = new ScrapeAddress("http", "", "");
        }

        return ServeReportsAsync(context, _targetsRoute, "/sd/etcd", (response, reports) =>
        {
            using var body = response.Begin();
            body.Write(ServiceDiscovery.Serialize(exporter, address, direct, reports));
        });
    }

    private Task ServeReportsAsync(
        HttpContext context, FleetRoute route, string path, Action<CompressedResponse, IReadOnlyList<ClusterReport>> render) =>
        route.ServeAsync(
            context, response => _guard.RenderReports(path, exporter.GetClusterReports(), reports => render(response, reports)));

    // Unless an external URL is configured, assume that the client will scrape the same address that it used for this request. Kestrel
    // rejects a Host header that is not host or host:port with 400 (HttpUtilities.IsHostHeaderValid), but allows an empty one.
    private ScrapeAddress? GetScrapeAddress(HttpRequest request) => (web.ExternalUrl, request.Host) switch
    {
        ({ } url, _) => new ScrapeAddress(url.Scheme, url.Authority, url.AbsolutePath.TrimEnd('/')),
        (null, { Value: { Length: > 0 } host, Port: null or (> 0 and <= ushort.MaxValue) }) => new ScrapeAddress(
            request.Scheme, host, request.PathBase.Value ?? ""),
        _ => null,
    };

    private async Task HandleReloadAsync(HttpContext context)
    {
        if (!web.EnableLifecycle)
        {
            await HttpResponseExtensions.SendAsync(
                context, StatusCodes.Status403Forbidden, "reloading over HTTP requires --web.enable-lifecycle\n");
            return;
        }

        if (HttpRequestExtensions.IsCrossOrigin(context.Request, web.ExternalUrl))
        {
            await HttpResponseExtensions.SendAsync(
                context, StatusCodes.Status403Forbidden, "cross-origin reload requests are not allowed\n");
            return;
        }

        var errors = await exporter.ReloadAsync();
        await (errors.Count == 0
            ? HttpResponseExtensions.SendAsync(context, StatusCodes.Status200OK, "configuration reloaded\n")
            : HttpResponseExtensions.SendAsync(
                context, StatusCodes.Status500InternalServerError,
                $"config reload failed; keeping the previous config:\n{string.Join('\n', errors)}\n"));
    }

    private static async Task FailAsync(HttpContext context)
    {
        if (context.Response.HasStarted)
        {
            context.Abort(); // The status was already sent, so only an aborted connection can signal the failure.
            return;
        }

        context.Response.Clear();
        HttpResponseExtensions.SetCommonHeaders(context.Response);
        await HttpResponseExtensions.SendAsync(
            context, StatusCodes.Status500InternalServerError, "internal error; see the exporter's log output\n");
    }
}
