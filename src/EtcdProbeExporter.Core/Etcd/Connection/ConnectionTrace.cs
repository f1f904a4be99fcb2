using Grpc.Core;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Records the history of one established connection: its first bytes, whether a call received a response, and why it ended. The
/// connection's reader updates it, and any thread may read it.
/// </summary>
/// <param name="usesTls">Whether the connection uses TLS.</param>
/// <param name="dialedAt">The timestamp at which the connection was established.</param>
/// <param name="explainRejection">See <see cref="TlsCredentials.ExplainRejection"/>.</param>
internal sealed class ConnectionTrace(
    bool usesTls, long dialedAt, Func<(string Reason, ConnectionProblem Problem)>? explainRejection = null)
{
    private static readonly GrpcFailure ProtocolViolation =
        GrpcFailure.Protocol(StatusCode.Internal, "the server violated the HTTP/2 protocol");

    private GrpcFailure? _failure;
    private readonly TaskCompletionSource _goAwayReceived = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<bool> _firstFrameReceived = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile byte[] _firstBytes = [];
    private volatile bool _hasResponded;
    private volatile bool _wasAborted;

    public long DialedAt => dialedAt;

    /// <summary>Counts the server's frames. Apart from <see cref="GetGoAwayFailure"/>, only the connection's reader uses it.</summary>
    public Http2FrameMeter Meter { get; } = new();

    /// <summary>
    /// Completes when the server sends GOAWAY, which announces that it will close the connection after the pending calls.
    /// </summary>
    public Task GoAwayReceived => _goAwayReceived.Task;

    /// <summary>Completes with true when the server's first HTTP/2 frame arrives, or with false if the connection ends first.</summary>
    public Task<bool> FirstFrameReceived => _firstFrameReceived.Task;

    public bool UsesTls => usesTls;

    /// <summary>Whether any call received a response on this connection, including an error response.</summary>
    public bool HasResponded => _hasResponded;

    /// <summary>Whether the exporter aborted the connection because of what the server sent.</summary>
    public bool WasAborted => _wasAborted;

    /// <summary>The failure that the reader observed, or null if the connection is open or the HTTP handler closed it on its own.</summary>
    public GrpcFailure? Failure => Volatile.Read(ref _failure);

    /// <summary>
    /// Whether the handler abandoned the connection because of what the server sent. This is inferred from the absence of any other cause,
    /// so it is valid only once the handler requests a new connection.
    /// </summary>
    public bool WasAbandonedByHandler => Failure is null && Meter.GoAwayCode is null;

    public void MarkResponded() => _hasResponded = true;

    public void MarkEnded() => _firstFrameReceived.TrySetResult(false);

    /// <summary>Returns the failure to report for a closed connection when no more specific error is available.</summary>
    public GrpcFailure GetFinalFailure() => Failure ?? GetGoAwayFailure() ?? ProtocolViolation;

    /// <summary>Returns the failure that corresponds to the server's GOAWAY frame, or null if none was received.</summary>
    public GrpcFailure? GetGoAwayFailure() => Meter.GoAwayCode switch
    {
        null => null,
        0 =>
            GrpcFailure.Unreachable(
                GrpcFailureKind.ConnectionLost, "the server is not accepting new requests (GOAWAY, no error)"),
        { } code => GrpcFailure.Reset(code, $"the server closed the connection (GOAWAY, HTTP/2 error {code})"),
    };

    /// <summary>Inspects received data. Returns a failure if the connection must be closed, or null if it can continue.</summary>
    public GrpcFailure? OnDataReceived(ReadOnlySpan<byte> bytes)
    {
        var isSniffingComplete = _firstBytes.Length == ProtocolSniffer.MaxLength;
        _firstBytes = isSniffingComplete ? _firstBytes : ProtocolSniffer.Append(_firstBytes, bytes);
        Meter.Feed(bytes);
        if (Meter.GoAwayCode is not null)
        {
            _goAwayReceived.TrySetResult();
        }

        if (!isSniffingComplete && ProtocolSniffer.CheckHttp2(_firstBytes, isClosed: false) is { } failure)
        {
            return Abort(failure);
        }

        if (_firstBytes.Length >= Http2FrameMeter.HeaderSize)
        {
            _firstFrameReceived.TrySetResult(true);
        }

        // Fail the connection here. Otherwise the handler would keep it and dial another for the waiting calls, and the failure reason
        // would depend on a race.
        return !_hasResponded && GetGoAwayFailure() is { } goAway ? RecordFirstFailure(goAway) : null;
    }

    public GrpcFailure Abort(GrpcFailure failure)
    {
        _wasAborted = true;
        return RecordFirstFailure(failure);
    }

    /// <summary>Records that the connection was closed (<paramref name="cause"/> is null), was reset, or failed with a TLS alert.</summary>
    public GrpcFailure OnClosed(Exception? cause)
    {
        if (cause is not null && TlsAlert.FindMessage(cause) is { } alert)
        {
            var rejection = TlsAlert.RejectsClientCertificate(alert) ? explainRejection?.Invoke() : null;
            var detail = rejection is { } explanation ? $"{alert} ({explanation.Reason})" : alert;
            return RecordFirstFailure(GrpcFailure.Unreachable(GrpcFailureKind.Tls, detail, rejection?.Problem));
        }

        if (_firstBytes.Length == 0)
        {
            if (!usesTls)
            {
                return RecordFirstFailure(ClosedWithoutResponse(usesTls: false));
            }

            // In TLS 1.3, the client completes its handshake before the server checks the client certificate (RFC 8446 section 4.4.2.4).
            // The server's alert is lost if the client's first frames reach the closed socket.
            var rejection = explainRejection?.Invoke();
            var detail = $"TLS: the server closed the connection after the handshake without responding ({rejection?.Reason})";
            return RecordFirstFailure(GrpcFailure.Unreachable(GrpcFailureKind.Tls, detail, rejection?.Problem));
        }

        return RecordFirstFailure(ProtocolSniffer.CheckHttp2(_firstBytes, isClosed: true)
            ?? GetGoAwayFailure()
            ?? GrpcFailure.Unreachable(
                GrpcFailureKind.ConnectionLost, "the server closed the connection before the response was complete"));
    }

    /// <summary>
    /// Creates the failure for a TCP connection that closed before any data arrived. An etcd port also behaves this way when the client
    /// uses the wrong scheme.
    /// </summary>
    public static GrpcFailure ClosedWithoutResponse(bool usesTls) => GrpcFailure.Unreachable(
        GrpcFailureKind.ConnectionLost,
        "the connection was accepted and closed without a response (likely a load balancer with no backend, or "
            + (usesTls ? "a port without TLS)" : "a TLS port that requires https)"),
        ConnectionProblem.ClosedWithoutResponse);

    private GrpcFailure RecordFirstFailure(GrpcFailure failure)
    {
        var earlier = Interlocked.CompareExchange(ref _failure, failure, null);
        MarkEnded();
        return earlier ?? failure;
    }
}
