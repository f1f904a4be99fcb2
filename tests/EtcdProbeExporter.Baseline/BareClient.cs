using System.Net;
using System.Text;

namespace EtcdProbeExporter.Baseline;

/// <summary>
/// The baseline for CPU cost and request latency. It sends the same requests and receives the same watch events as the exporter, using only
/// the .NET HTTP/2 client. It does not encode messages, evaluate results or publish metrics.
/// </summary>
internal static class BareClient
{
    /// <summary>
    /// The methods and encoded requests (etcd api/etcdserverpb/rpc.proto), in the order that <see cref="IEndpointCaller.CallAsync"/> uses.
    /// </summary>
    private static readonly (string Method, byte[] Message)[] Calls =
    [
        ("KV/Put", [0x0a, 0x01, (byte)'k', 0x12, 0x01, (byte)'v']),
        ("KV/Range", [0x0a, 0x01, (byte)'k']),
        ("KV/Range", [0x0a, 0x01, (byte)'k', 0x38, 0x01]), // This is a serializable read.
        ("Maintenance/Status", []),
        ("Cluster/MemberList", []),
        ("Lease/LeaseKeepAlive", [0x08, 0x01]), // The lease does not exist.
    ];

    private static readonly byte[] EncodedWatchedKey =
        [0x0a, (byte)BaselineProber.WatchedKey.Length, .. Encoding.ASCII.GetBytes(BaselineProber.WatchedKey)];

    /// <summary>Generates one event per interval for every watch, as the exporter's cluster probe does.</summary>
    public static async Task GenerateEventsAsync(string endpoint, TimeSpan interval, CancellationToken cancellationToken)
    {
        using var client = CreateInvoker();
        using var timer = new PeriodicTimer(interval);
        try
        {
            while (await timer.WaitForNextTickAsync(cancellationToken))
            {
                await CallAsync(client, GetMethodUrl(endpoint, "KV/Put"), [.. EncodedWatchedKey, 0x12, 0x01, (byte)'v']);
            }
        }
        catch (OperationCanceledException)
        {
            // The measurement has ended.
        }
    }

    /// <summary>Creates a client that uses plain HTTP/2.</summary>
    public static IEndpointCaller Create(string endpoint) => new HttpCaller(endpoint);

    private static async Task WatchAsync(HttpMessageInvoker client, Uri url, CancellationToken cancellationToken)
    {
        using var request = CreateRequest(
            url, new OpenStreamContent(AddGrpcFrame([0x0a, (byte)EncodedWatchedKey.Length, .. EncodedWatchedKey]), cancellationToken));
        using var response = await client.SendAsync(request, CancellationToken.None);
        var events = await response.Content.ReadAsStreamAsync(CancellationToken.None);
        var buffer = new byte[1024];
        try
        {
            while (await events.ReadAsync(buffer, cancellationToken) > 0)
            {
                // Discard the event.
            }
        }
        catch (Exception e) when (e is OperationCanceledException or HttpRequestException or IOException
            && cancellationToken.IsCancellationRequested)
        {
            return;
        }

        throw new InvalidOperationException($"{url} closed the watch stream");
    }

    private static async Task CallAsync(HttpMessageInvoker client, Uri url, byte[] message)
    {
        using var request = CreateRequest(url, new ByteArrayContent(AddGrpcFrame(message)));
        using var response = await client.SendAsync(request, CancellationToken.None);
        var body = await response.Content.ReadAsByteArrayAsync(CancellationToken.None);
        if (body.Length == 0)
        {
            throw new InvalidOperationException($"{url} returned an empty response");
        }
    }

    private static HttpMessageInvoker CreateInvoker() => new(new SocketsHttpHandler { UseProxy = false, ActivityHeadersPropagator = null });

    private static Uri GetMethodUrl(string endpoint, string method) => new($"http://{endpoint}/etcdserverpb.{method}");

    private static byte[] AddGrpcFrame(byte[] message) => [0, 0, 0, 0, (byte)message.Length, .. message];

    private static HttpRequestMessage CreateRequest(Uri url, HttpContent content)
    {
        var request = new HttpRequestMessage(HttpMethod.Post, url)
        {
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Content = content,
        };
        content.Headers.TryAddWithoutValidation("Content-Type", "application/grpc");
        request.Headers.TryAddWithoutValidation("TE", "trailers");
        return request;
    }

    private sealed class HttpCaller(string endpoint) : IEndpointCaller
    {
        private readonly HttpMessageInvoker _client = CreateInvoker();
        private readonly List<Uri> _urls = [.. Calls.Select(c => GetMethodUrl(endpoint, c.Method))];

        public Task CallAsync(int call) => BareClient.CallAsync(_client, _urls[call], Calls[call].Message);

        public Task WatchAsync(CancellationToken cancellationToken) =>
            BareClient.WatchAsync(_client, GetMethodUrl(endpoint, "Watch/Watch"), cancellationToken);

        public void Dispose() => _client.Dispose();
    }

    /// <summary>Sends one message and keeps the request stream open, because etcd ends a watch when the client closes its side.</summary>
    private sealed class OpenStreamContent(byte[] message, CancellationToken cancellationToken) : HttpContent
    {
        protected override async Task SerializeToStreamAsync(Stream stream, TransportContext? context)
        {
            await stream.WriteAsync(message, cancellationToken);
            await stream.FlushAsync(cancellationToken);
            await Task.Delay(Timeout.Infinite, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        protected override bool TryComputeLength(out long length)
        {
            length = 0;
            return false;
        }
    }
}
