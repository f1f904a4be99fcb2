using System.Net;
using System.Text;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Holds the HTTP-level state of one gRPC call, which the gRPC client does not expose: when the request was sent, which connection carried
/// it, and the response headers.
/// </summary>
/// <remarks>
/// This class relies on the following undocumented behavior of SocketsHttpHandler and Grpc.Net.Client. The named unit tests fail if an
/// update changes it.
/// <list type="bullet">
/// <item>The gRPC client sends the request on the thread that starts the call, with a <c>te</c> header and without its own
/// <c>grpc-timeout</c>: <c>Request_conforms_to_the_grpc_wire_protocol</c>, and for streams
/// <c>Stream_returns_messages_in_order_and_then_the_final_status</c>.</item>
/// <item>The handler calls the header encoding selector once for <c>te</c> before it sends anything, and an exception from the selector
/// fails the request: <c>Write_pinned_to_another_connection_is_not_sent</c>.</item>
/// <item>That exception does not close the connection: <c>Preventing_a_resend_leaves_the_connection_usable</c>.</item>
/// <item>A resend calls the selector again with the same request options:
/// <c>Stream_reset_without_a_status_is_reported_and_not_retried</c> and <c>Request_dropped_by_goaway_is_not_resent</c>.</item>
/// <item>The handler calls the selector after it has dialed, and sends the request on the latest connection:
/// <c>Pinned_call_is_checked_against_the_connection_that_is_dialed_for_it</c>.</item>
/// <item>The status stays readable in a disposed response: <c>Error_status_in_response_headers_is_returned</c> and
/// <c>Error_status_in_trailers_is_returned</c>.</item>
/// <item>Disposing a call cancels its HTTP request, which resets the stream: <c>Timed_out_call_is_canceled_on_the_server</c>.</item>
/// <item>A canceled request ends as a canceled task, and both <see cref="HttpClient"/> and the gRPC client still accept a response for it:
/// <c>Abandoned_request_ends_with_a_response_instead_of_an_exception</c>.</item>
/// </list>
/// </remarks>
internal sealed class GrpcCallContext(HttpMessageInvoker httpInvoker, DialThrottle throttle, TimeProvider time)
{
    /// <summary>
    /// The amount by which the server's deadline exceeds the client's. Equal deadlines would race and report one cause in two ways, because
    /// etcd can return UNAVAILABLE "etcdserver: request timed out" just before the client's timer fires.
    /// </summary>
    private static readonly TimeSpan ServerDeadlineMargin = TimeSpan.FromSeconds(1);

    private const string MarkerHeader = "te";

    private const long MaxTimeoutMilliseconds = 99_999_999; // The value is limited to eight digits (PROTOCOL-HTTP2.md, "Timeout").

    private static readonly HttpRequestOptionsKey<GrpcCallContext> ContextKey = new("sending");

    [ThreadStatic]
    private static GrpcCallContext? _startingCall;

    private int _sendCount;
    private volatile bool _isAbandoned;
    private ConnectionTrace? _connection;

    /// <summary>The number of the only connection that may carry the call, or null to allow any connection.</summary>
    public int? RequiredConnection { get; init; }

    /// <summary>
    /// The call timeout, or null if there is none. This class sets the grpc-timeout header itself, because a deadline in CallOptions would
    /// add a second, wall-clock timer to every call.
    /// </summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>The monotonic time at which the request was passed to the HTTP handler, or null if that has not happened yet.</summary>
    public Instant? SentAt { get; private set; }

    /// <summary>The connection that the request was written to, or null if it has not been written.</summary>
    public ConnectionTrace? Connection => Volatile.Read(ref _connection);

    /// <summary>
    /// The response, or null until its headers arrive. It is disposed when the call ends, but its headers and trailers remain readable.
    /// </summary>
    public HttpResponseMessage? Response { get; private set; }

    /// <summary>
    /// Associates the next HTTP request on this thread with this call. The gRPC client passes the request to its <see cref="HttpClient"/>
    /// before the method that starts the call returns (Grpc.Net.Client GrpcCall.cs, RunCall). Only call credentials could delay that, and
    /// they are not used.
    /// </summary>
    public void AttachToCurrentThread() => _startingCall = this;

    /// <summary>Records that the caller already has its result, so nothing will read the outcome of a pending request.</summary>
    public void Abandon() => _isAbandoned = true;

    /// <summary>
    /// Prevents SocketsHttpHandler from resending a request, which it does up to three times after REFUSED_STREAM or GOAWAY. A prober must
    /// observe those faults, and a put must not be repeated silently. The header encoding selector is the only hook that sees a resend,
    /// because the handler calls it for every header that it writes. Throwing here stops the retry and leaves the connection intact.
    /// </summary>
    public static Encoding? PreventResend(string header, HttpRequestMessage request)
    {
        if (header.Equals(MarkerHeader, StringComparison.OrdinalIgnoreCase) && request.Options.TryGetValue(ContextKey, out var callContext))
        {
            callContext.OnWritingHeaders();
        }

        return null; // Use the default encoding.
    }

    private void PrepareRequest(HttpRequestMessage request)
    {
        request.Options.Set(ContextKey, this);
        if (Timeout is { } timeout)
        {
            var milliseconds = Math.Min((long)Math.Ceiling((timeout + ServerDeadlineMargin).TotalMilliseconds), MaxTimeoutMilliseconds);
            request.Headers.TryAddWithoutValidation("grpc-timeout", $"{milliseconds}m");
        }

        SentAt = time.Now();
    }

    private async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        PrepareRequest(request);

        // When a request is canceled, the handler formats the current stack trace (dotnet/runtime, Http2Stream.cs: WaitForDataAsync). That
        // is the main cost of a timeout, and CancelAsync reduces it by running the callback on a nearly empty stack. The source is not
        // disposed, because the callback may still be pending.
        var cts = new CancellationTokenSource();
        Task<HttpResponseMessage> response;
        using (cancellationToken.UnsafeRegister(static state => _ = ((CancellationTokenSource)state!).CancelAsync(), cts))
        {
            response = httpInvoker.SendAsync(request, cts.Token);
            await ((Task)response).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        if (_isAbandoned && response.IsCanceled)
        {
            return CreateCanceledResponse();
        }

        Response = await response;
        Connection?.MarkResponded();
        return Response;
    }

    /// <summary>
    /// Creates a response with the status CANCELLED (PROTOCOL-HTTP2.md, "Trailers-Only"). It ends an abandoned call without an exception,
    /// which <see cref="HttpClient"/> and the gRPC client would each catch and rethrow.
    /// </summary>
    private static HttpResponseMessage CreateCanceledResponse() =>
        new() { Version = HttpVersion.Version20, Headers = { { "grpc-status", "1" } } };

    private void OnWritingHeaders()
    {
        if (Interlocked.Increment(ref _sendCount) > 1)
        {
            throw new HiddenRetryException();
        }

        if (RequiredConnection is { } number && number != throttle.Count)
        {
            throw new ConnectionEndedException(GrpcConnection.NotSent, null);
        }

        Volatile.Write(ref _connection, throttle.Latest); // The handler uses one connection at a time, which is always the latest.
    }

    /// <summary>Routes each request to the connection of the call that it belongs to.</summary>
    internal sealed class Handler : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var callContext = _startingCall ?? throw new InvalidOperationException("the HTTP request is not associated with a gRPC call");
            _startingCall = null;
            return callContext.SendAsync(request, cancellationToken);
        }
    }
}
