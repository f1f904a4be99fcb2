using EtcdProbeExporter.Common;
using EtcdProbeExporter.Metrics;
using Prometheus;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Serves <c>/metrics</c> by wrapping the prometheus-net endpoint. The response is rendered while metric updates are held back. A
/// scrape that fails ends with an error status or an aborted connection, never with a truncated body. Scrapes can overlap.
/// </summary>
/// <param name="refresh">Updates the values that are read at scrape time.</param>
/// <param name="errors">Receives the exceptions that are thrown during collection.</param>
/// <param name="nativeOnly">Whether to omit classic buckets for scrapers that accept native histograms.</param>
internal sealed class MetricsEndpoint(MetricRegistry registry, Action refresh, InternalErrorReporter errors, bool nativeOnly = false)
{
    /// <summary>
    /// The methods that read-only routes accept. All of them return the same status code. HAProxy health checks use OPTIONS by default
    /// (option httpchk), and so does the configuration in the Patroni documentation.
    /// </summary>
    public static readonly string[] ReadMethods = [HttpMethods.Get, HttpMethods.Head, HttpMethods.Options];

    private readonly ProtobufWriter _protobuf = new(registry, includeClassicBuckets: !nativeOnly); // Only one scrape is rendered at a time.
    private readonly ResponseQueue _queue = new(maxPause: TimeSpan.Zero); // A pause would count against the scrape timeout.

    public void Map(IEndpointRouteBuilder routes, string path) => routes
        .MapMetrics(settings => settings.Registry = registry.Inner, path)
        .WithMetadata(new HttpMethodMetadata(ReadMethods))
        .Add(endpoint =>
        {
            var writeText = endpoint.RequestDelegate!;
            endpoint.RequestDelegate = context => HandleAsync(context, writeText);
        });

    private async Task HandleAsync(HttpContext context, RequestDelegate writeText)
    {
        var format = ExpositionFormat.Select(context.Request.GetTypedHeaders().Accept);
        try
        {
            await _queue.ServeAsync(context, key: format.ContentType, format.ContentType, response => registry.Updates.ReadAsync(
                async () =>
                {
                    refresh();
                    await using var body = response.Begin();
                    await RenderAsync(context, writeText, format, body);
                },
                context.RequestAborted));
        }
        catch (Exception e) when (!context.Response.HasStarted && !context.RequestAborted.IsCancellationRequested)
        {
            errors.Report(ExporterComponent.Scrape, "collecting metrics", e);
            await HttpResponseExtensions.SendAsync(
                context, StatusCodes.Status500InternalServerError, "failed to collect metrics; see the exporter's log output\n");
        }
    }

    /// <summary>Renders the metrics to memory. ProtobufWriter produces protobuf, and prometheus-net produces the text formats.</summary>
    private async Task RenderAsync(HttpContext context, RequestDelegate writeText, ExpositionFormat format, Stream memory)
    {
        if (format.IsProtobuf)
        {
            _protobuf.Write(memory);
            return;
        }

        // prometheus-net selects its format from the Accept header, unless a query parameter overrides it.
        context.Request.Headers.Accept = format.IsOpenMetrics ? "application/openmetrics-text" : "text/plain";
        context.Request.QueryString = default;
        var responseBody = context.Response.Body;
        await using var normalizer = new BucketBoundNormalizingStream(memory);
        context.Response.Body = format.IsOpenMetrics ? memory : normalizer;
        try
        {
            await writeText(context);
        }
        finally
        {
            context.Response.Body = responseBody;
        }

        context.RequestAborted.ThrowIfCancellationRequested(); // prometheus-net swallows the cancellation.
    }
}
