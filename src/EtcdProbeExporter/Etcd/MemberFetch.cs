using System.Buffers;
using System.Net.Http.Headers;
using System.Net.Security;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// A member's answer whose headers are here and whose body is still to be read. A connection per fetch: four handshakes a minute cost
/// nothing, and renewed certificate files always count.
/// </summary>
internal sealed class MemberFetch : IDisposable
{
    /// <summary>etcd's exposition is some 200 kB; what is a hundred times that is not etcd's.</summary>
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

    /// <summary>Why this is no answer that could be passed on; null: it is one.</summary>
    public string? Objection { get; }

    public string ContentType { get; }

    /// <summary>gzip is not asked for, and a member that sends it all the same is passed on with that said.</summary>
    public string? ContentEncoding { get; }

    /// <summary>Null when the member did not say.</summary>
    public long? Length { get; }

    public Stream Body { get; }

    /// <param name="cluster">Says where its members serve their metrics, and has the identity that is shown where that is https.</param>
    /// <param name="accept">Which formats are wanted; empty: whatever there is.</param>
    public static async Task<MemberFetch> StartAsync(
        ClusterContext cluster, EndpointAddress endpoint, string accept, CancellationToken cancellationToken)
    {
        var url = MetricsUrlTemplate.Resolve(cluster.Configuration, endpoint);
        var tls = url.Scheme == Uri.UriSchemeHttps ? cluster.Credentials.Tls.ToOptions(url.Host) : null;
        tls?.ApplicationProtocols = [SslApplicationProtocol.Http11]; // a plain GET, also where metrics have a listener of their own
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

    /// <summary>What a member may call its metrics. Anything else could make a browser take them for a page of ours.</summary>
    private static string TypeOf(MediaTypeHeaderValue? said) =>
        said?.MediaType?.ToLowerInvariant() is "text/plain" or "application/openmetrics-text" or "application/vnd.google.protobuf"
        && said.ToString() is { Length: <= LongestType } text
            ? text
            : "text/plain; charset=utf-8";
}

/// <summary>The lines of a member's own metrics, one after the other, in a block of fixed size whatever the member sends.</summary>
internal static class MetricLines
{
    private const int BlockSize = 64 * 1024;

    private const int LongestObjection = 200;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    /// <summary>Asks the member behind an endpoint. Returns what it said, or why that could not be read.</summary>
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
            var why = (e.InnerException ?? e).Message; // may hold what the peer wrote
            return (null, why[..Math.Min(why.Length, LongestObjection)]);
        }
    }

    /// <param name="take">Gets each line, without its end.</param>
    /// <exception cref="IOException">The member broke off, or says more than a member's metrics hold.</exception>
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

    /// <summary>Moves what is behind the last line's end to the front. Returns how much that is.</summary>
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
