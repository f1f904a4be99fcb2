using System.Buffers.Binary;
using System.Net;
using System.Net.Http.Headers;
using EtcdProbeExporter.Harness.Etcd;
using Google.Protobuf;

namespace EtcdProbeExporter.Harness.Load;

/// <summary>
/// Keeps a fixed number of identical gRPC requests in flight until it is disposed. Responses are discarded without being parsed, so the
/// load costs the members much more than this process. The members must serve plain HTTP.
/// </summary>
internal sealed class GrpcLoad : IAsyncDisposable
{
    private const int FrameHeaderBytes = 5;

    private readonly CancellationTokenSource _stop = new();
    private readonly HttpClient _http = new(new SocketsHttpHandler { EnableMultipleHttp2Connections = true })
    {
        Timeout = Timeout.InfiniteTimeSpan,
    };

    private readonly byte[] _frame;
    private readonly Task _clients;

    /// <param name="members">The members that the clients are spread across.</param>
    /// <param name="clients">The number of concurrent requests.</param>
    /// <param name="method">The service and method, such as KV/Range.</param>
    /// <param name="request">The request message.</param>
    public GrpcLoad(IReadOnlyList<EtcdMember> members, int clients, string method, IMessage request)
    {
        _frame = [.. new byte[FrameHeaderBytes], .. request.ToByteArray()];
        BinaryPrimitives.WriteInt32BigEndian(_frame.AsSpan(1), _frame.Length - FrameHeaderBytes);
        _clients = Task.WhenAll(Enumerable.Range(0, clients).Select(
            client => RunClientAsync(new Uri($"http://{members[client % members.Count].Endpoint}/etcdserverpb.{method}"))));
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _clients;
        _http.Dispose();
        _stop.Dispose();
    }

    private async Task RunClientAsync(Uri url)
    {
        while (!_stop.IsCancellationRequested)
        {
            if (!await TrySendAsync(url))
            {
                await Task.Delay(100); // An overloaded member rejects requests at once, which would make this a busy loop.
            }
        }
    }

    private async Task<bool> TrySendAsync(Uri url)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, url)
        {
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Content = new ByteArrayContent(_frame) { Headers = { ContentType = new MediaTypeHeaderValue("application/grpc") } },
        };
        try
        {
            using var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, _stop.Token);
            await response.Content.CopyToAsync(Stream.Null, _stop.Token);
            return response.TrailingHeaders.TryGetValues("grpc-status", out var status) && status.Contains("0");
        }
        catch (Exception e) when (e is HttpRequestException or IOException or OperationCanceledException)
        {
            return false;
        }
    }
}
