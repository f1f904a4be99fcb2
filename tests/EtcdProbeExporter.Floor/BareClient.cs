using System.Net;
using System.Text;

namespace EtcdProbeExporter.Floor;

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

    private static readonly byte[] WatchedKey = [0x0a, (byte)Rounds.WatchedKey.Length, .. Encoding.ASCII.GetBytes(Rounds.WatchedKey)];

    /// <summary>Generates one event per interval for every watch, as the exporter's cluster probe does.</summary>
    public static async Task MakeEventsAsync(string endpoint, TimeSpan interval, CancellationToken ended)
    {
        using var client = Client();
        using var timer = new PeriodicTimer(interval);
        try
        {
            while (await timer.WaitForNextTickAsync(ended))
            {
                await CallAsync(client, UrlOf(endpoint, "KV/Put"), [.. WatchedKey, 0x12, 0x01, (byte)'v']);
            }
        }
        catch (OperationCanceledException)
        {
            // The measurement has ended.
        }
    }

    /// <summary>Creates a client that uses plain HTTP/2.</summary>
    public static IEndpointCaller Open(string endpoint) => new HttpCaller(endpoint);

    private static async Task WatchAsync(HttpMessageInvoker client, Uri url, CancellationToken ended)
    {
        using var request = Request(url, new OpenContent(Framed([0x0a, (byte)WatchedKey.Length, .. WatchedKey]), ended));
        using var answer = await client.SendAsync(request, CancellationToken.None);
        var events = await answer.Content.ReadAsStreamAsync(CancellationToken.None);
        var buffer = new byte[1024];
        try
        {
            while (await events.ReadAsync(buffer, ended) > 0)
            {
                // Discard the event.
            }
        }
        catch (Exception e) when (e is OperationCanceledException or HttpRequestException or IOException && ended.IsCancellationRequested)
        {
            return;
        }

        throw new InvalidOperationException($"{url} closed the watch stream");
    }

    private static async Task CallAsync(HttpMessageInvoker client, Uri url, byte[] message)
    {
        using var request = Request(url, new ByteArrayContent(Framed(message)));
        using var answer = await client.SendAsync(request, CancellationToken.None);
        var body = await answer.Content.ReadAsByteArrayAsync(CancellationToken.None);
        if (body.Length == 0)
        {
            throw new InvalidOperationException($"{url} returned an empty response");
        }
    }

    private static HttpMessageInvoker Client() => new(new SocketsHttpHandler { UseProxy = false, ActivityHeadersPropagator = null });

    private static Uri UrlOf(string endpoint, string method) => new($"http://{endpoint}/etcdserverpb.{method}");

    private static byte[] Framed(byte[] message) => [0, 0, 0, 0, (byte)message.Length, .. message];

    private static HttpRequestMessage Request(Uri url, HttpContent content)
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
        private readonly HttpMessageInvoker _client = Client();
        private readonly List<Uri> _urls = [.. Calls.Select(c => UrlOf(endpoint, c.Method))];

        public Task CallAsync(int call) => BareClient.CallAsync(_client, _urls[call], Calls[call].Message);

        public Task WatchAsync(CancellationToken ended) =>
            BareClient.WatchAsync(_client, UrlOf(endpoint, "Watch/Watch"), ended);

        public void Dispose() => _client.Dispose();
    }

    /// <summary>Sends one message and keeps the request stream open, because etcd ends a watch when the client closes its side.</summary>
    private sealed class OpenContent(byte[] message, CancellationToken ended) : HttpContent
    {
        protected override async Task SerializeToStreamAsync(Stream stream, TransportContext? context)
        {
            await stream.WriteAsync(message, ended);
            await stream.FlushAsync(ended);
            await Task.Delay(Timeout.Infinite, ended).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        protected override bool TryComputeLength(out long length)
        {
            length = 0;
            return false;
        }
    }
}
