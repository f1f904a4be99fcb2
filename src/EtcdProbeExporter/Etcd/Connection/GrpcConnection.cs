using System.Net;
using EtcdProbeExporter.Common;
using Grpc.Core;
using Grpc.Net.Client;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// A single HTTP/2 connection to one address. It opens on first use and reopens after a failure. There are no retries, load balancing or
/// pooling, so every result describes this server.
/// </summary>
internal sealed class GrpcConnection : IDisposable
{
    /// <summary>The failure of a call that was pinned to a connection that has since been replaced. The request was not sent.</summary>
    public static readonly GrpcFailure NotSent = GrpcFailure.Unreachable(
        GrpcFailureKind.ConnectionLost,
        "the connection was lost before the request was sent; a new connection is not used until its cluster ID is verified");

    /// <summary>
    /// The default gRPC limit for a received message, in bytes. It is checked before memory is allocated for the message.
    /// </summary>
    public const int LongestMessage = 4 * 1024 * 1024;

    /// <summary>
    /// The client shared by all connections. Every call registers with its HttpClient, which creates gen2-to-gen0 references. One
    /// long-lived client costs the garbage collector less than a thousand would.
    /// </summary>
#pragma warning disable RS0030 // Every default that affects probing is overridden.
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

    /// <param name="address">The scheme, host and port. The scheme is <c>http</c> (HTTP/2 with prior knowledge) or <c>https</c>.</param>
    /// <param name="tls">Required for <c>https</c> and ignored otherwise. The caller retains ownership.</param>
    /// <param name="connectTimeout">The time limit for DNS, TCP and TLS combined. It should be shorter than the call timeout.</param>
    /// <param name="onConnectAttempt">Called once per connection attempt, on any thread.</param>
    /// <param name="time">The clock for deadlines and connect phases.</param>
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
#pragma warning disable RS0030 // Every default that affects probing is overridden.
        _handler = new SocketsHttpHandler
        {
            UseProxy = false, // HTTP(S)_PROXY would silently redirect probes.
            UseCookies = false,
            AllowAutoRedirect = false,
            AutomaticDecompression = DecompressionMethods.None,
            ActivityHeadersPropagator = null,
            EnableMultipleHttp2Connections = false, // One connection keeps timing unambiguous, and etcd allows 2^32-1 streams on it.
            ConnectTimeout = connectTimeout + TimeSpan.FromSeconds(1), // The dialer must time out first, because it knows the phase.
            // The owner replaces old connections outside of measured calls. The handler must not reconnect during a measured call.
            PooledConnectionLifetime = Timeout.InfiniteTimeSpan,
            PooledConnectionIdleTimeout = Timeout.InfiniteTimeSpan,
            // etcd disconnects a client that pings without an open stream. A member with a hung disk would still respond to pings.
            KeepAlivePingDelay = Timeout.InfiniteTimeSpan,
            RequestHeaderEncodingSelector = Sending.RefuseSecond,
            ConnectCallback = (_, cancellationToken) => ConnectAsync(cancellationToken),
        };
        _channel = GrpcChannel.ForAddress(address, new GrpcChannelOptions
        {
            // A handler passed as HttpHandler would be wrapped in the channel's load balancer, which has its own state and backoff.
            HttpClient = Client,
            MaxReceiveMessageSize = LongestMessage,
            CompressionProviders = [], // Without compression, a response cannot be larger than the bytes received.
        });
#pragma warning restore RS0030
        _connections = new HttpMessageInvoker(_handler);
        Invoker = _channel.CreateCallInvoker();
    }

    /// <summary>
    /// Raises the HTTP/2 stream window from 64 KiB to the maximum message size, so that the server can send a whole response without
    /// waiting. Go clients also grow their window on a fast network (grpc-go internal/transport/bdp_estimator.go).
    /// </summary>
    public bool TakesLargeAnswers
    {
        init => _handler.InitialHttp2StreamWindowSize = value ? LongestMessage : _handler.InitialHttp2StreamWindowSize;
    }

    /// <summary>
    /// The invoker for generated clients. Pass their methods to <see cref="UnaryAsync"/> or <see cref="OpenStreamAsync"/>.
    /// </summary>
    public CallInvoker Invoker { get; }

    /// <summary>See <see cref="Dialer.Lookup"/>.</summary>
    public NameLookup Lookup
    {
        get => _dialer.Lookup;
        set => _dialer.Lookup = value;
    }

    /// <summary>See <see cref="Silence.Since"/>. The idle period continues across reconnects.</summary>
    public TimeSpan? SilentSince => _silence.Since;

    /// <summary>See <see cref="Silence.HeardAt"/>.</summary>
    public TimeSpan? HeardAt => _silence.HeardAt;

    /// <summary>The number of connections opened so far, which is also the 1-based number of the current one.</summary>
    public int Connections => _pacing.Count;

    /// <summary>Closes the connection and fails all pending calls as timeouts with the given message.</summary>
    public void GiveUp(string why)
    {
        _whyGivenUp = why;
        Dispose();
    }

    /// <summary>
    /// Makes a unary call that completes within <paramref name="timeout"/>. Failures are returned as results.
    /// <see cref="OperationCanceledException"/> is thrown only if <paramref name="cancellationToken"/> is canceled.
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
            call?.Dispose(); // Disposing an incomplete call resets its stream, so that the server stops processing it.
            _allowance.CallEnds();
        }

        return sending.HandedOver is { } sent ? result with { Span = (sent, result.IsOk ? AnsweredAt(sent) : _time.Now()) } : result;
    }

    /// <summary>
    /// Returns when the response that was just decoded arrived, using the time of the last bytes received as an upper bound. Any later
    /// delay occurred in the exporter and is not server latency.
    /// </summary>
    private TimeSpan AnsweredAt(TimeSpan sent) => HeardAt is { } heard && heard > sent ? heard : _time.Now();

    /// <summary>
    /// Opens a bidirectional stream, sends <paramref name="message"/>, and then sends the items of <paramref name="more"/> as they become
    /// available. The response headers must arrive within <paramref name="openTimeout"/>, but the stream itself has no deadline. Exceptions
    /// are the same as for <see cref="UnaryAsync"/>.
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

    /// <summary>Closes the connection and ends all calls and streams on it.</summary>
    public void Dispose()
    {
        _channel.Dispose();
        _connections.Dispose();
    }

    // Write errors are ignored, because they also fail the call and the response side reports the reason.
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
        // A reset or CANCELLED status that arrives after the deadline is also a timeout.
        var isLate = e is TimeoutException
            || (e is RpcException { StatusCode: StatusCode.Cancelled } && sending.HandedOver is { } sent
                && _time.Now() - sent >= timeout);
        return isLate && sending.Connection is null && _dialer.Awaited is { } awaited ? awaited
            : isLate ? GrpcFailure.DeadlineExceeded($"no response within {timeout.TotalSeconds:0.###}s")
            : _whyGivenUp is { } why ? GrpcFailure.DeadlineExceeded(why)
            // A request that was still waiting when the connection failed has no connection of its own, so use the latest one.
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
