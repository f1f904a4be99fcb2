using System.Text;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// What is known of one call only where HTTP is spoken: when it was handed over, which connection took it, and the headers of its answer.
/// </summary>
internal sealed class Sending(HttpMessageInvoker connections, DialPacing pacing, TimeProvider time)
{
    /// <summary>
    /// How much longer than our own deadline the server may work. With equal deadlines the two race, and one cause is filed under two
    /// names: etcd answers UNAVAILABLE "etcdserver: request timed out" a moment before our own timer would have said "timeout".
    /// </summary>
    private static readonly TimeSpan Slack = TimeSpan.FromSeconds(1);

    private const string OncePerSending = "te";

    private const long MostMilliseconds = 99_999_999; // eight digits (PROTOCOL-HTTP2.md, "Timeout")

    private static readonly HttpRequestOptionsKey<Sending> Note = new("sending");

    [ThreadStatic]
    private static Sending? _beginning;

    private int _count;
    private ConnectionTrace? _connection;

    /// <summary>Number of the connection that it may be sent on; null: any.</summary>
    public int? OnlyOn { get; init; }

    /// <summary>
    /// How long it is waited for; null: without end. The server is told here, and not by a deadline in the options of the call: that would
    /// be a second timer for every call, on the wall clock.
    /// </summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>Timestamp; null while it was not.</summary>
    public TimeSpan? HandedOver { get; private set; }

    /// <summary>Null while it was written to none.</summary>
    public ConnectionTrace? Connection => Volatile.Read(ref _connection);

    /// <summary>Null before its headers have come. Disposed of when the call ends; its headers and trailers stay.</summary>
    public HttpResponseMessage? Answer { get; private set; }

    /// <summary>
    /// The next request of this thread is that of this call. gRPC's client hands it to its <see cref="HttpClient"/> before the method that
    /// begins a call returns (Grpc.Net.Client GrpcCall.cs, RunCall; only call credentials, which are not used here, come before).
    /// </summary>
    public void Begin() => _beginning = this;

    /// <summary>
    /// SocketsHttpHandler sends a request again by itself, up to three times, after REFUSED_STREAM or a GOAWAY. A prober must see those
    /// faults, and a put must not be repeated behind its back. Nothing notices a second sending but this selector, which the handler asks
    /// for every header it writes; refusing here turns the repetition off, and the connection stays whole.
    /// </summary>
    public static Encoding? RefuseSecond(string header, HttpRequestMessage request)
    {
        if (header.Equals(OncePerSending, StringComparison.OrdinalIgnoreCase) && request.Options.TryGetValue(Note, out var sending))
        {
            sending.IsWritten();
        }

        return null; // the default encoding
    }

    private void HandOver(HttpRequestMessage request)
    {
        request.Options.Set(Note, this);
        if (Timeout is { } timeout)
        {
            var milliseconds = Math.Min((long)Math.Ceiling((timeout + Slack).TotalMilliseconds), MostMilliseconds);
            request.Headers.TryAddWithoutValidation("grpc-timeout", $"{milliseconds}m");
        }

        HandedOver = time.Now();
    }

    private async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        HandOver(request);
        Answer = await connections.SendAsync(request, cancellationToken);
        Connection?.MarkAnswered();
        return Answer;
    }

    private void IsWritten()
    {
        if (Interlocked.Increment(ref _count) > 1)
        {
            throw new HiddenRetryException();
        }

        if (OnlyOn is { } number && number != pacing.Count)
        {
            throw new ConnectionEndedException(GrpcConnection.NotSent, null);
        }

        Volatile.Write(ref _connection, pacing.Last); // the handler keeps one connection at a time: it is the newest
    }

    /// <summary>Sends each request on the connection of the call that it belongs to.</summary>
    internal sealed class Handler : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var sending = _beginning ?? throw new InvalidOperationException("the HTTP request is not associated with a gRPC call");
            _beginning = null;
            return sending.SendAsync(request, cancellationToken);
        }
    }
}
