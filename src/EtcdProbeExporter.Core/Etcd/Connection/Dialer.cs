using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Opens a connection in separately timed phases (DNS, TCP, TLS), so that a failure can be attributed to a phase and the server certificate
/// can be recorded. The dialer performs the TLS handshake, and the HTTP handler uses the resulting stream as is.
/// </summary>
internal sealed class Dialer(Uri address, TlsCredentials? tls, TimeSpan timeout, TimeProvider time, Action<ConnectAttempt> onAttempt)
{
    // TCP_USER_TIMEOUT limits how long sent data may remain unacknowledged before the kernel drops the connection (tcp(7)). The default is
    // about 15 minutes.
    private const int TcpLevel = 6;
    private const int TcpUserTimeout = 18;
    private const double UserTimeoutFactor = 2.5; // The connect timeout is 80% of the call timeout, so this gives two call timeouts.

    private volatile DialProgress? _currentAttempt;

    /// <summary>
    /// The timeout failure for the DNS or TCP phase in progress, or null if neither is running. A call that times out while it waits for a
    /// connection uses this, because the handler reports a connect failure to only one of the waiting calls.
    /// </summary>
    public GrpcFailure? PendingPhaseFailure =>
        _currentAttempt?.RunningPhase is { } phase and not ConnectPhase.Tls ? CreatePhaseFailure(phase, cause: null) : null;

    /// <summary>Resolves host names to IP addresses.</summary>
    public HostResolver Resolver { get; set; } = SystemResolver.Default.ResolveAsync;

    /// <summary>The Unix socket to connect to instead of the host and port, or null to use TCP.</summary>
    public UnixSocketAddress? UnixSocket { get; set; }

    /// <summary>Opens a connection.</summary>
    /// <returns>The stream to read and write, and the underlying socket stream.</returns>
    /// <exception cref="ConnectionEndedException">The connection could not be established.</exception>
    /// <exception cref="OperationCanceledException">The caller canceled the operation.</exception>
    public async ValueTask<(Stream Stream, GuardedSocketStream Socket)> DialAsync(CancellationToken cancellationToken)
    {
        using var deadline = new CancellationTokenSource(timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        var progress = _currentAttempt = new DialProgress(time);
        Socket? socket = null;
        try
        {
            socket = UnixSocket is { } unixSocket
                ? await ConnectAsync(unixSocket, progress, linked.Token)
                : await ConnectAsync(await ResolveAsync(progress, linked.Token), progress, linked.Token);
            var plain = progress.Transport = new GuardedSocketStream(socket, time);
            Stream stream = tls is null ? plain : await AuthenticateAsync(plain, tls, progress, linked.Token);
            onAttempt(progress.EndPhase(isFailed: false));
            return (stream, plain);
        }
        catch (Exception e)
        {
            socket?.Dispose();
            if (cancellationToken.IsCancellationRequested && !deadline.IsCancellationRequested)
            {
                _currentAttempt = null;
                throw; // The caller canceled, so the attempt says nothing about the server.
            }

            throw new ConnectionEndedException(OnDialFailed(e, progress, deadline.IsCancellationRequested), e);
        }
    }

    /// <summary>Connects to a Unix socket.</summary>
    /// <exception cref="SocketException">The connection failed. A missing socket file is reported as a refused connection.</exception>
    public static async Task<Socket> ConnectUnixSocketAsync(UnixSocketAddress unixSocket, CancellationToken cancellationToken)
    {
#pragma warning disable RS0030 // This is the only place that opens Unix sockets to etcd.
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
#pragma warning restore RS0030
        try
        {
            await socket.ConnectAsync(unixSocket.ToEndPoint(), cancellationToken);
            return socket;
        }
        catch (SocketException e) when (e.SocketErrorCode == SocketError.AddressNotAvailable)
        {
            // .NET reports ENOENT as "Cannot assign requested address". etcd removes the file when it stops (etcd
            // client/pkg/transport/unix_listener.go: Close), so this is the equivalent of a closed port.
            socket.Dispose();
            throw new SocketException((int)SocketError.ConnectionRefused, "No such file or directory");
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private GrpcFailure OnDialFailed(Exception e, DialProgress progress, bool timedOut)
    {
        // A server that accepts and immediately resets can do so before the connect result is checked. The connect then fails with a reset
        // or "not connected". Treat that as accepted, or the reason would flap between "connect" and "unavailable". A port without a
        // listener fails with "connection refused" instead.
        var phase = progress.Phase;
        var cause = e.GetBaseException();
        var error = (cause as SocketException)?.SocketErrorCode;
        var wasAccepted = phase == ConnectPhase.Connect
            && error is SocketError.ConnectionReset or SocketError.Shutdown or SocketError.NotConnected;
        onAttempt(progress.EndPhase(isFailed: !wasAccepted));
        if (wasAccepted)
        {
            return ConnectionTrace.ClosedWithoutResponse(usesTls: tls is not null);
        }

        if (timedOut)
        {
            return CreatePhaseFailure(phase, cause: null);
        }

        if (phase == ConnectPhase.Tls && ClassifyHandshakeFailure(progress, e) is { } handshakeFailure)
        {
            return handshakeFailure;
        }

        return CreatePhaseFailure(phase, cause);
    }

    /// <param name="cause">The exception, or null if the phase timed out.</param>
    private GrpcFailure CreatePhaseFailure(ConnectPhase phase, Exception? cause)
    {
        var (prefix, timedOut) = phase switch
        {
            ConnectPhase.Dns => ("DNS", "lookup timed out"),
            ConnectPhase.Connect => ("Connect", UnixSocket is null ? "TCP connection timed out" : "connection timed out"),
            _ => ("TLS", "handshake timed out"),
        };
        var text = $"{prefix}: {cause?.Message ?? timedOut}";
        var error = (cause as SocketException)?.SocketErrorCode;
        return phase switch
        {
            // getaddrinfo(3) returns EAI_AGAIN if no DNS server responded, and EAI_NONAME if the name does not exist.
            ConnectPhase.Dns => GrpcFailure.Unreachable(
                GrpcFailureKind.Dns,
                text,
                cause is null || error == SocketError.TryAgain ? ConnectionProblem.DnsUnresponsive : ConnectionProblem.HostNotFound),
            ConnectPhase.Connect => GrpcFailure.Unreachable(GrpcFailureKind.Connect, text, ClassifyConnectError(error)),

            // A handshake timeout is not a certificate problem. A frozen process behaves this way, because its kernel still accepts TCP
            // connections.
            _ => cause is null ? GrpcFailure.DeadlineExceeded(text) : GrpcFailure.Unreachable(GrpcFailureKind.Tls, text),
        };
    }

    private ConnectionProblem? ClassifyConnectError(SocketError? error)
    {
        if (error == SocketError.ConnectionRefused)
        {
            return ConnectionProblem.ConnectionRefused;
        }

        if (UnixSocket is null)
        {
            return ConnectionProblem.HostUnreachable;
        }

        return error == SocketError.AccessDenied ? ConnectionProblem.SocketAccessDenied : null;
    }

    /// <summary>Classifies a failed handshake by the server's first bytes or the TLS error. Returns null if neither explains it.</summary>
    private GrpcFailure? ClassifyHandshakeFailure(DialProgress progress, Exception e)
    {
        var firstBytes = progress.Transport!.FirstBytes;
        if (firstBytes.IsEmpty && (e is IOException || e.GetBaseException() is SocketException))
        {
            return ConnectionTrace.ClosedWithoutResponse(usesTls: true);
        }

        if (ProtocolSniffer.CheckTls(firstBytes) is { } mismatch)
        {
            return GrpcFailure.Unreachable(GrpcFailureKind.Tls, "TLS: " + mismatch.Reason, mismatch.Problem);
        }

        if (TlsAlert.FindMessage(e) is not { } text)
        {
            return null;
        }

        // Before TLS 1.3, the server checks the client certificate during the handshake.
        var problem = progress.CertificateProblem;
        if (problem is null && TlsAlert.RejectsClientCertificate(text))
        {
            problem = tls!.ExplainRejection(time.GetUtcNow()).Problem;
        }

        return GrpcFailure.Unreachable(GrpcFailureKind.Tls, text, problem);
    }

    private async Task<IPAddress[]> ResolveAsync(DialProgress progress, CancellationToken cancellationToken)
    {
        if (IPAddress.TryParse(address.DnsSafeHost, out var literal))
        {
            return [literal];
        }

        progress.StartPhase(ConnectPhase.Dns);
        return await Resolver(address.DnsSafeHost, cancellationToken);
    }

    private static Task<Socket> ConnectAsync(UnixSocketAddress unixSocket, DialProgress progress, CancellationToken cancellationToken)
    {
        progress.StartPhase(ConnectPhase.Connect);
        return ConnectUnixSocketAsync(unixSocket, cancellationToken);
    }

    private async Task<Socket> ConnectAsync(IPAddress[] addresses, DialProgress progress, CancellationToken cancellationToken)
    {
        progress.StartPhase(ConnectPhase.Connect);
        for (var i = 0; ; i++)
        {
#pragma warning disable RS0030 // This is the only place that opens gRPC connections to etcd.
            var socket = new Socket(addresses[i].AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
#pragma warning restore RS0030
            try
            {
                // TCP keepalive releases the socket if the server disappears. HTTP/2 pings cannot be used on idle connections, because etcd
                // responds with GOAWAY too_many_pings (embed/etcd.go, PermitWithoutStream=false).
                socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
                SetTcpUserTimeout(socket);
                await socket.ConnectAsync(addresses[i], address.Port, cancellationToken);
                return socket;
            }
            catch (SocketException) when (i + 1 < addresses.Length)
            {
                socket.Dispose(); // Try the next address within the same deadline.
            }
            catch
            {
                socket.Dispose();
                throw;
            }
        }
    }

    private void SetTcpUserTimeout(Socket socket)
    {
        if (OperatingSystem.IsLinux())
        {
            var milliseconds = (int)Math.Clamp(timeout.TotalMilliseconds * UserTimeoutFactor, 2_000, 30_000);
            socket.SetRawSocketOption(TcpLevel, TcpUserTimeout, BitConverter.GetBytes(milliseconds));
        }
    }

    private async Task<GuardedSslStream> AuthenticateAsync(
        Stream transport, TlsCredentials credentials, DialProgress progress, CancellationToken cancellationToken)
    {
        progress.StartPhase(ConnectPhase.Tls);
        var stream = new GuardedSslStream(transport);
        var options = credentials.CreateClientOptions(UnixSocket?.ServerName ?? address.DnsSafeHost);
        var validate = options.RemoteCertificateValidationCallback!;
        options.RemoteCertificateValidationCallback = (sender, certificate, chain, errors) =>
        {
            // Record the certificate even if the handshake fails, because it may have expired. The chain is available only during the
            // handshake.
            progress.Certificate = certificate is X509Certificate2 serverCertificate
                ? CertificateValidity.FromCertificate(serverCertificate, chain) : null;
            try
            {
                return validate(sender, certificate, chain, errors);
            }
            catch (CertificateRejectedException rejection)
            {
                progress.CertificateProblem = rejection.Problem; // The handshake preserves only the exception message.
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

    /// <summary>Tracks the current phase of a connection attempt and the durations of the completed phases.</summary>
    private sealed class DialProgress(TimeProvider time)
    {
        private readonly TimeSpan?[] _durations = new TimeSpan?[3];
        private Instant _phaseStartedAt;
        private volatile bool _isRunning;

        /// <summary>The most recently started phase.</summary>
        public ConnectPhase Phase { get; private set; }

        public ConnectPhase? RunningPhase => _isRunning ? Phase : null;

        public CertificateValidity? Certificate { get; set; }

        /// <summary>The reason why the server certificate was rejected, or null if it was not rejected.</summary>
        public ConnectionProblem? CertificateProblem { get; set; }

        /// <summary>The stream that carries the TLS handshake, or null until TCP is connected.</summary>
        public GuardedSocketStream? Transport { get; set; }

        public void StartPhase(ConnectPhase phase)
        {
            EndPhase(isFailed: false);
            _phaseStartedAt = time.Now();
            Phase = phase;
            _isRunning = true;
        }

        public ConnectAttempt EndPhase(bool isFailed)
        {
            if (_isRunning && !isFailed) // A failed phase has no duration.
            {
                _durations[(int)Phase] = time.Now() - _phaseStartedAt;
            }

            _isRunning = false;
            return new ConnectAttempt(
                Dns: _durations[(int)ConnectPhase.Dns],
                Connect: _durations[(int)ConnectPhase.Connect],
                Tls: _durations[(int)ConnectPhase.Tls],
                FailedPhase: isFailed ? Phase : null,
                Certificate: Certificate);
        }
    }
}

/// <summary>
/// The phases of opening a connection, in order. An IP address skips <see cref="Dns"/>, and a plaintext connection skips <see cref="Tls"/>.
/// </summary>
internal enum ConnectPhase
{
    Dns,
    Connect,
    Tls,
}

/// <summary>
/// The result of one connection attempt: the duration of each completed phase, the phase that failed, and the server certificate. The
/// duration of a skipped or failed phase is null, never zero.
/// </summary>
internal sealed record ConnectAttempt(
    TimeSpan? Dns,
    TimeSpan? Connect,
    TimeSpan? Tls,
    ConnectPhase? FailedPhase,
    CertificateValidity? Certificate);
