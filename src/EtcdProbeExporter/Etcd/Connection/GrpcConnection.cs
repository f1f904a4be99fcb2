using System.Net;
using EtcdProbeExporter.Common;
using Grpc.Core;
using Grpc.Net.Client;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// One HTTP/2 connection to one address, opened when first used and opened again after it broke. Nothing is retried, balanced or pooled:
/// what a call says, this peer said.
/// </summary>
internal sealed class GrpcConnection : IDisposable
{
    /// <summary>The failure of a call that was for one connection only, which was gone: nothing of it was sent.</summary>
    public static readonly GrpcFailure NotSent = GrpcFailure.Unreachable(
        GrpcFailureKind.ConnectionLost,
        "the connection was lost before the request was sent; a new connection is not used until its cluster ID is verified");

    /// <summary>gRPC's usual limit for a received message. Checked before anything is allocated for it.</summary>
    public const int LongestMessage = 4 * 1024 * 1024;

    /// <summary>
    /// One for all: each call is noted in its client, and what is noted in a thousand old objects costs the garbage collector more than
    /// what is noted in one.
    /// </summary>
#pragma warning disable RS0030 // with every default that matters to a prober set
    private static readonly HttpClient Client = new(new Sending.Handler()) { Timeout = Timeout.InfiniteTimeSpan };
#pragma warning restore RS0030

    private readonly TimeProvider _time;
    private readonly SocketsHttpHandler _handler;
    private readonly HttpMessageInvoker _connections;
    private readonly GrpcChannel _channel;
    private readonly bool _secured;
    private readonly Func<(string Why, Obstacle Obstacle)>? _whyRefused;
    private readonly Dialer _dialer;
    private readonly DialPacing _pacing;
    private readonly TrafficAllowance _allowance = new(LongestMessage);
    private readonly Silence _silence;
    private volatile string? _whyGivenUp;

    /// <param name="address">Scheme <c>http</c> (prior-knowledge HTTP/2) or <c>https</c>, host and port.</param>
    /// <param name="tls">Needed for <c>https</c>, ignored otherwise. Not owned.</param>
    /// <param name="connectTimeout">For name, TCP and TLS together; set it below the timeout of the calls.</param>
    /// <param name="onConnectAttempt">Called once for every attempt to open the connection, on any thread.</param>
    /// <param name="time">The clock of deadlines and connect phases.</param>
    public GrpcConnection(
        Uri address,
        TlsCredentials? tls,
        TimeSpan connectTimeout,
        Action<ConnectAttempt> onConnectAttempt,
        TimeProvider time)
    {
        _time = time;
        _pacing = new DialPacing(time);
        _silence = new Silence(time);
        _secured = address.Scheme == Uri.UriSchemeHttps;
        _whyRefused = _secured && tls is not null ? () => tls.WhyRefused(time.GetUtcNow()) : null;
        if (_secured && tls is null)
        {
            throw new ArgumentException("an https address requires TLS credentials", nameof(tls));
        }

        _dialer = new Dialer(address, _secured ? tls : null, connectTimeout, time, onConnectAttempt);
#pragma warning disable RS0030 // with every default that matters to a prober set
        _handler = new SocketsHttpHandler
        {
            UseProxy = false, // HTTP(S)_PROXY would silently redirect probes
            UseCookies = false,
            AllowAutoRedirect = false,
            AutomaticDecompression = DecompressionMethods.None,
            ActivityHeadersPropagator = null,
            EnableMultipleHttp2Connections = false, // one connection: timing stays unambiguous, and etcd allows 2^32-1 streams on it
            ConnectTimeout = connectTimeout + TimeSpan.FromSeconds(1), // the dialer's own deadline comes first and knows the phase
            // The owner replaces the whole connection when it is old, outside any measured call; the handler must not do it inside one.
            PooledConnectionLifetime = Timeout.InfiniteTimeSpan,
            PooledConnectionIdleTimeout = Timeout.InfiniteTimeSpan,
            // No HTTP/2 pings: etcd closes a client that pings without an open stream, and a hung disk answers them anyway.
            KeepAlivePingDelay = Timeout.InfiniteTimeSpan,
            RequestHeaderEncodingSelector = Sending.RefuseSecond,
            ConnectCallback = (_, cancellationToken) => ConnectAsync(cancellationToken),
        };
        _channel = GrpcChannel.ForAddress(address, new GrpcChannelOptions
        {
            // A client, not its handler: that would be put behind the channel's balancer, which has states and a back-off of its own.
            HttpClient = Client,
            MaxReceiveMessageSize = LongestMessage,
            CompressionProviders = [], // no answer may be larger than what was sent of it
        });
#pragma warning restore RS0030
        _connections = new HttpMessageInvoker(_handler);
        Invoker = _channel.CreateCallInvoker();
    }

    /// <summary>
    /// The peer may send a whole answer before any of it was read, and not 64 KiB: as clients in Go let it where the way is fast (grpc-go
    /// internal/transport/bdp_estimator.go).
    /// </summary>
    public bool TakesLargeAnswers
    {
        init => _handler.InitialHttp2StreamWindowSize = value ? LongestMessage : _handler.InitialHttp2StreamWindowSize;
    }

    /// <summary>For generated clients, whose methods <see cref="UnaryAsync"/> and <see cref="OpenStreamAsync"/> call.</summary>
    public CallInvoker Invoker { get; }

    /// <summary>See <see cref="Dialer.Lookup"/>.</summary>
    public NameLookup Lookup
    {
        get => _dialer.Lookup;
        set => _dialer.Lookup = value;
    }

    /// <summary>See <see cref="Silence.Since"/>; connections that were opened one after the other count as one.</summary>
    public TimeSpan? SilentSince => _silence.Since;

    /// <summary>See <see cref="Silence.HeardAt"/>.</summary>
    public TimeSpan? HeardAt => _silence.HeardAt;

    /// <summary>How many connections were opened: the number of the one in use, from 1; 0 before the first.</summary>
    public int Connections => _pacing.Count;

    /// <summary>Ends the calls that are under way, as calls that ran out of time.</summary>
    public void GiveUp(string why)
    {
        _whyGivenUp = why;
        Dispose();
    }

    /// <summary>
    /// One request, one response. Ends at the latest after <paramref name="timeout"/>. Throws only
    /// <see cref="OperationCanceledException"/>, and only when <paramref name="cancellationToken"/> was cancelled.
    /// </summary>
    public async Task<GrpcCallResult<TResponse>> UnaryAsync<TRequest, TResponse>(
        Func<TRequest, CallOptions, AsyncUnaryCall<TResponse>> method,
        TRequest message,
        TimeSpan timeout,
        Metadata? headers,
        CancellationToken cancellationToken,
        int? onlyOn = null)
        where TResponse : class
    {
        if (timeout <= TimeSpan.Zero)
        {
            return GrpcFailure.DeadlineExceeded("the timeout expired before the request was sent");
        }

        var sending = new Sending(_connections, _pacing, _time) { OnlyOn = onlyOn, Timeout = timeout };
        AsyncUnaryCall<TResponse>? call = null;
        GrpcCallResult<TResponse> result;
        _allowance.CallBegins();
        _silence.CallBegins();
        try
        {
            sending.Begin();
            call = method(message, new CallOptions(headers));
            result = await call.ResponseAsync.WaitAsync(timeout, _time, cancellationToken);
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            result = FailureOf(e, sending, timeout);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            throw new OperationCanceledException("the call was canceled", e, cancellationToken);
        }
        finally
        {
            call?.Dispose(); // one that is not over is reset, which is what an abandoned call owes the server
            _allowance.CallEnds();
        }

        return sending.HandedOver is { } sent ? result with { Span = (sent, result.IsOk ? AnsweredAt(sent) : _time.Now()) } : result;
    }

    /// <summary>
    /// When an answer that has just been decoded was here: with the last bytes that arrived, at the latest. Since then it has waited for
    /// us, which is not the peer's time.
    /// </summary>
    private TimeSpan AnsweredAt(TimeSpan sent) => HeardAt is { } heard && heard > sent ? heard : _time.Now();

    /// <summary>
    /// Sends one message, and <paramref name="more"/> as they come, and leaves the request open: a bidirectional stream. The headers must
    /// come within <paramref name="openTimeout"/>; the stream itself has no deadline. Throws as <see cref="UnaryAsync"/> does.
    /// </summary>
    public async Task<GrpcCallResult<GrpcStream<TResponse>>> OpenStreamAsync<TRequest, TResponse>(
        Func<CallOptions, AsyncDuplexStreamingCall<TRequest, TResponse>> method,
        TRequest message,
        TimeSpan openTimeout,
        Metadata? headers,
        CancellationToken cancellationToken,
        IAsyncEnumerable<TRequest>? more = null)
        where TResponse : class
    {
        if (openTimeout <= TimeSpan.Zero)
        {
            return GrpcFailure.DeadlineExceeded("the timeout expired before the request was sent");
        }

        var sending = new Sending(_connections, _pacing, _time);
        GrpcStream<TResponse>? stream = null;
        try
        {
            sending.Begin();
            var call = method(new CallOptions(headers));
            stream = new GrpcStream<TResponse>(call.ResponseStream, call, sending, _allowance);
            _ = WriteAsync(call.RequestStream, message, more);
            await call.ResponseHeadersAsync.WaitAsync(openTimeout, _time, cancellationToken);
            _ = stream.LeaveWithAsync(sending.Connection!.GoingAway);
            return stream;
        }
        catch (Exception e)
        {
            stream?.Dispose();
            return !cancellationToken.IsCancellationRequested
                ? FailureOf(e, sending, openTimeout)
                : throw new OperationCanceledException("the stream was canceled", e, cancellationToken);
        }
    }

    /// <summary>Ends everything that still runs on the connection.</summary>
    public void Dispose()
    {
        _channel.Dispose();
        _connections.Dispose();
    }

    // What keeps a message from being written ends the call as well, and the answer says why.
    private static async Task WriteAsync<TRequest>(IClientStreamWriter<TRequest> requests, TRequest first, IAsyncEnumerable<TRequest>? more)
    {
        await WriteAllAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        async Task WriteAllAsync()
        {
            await requests.WriteAsync(first);
            await foreach (var next in more ?? AsyncEnumerable.Empty<TRequest>())
            {
                await requests.WriteAsync(next);
            }
        }
    }

    private GrpcFailure FailureOf(Exception e, Sending sending, TimeSpan timeout)
    {
        // A reset or a CANCELLED that arrives when our deadline has passed is the deadline, seen from the other side.
        var isLate = e is TimeoutException
            || (e is RpcException { StatusCode: StatusCode.Cancelled } && sending.HandedOver is { } sent
                && _time.Now() - sent >= timeout);
        return isLate && sending.Connection is null && _dialer.Awaited is { } awaited ? awaited
            : isLate ? GrpcFailure.DeadlineExceeded($"no response within {timeout.TotalSeconds:0.###}s")
            : _whyGivenUp is { } why ? GrpcFailure.DeadlineExceeded(why)
            // A request that waited for a connection which then broke was never written to one.
            : CallExceptions.ToFailure(e, sending.Answer, sending.Connection ?? _pacing.Last);
    }

    private async ValueTask<Stream> ConnectAsync(CancellationToken cancellationToken)
    {
        if (_pacing.Refusal() is { } refusal)
        {
            throw new ConnectionEndedException(refusal, null);
        }

        var (stream, socket) = await _dialer.DialAsync(cancellationToken);
        var trace = new ConnectionTrace(_secured, _time.GetTimestamp()) { WhyRefused = _whyRefused };
        _pacing.Established(trace);
        var guard = new ConnectionGuard(trace, _allowance, _silence, _time) { Socket = socket };
        if (stream is GuardedSslStream secured)
        {
            secured.Guard = guard;
        }
        else
        {
            socket.Guard = guard;
        }

        return stream;
    }
}
