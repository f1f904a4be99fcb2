using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Opens one connection step by step (name, TCP, TLS), timing each step, so that a failure has a phase and a certificate has an expiry.
/// TLS is done here: the HTTP handler uses the stream as it is.
/// </summary>
internal sealed class Dialer(Uri address, TlsCredentials? tls, TimeSpan timeout, TimeProvider time, Action<ConnectAttempt> onAttempt)
{
    // tcp(7): how long sent data may stay unacknowledged before the kernel gives the connection up. By default it goes on for a quarter of
    // an hour.
    private const int TcpLevel = 6;
    private const int TcpUserTimeout = 18;
    private const double UserTimeoutShare = 2.5; // of the connect timeout, which is four fifths of a call's: two timeouts

    private volatile Progress? _underWay;

    /// <summary>
    /// What a call has waited for that ran out of time before there was a connection: a name, or the answer of the machine. Null: something
    /// else. Of calls that wait together only one is told how the connection failed.
    /// </summary>
    public GrpcFailure? Awaited => _underWay?.Running is { } phase and not ConnectPhase.Tls ? FailureIn(phase, null) : null;

    /// <summary>How names become addresses.</summary>
    public NameLookup Lookup { get; set; } = NameLookups.OfTheMachine.LookUpAsync;

    /// <summary>Throws <see cref="ConnectionEndedException"/>; <see cref="OperationCanceledException"/> if the caller gave up.</summary>
    /// <returns>What is to be read and written, and the socket below it.</returns>
    public async ValueTask<(Stream Stream, GuardedSocketStream Socket)> DialAsync(CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        var progress = _underWay = new Progress(time);
        Socket? socket = null;
        try
        {
            socket = await ConnectAsync(await ResolveAsync(progress, linked.Token), progress, linked.Token);
            var plain = progress.Transport = new GuardedSocketStream(socket, time);
            Stream stream = tls is null ? plain : await AuthenticateAsync(plain, tls, progress, linked.Token);
            onAttempt(progress.End(isFailed: false));
            return (stream, plain);
        }
        catch (Exception e)
        {
            socket?.Dispose();
            if (cancellationToken.IsCancellationRequested && !deadline.IsCancellationRequested)
            {
                _underWay = null;
                throw; // the caller gave up: nothing is known about the peer
            }

            throw new ConnectionEndedException(Failed(e, progress, deadline.IsCancellationRequested), e);
        }
    }

    private GrpcFailure Failed(Exception e, Progress progress, bool timedOut)
    {
        // A peer that accepts and resets at once can be faster than our look at whether the connect succeeded, which then finds a reset,
        // or nothing that is connected. The same peer would else be "connect" now and "unavailable" then. A port without a listener
        // refuses instead.
        var (phase, cause) = (progress.Phase, e.GetBaseException());
        var error = (cause as SocketException)?.SocketErrorCode;
        var wasAccepted = phase == ConnectPhase.Connect
            && error is SocketError.ConnectionReset or SocketError.Shutdown or SocketError.NotConnected;
        onAttempt(progress.End(isFailed: !wasAccepted));
        return wasAccepted ? ConnectionTrace.Wordless(tls is not null)
            : timedOut ? FailureIn(phase, null)
            : (phase == ConnectPhase.Tls ? InHandshake(progress, e) : null) ?? FailureIn(phase, cause);
    }

    /// <param name="cause">Null: the time is over.</param>
    private static GrpcFailure FailureIn(ConnectPhase phase, Exception? cause)
    {
        var (prefix, timedOut) = phase switch
        {
            ConnectPhase.Dns => ("DNS", "lookup timed out"),
            ConnectPhase.Connect => ("Connect", "TCP connection timed out"),
            _ => ("TLS", "handshake timed out"),
        };
        var text = $"{prefix}: {cause?.Message ?? timedOut}";
        var error = (cause as SocketException)?.SocketErrorCode;
        return phase switch
        {
            // getaddrinfo(3) says EAI_AGAIN where no name server answered, and EAI_NONAME where one said that there is no such name.
            ConnectPhase.Dns => GrpcFailure.Unreachable(
                GrpcFailureKind.Dns,
                text,
                cause is null || error == SocketError.TryAgain ? Obstacle.NameServerSilent : Obstacle.NameUnknown),
            ConnectPhase.Connect => GrpcFailure.Unreachable(
                GrpcFailureKind.Connect, text, error == SocketError.ConnectionRefused ? Obstacle.Refused : Obstacle.Unanswered),

            // TCP was accepted and then nothing came: a frozen process looks like this (its kernel accepts for it). That is silence, not a
            // certificate to look at.
            _ => cause is null ? GrpcFailure.DeadlineExceeded(text) : GrpcFailure.Unreachable(GrpcFailureKind.Tls, text),
        };
    }

    /// <summary>What the first bytes say about a handshake that failed; null when the exception knows best.</summary>
    private static GrpcFailure? InHandshake(Progress progress, Exception e)
    {
        var first = progress.Transport!.First;
        if (first.IsEmpty && (e is IOException || e.GetBaseException() is SocketException))
        {
            return ConnectionTrace.Wordless(askedInTls: true);
        }

        var notTls = PeerOpening.NotTls(first);
        var text = notTls is var (objection, _) ? "TLS: " + objection : TlsAlert.TextOf(e);
        return text is null ? null : GrpcFailure.Unreachable(GrpcFailureKind.Tls, text, notTls?.Obstacle ?? progress.Refused);
    }

    private async Task<IPAddress[]> ResolveAsync(Progress progress, CancellationToken cancellationToken)
    {
        if (IPAddress.TryParse(address.DnsSafeHost, out var literal))
        {
            return [literal];
        }

        progress.Enter(ConnectPhase.Dns);
        return await Lookup(address.DnsSafeHost, cancellationToken);
    }

    private async Task<Socket> ConnectAsync(IPAddress[] addresses, Progress progress, CancellationToken cancellationToken)
    {
        progress.Enter(ConnectPhase.Connect);
        for (var i = 0; ; i++)
        {
#pragma warning disable RS0030 // the one place that opens connections to etcd
            var socket = new Socket(addresses[i].AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
#pragma warning restore RS0030
            try
            {
                // TCP keep-alive frees the socket of a peer that vanished; HTTP/2 pings on idle connections would cost us the
                // connection: etcd answers them with GOAWAY too_many_pings (embed/etcd.go, PermitWithoutStream=false).
                socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
                LimitSilence(socket);
                await socket.ConnectAsync(addresses[i], address.Port, cancellationToken);
                return socket;
            }
            catch (SocketException) when (i + 1 < addresses.Length)
            {
                socket.Dispose(); // the name has another address: try it within the same deadline
            }
            catch
            {
                socket.Dispose();
                throw;
            }
        }
    }

    private void LimitSilence(Socket socket)
    {
        if (OperatingSystem.IsLinux())
        {
            var milliseconds = (int)Math.Clamp(timeout.TotalMilliseconds * UserTimeoutShare, 2_000, 30_000);
            socket.SetRawSocketOption(TcpLevel, TcpUserTimeout, BitConverter.GetBytes(milliseconds));
        }
    }

    private async Task<GuardedSslStream> AuthenticateAsync(
        Stream transport, TlsCredentials credentials, Progress progress, CancellationToken cancellationToken)
    {
        progress.Enter(ConnectPhase.Tls);
        var stream = new GuardedSslStream(transport);
        var options = credentials.ToOptions(address.DnsSafeHost);
        var judge = options.RemoteCertificateValidationCallback!;
        options.RemoteCertificateValidationCallback = (sender, certificate, chain, errors) =>
        {
            // Also of a handshake that fails: an expired certificate is one of the reasons. The chain is there during the handshake only.
            progress.Certificate = certificate is X509Certificate2 peer ? ShownCertificate.Of(peer, chain) : null;
            try
            {
                return judge(sender, certificate, chain, errors);
            }
            catch (CertificateRefusedException refused)
            {
                progress.Refused = refused.Obstacle; // only its text comes out of the handshake
                throw;
            }
        };
        await stream.AuthenticateAsClientAsync(options, cancellationToken);

        if (stream.NegotiatedApplicationProtocol != SslApplicationProtocol.Http2)
        {
            throw new AuthenticationException(TlsAlert.NoHttp2);
        }

        return stream;
    }

    /// <summary>Which phase is running and how long the finished ones took.</summary>
    private sealed class Progress(TimeProvider time)
    {
        private readonly TimeSpan?[] _durations = new TimeSpan?[3];
        private TimeSpan _entered;
        private volatile bool _isRunning;

        /// <summary>The one that was entered last.</summary>
        public ConnectPhase Phase { get; private set; }

        public ConnectPhase? Running => _isRunning ? Phase : null;

        public ShownCertificate? Certificate { get; set; }

        /// <summary>What we object to in the server's certificate.</summary>
        public Obstacle? Refused { get; set; }

        /// <summary>What TLS is agreed on over; null before it is begun.</summary>
        public GuardedSocketStream? Transport { get; set; }

        public void Enter(ConnectPhase phase)
        {
            End(isFailed: false);
            (Phase, _entered, _isRunning) = (phase, time.Now(), true);
        }

        public ConnectAttempt End(bool isFailed)
        {
            if (_isRunning && !isFailed) // the failed phase has no duration: it did not happen
            {
                _durations[(int)Phase] = time.Now() - _entered;
            }

            _isRunning = false;
            return new(_durations[0], _durations[1], _durations[2], isFailed ? Phase : null, Certificate);
        }
    }
}

/// <summary>
/// Keeps a peer that is good for nothing from being dialed all the time. Every call to it wants a connection, and SocketsHttpHandler dials
/// by itself again, up to three times for one call, when a connection cannot take the request that waits for it. A call that comes in the
/// pause fails at once, for the reason that is known.
/// </summary>
internal sealed class DialPacing(TimeProvider time)
{
    /// <summary>Between dials while connections die without having answered: well below the interval of probes.</summary>
    public static readonly TimeSpan AfterNoAnswer = TimeSpan.FromMilliseconds(250);

    /// <summary>After a connection on which the peer sent what is none of a server's business.</summary>
    public static readonly TimeSpan AfterCutOff = TimeSpan.FromSeconds(1);

    private ConnectionTrace? _last;
    private int _established;

    /// <summary>The connection that was established last; null before the first.</summary>
    public ConnectionTrace? Last => Volatile.Read(ref _last);

    /// <summary>How many were established: the number of the newest, from 1.</summary>
    public int Count => Volatile.Read(ref _established);

    public void Established(ConnectionTrace trace)
    {
        Volatile.Write(ref _last, trace);
        Interlocked.Increment(ref _established);
    }

    /// <summary>The failure to give to a call instead of dialing now, or null.</summary>
    public GrpcFailure? Refusal()
    {
        if (Last is not { } last)
        {
            return null;
        }

        var pause = last.WasCutOff || last.IsGivenUp ? AfterCutOff : last.Answered ? TimeSpan.Zero : AfterNoAnswer;
        return time.GetElapsedTime(last.DialedAt) < pause ? last.LastWord() : null;
    }
}

/// <summary>
/// The steps of opening a connection, in order. A numeric address has no <see cref="Dns"/>, plain text no <see cref="Tls"/>.
/// </summary>
internal enum ConnectPhase
{
    Dns,
    Connect,
    Tls,
}

/// <summary>
/// One attempt to open a connection: how long each phase that happened took, which phase failed, and the certificate that the peer
/// showed. Phases that did not happen are null, never zero.
/// </summary>
internal sealed record ConnectAttempt(
    TimeSpan? Dns,
    TimeSpan? Connect,
    TimeSpan? Tls,
    ConnectPhase? FailedPhase,
    ShownCertificate? Certificate);

/// <summary>When a certificate that a peer shows, or we do, is valid, and which end comes first of those that it was verified by.</summary>
internal sealed record ShownCertificate(DateTimeOffset NotBefore, DateTimeOffset NotAfter, DateTimeOffset ChainNotAfter)
{
    /// <summary>Whose it is, as it says.</summary>
    public string Subject { get; init; } = "";

    /// <summary>Who signed it.</summary>
    public string Issuer { get; init; } = "";

    public static ShownCertificate Of(X509Certificate2 certificate, X509Chain? chain)
    {
        var ends = chain?.ChainElements.Select(element => element.Certificate.NotAfter.ToUniversalTime()) ?? [];
        var end = certificate.NotAfter.ToUniversalTime();
        return new ShownCertificate(certificate.NotBefore.ToUniversalTime(), end, ends.Append(end).Min())
        {
            Subject = PeerText.Clean(certificate.Subject, PeerText.LongestName),
            Issuer = PeerText.Clean(certificate.Issuer, PeerText.LongestName),
        };
    }
}
