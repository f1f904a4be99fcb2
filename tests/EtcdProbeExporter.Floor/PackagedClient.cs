using dotnet_etcd.interfaces;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;

namespace EtcdProbeExporter.Floor;

/// <summary>
/// The baseline for CPU cost with the exporter's libraries. It sends the same requests through dotnet-etcd and discards the responses.
/// </summary>
internal sealed class PackagedClient : IEndpointCaller
{
    private static readonly ByteString Key = ByteString.CopyFromUtf8("k");

    /// <summary>The lease renewal method. Like the exporter, this client uses a unary call instead of a stream with one message.</summary>
    private static readonly Method<LeaseKeepAliveRequest, LeaseKeepAliveResponse> Renewal = new(
        MethodType.Unary,
        "etcdserverpb.Lease",
        "LeaseKeepAlive",
        new Marshaller<LeaseKeepAliveRequest>(request => request.ToByteArray(), LeaseKeepAliveRequest.Parser.ParseFrom),
        new Marshaller<LeaseKeepAliveResponse>(answer => answer.ToByteArray(), LeaseKeepAliveResponse.Parser.ParseFrom));

    private readonly GrpcChannel _channel;
    private readonly CallInvoker _calls;
    private readonly IConnection _etcd;

    public PackagedClient(string endpoint)
    {
        _channel = GrpcChannel.ForAddress($"http://{endpoint}", new GrpcChannelOptions
        {
            HttpClient = new HttpClient(new SocketsHttpHandler { UseProxy = false, ActivityHeadersPropagator = null }),
            DisposeHttpClient = true,
        });
        _calls = _channel.CreateCallInvoker();
        _etcd = new dotnet_etcd.EtcdClient(_calls).GetConnection();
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
                await _calls.AsyncUnaryCall(Renewal, null, default, new LeaseKeepAliveRequest { ID = 1 }); // The lease does not exist.
                break;
        }
    }

    public async Task WatchAsync(CancellationToken ended)
    {
        using var watch = _etcd.WatchClient.Watch(cancellationToken: ended);
        try
        {
            var create = new WatchCreateRequest { Key = ByteString.CopyFromUtf8(Rounds.WatchedKey) };
            await watch.RequestStream.WriteAsync(new WatchRequest { CreateRequest = create }, ended);
            while (await watch.ResponseStream.MoveNext(ended))
            {
                // Discard the event.
            }
        }
        catch (RpcException) when (ended.IsCancellationRequested)
        {
            // The measurement has ended.
        }
    }

    public void Dispose() => _channel.Dispose();
}
