using System.IO.Compression;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Metrics;
using Microsoft.AspNetCore.ResponseCompression;
using Prometheus;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Serves <c>/metrics</c> by wrapping the prometheus-net endpoint. The response is first rendered to memory while metric updates are held
/// back. It is then sent in blocks, so a slow client does not delay updates. A scrape that fails ends with an error status or an aborted
/// connection, never with a truncated body. Scrapes can overlap.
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

    private const int BlockSize = 1 << 14;

    private readonly ProtobufWriter _protobuf = new(registry, includeClassicBuckets: !nativeOnly); // Only one scrape is rendered at a time.
    private MemoryStream? _spareBuffer; // Reused between scrapes. With many endpoints, it would be the largest source of garbage.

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
        var body = Interlocked.Exchange(ref _spareBuffer, null) ?? new MemoryStream();
        try
        {
            await registry.Updates.ReadAsync(
                async () =>
                {
                    refresh();
                    await using var compressed = CreateCompressor(body);
                    await RenderAsync(context, writeText, format, compressed);
                },
                context.RequestAborted);
            context.Response.Headers.Vary = "Accept, Accept-Encoding";
            context.Response.ContentType = format.ContentType;
            if (HttpMethods.IsGet(context.Request.Method))
            {
                await SendAsync(context, body);
            }
        }
        catch (Exception e) when (!context.Response.HasStarted && !context.RequestAborted.IsCancellationRequested)
        {
            errors.Report(ExporterComponent.Scrape, "collecting metrics", e);
            await HttpResponseExtensions.SendAsync(
                context, StatusCodes.Status500InternalServerError, "failed to collect metrics; see the exporter's log output\n");
        }
        finally
        {
            body.SetLength(0);
            _spareBuffer = body;
        }
    }

    /// <summary>
    /// Creates a stream that compresses into the buffer. With 300 endpoints, a scrape is several megabytes. Gzip reduces that to about a
    /// tenth, and Prometheus requests gzip anyway.
    /// </summary>
    private static BufferedStream CreateCompressor(MemoryStream body) =>
        new(new GZipStream(body, CompressionLevel.Fastest, leaveOpen: true), BlockSize);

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

    /// <summary>Sends the body in blocks, because Kestrel copies each write in full before it waits for a slow client.</summary>
    private static async Task SendAsync(HttpContext context, MemoryStream compressed)
    {
        var encodings = context.RequestServices.GetRequiredService<IResponseCompressionProvider>();
        if (encodings.GetCompressionProvider(context) is GzipCompressionProvider)
        {
            context.Response.Headers.ContentEncoding = "gzip";
            var remaining = compressed.GetBuffer().AsMemory(0, (int)compressed.Length);
            while (!remaining.IsEmpty)
            {
                var length = Math.Min(remaining.Length, BlockSize);
                await context.Response.Body.WriteAsync(remaining[..length], context.RequestAborted);
                remaining = remaining[length..];
            }

            return;
        }

        compressed.Position = 0;
        await using var plain = new GZipStream(compressed, CompressionMode.Decompress, leaveOpen: true);
        await plain.CopyToAsync(context.Response.Body, context.RequestAborted);
    }
}
