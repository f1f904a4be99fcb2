using System.IO.Compression;

using EtcdProbeExporter.Common;
using EtcdProbeExporter.Metrics;
using Microsoft.AspNetCore.ResponseCompression;
using Microsoft.Net.Http.Headers;
using Prometheus;

namespace EtcdProbeExporter.Web;

/// <summary>
/// <c>/metrics</c>: the endpoint of prometheus-net, and around it what that leaves open. It writes into memory while nothing changes the
/// metrics; then the answer goes out block by block, however slowly it is read. One that cannot be completed ends as an error or as a
/// broken connection, never as a shorter body. Scrapes may overlap.
/// </summary>
/// <param name="refresh">Brings up to date what is read at a scrape.</param>
/// <param name="errors">Takes what goes wrong while they are collected.</param>
/// <param name="nativeOnly">Whether a scraper that takes native histograms gets no classic buckets beside them.</param>
internal sealed class MetricsEndpoint(MetricRegistry registry, Action refresh, InternalErrors errors, bool nativeOnly = false)
{
    private const int BlockSize = 1 << 14;

    private readonly ProtobufWriter _protobuf = new(registry, classic: !nativeOnly); // scrapes are written one at a time
    private MemoryStream? _idle; // of the last scrape, for the next one: of a large fleet it would be the most garbage of all

    public void Map(IEndpointRouteBuilder routes, string path) => routes
        .MapMetrics(settings => settings.Registry = registry.Library, path)
        .WithMetadata(new HttpMethodMetadata(Routes.Reading))
        .Add(endpoint =>
        {
            var write = endpoint.RequestDelegate!;
            endpoint.RequestDelegate = context => AnswerAsync(context, write);
        });

    private async Task AnswerAsync(HttpContext context, RequestDelegate write)
    {
        var format = ExpositionFormat.Select(context.Request.GetTypedHeaders().Accept);
        var body = Interlocked.Exchange(ref _idle, null) ?? new MemoryStream();
        try
        {
            await registry.Changes.ReadAsync(
                async () =>
                {
                    refresh();
                    await using var packed = Pack(body);
                    await WriteAsync(context, write, format, packed);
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
            errors.Report(ExporterPart.Scrape, "collecting metrics", e);
            await Answers.SendAsync(
                context, StatusCodes.Status500InternalServerError, "failed to collect metrics; see the exporter's log output\n");
        }
        finally
        {
            body.SetLength(0);
            _idle = body;
        }
    }

    /// <summary>A tenth of what it would take otherwise, and what Prometheus asks for.</summary>
    private static BufferedStream Pack(MemoryStream body) =>
        new(new GZipStream(body, CompressionLevel.Fastest, leaveOpen: true), BlockSize);

    /// <summary>Into memory and not to the client: protobuf is our own, text the library's.</summary>
    private async Task WriteAsync(HttpContext context, RequestDelegate write, ExpositionFormat format, Stream memory)
    {
        if (format.IsNative)
        {
            _protobuf.Write(memory);
            return;
        }

        // It chooses between its two formats by the header, unless a parameter of the query says another one.
        context.Request.Headers.Accept = format.IsOpenMetrics ? "application/openmetrics-text" : "text/plain";
        context.Request.QueryString = default;
        var client = context.Response.Body;
        await using var canonical = new CanonicalBounds(memory);
        context.Response.Body = format.IsOpenMetrics ? memory : canonical;
        try
        {
            await write(context);
        }
        finally
        {
            context.Response.Body = client;
        }

        context.RequestAborted.ThrowIfCancellationRequested(); // the library keeps that to itself
    }

    /// <summary>Block by block: the server copies what it is given before it waits for a slow reader.</summary>
    private static async Task SendAsync(HttpContext context, MemoryStream packed)
    {
        var encodings = context.RequestServices.GetRequiredService<IResponseCompressionProvider>();
        if (encodings.GetCompressionProvider(context) is GzipCompressionProvider)
        {
            context.Response.Headers.ContentEncoding = "gzip";
            var left = packed.GetBuffer().AsMemory(0, (int)packed.Length);
            while (Math.Min(left.Length, BlockSize) is > 0 and var length)
            {
                await context.Response.Body.WriteAsync(left[..length], context.RequestAborted);
                left = left[length..];
            }

            return;
        }

        packed.Position = 0;
        await using var plain = new GZipStream(packed, CompressionMode.Decompress, leaveOpen: true);
        await plain.CopyToAsync(context.Response.Body, context.RequestAborted);
    }
}

/// <summary>
/// Which exposition format the Accept header asks for: the supported one with the highest weight, the first of equals; text 0.0.4 where
/// nothing matches, because every scraper reads that. Prometheus' list: https://prometheus.io/docs/instrumenting/content_negotiation/
/// </summary>
internal sealed record ExpositionFormat(string ContentType, bool IsOpenMetrics = false)
{
    private static readonly ExpositionFormat Text = new("text/plain; version=0.0.4; charset=utf-8");

    /// <summary>
    /// Protobuf: the only format with times of creation and native histograms, and what Prometheus asks for first when it stores these.
    /// </summary>
    public bool IsNative => ContentType == ProtobufWriter.ContentType;

    public static ExpositionFormat Select(IEnumerable<MediaTypeHeaderValue> accept)
    {
        var best = (Format: Text, Weight: 0.0);
        foreach (var range in accept)
        {
            var weight = range.Quality ?? 1;
            if (weight > best.Weight && Match(range) is { } format)
            {
                best = (format, weight);
            }
        }

        return best.Format;
    }

    private static ExpositionFormat? Match(MediaTypeHeaderValue range)
    {
        var isFamilies = Parameter(range, "proto") == "io.prometheus.client.MetricFamily" && Parameter(range, "encoding") == "delimited";
        return (range.MediaType.Value?.ToLowerInvariant(), Parameter(range, "version")) switch
        {
            ("text/plain", null or "0.0.4") or ("text/*" or "*/*", _) => Text,

            // Its name since Prometheus 3. No name of ours needs escaping, so the bytes are those of 0.0.4.
            ("text/plain", "1.0.0") => new($"text/plain; {Version1(range)}"),
            ("application/openmetrics-text", null or "1.0.0") =>
                new($"application/openmetrics-text; {Version1(range)}", IsOpenMetrics: true),
            ("application/vnd.google.protobuf", _) when isFamilies => new(ProtobufWriter.ContentType),
            _ => null,
        };
    }

    // Echoed, so only what the specification knows: a header is no place for what a client wrote.
    private static string Version1(MediaTypeHeaderValue range) => "version=1.0.0; charset=utf-8; escaping="
        + (Parameter(range, "escaping") is { } asked and ("allow-utf-8" or "dots" or "values") ? asked : "underscores");

    private static string? Parameter(MediaTypeHeaderValue range, string name) =>
        range.Parameters.FirstOrDefault(p => p.Name.Equals(name, StringComparison.OrdinalIgnoreCase))?.GetUnescapedValue().Value;
}
