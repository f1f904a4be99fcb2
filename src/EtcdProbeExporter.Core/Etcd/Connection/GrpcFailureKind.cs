namespace EtcdProbeExporter.Etcd.Connection;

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
