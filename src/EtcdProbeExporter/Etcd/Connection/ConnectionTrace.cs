using Grpc.Core;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Records the history of one established connection: its first bytes, whether a call received a response, and why it ended. The
/// connection's reader updates it, and any thread may read it.
/// </summary>
/// <param name="secured">Whether the connection uses TLS.</param>
/// <param name="dialedAt">The timestamp at which the connection was established.</param>
internal sealed class ConnectionTrace(bool secured, long dialedAt)
{
    private static readonly GrpcFailure RulesBroken =
        GrpcFailure.Protocol(StatusCode.Internal, "the server violated the HTTP/2 protocol");

    private GrpcFailure? _verdict;
    private readonly TaskCompletionSource _goingAway = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile byte[] _first = [];
    private volatile bool _answered;
    private volatile bool _cutOff;

    public long DialedAt => dialedAt;

    /// <summary>Counts the server's frames. Apart from <see cref="GoAwayFailure"/>, only the connection's reader uses it.</summary>
    public Http2FrameMeter Meter { get; } = new();

    /// <summary>See <see cref="TlsCredentials.WhyRefused"/>.</summary>
    public Func<(string Why, Obstacle Obstacle)>? WhyRefused { get; init; }

    /// <summary>
    /// Completes when the server sends GOAWAY, which announces that it will close the connection after the pending calls.
    /// </summary>
    public Task GoingAway => _goingAway.Task;

    /// <summary>Whether any call received a response on this connection, including an error response.</summary>
    public bool Answered => _answered;

    /// <summary>Whether the exporter aborted the connection because of what the server sent.</summary>
    public bool WasCutOff => _cutOff;

    /// <summary>The failure that the reader observed, or null if the connection is open or the HTTP handler closed it on its own.</summary>
    public GrpcFailure? Verdict => Volatile.Read(ref _verdict);

    /// <summary>
    /// Whether the handler abandoned the connection because of what the server sent. This is inferred from the absence of any other cause,
    /// so it is valid only once the handler requests a new connection.
    /// </summary>
    public bool IsGivenUp => Verdict is null && Meter.GoAwayCode is null;

    public void MarkAnswered() => _answered = true;

    /// <summary>Returns the failure to report for a closed connection when no more specific error is available.</summary>
    public GrpcFailure LastWord() => Verdict ?? GoAwayFailure() ?? RulesBroken;

    /// <summary>Returns the failure that corresponds to the server's GOAWAY frame, or null if none was received.</summary>
    public GrpcFailure? GoAwayFailure() => Meter.GoAwayCode switch
    {
        null => null,
        0 =>
            GrpcFailure.Unreachable(
                GrpcFailureKind.ConnectionLost, "the server is not accepting new requests (GOAWAY, no error)"),
        { } code => GrpcFailure.Reset(code, $"the server closed the connection (GOAWAY, HTTP/2 error {code})"),
    };

    /// <summary>Inspects received data. Returns a failure if the connection must be closed, or null if it can continue.</summary>
    public GrpcFailure? Received(ReadOnlySpan<byte> bytes)
    {
        var opened = _first.Length == PeerOpening.Length;
        _first = opened ? _first : PeerOpening.With(_first, bytes);
        Meter.Feed(bytes);
        if (Meter.GoAwayCode is not null)
        {
            _goingAway.TrySetResult();
        }

        if (!opened && PeerOpening.NotHttp2(_first, ended: false) is { } objection)
        {
            return CutOff(objection);
        }

        // Fail the connection here. Otherwise the handler would keep it and dial another for the waiting calls, and the failure reason
        // would depend on a race.
        return !_answered && GoAwayFailure() is { } refusal ? Decide(refusal) : null;
    }

    public GrpcFailure CutOff(GrpcFailure why)
    {
        _cutOff = true;
        return Decide(why);
    }

    /// <summary>Records that the connection was closed (<paramref name="cause"/> is null), was reset, or failed with a TLS alert.</summary>
    public GrpcFailure Ended(Exception? cause)
    {
        if (cause is not null && TlsAlert.TextOf(cause) is { } alert)
        {
            var refused = alert.Contains("certificate", StringComparison.Ordinal) ? WhyRefused?.Invoke() : null;
            var detail = refused is var (why, _) ? $"{alert} ({why})" : alert;
            return Decide(GrpcFailure.Unreachable(GrpcFailureKind.Tls, detail, refused?.Obstacle));
        }

        if (_first.Length == 0)
        {
            // In TLS 1.3, the client completes its handshake before the server checks the client certificate (RFC 8446 section 4.4.2.4).
            // The server's alert is lost if the client's first frames reach the closed socket.
            var refused = WhyRefused?.Invoke();
            var detail = $"TLS: the server closed the connection after the handshake without responding ({refused?.Why})";
            return Decide(secured ? GrpcFailure.Unreachable(GrpcFailureKind.Tls, detail, refused?.Obstacle) : Wordless(secured));
        }

        return Decide(PeerOpening.NotHttp2(_first, ended: true)
            ?? GoAwayFailure()
            ?? GrpcFailure.Unreachable(
                GrpcFailureKind.ConnectionLost, "the server closed the connection before the response was complete"));
    }

    /// <summary>
    /// Creates the failure for a TCP connection that closed before any data arrived. An etcd port also behaves this way when the client
    /// uses the wrong scheme.
    /// </summary>
    public static GrpcFailure Wordless(bool askedInTls) => GrpcFailure.Unreachable(
        GrpcFailureKind.ConnectionLost,
        "the connection was accepted and closed without a response (likely a load balancer with no backend, or "
            + (askedInTls ? "a port without TLS)" : "a TLS port that requires https)"),
        Obstacle.Wordless);

    private GrpcFailure Decide(GrpcFailure verdict) => Interlocked.CompareExchange(ref _verdict, verdict, null) ?? verdict;
}

/// <summary>
/// Identifies the server's protocol from the first bytes that it sends. These bytes take precedence over later errors, because the socket,
/// TLS and the HTTP handler race to detect the end of a connection.
/// </summary>
internal static class PeerOpening
{
    /// <summary>The number of initial bytes to keep, which is enough for the first line of a banner.</summary>
    public const int Length = 64;

    /// <summary>The number of bytes needed to identify a protocol while the connection is still open.</summary>
    private const int Nameable = 4;

    /// <summary>Appends received data to the initial bytes, up to <see cref="Length"/>.</summary>
    public static byte[] With(byte[] first, ReadOnlySpan<byte> more) => [.. first, .. more[..Math.Min(more.Length, Length - first.Length)]];

    /// <summary>
    /// Returns a failure if <paramref name="first"/> cannot be the start of an HTTP/2 connection, or null otherwise. A server's first frame
    /// is SETTINGS on stream 0 (RFC 9113 section 3.4) and is at most 2^14 bytes long (section 4.2): 00 xx xx 04 ff 00 00 00 00.
    /// </summary>
    public static GrpcFailure? NotHttp2(ReadOnlySpan<byte> first, bool ended)
    {
        if (CouldBeSettings(first) || (first.Length < Nameable && !ended))
        {
            return null;
        }

        return IsTls(first)
            ? GrpcFailure.Unreachable(GrpcFailureKind.Tls, "TLS: this port requires TLS; use https", Obstacle.NeedsTls)
            : GrpcFailure.Protocol(StatusCode.Internal, $"the server does not support HTTP/2 on this port: {Describe(first)}");
    }

    /// <summary>
    /// Returns the reason why <paramref name="first"/> cannot be a response to a TLS handshake, or null if it can be one.
    /// </summary>
    public static (string Why, Obstacle Obstacle)? NotTls(ReadOnlySpan<byte> first)
    {
        if (first.IsEmpty || IsTls(first))
        {
            return null;
        }

        return first.Length >= 9 && CouldBeSettings(first)
            ? ("this port serves plaintext HTTP/2; use http", Obstacle.NeedsPlainText)
            : ($"the server does not support TLS on this port: {Describe(first)}", Obstacle.NotEtcd);
    }

    private static bool CouldBeSettings(ReadOnlySpan<byte> first)
    {
        ReadOnlySpan<byte> stream0 = [0, 0, 0, 0];
        return (first.Length < 1 || first[0] == 0)
            && (first.Length < 2 || first[1] <= 0x40)
            && (first.Length < 4 || first[3] == 4)
            && (first.Length < 6 || first[5..].StartsWith(stream0[..Math.Min(4, first.Length - 5)]));
    }

    // A TLS record starts with its content type (alert or handshake) and the major version 3 (RFC 8446 section 5.1).
    private static bool IsTls(ReadOnlySpan<byte> first) => first.Length >= 2 && first[0] is 0x15 or 0x16 && first[1] == 3;

    private static string Describe(ReadOnlySpan<byte> first)
    {
        var quoted = PeerText.Quote(first);
        return first switch
        {
            _ when first.StartsWith("SSH-"u8) => $"received an SSH banner (\"{quoted}\")",
            _ when first.StartsWith("HTTP"u8) => $"received an HTTP/1 response (\"{quoted}\")",
            _ when first.StartsWith("220"u8) => $"received an SMTP or FTP banner (\"{quoted}\")",
            _ => $"the response starts with \"{quoted}\"",
        };
    }
}
