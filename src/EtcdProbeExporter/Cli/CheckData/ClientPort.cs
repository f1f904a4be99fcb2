using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;
using Google.Protobuf;

namespace EtcdProbeExporter.Cli.CheckData;

/// <summary>Sends the read-only requests of <c>check-data</c> to one client address.</summary>
internal sealed class ClientPort : IDisposable
{
    private const string FutureRevision = "etcdserver: mvcc: required revision is a future revision";

    private static readonly ByteString WholeKeyspace = ByteString.CopyFrom(0);

    private readonly GrpcConnection _connection;
    private readonly EtcdClient _client;
    private readonly ProbeConfiguration _probe;
    private readonly bool _isConfigured;
    private readonly bool _hasPassword;

    public ClientPort(EndpointAddress address, ClusterConfiguration cluster, ClusterCredentials credentials, TimeProvider time)
    {
        Address = address;
        _probe = cluster.Probe;
        _connection = new GrpcConnection(address.Uri, credentials.Tls, _probe.ConnectTimeout, _ => { }, time)
        {
            UnixSocket = address.Socket,
        };

        // An address from the disk may belong to someone else by now, so it gets no password.
        _isConfigured = cluster.Endpoints.Contains(address);
        var login = _isConfigured && cluster.Auth is { } auth ? new AuthTokenProvider(auth.Username, credentials.GetPassword, time) : null;
        _hasPassword = login is not null;
        _client = new EtcdClient(_connection, login, time);
    }

    public EndpointAddress Address { get; }

    /// <summary>The response to <see cref="ListMembersAsync"/>, or null if there was none.</summary>
    public RunningMember? Member { get; private set; }

    public FailedRequest? Failure { get; private set; }

    /// <summary>
    /// Whether to send the reads. Some releases list the members only after a login, or only for root. A gRPC proxy is never read,
    /// because its namespace can hide keys.
    /// </summary>
    public bool MayServeReads { get; private set; }

    public async Task ListMembersAsync(CancellationToken cancellationToken)
    {
        var result = await _client.LocalMemberListAsync(_probe.Timeout, cancellationToken);
        if (!result.IsOk)
        {
            Failure = Classify(result.Failure);
            MayServeReads = FailureReasons.Classify(result.Failure) is FailureReason.PermissionDenied or FailureReason.Unauthenticated;
            return;
        }

        // A gRPC proxy lists only proxies, without a header (etcd server/proxy/grpcproxy/cluster.go).
        if (result.Message is not { Header: { ClusterId: not 0, MemberId: not 0 } header, Members.Count: > 0 })
        {
            Failure = new FailedRequest(Address.Authority, FailureKind.NoResponse, "the server is not a member, and is likely a proxy");
            return;
        }

        var members = ClusterMember.FromList(result.Message.Members);
        Member = new RunningMember(Address.Authority, new EtcdId(header.ClusterId), new EtcdId(header.MemberId), members);
        MayServeReads = true;
    }

    /// <summary>Reads a key of the probes for the revision, because the exporter's user may read no other.</summary>
    public async Task<LinearizableRead> ReadAsync(StoredPut? put, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var latestRequest = new RangeRequest { Key = new ProbeKeys(_probe.KeyPrefix).Cluster, CountOnly = true };
        var pendingLatest = _client.RangeAsync(latestRequest, timeout, cancellationToken);
        if (put is null)
        {
            return Describe(await pendingLatest);
        }

        var pastRequest = new RangeRequest { Key = ByteString.CopyFrom(put.Key), Revision = put.Revision };
        var pendingLocal = _client.RangeAsync(new RangeRequest(pastRequest) { Serializable = true }, timeout, cancellationToken);
        var past = await _client.RangeAsync(pastRequest, timeout, cancellationToken);
        var latest = await pendingLatest;
        return Describe(latest) with
        {
            Revision = (latest.Message ?? past.Message)?.Header?.Revision,
            Put = Compare(put, past),
            Error = past.Failure?.Detail,
            HasOtherWrite = Compare(put, await pendingLocal) == PutComparison.Different,
        };
    }

    /// <summary>Returns null if the request fails. Some releases allow it only for root.</summary>
    public async Task<ulong?> ReadRaftIndexAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        (await _client.StatusAsync(timeout, cancellationToken)).Message?.RaftIndex;

    /// <summary>Adds the figures for the summary. A count uses only the member's index in memory, and needs no quorum.</summary>
    public async Task<RunningMember> AddFiguresAsync(RunningMember member, CancellationToken cancellationToken)
    {
        var prefix = ByteString.CopyFromUtf8(_probe.KeyPrefix);
        var prefixEnd = prefix.ToByteArray();
        prefixEnd[^1]++; // UTF-8 has no byte 0xff.
        var probes = await CountAsync(prefix, ByteString.CopyFrom(prefixEnd), revision: 0, cancellationToken);
        if (probes?.Header is not { } header)
        {
            return member;
        }

        var all = await CountAsync(WholeKeyspace, WholeKeyspace, header.Revision, cancellationToken);
        return member with { Revision = header.Revision, ApplicationKeys = all?.Count - probes.Count };
    }

    public void Dispose() => _connection.Dispose();

    private static PutComparison Compare(StoredPut put, GrpcCallResult<RangeResponse> result)
    {
        if (!result.IsOk)
        {
            return result.Failure.Detail switch
            {
                EtcdErrors.Compacted => PutComparison.Compacted,
                FutureRevision => PutComparison.FutureRevision,
                _ => PutComparison.NotMade,
            };
        }

        var isSame = result.Message.Kvs is [var found] && found.ModRevision == put.Revision && found.Value.Span.SequenceEqual(put.Value);
        return isSame ? PutComparison.Same : PutComparison.Different;
    }

    private static bool LacksQuorum(GrpcFailure failure) =>
        FailureReasons.Classify(failure) is FailureReason.Timeout or FailureReason.NoLeader or FailureReason.LeaderChanged;

    /// <summary>
    /// etcd waits for a quorum before it checks a password or a reader (server/etcdserver/v3_server.go, Authenticate and Range), so a lost
    /// quorum causes a timeout whatever the login is.
    /// </summary>
    private LinearizableRead Describe(GrpcCallResult<RangeResponse> result) =>
        new(Address.Authority, result.Message?.Header?.Revision, PutComparison.NotMade, result.Failure?.Detail)
        {
            IsLoginRejected = _isConfigured && result.Failure?.Detail is EtcdErrors.AuthFailed or EtcdErrors.UserEmpty,
            IsDenied = result.Failure?.Detail == EtcdErrors.PermissionDenied,
            HasTimedOut = !result.IsOk && (LacksQuorum(result.Failure) || EtcdErrors.IsInterrupted(result.Failure)),
        };

    private async Task<RangeResponse?> CountAsync(ByteString from, ByteString end, long revision, CancellationToken cancellationToken)
    {
        var request = new RangeRequest { Key = from, RangeEnd = end, Revision = revision, CountOnly = true, Serializable = true };
        return (await _client.RangeAsync(request, _probe.Timeout, cancellationToken)).Message;
    }

    private FailedRequest Classify(GrpcFailure failure)
    {
        // After a login has timed out, the client sends the request without a token.
        if (_hasPassword && failure.Kind == GrpcFailureKind.Status && (LacksQuorum(failure) || failure.Detail == EtcdErrors.UserEmpty))
        {
            return new FailedRequest(Address.Authority, FailureKind.LoginTimedOut, "the login timed out");
        }

        var reason = FailureReasons.Classify(failure);
        var isRejected = reason is FailureReason.Tls or FailureReason.Unauthenticated or FailureReason.PermissionDenied
            || failure.Problem is ConnectionProblem.TlsRequired or ConnectionProblem.NoClientCertificate
                or ConnectionProblem.ClientCertificateExpired or ConnectionProblem.ClientCertificateRejected;
        return new FailedRequest(Address.Authority, isRejected ? FailureKind.Rejected : FailureKind.NoResponse, failure.Detail);
    }
}
