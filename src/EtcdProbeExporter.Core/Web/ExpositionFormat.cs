using EtcdProbeExporter.Metrics;
using Microsoft.Net.Http.Headers;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Selects the exposition format from the Accept header. The supported type with the highest quality value wins, and ties go to the first
/// one listed. The fallback is text format 0.0.4, which every scraper supports. See
/// https://prometheus.io/docs/instrumenting/content_negotiation/.
/// </summary>
internal sealed record ExpositionFormat(string ContentType, bool IsOpenMetrics = false)
{
    private static readonly ExpositionFormat Text = new("text/plain; version=0.0.4; charset=utf-8");

    /// <summary>
    /// Whether the format is protobuf. Only this format carries start timestamps and native histograms here, and Prometheus prefers it when
    /// it is configured to store them.
    /// </summary>
    public bool IsProtobuf => ContentType == ProtobufWriter.ContentType;

    public static ExpositionFormat Select(IEnumerable<MediaTypeHeaderValue> accept)
    {
        var best = Text;
        var bestWeight = 0.0;
        foreach (var range in accept)
        {
            var weight = range.Quality ?? 1;
            if (weight > bestWeight && Match(range) is { } format)
            {
                best = format;
                bestWeight = weight;
            }
        }

        return best;
    }

    private static ExpositionFormat? Match(MediaTypeHeaderValue range)
    {
        var isDelimitedMetricFamily = GetParameter(range, "proto") == "io.prometheus.client.MetricFamily"
            && GetParameter(range, "encoding") == "delimited";
        return (range.MediaType.Value?.ToLowerInvariant(), GetParameter(range, "version")) switch
        {
            ("text/plain", null or "0.0.4") or ("text/*" or "*/*", _) => Text,

            // Prometheus 3 requests this version. No exported name needs escaping, so the output is identical to 0.0.4.
            ("text/plain", "1.0.0") => new($"text/plain; {FormatVersion1Parameters(range)}"),
            ("application/openmetrics-text", null or "1.0.0") =>
                new($"application/openmetrics-text; {FormatVersion1Parameters(range)}", IsOpenMetrics: true),
            ("application/vnd.google.protobuf", _) when isDelimitedMetricFamily => new(ProtobufWriter.ContentType),
            _ => null,
        };
    }

    // The escaping scheme is echoed in a response header, so only the values in the specification are allowed.
    private static string FormatVersion1Parameters(MediaTypeHeaderValue range)
    {
        var requested = GetParameter(range, "escaping");
        var escaping = requested is "allow-utf-8" or "dots" or "values" ? requested : "underscores";
        return "version=1.0.0; charset=utf-8; escaping=" + escaping;
    }

    private static string? GetParameter(MediaTypeHeaderValue range, string name) =>
        range.Parameters.FirstOrDefault(p => p.Name.Equals(name, StringComparison.OrdinalIgnoreCase))?.GetUnescapedValue().Value;
}
