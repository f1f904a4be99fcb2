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
internal sealed class MemberFetch : IDisposable
{
    /// <summary>
    /// The maximum body size, in bytes. etcd's metrics are about 200 kB, so a response about 100 times that size is not from etcd.
    /// </summary>
    public const int LargestBody = 16 * 1024 * 1024;

    private const int LongestType = 256;

    private readonly HttpClient _http;
    private readonly HttpResponseMessage _answer;

    private MemberFetch(HttpResponseMessage answer, Stream body, HttpClient http)
    {
        (_answer, Body, _http) = (answer, body, http);
        var headers = answer.Content.Headers;
        (ContentType, Length) = (TypeOf(headers.ContentType), headers.ContentLength);
        var encoding = string.Join(',', headers.ContentEncoding);
        ContentEncoding = encoding.Length > 0 ? "gzip" : null;
        Objection = (int)answer.StatusCode != StatusCodes.Status200OK ? $"returned HTTP {(int)answer.StatusCode} for the metrics request"
            : encoding is not ("" or "gzip") ? "returned an unexpected Content-Encoding"
            : Length > LargestBody ? $"returned a metrics response of {Length} bytes (the limit is {LargestBody})"
            : null;
    }

    /// <summary>The reason why the response cannot be forwarded, or null if it is valid.</summary>
    public string? Objection { get; }

    public string ContentType { get; }

    /// <summary>The encoding to forward, or null if there is none. gzip is never requested, but a member may still send it.</summary>
    public string? ContentEncoding { get; }

    /// <summary>The content length, or null if the member did not send one.</summary>
    public long? Length { get; }

    public Stream Body { get; }

    /// <param name="cluster">Provides the metrics URL of the members and the TLS credentials for https.</param>
    /// <param name="accept">The value of the Accept header, or an empty string to accept any format.</param>
    public static async Task<MemberFetch> StartAsync(
        ClusterContext cluster, EndpointAddress endpoint, string accept, CancellationToken cancellationToken)
    {
        var url = MetricsUrlTemplate.Resolve(cluster.Configuration, endpoint);
        var tls = url.Scheme == Uri.UriSchemeHttps ? cluster.Credentials.Tls.ToOptions(url.Host) : null;
        tls?.ApplicationProtocols = [SslApplicationProtocol.Http11]; // HTTP/1.1 also works with a dedicated metrics listener.
        var http = PlainHttp.Client(tls, Timeout.InfiniteTimeSpan);
        HttpResponseMessage? answer = null;
        try
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, url);
            if (accept.Length > 0)
            {
                request.Headers.TryAddWithoutValidation("Accept", accept);
            }

            answer = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
            return new MemberFetch(answer, await answer.Content.ReadAsStreamAsync(cancellationToken), http);
        }
        catch
        {
            answer?.Dispose();
            http.Dispose();
            throw;
        }
    }

    public void Dispose()
    {
        _answer.Dispose();
        _http.Dispose();
    }

    /// <summary>
    /// Allows only metrics content types. With any other type, a browser could render the response as one of the exporter's pages.
    /// </summary>
    private static string TypeOf(MediaTypeHeaderValue? said) =>
        said?.MediaType?.ToLowerInvariant() is "text/plain" or "application/openmetrics-text" or "application/vnd.google.protobuf"
        && said.ToString() is { Length: <= LongestType } text
            ? text
            : "text/plain; charset=utf-8";
}

/// <summary>Reads a member's metrics line by line, using a fixed-size buffer regardless of what the member sends.</summary>
internal static class MetricLines
{
    private const int BlockSize = 64 * 1024;

    private const int LongestObjection = 200;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Fetches the metrics of the member behind an endpoint. Returns the sample, or an error message if the fetch failed.
    /// </summary>
    public static async Task<(MemberReading? Reading, string Objection)> AskAsync(
        ClusterContext cluster, EndpointAddress endpoint, CancellationToken cancellationToken)
    {
        var (at, reader) = (cluster.Time.Now(), new MemberReading.Reader());
        using var patience = new CancellationTokenSource(Patience, cluster.Time);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, patience.Token);
        try
        {
            using var fetch = await MemberFetch.StartAsync(cluster, endpoint, "", deadline.Token);
            if ((fetch.Objection ?? (fetch.ContentEncoding is null ? null : "returned an unexpected Content-Encoding")) is { } why)
            {
                return (null, why);
            }

            await ReadAsync(fetch.Body, reader.Add, deadline.Token);
            return reader.Read(at) is { } reading ? (reading, "") : (null, "returned a response without etcd metrics");
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return (null, $"did not respond within {Patience.TotalSeconds:0}s");
        }
        catch (Exception e) when (e is HttpRequestException or IOException)
        {
            var why = (e.InnerException ?? e).Message; // This may contain text from the server.
            return (null, why[..Math.Min(why.Length, LongestObjection)]);
        }
    }

    /// <param name="take">Receives each line without its line terminator.</param>
    /// <exception cref="IOException">The response was truncated, or the response or one of its lines exceeds the size limit.</exception>
    public static async Task ReadAsync(Stream body, Action<ReadOnlySpan<byte>> take, CancellationToken cancellationToken)
    {
        using var block = MemoryPool<byte>.Shared.Rent(BlockSize);
        var (kept, total) = (0, 0L);
        while (await body.ReadAsync(block.Memory[kept..BlockSize], cancellationToken) is > 0 and var read)
        {
            total += read;
            kept = Split(block.Memory.Span[..(kept + read)], take);
            if (kept == BlockSize || total > MemberFetch.LargestBody)
            {
                throw new IOException("the metrics response or one of its lines exceeds the size limit");
            }
        }

        take(block.Memory.Span[..kept]);
    }

    /// <summary>
    /// Processes the complete lines and moves the remaining bytes to the start of the buffer. Returns the number of remaining bytes.
    /// </summary>
    private static int Split(Span<byte> block, Action<ReadOnlySpan<byte>> take)
    {
        var rest = block;
        for (int end; (end = rest.IndexOf((byte)'\n')) >= 0; rest = rest[(end + 1)..])
        {
            take(rest[..end]);
        }

        rest.CopyTo(block);
        return rest.Length;
    }
}
