using Grpc.Core;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// What is known about one established connection: what came on it first, whether it ever answered, and how it ended. Written by the
/// connection's reader, read by any thread.
/// </summary>
/// <param name="secured">Whether TLS was agreed on below.</param>
/// <param name="dialedAt">Timestamp of when it was established.</param>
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

    /// <summary>Frames of the peer; used by the reader of the connection only, apart from <see cref="GoAwayFailure"/>.</summary>
    public Http2FrameMeter Meter { get; } = new();

    /// <summary>See <see cref="TlsCredentials.WhyRefused"/>.</summary>
    public Func<(string Why, Obstacle Obstacle)>? WhyRefused { get; init; }

    /// <summary>Ends when the peer has announced that it will close the connection, once the calls on it are over.</summary>
    public Task GoingAway => _goingAway.Task;

    /// <summary>A call got an answer on it, be it an error.</summary>
    public bool Answered => _answered;

    /// <summary>We ended it because of what the peer sent.</summary>
    public bool WasCutOff => _cutOff;

    /// <summary>
    /// How it ended, as far as the reader knows; null while it lives, and when the HTTP handler closed it for reasons of its own.
    /// </summary>
    public GrpcFailure? Verdict => Volatile.Read(ref _verdict);

    /// <summary>Asked when another one is wanted: the peer has ended nothing, so the handler has, because of what the peer sent.</summary>
    public bool IsGivenUp => Verdict is null && Meter.GoAwayCode is null;

    public void MarkAnswered() => _answered = true;

    /// <summary>What to say of it when it is gone and nothing else has said why.</summary>
    public GrpcFailure LastWord() => Verdict ?? GoAwayFailure() ?? RulesBroken;

    /// <summary>What a GOAWAY says, or null when none came.</summary>
    public GrpcFailure? GoAwayFailure() => Meter.GoAwayCode switch
    {
        null => null,
        0 =>
            GrpcFailure.Unreachable(
                GrpcFailureKind.ConnectionLost, "the server is not accepting new requests (GOAWAY, no error)"),
        { } code => GrpcFailure.Reset(code, $"the server closed the connection (GOAWAY, HTTP/2 error {code})"),
    };

    /// <summary>Takes note of what was read. Not null: the peer is not one to go on with.</summary>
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

        // The handler would keep the connection and dial another one for the calls that wait; the reason would depend on which sees it
        // first.
        return !_answered && GoAwayFailure() is { } refusal ? Decide(refusal) : null;
    }

    public GrpcFailure CutOff(GrpcFailure why)
    {
        _cutOff = true;
        return Decide(why);
    }

    /// <summary>The connection ended under us: closed (<paramref name="cause"/> null), reset, or refused by TLS.</summary>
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
            // TLS 1.3 lets a client finish its handshake before the server has looked at the client's certificate (RFC 8446 section
            // 4.4.2.4), and its alert is lost when our own first frames meet the closed socket.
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
    /// A TCP connection on which nothing ever came. A port of etcd that is asked in the wrong way, plain or TLS, does this too.
    /// </summary>
    public static GrpcFailure Wordless(bool askedInTls) => GrpcFailure.Unreachable(
        GrpcFailureKind.ConnectionLost,
        "the connection was accepted and closed without a response (likely a load balancer with no backend, or "
            + (askedInTls ? "a port without TLS)" : "a TLS port that requires https)"),
        Obstacle.Wordless);

    private GrpcFailure Decide(GrpcFailure verdict) => Interlocked.CompareExchange(ref _verdict, verdict, null) ?? verdict;
}

/// <summary>
/// What the first bytes of a peer are. They decide what it is, whatever breaks later: the order in which a socket, TLS and the HTTP handler
/// notice the end of a connection is a race. Pure.
/// </summary>
internal static class PeerOpening
{
    /// <summary>As many first bytes as are worth keeping: a banner's first line.</summary>
    public const int Length = 64;

    /// <summary>With fewer bytes than this nothing is named yet, unless no more are coming.</summary>
    private const int Nameable = 4;

    /// <summary>The first bytes, when more have come.</summary>
    public static byte[] With(byte[] first, ReadOnlySpan<byte> more) => [.. first, .. more[..Math.Min(more.Length, Length - first.Length)]];

    /// <summary>
    /// Why <paramref name="first"/> cannot open HTTP/2, or null while it can. A server's first frame is SETTINGS on stream 0
    /// (RFC 9113 section 3.4), at most 2^14 bytes long (section 4.2): 00 xx xx 04 ff 00 00 00 00.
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

    /// <summary>Why <paramref name="first"/> cannot answer a TLS handshake, or null when it can.</summary>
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

    // A record's content type (alert, handshake) and the major version 3 (RFC 8446 section 5.1).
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
