using dotnet_etcd.interfaces;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;

namespace EtcdProbeExporter.Baseline;

/// <summary>
/// The baseline for CPU cost with the exporter's libraries. It sends the same requests through dotnet-etcd and discards the responses.
/// </summary>
internal sealed class LibraryClient : IEndpointCaller
{
    private static readonly ByteString Key = ByteString.CopyFromUtf8("k");

    /// <summary>The lease renewal method. Like the exporter, this client uses a unary call instead of a stream with one message.</summary>
    private static readonly Method<LeaseKeepAliveRequest, LeaseKeepAliveResponse> LeaseKeepAliveMethod = new(
        MethodType.Unary,
        "etcdserverpb.Lease",
        "LeaseKeepAlive",
        new Marshaller<LeaseKeepAliveRequest>(request => request.ToByteArray(), LeaseKeepAliveRequest.Parser.ParseFrom),
        new Marshaller<LeaseKeepAliveResponse>(response => response.ToByteArray(), LeaseKeepAliveResponse.Parser.ParseFrom));

    private readonly GrpcChannel _channel;
    private readonly CallInvoker _invoker;
    private readonly IConnection _etcd;

    public LibraryClient(string endpoint)
    {
        _channel = GrpcChannel.ForAddress($"http://{endpoint}", new GrpcChannelOptions
        {
            HttpClient = new HttpClient(new SocketsHttpHandler { UseProxy = false, ActivityHeadersPropagator = null }),
            DisposeHttpClient = true,
        });
        _invoker = _channel.CreateCallInvoker();
        _etcd = new dotnet_etcd.EtcdClient(_invoker).GetConnection();
    }

    public async Task CallAsync(int call)
    {
        switch (call)
        {
            case 0:
                await _etcd.KVClient.PutAsync(new PutRequest { Key = Key, Value = Key });
                break;
            case 1 or 2:
                await _etcd.KVClient.RangeAsync(new RangeRequest { Key = Key, Serializable = call == 2 });
                break;
            case 3:
                await _etcd.MaintenanceClient.StatusAsync(new StatusRequest());
                break;
            case 4:
                await _etcd.ClusterClient.MemberListAsync(new MemberListRequest());
                break;
            default:
                // The lease does not exist.
                await _invoker.AsyncUnaryCall(LeaseKeepAliveMethod, null, default, new LeaseKeepAliveRequest { ID = 1 });
                break;
        }
    }

    public async Task WatchAsync(CancellationToken cancellationToken)
    {
        using var watch = _etcd.WatchClient.Watch(cancellationToken: cancellationToken);
        try
        {
            var create = new WatchCreateRequest { Key = ByteString.CopyFromUtf8(BaselineProber.WatchedKey) };
            await watch.RequestStream.WriteAsync(new WatchRequest { CreateRequest = create }, cancellationToken);
            while (await watch.ResponseStream.MoveNext(cancellationToken))
            {
                // Discard the event.
            }
        }
        catch (RpcException) when (cancellationToken.IsCancellationRequested)
        {
            // The measurement has ended.
        }
    }

    public void Dispose() => _channel.Dispose();
}
