using System.Buffers;
using System.Net.Http.Headers;
using System.Net.Security;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// A response from a member's metrics endpoint whose headers have been received and whose body has not been read. Each fetch opens a new
/// connection. Four handshakes per minute are negligible, and renewed certificates take effect immediately.
/// </summary>
internal sealed class MemberMetricsResponse : IDisposable
{
    /// <summary>
    /// The maximum body size, in bytes. etcd's metrics are about 200 kB, so a response about 100 times that size is not from etcd.
    /// </summary>
    public const int MaxBodySize = 16 * 1024 * 1024;

    private const int MaxContentTypeLength = 256;

    private readonly HttpClient _http;
    private readonly HttpResponseMessage _response;

    private MemberMetricsResponse(HttpResponseMessage response, Stream body, HttpClient http)
    {
        (_response, Body, _http) = (response, body, http);
        var headers = response.Content.Headers;
        (ContentType, Length) = (SanitizeContentType(headers.ContentType), headers.ContentLength);
        var encoding = string.Join(',', headers.ContentEncoding);
        ContentEncoding = encoding.Length > 0 ? "gzip" : null;
        Error = (int)response.StatusCode != StatusCodes.Status200OK ? $"returned HTTP {(int)response.StatusCode} for the metrics request"
            : encoding is not ("" or "gzip") ? "returned an unexpected Content-Encoding"
            : Length > MaxBodySize ? $"returned a metrics response of {Length} bytes (the limit is {MaxBodySize})"
            : null;
    }

    /// <summary>The reason why the response cannot be forwarded, or null if it is valid.</summary>
    public string? Error { get; }

    public string ContentType { get; }

    /// <summary>The encoding to forward, or null if there is none. gzip is never requested, but a member may still send it.</summary>
    public string? ContentEncoding { get; }

    /// <summary>The content length, or null if the member did not send one.</summary>
    public long? Length { get; }

    public Stream Body { get; }

    /// <param name="cluster">Provides the metrics URL of the members and the TLS credentials for https.</param>
    /// <param name="accept">The value of the Accept header, or an empty string to accept any format.</param>
    public static async Task<MemberMetricsResponse> FetchAsync(
        ClusterContext cluster, EndpointAddress endpoint, string accept, CancellationToken cancellationToken)
    {
        var url = MetricsUrlTemplate.Resolve(cluster.Configuration, endpoint);
        var tls = url.Scheme == Uri.UriSchemeHttps ? cluster.Credentials.Tls.CreateClientOptions(url.Host) : null;
        tls?.ApplicationProtocols = [SslApplicationProtocol.Http11]; // HTTP/1.1 also works with a dedicated metrics listener.
        var http = HttpClientFactory.Create(tls, Timeout.InfiniteTimeSpan);
        HttpResponseMessage? response = null;
        try
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, url);
            if (accept.Length > 0)
            {
                request.Headers.TryAddWithoutValidation("Accept", accept);
            }

            response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
            return new MemberMetricsResponse(response, await response.Content.ReadAsStreamAsync(cancellationToken), http);
        }
        catch
        {
            response?.Dispose();
            http.Dispose();
            throw;
        }
    }

    public void Dispose()
    {
        _response.Dispose();
        _http.Dispose();
    }

    /// <summary>
    /// Allows only metrics content types. With any other type, a browser could render the response as one of the exporter's pages.
    /// </summary>
    private static string SanitizeContentType(MediaTypeHeaderValue? contentType) =>
        contentType?.MediaType?.ToLowerInvariant() is "text/plain" or "application/openmetrics-text" or "application/vnd.google.protobuf"
        && contentType.ToString() is { Length: <= MaxContentTypeLength } text
            ? text
            : "text/plain; charset=utf-8";
}

/// <summary>Reads a member's metrics line by line, using a fixed-size buffer regardless of what the member sends.</summary>
internal static class MetricLineReader
{
    private const int BufferSize = 64 * 1024;

    private const int MaxErrorLength = 200;

    private static readonly TimeSpan FetchTimeout = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Fetches the metrics of the member behind an endpoint. Returns the sample, or an error message if the fetch failed.
    /// </summary>
    public static async Task<(MemberMetricsSample? Sample, string Error)> FetchSampleAsync(
        ClusterContext cluster, EndpointAddress endpoint, CancellationToken cancellationToken)
    {
        var (requestedAt, builder) = (cluster.Time.Now(), new MemberMetricsSample.Builder());
        using var timeout = new CancellationTokenSource(FetchTimeout, cluster.Time);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            using var response = await MemberMetricsResponse.FetchAsync(cluster, endpoint, "", deadline.Token);
            if ((response.Error ?? (response.ContentEncoding is null ? null : "returned an unexpected Content-Encoding")) is { } error)
            {
                return (null, error);
            }

            await ReadAsync(response.Body, builder.AddLine, deadline.Token);
            return builder.Build(requestedAt) is { } sample ? (sample, "") : (null, "returned a response without etcd metrics");
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return (null, $"did not respond within {FetchTimeout.TotalSeconds:0}s");
        }
        catch (Exception e) when (e is HttpRequestException or IOException)
        {
            var error = (e.InnerException ?? e).Message; // This may contain text from the server.
            return (null, error[..Math.Min(error.Length, MaxErrorLength)]);
        }
    }

    /// <param name="onLine">Receives each line without its line terminator.</param>
    /// <exception cref="IOException">The response was truncated, or the response or one of its lines exceeds the size limit.</exception>
    public static async Task ReadAsync(Stream body, Action<ReadOnlySpan<byte>> onLine, CancellationToken cancellationToken)
    {
        using var buffer = MemoryPool<byte>.Shared.Rent(BufferSize);
        var (buffered, total) = (0, 0L);
        while (await body.ReadAsync(buffer.Memory[buffered..BufferSize], cancellationToken) is > 0 and var read)
        {
            total += read;
            buffered = ProcessLines(buffer.Memory.Span[..(buffered + read)], onLine);
            if (buffered == BufferSize || total > MemberMetricsResponse.MaxBodySize)
            {
                throw new IOException("the metrics response or one of its lines exceeds the size limit");
            }
        }

        onLine(buffer.Memory.Span[..buffered]);
    }

    /// <summary>
    /// Processes the complete lines and moves the remaining bytes to the start of the buffer. Returns the number of remaining bytes.
    /// </summary>
    private static int ProcessLines(Span<byte> buffer, Action<ReadOnlySpan<byte>> onLine)
    {
        var rest = buffer;
        for (int end; (end = rest.IndexOf((byte)'\n')) >= 0; rest = rest[(end + 1)..])
        {
            onLine(rest[..end]);
        }

        rest.CopyTo(buffer);
        return rest.Length;
    }
}
