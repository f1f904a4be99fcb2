using System.Runtime.CompilerServices;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Empty = Google.Protobuf.WellKnownTypes.Empty;
using dotnet_etcd.interfaces;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// The calls of one endpoint, on one connection, each tried once. Failures come back as values; only cancellation by the caller throws.
/// </summary>
internal sealed class EtcdClient(GrpcConnection connection, Login? login, TimeProvider time)
{
    private static readonly Metadata RequiresLeader = new() { { "hasleader", "true" } };

    /// <summary>etcd's Range (etcdserver/etcdserverpb/rpc.proto), whose answer is received to its end and not looked at.</summary>
    private static readonly Method<RangeRequest, Empty> DiscardedRange = new(
        MethodType.Unary, "etcdserverpb.KV", "Range", Whole(RangeRequest.Parser), new(static (_, _) => { }, static _ => new Empty()));

    /// <summary>
    /// etcd has a stream for renewals of a lease, and the library a client of it. A stream that ends with its first message is the same on
    /// the wire as a call with one request, and that leaves in one packet and not in three.
    /// </summary>
    private static readonly Method<LeaseKeepAliveRequest, LeaseKeepAliveResponse> OneRenewal = new(
        MethodType.Unary, "etcdserverpb.Lease", "LeaseKeepAlive",
        Whole(LeaseKeepAliveRequest.Parser), Whole(LeaseKeepAliveResponse.Parser));

    private readonly IConnection _etcd = new dotnet_etcd.EtcdClient(connection.Invoker).GetConnection();
    private Metadata? _headers; // of the newest token

    /// <summary>See <see cref="GrpcConnection.Connections"/>.</summary>
    public int Connections => connection.Connections;

    /// <inheritdoc cref="Silence.HeardAt"/>
    public TimeSpan? HeardAt => connection.HeardAt;

    /// <summary>The newest connection, by a number that no other connection of the process has; 0 before the first.</summary>
    public int ConnectionNumber =>
        connection.Connections is 0 ? 0 : HashCode.Combine(RuntimeHelpers.GetHashCode(connection), connection.Connections);

    /// <summary>Which cluster was found at the end of which connection, by the newest question; null before that.</summary>
    public (int Connection, ulong ClusterId)? Found { get; set; }

    /// <param name="onlyOn">The connection to write to: on another one nothing is sent, see <see cref="GrpcConnection.NotSent"/>.</param>
    public Task<GrpcCallResult<PutResponse>> PutAsync(
        ByteString key, ByteString value, int onlyOn, TimeSpan timeout, CancellationToken cancellationToken) =>
        CallAsync(_etcd.KVClient.PutAsync, new PutRequest { Key = key, Value = value }, timeout, cancellationToken, onlyOn);

    /// <summary>
    /// A put that is never carried out: a transaction whose comparison is never true (no key has a negative version) and whose success
    /// branch holds the put. It is proposed, fsynced by a quorum and applied as any write, and changes neither revision nor keyspace.
    /// </summary>
    public Task<GrpcCallResult<TxnResponse>> CommitNothingAsync(
        ByteString key, ByteString value, int onlyOn, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var never = new Compare { Target = Compare.Types.CompareTarget.Version, Result = Compare.Types.CompareResult.Less, Version = 0 };
        return CallAsync(_etcd.KVClient.TxnAsync, PutIf(never, key, value), timeout, cancellationToken, onlyOn);
    }

    /// <summary>
    /// The put of Kubernetes (k8s.io/apiserver pkg/storage/etcd3/store.go): made if the key's last change is at <paramref name="changed"/>
    /// (0: there is no key), and else answered with the key as it is.
    /// </summary>
    public Task<GrpcCallResult<TxnResponse>> PutIfUnchangedAsync(
        ByteString key, ByteString value, long changed, int onlyOn, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var unchanged = new Compare
        {
            Target = Compare.Types.CompareTarget.Mod,
            Result = Compare.Types.CompareResult.Equal,
            ModRevision = changed,
        };
        var txn = PutIf(unchanged, key, value);
        txn.Failure.Add(new RequestOp { RequestRange = new RangeRequest { Key = key } });
        return CallAsync(_etcd.KVClient.TxnAsync, txn, timeout, cancellationToken, onlyOn);
    }

    /// <param name="serializable">True: this member's own data, perhaps old. False: confirmed with a quorum (ReadIndex).</param>
    public Task<GrpcCallResult<RangeResponse>> GetAsync(
        ByteString key, bool serializable, TimeSpan timeout, CancellationToken cancellationToken) =>
        CallAsync(
            _etcd.KVClient.RangeAsync,
            new RangeRequest { Key = key, Limit = 1, Serializable = serializable },
            timeout,
            cancellationToken);

    /// <summary>
    /// Reads keys from one to before another, with their values, out of this member's own data, and keeps nothing of them: dotnet-etcd
    /// would make an object of each.
    /// </summary>
    public Task<GrpcCallResult<Empty>> ReadRangeAsync(
        ByteString from, ByteString end, int atMost, TimeSpan timeout, CancellationToken cancellationToken) =>
        CallAsync(
            (request, options) => connection.Invoker.AsyncUnaryCall(DiscardedRange, null, options, request),
            new RangeRequest { Key = from, RangeEnd = end, Limit = atMost, Serializable = true },
            timeout,
            cancellationToken);

    /// <summary>
    /// A member that withholds its status from us still says when it sees no leader: a call that requires one is refused for that before
    /// anything else is looked at (etcd server/etcdserver/api/v3rpc/interceptor.go). Not required at first: a member that shows its status
    /// shows it without a leader as well.
    /// </summary>
    public async Task<GrpcCallResult<StatusResponse>> StatusAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var started = time.GetTimestamp();
        var request = new StatusRequest();
        var answer = await CallAsync(
            _etcd.MaintenanceClient.StatusAsync, request, timeout, cancellationToken, goesWithoutLogin: true);
        if (answer.IsOk
            || !(Login.IsTokenRejected(answer.Failure) || FailureReasons.Classify(answer.Failure) == FailureReason.PermissionDenied))
        {
            return answer;
        }

        var left = timeout - time.GetElapsedTime(started);
        var second = await connection.UnaryAsync(
            _etcd.MaintenanceClient.StatusAsync, request, left, RequiresLeader, cancellationToken);
        return !second.IsOk && FailureReasons.Classify(second.Failure) == FailureReason.NoLeader ? second : answer;
    }

    /// <summary>The member list as this member has it, from its memory: no quorum, no disk lock.</summary>
    public Task<GrpcCallResult<MemberListResponse>> LocalMemberListAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        CallAsync(
            _etcd.ClusterClient.MemberListAsync,
            new MemberListRequest { Linearizable = false },
            timeout,
            cancellationToken,
            goesWithoutLogin: true);

    /// <summary>Expensive for the member (scans all keys up to <paramref name="revision"/>): rarely, and one member at a time.</summary>
    public Task<GrpcCallResult<HashKVResponse>> HashKVAsync(long revision, TimeSpan timeout, CancellationToken cancellationToken) =>
        CallAsync(_etcd.MaintenanceClient.HashKVAsync, new HashKVRequest { Revision = revision }, timeout, cancellationToken);

    /// <summary>
    /// Opens a watch on one key, from <paramref name="startRevision"/> (0: from now). The first message says whether it was created.
    /// Further requests are sent as <paramref name="more"/> yields them.
    /// </summary>
    public async Task<GrpcCallResult<GrpcStream<WatchResponse>>> WatchAsync(
        ByteString key, long startRevision, TimeSpan openTimeout, CancellationToken cancellationToken,
        IAsyncEnumerable<WatchRequest>? more = null)
    {
        var started = time.GetTimestamp();
        var (headers, failure) = await HeadersAsync(openTimeout, cancellationToken);
        if (failure is not null)
        {
            return failure;
        }

        var create = new WatchRequest { CreateRequest = new WatchCreateRequest { Key = key, StartRevision = startRevision } };
        var left = openTimeout - time.GetElapsedTime(started);
        return await connection.OpenStreamAsync(_etcd.WatchClient.Watch, create, left, headers, cancellationToken, more);
    }

    /// <summary>A lease without keys: one entry in the log, and one when it ends.</summary>
    public Task<GrpcCallResult<LeaseGrantResponse>> GrantLeaseAsync(
        TimeSpan life, int onlyOn, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var request = new LeaseGrantRequest { TTL = (long)Math.Ceiling(life.TotalSeconds) };
        return CallAsync(_etcd.LeaseClient.LeaseGrantAsync, request, timeout, cancellationToken, onlyOn);
    }

    /// <summary>One renewal. Its TTL is 0 of a lease that is gone.</summary>
    public Task<GrpcCallResult<LeaseKeepAliveResponse>> KeepLeaseAliveAsync(
        long id, TimeSpan timeout, CancellationToken cancellationToken) =>
        CallAsync(
            (request, options) => connection.Invoker.AsyncUnaryCall(OneRenewal, null, options, request),
            new LeaseKeepAliveRequest { ID = id },
            timeout,
            cancellationToken);

    public Task<GrpcCallResult<LeaseTimeToLiveResponse>> LeaseTimeToLiveAsync(
        long id, TimeSpan timeout, CancellationToken cancellationToken) =>
        CallAsync(_etcd.LeaseClient.LeaseTimeToLiveAsync, new LeaseTimeToLiveRequest { ID = id }, timeout, cancellationToken);

    public Task<GrpcCallResult<LeaseRevokeResponse>> RevokeLeaseAsync(long id, TimeSpan timeout, CancellationToken cancellationToken) =>
        CallAsync(_etcd.LeaseClient.LeaseRevokeAsync, new LeaseRevokeRequest { ID = id }, timeout, cancellationToken);

    private static Marshaller<T> Whole<T>(MessageParser<T> parser)
        where T : IMessage<T> => new(message => message.ToByteArray(), parser.ParseFrom);

    private static TxnRequest PutIf(Compare condition, ByteString key, ByteString value)
    {
        condition.Key = key;
        return new TxnRequest
        {
            Compare = { condition },
            Success = { new RequestOp { RequestPut = new PutRequest { Key = key, Value = value } } },
        };
    }

    /// <param name="onlyOn">See <see cref="PutAsync"/>.</param>
    /// <param name="goesWithoutLogin">
    /// A login is a raft entry: where no quorum is, it hangs as writes do, and a member that answers from its memory would look frozen.
    /// Such a call waits half of its time for the token and goes without it then. Releases since 2026 refuse it, which is an answer too.
    /// </param>
    private Task<GrpcCallResult<TResponse>> CallAsync<TRequest, TResponse>(
        Func<TRequest, CallOptions, AsyncUnaryCall<TResponse>> method, TRequest request, TimeSpan timeout,
        CancellationToken cancellationToken, int? onlyOn = null, bool goesWithoutLogin = false)
        where TResponse : class =>
        login is null
            ? connection.UnaryAsync(method, request, timeout, null, cancellationToken, onlyOn)
            : CallAsync(login, method, request, timeout, onlyOn, goesWithoutLogin, cancellationToken);

    private async Task<GrpcCallResult<TResponse>> CallAsync<TRequest, TResponse>(
        Login login, Func<TRequest, CallOptions, AsyncUnaryCall<TResponse>> method, TRequest request, TimeSpan timeout, int? onlyOn,
        bool goesWithoutLogin, CancellationToken cancellationToken)
        where TResponse : class
    {
        var started = time.GetTimestamp();
        for (var isSecond = false; ; isSecond = true)
        {
            var left = timeout - time.GetElapsedTime(started);
            var (headers, failure) = await HeadersAsync(goesWithoutLogin ? left / 2 : left, cancellationToken);
            if (failure is not null && !(goesWithoutLogin && failure.Kind == GrpcFailureKind.Deadline))
            {
                return failure;
            }

            left = timeout - time.GetElapsedTime(started);
            var result = await connection.UnaryAsync(method, request, left, headers, cancellationToken, onlyOn);
            if (result.IsOk || !Login.IsTokenRejected(result.Failure))
            {
                return result;
            }

            if (headers is [var token])
            {
                login.Reject(token.Value);
            }

            // The second is not a retry of the probe: a rejected token means that the member refused to look at the request. JWT tokens
            // expire every five minutes, and a simple token is lost when its member restarts; etcd's own client logs in again as well
            // (client/v3/retry_interceptor.go).
            if (isSecond)
            {
                return result;
            }
        }
    }

    private async ValueTask<(Metadata? Headers, GrpcFailure? Failure)> HeadersAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        if (login is null)
        {
            return (null, null);
        }

        var (token, failure) = await login.TokenAsync(connection, timeout, cancellationToken);
        if (string.IsNullOrEmpty(token))
        {
            return (null, failure);
        }

        var headers = _headers;
        return (ReferenceEquals(headers?[0].Value, token) ? headers : _headers = new Metadata { { "token", token } }, null);
    }
}
