using System.Diagnostics.CodeAnalysis;
using Grpc.Core;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>The outcome of one call as a value: a message, or a failure. Never both, never neither.</summary>
internal readonly record struct GrpcCallResult<TResponse>
    where TResponse : class
{
    private GrpcCallResult(TResponse? message, GrpcFailure? failure)
    {
        Message = message;
        Failure = failure;
    }

    public TResponse? Message { get; }

    public GrpcFailure? Failure { get; }

    /// <summary>
    /// On the monotonic clock: when the request was handed to a connection, and when its answer was complete or was given up. Null: it
    /// never was.
    /// </summary>
    public (TimeSpan Sent, TimeSpan Ended)? Span { get; init; }

    [MemberNotNullWhen(true, nameof(Message))]
    [MemberNotNullWhen(false, nameof(Failure))]
    public bool IsOk => Message is not null;

    public static implicit operator GrpcCallResult<TResponse>(TResponse message) => new(message, null);

    public static implicit operator GrpcCallResult<TResponse>(GrpcFailure failure) => new(null, failure);
}

/// <summary>Why a call failed: where, the status that was sent or stands for it, and a sentence for people.</summary>
internal sealed record GrpcFailure(GrpcFailureKind Kind, StatusCode Code, string Detail)
{
    /// <summary>Cut and cleaned: see <see cref="PeerText"/>.</summary>
    public string Detail { get; } = PeerText.Clean(Detail);

    /// <summary>What stands in the way, where that is known; null: only that it failed.</summary>
    public Obstacle? Obstacle { get => field ?? ObstacleOf(Kind, Code); init; }

    public static GrpcFailure Answered(StatusCode code, string message) => new(GrpcFailureKind.Status, code, message);

    public static GrpcFailure Protocol(StatusCode code, string detail) => new(GrpcFailureKind.Protocol, code, detail);

    public static GrpcFailure Unreachable(GrpcFailureKind kind, string detail, Obstacle? obstacle = null) =>
        new(kind, StatusCode.Unavailable, detail) { Obstacle = obstacle };

    public static GrpcFailure DeadlineExceeded(string detail) => new(GrpcFailureKind.Deadline, StatusCode.DeadlineExceeded, detail);

    /// <summary>An HTTP/2 error code of a RST_STREAM or GOAWAY (PROTOCOL-HTTP2.md, "HTTP2 Transport Mapping").</summary>
    public static GrpcFailure Reset(long errorCode, string detail) => new(GrpcFailureKind.Reset, errorCode switch
    {
        7 => StatusCode.Unavailable,        // REFUSED_STREAM
        8 => StatusCode.Cancelled,          // CANCEL
        11 => StatusCode.ResourceExhausted, // ENHANCE_YOUR_CALM
        12 => StatusCode.PermissionDenied,  // INADEQUATE_SECURITY
        _ => StatusCode.Internal,
    }, detail);

    // A proxy's 502, 503 or 504 says that no member was there; any other HTTP answer says that this is not etcd.
    private static Obstacle? ObstacleOf(GrpcFailureKind kind, StatusCode code) =>
        kind != GrpcFailureKind.Protocol ? null
        : code == StatusCode.Unavailable ? Connection.Obstacle.NoBackend
        : Connection.Obstacle.NotEtcd;
}

/// <summary>
/// What stands between a client and etcd, as the connection itself shows it. The reason of a failure says where it ended; this says what is
/// to be mended, and whose it is.
/// </summary>
internal enum Obstacle : byte
{
    /// <summary>There is no such name, or it has no address.</summary>
    NameUnknown,

    /// <summary>Nobody says whether there is.</summary>
    NameServerSilent,

    /// <summary>The machine answers, and nobody listens there.</summary>
    Refused,

    /// <summary>Nothing answers to a new connection, or there is no way to the address.</summary>
    Unanswered,

    /// <summary>Connections are taken and closed without a word: no backend, or the port has TLS where it was asked in plain text, or the
    /// other way round.</summary>
    Wordless,

    /// <summary>It was asked in plain text, and has TLS.</summary>
    NeedsTls,

    /// <summary>It was asked in TLS, and has none.</summary>
    NeedsPlainText,

    /// <summary>Something else is served there.</summary>
    NotEtcd,

    /// <summary>A proxy says that no member is behind it.</summary>
    NoBackend,

    /// <summary>The server wants a certificate of its clients, and we have none.</summary>
    NoClientCertificate,

    /// <summary>Ours is not valid now.</summary>
    ClientCertificateExpired,

    /// <summary>Ours is refused for another reason.</summary>
    ClientCertificateRefused,

    /// <summary>The server's certificate, or one that vouches for it, is not valid now.</summary>
    CertificateExpired,

    /// <summary>The server's certificate is for another name.</summary>
    CertificateOfAnotherName,

    /// <summary>Nobody whom we trust vouches for the server's certificate.</summary>
    CertificateUntrusted,
}

/// <summary>Where a call ended when it did not end well. Told apart here because the status code alone hides it.</summary>
internal enum GrpcFailureKind
{
    /// <summary>The server answered, with a status other than OK.</summary>
    Status,

    /// <summary>Our own deadline passed first, or the peer accepted the connection and then said nothing.</summary>
    Deadline,

    /// <summary>The host name could not be resolved.</summary>
    Dns,

    /// <summary>No TCP connection: refused, unreachable, or not established in time.</summary>
    Connect,

    /// <summary>TLS was refused by either side.</summary>
    Tls,

    /// <summary>An established connection broke before the answer was complete.</summary>
    ConnectionLost,

    /// <summary>The server reset this stream, or said GOAWAY, without a gRPC status.</summary>
    Reset,

    /// <summary>The peer does not speak gRPC as specified: wrong content type, truncated message, HTTP error.</summary>
    Protocol,
}
