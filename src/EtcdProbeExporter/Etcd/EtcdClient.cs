using System.Runtime.CompilerServices;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Empty = Google.Protobuf.WellKnownTypes.Empty;
using dotnet_etcd.interfaces;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// Calls the etcd API of one endpoint over one connection. Calls are not retried, except once after a rejected auth token. Failures are
/// returned as results, and cancellation by the caller is thrown.
/// </summary>
internal sealed class EtcdClient(GrpcConnection connection, Login? login, TimeProvider time)
{
    private static readonly Metadata RequiresLeader = new() { { "hasleader", "true" } };

    /// <summary>
    /// The Range method (etcdserver/etcdserverpb/rpc.proto) with a marshaller that receives the full response but does not parse it.
    /// </summary>
    private static readonly Method<RangeRequest, Empty> DiscardedRange = new(
        MethodType.Unary, "etcdserverpb.KV", "Range", Whole(RangeRequest.Parser), new(static (_, _) => { }, static _ => new Empty()));

    /// <summary>
    /// LeaseKeepAlive as a unary method. etcd and the client library define it as a stream, but a stream that ends after one message is
    /// identical on the wire. The unary form is sent in one packet instead of three.
    /// </summary>
    private static readonly Method<LeaseKeepAliveRequest, LeaseKeepAliveResponse> OneRenewal = new(
        MethodType.Unary, "etcdserverpb.Lease", "LeaseKeepAlive",
        Whole(LeaseKeepAliveRequest.Parser), Whole(LeaseKeepAliveResponse.Parser));

    private readonly IConnection _etcd = new dotnet_etcd.EtcdClient(connection.Invoker).GetConnection();
    private Metadata? _headers; // Cached for the latest token.

    /// <summary>See <see cref="GrpcConnection.Connections"/>.</summary>
    public int Connections => connection.Connections;

    /// <inheritdoc cref="Silence.HeardAt"/>
    public TimeSpan? HeardAt => connection.HeardAt;

    /// <summary>A hash that identifies the latest connection within this process, or 0 before the first connection.</summary>
    public int ConnectionNumber =>
        connection.Connections is 0 ? 0 : HashCode.Combine(RuntimeHelpers.GetHashCode(connection), connection.Connections);

    /// <summary>
    /// The result of the latest cluster ID check: the connection number and the ID that it returned. The value is null before the first
    /// check.
    /// </summary>
    public (int Connection, ulong ClusterId)? Found { get; set; }

    /// <param name="onlyOn">
    /// The number of the connection to use. On any other connection, the call fails with <see cref="GrpcConnection.NotSent"/>.
    /// </param>
    public Task<GrpcCallResult<PutResponse>> PutAsync(
        ByteString key, ByteString value, int onlyOn, TimeSpan timeout, CancellationToken cancellationToken) =>
        CallAsync(_etcd.KVClient.PutAsync, new PutRequest { Key = key, Value = value }, timeout, cancellationToken, onlyOn);

    /// <summary>
    /// Sends a transaction whose put never executes, because its comparison is always false (no key has a negative version). Like any
    /// write, it is proposed, fsynced by a quorum and applied, but it changes neither the revision nor the keyspace.
    /// </summary>
    public Task<GrpcCallResult<TxnResponse>> CommitNothingAsync(
        ByteString key, ByteString value, int onlyOn, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var never = new Compare { Target = Compare.Types.CompareTarget.Version, Result = Compare.Types.CompareResult.Less, Version = 0 };
        return CallAsync(_etcd.KVClient.TxnAsync, PutIf(never, key, value), timeout, cancellationToken, onlyOn);
    }

    /// <summary>
    /// Performs the conditional put that Kubernetes uses (k8s.io/apiserver pkg/storage/etcd3/store.go). The put executes if the key's mod
    /// revision equals <paramref name="changed"/>, where 0 means that the key does not exist. Otherwise the response contains the current
    /// key.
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

    /// <param name="serializable">
    /// True to read the member's local data, which may be stale. False for a linearizable read (ReadIndex).
    /// </param>
    public Task<GrpcCallResult<RangeResponse>> GetAsync(
        ByteString key, bool serializable, TimeSpan timeout, CancellationToken cancellationToken) =>
        CallAsync(
            _etcd.KVClient.RangeAsync,
            new RangeRequest { Key = key, Limit = 1, Serializable = serializable },
            timeout,
            cancellationToken);

    /// <summary>
    /// Performs a serializable read of a key range, excluding the end key, and discards the keys and values. dotnet-etcd would allocate an
    /// object for each key.
    /// </summary>
    public Task<GrpcCallResult<Empty>> ReadRangeAsync(
        ByteString from, ByteString end, int atMost, TimeSpan timeout, CancellationToken cancellationToken) =>
        CallAsync(
            (request, options) => connection.Invoker.AsyncUnaryCall(DiscardedRange, null, options, request),
            new RangeRequest { Key = from, RangeEnd = end, Limit = atMost, Serializable = true },
            timeout,
            cancellationToken);

    /// <summary>
    /// Requests the member's status. If access is denied, a second request that requires a leader can still detect leader loss, because
    /// etcd checks for a leader before anything else (etcd server/etcdserver/api/v3rpc/interceptor.go). The first request does not require
    /// a leader, so that a member without one still returns its status.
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

    /// <summary>Returns the member's in-memory member list, which needs neither a quorum nor a disk lock.</summary>
    public Task<GrpcCallResult<MemberListResponse>> LocalMemberListAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        CallAsync(
            _etcd.ClusterClient.MemberListAsync,
            new MemberListRequest { Linearizable = false },
            timeout,
            cancellationToken,
            goesWithoutLogin: true);

    /// <summary>
    /// Hashes all keys up to <paramref name="revision"/>. The scan is expensive, so call this rarely and on one member at a time.
    /// </summary>
    public Task<GrpcCallResult<HashKVResponse>> HashKVAsync(long revision, TimeSpan timeout, CancellationToken cancellationToken) =>
        CallAsync(_etcd.MaintenanceClient.HashKVAsync, new HashKVRequest { Revision = revision }, timeout, cancellationToken);

    /// <summary>
    /// Opens a watch on one key, starting at <paramref name="startRevision"/> or at the current revision if that is 0. The first response
    /// reports whether the watch was created. Additional requests are sent as <paramref name="more"/> yields them.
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

    /// <summary>Grants a lease without keys. This costs one raft entry now and another when the lease ends.</summary>
    public Task<GrpcCallResult<LeaseGrantResponse>> GrantLeaseAsync(
        TimeSpan life, int onlyOn, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var request = new LeaseGrantRequest { TTL = (long)Math.Ceiling(life.TotalSeconds) };
        return CallAsync(_etcd.LeaseClient.LeaseGrantAsync, request, timeout, cancellationToken, onlyOn);
    }

    /// <summary>Renews a lease once. The TTL in the response is 0 if the lease no longer exists.</summary>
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
    /// True to wait only half of the timeout for a token and then send the call without one. Authentication is a raft entry and hangs
    /// without a quorum, which would make a member that can respond from memory appear frozen. etcd releases since 2026 reject the
    /// unauthenticated call, but the rejection still shows that the member is responsive.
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

            // The second attempt does not count as a probe retry, because a member does not process a request whose token it rejects. JWT
            // tokens expire every five minutes, and a simple token is lost when its member restarts. etcd's own client also
            // re-authenticates (client/v3/retry_interceptor.go).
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
