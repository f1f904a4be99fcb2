using System.Diagnostics.CodeAnalysis;
using Grpc.Core;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>The result of one gRPC call. It holds exactly one of a response message and a failure.</summary>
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
    /// The monotonic times at which the request was passed to the HTTP handler and at which the call completed or was abandoned. The value
    /// is null if the request never reached the handler.
    /// </summary>
    public (TimeSpan SentAt, TimeSpan EndedAt)? Timing { get; init; }

    [MemberNotNullWhen(true, nameof(Message))]
    [MemberNotNullWhen(false, nameof(Failure))]
    public bool IsOk => Message is not null;

    public static implicit operator GrpcCallResult<TResponse>(TResponse message) => new(message, null);

    public static implicit operator GrpcCallResult<TResponse>(GrpcFailure failure) => new(null, failure);
}

/// <summary>
/// Describes a failed call: the kind of failure, the received or equivalent gRPC status code, and a human-readable message.
/// </summary>
internal sealed record GrpcFailure(GrpcFailureKind Kind, StatusCode Code, string Detail)
{
    /// <summary>The message, truncated and sanitized by <see cref="UntrustedText"/>.</summary>
    public string Detail { get; } = UntrustedText.Sanitize(Detail);

    /// <summary>The specific connection problem, or null if none was identified.</summary>
    public ConnectionProblem? Problem { get => field ?? InferProblem(Kind, Code); init; }

    public static GrpcFailure FromStatus(StatusCode code, string message) => new(GrpcFailureKind.Status, code, message);

    public static GrpcFailure Protocol(StatusCode code, string detail) => new(GrpcFailureKind.Protocol, code, detail);

    public static GrpcFailure Unreachable(GrpcFailureKind kind, string detail, ConnectionProblem? problem = null) =>
        new(kind, StatusCode.Unavailable, detail) { Problem = problem };

    public static GrpcFailure DeadlineExceeded(string detail) => new(GrpcFailureKind.Deadline, StatusCode.DeadlineExceeded, detail);

    /// <summary>
    /// Creates a failure from the error code of an RST_STREAM or GOAWAY frame (PROTOCOL-HTTP2.md, "HTTP2 Transport Mapping").
    /// </summary>
    public static GrpcFailure Reset(long errorCode, string detail) => new(GrpcFailureKind.Reset, errorCode switch
    {
        7 => StatusCode.Unavailable,        // REFUSED_STREAM
        8 => StatusCode.Cancelled,          // CANCEL
        11 => StatusCode.ResourceExhausted, // ENHANCE_YOUR_CALM
        12 => StatusCode.PermissionDenied,  // INADEQUATE_SECURITY
        _ => StatusCode.Internal,
    }, detail);

    // HTTP 502, 503 or 504 means that a proxy has no member available. Any other HTTP response means that the server is not etcd.
    private static ConnectionProblem? InferProblem(GrpcFailureKind kind, StatusCode code) =>
        kind != GrpcFailureKind.Protocol ? null
        : code == StatusCode.Unavailable ? Connection.ConnectionProblem.NoBackend
        : Connection.ConnectionProblem.NotEtcd;
}

/// <summary>
/// A problem between a client and etcd that is evident from the connection itself. A failure reason identifies the step that failed. This
/// value identifies what needs to be fixed, and on which side.
/// </summary>
internal enum ConnectionProblem : byte
{
    /// <summary>The host name does not exist or has no address.</summary>
    HostNotFound,

    /// <summary>No DNS server responded.</summary>
    DnsUnresponsive,

    /// <summary>The host is reachable, but nothing is listening on the port.</summary>
    ConnectionRefused,

    /// <summary>The TCP connection timed out, or there is no route to the address.</summary>
    HostUnreachable,

    /// <summary>
    /// The connection was accepted and closed without a response. Either a load balancer has no backend, or the client and server disagree
    /// about using TLS.
    /// </summary>
    ClosedWithoutResponse,

    /// <summary>The client used plaintext, but the port requires TLS.</summary>
    TlsRequired,

    /// <summary>The client used TLS, but the port serves plaintext.</summary>
    PlaintextRequired,

    /// <summary>The port serves something other than etcd.</summary>
    NotEtcd,

    /// <summary>A proxy reported that no member is available.</summary>
    NoBackend,

    /// <summary>The server appears to require a client certificate, but none is configured.</summary>
    NoClientCertificate,

    /// <summary>The client certificate has expired or is not yet valid.</summary>
    ClientCertificateExpired,

    /// <summary>The server rejected the client certificate for another reason.</summary>
    ClientCertificateRejected,

    /// <summary>The server certificate, or a certificate in its chain, has expired or is not yet valid.</summary>
    CertificateExpired,

    /// <summary>The server certificate does not match the host name.</summary>
    CertificateNameMismatch,

    /// <summary>The server certificate does not chain to a trusted CA.</summary>
    CertificateUntrusted,
}

/// <summary>The stage at which a call failed. The gRPC status code alone does not distinguish these cases.</summary>
internal enum GrpcFailureKind
{
    /// <summary>The server responded with a status other than OK.</summary>
    Status,

    /// <summary>The client's deadline expired, or the server accepted the connection and then sent nothing.</summary>
    Deadline,

    /// <summary>The host name could not be resolved.</summary>
    Dns,

    /// <summary>The TCP connection was refused or timed out, or the address is unreachable.</summary>
    Connect,

    /// <summary>Either side rejected the TLS handshake.</summary>
    Tls,

    /// <summary>An established connection closed before the response was complete.</summary>
    ConnectionLost,

    /// <summary>The server reset the stream or sent GOAWAY without a gRPC status.</summary>
    Reset,

    /// <summary>
    /// The server violated the gRPC protocol, for example with a wrong content type, a truncated message or an HTTP error.
    /// </summary>
    Protocol,
}
