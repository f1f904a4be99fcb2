namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Limits how much a server may send in one time window: a small base amount, plus enough for the response to each call and open stream.
/// Each <see cref="GrpcConnection"/> has one instance. This class is thread-safe.
/// </summary>
/// <param name="maxMessageSize">The maximum size of a response message, in bytes.</param>
internal sealed class TrafficAllowance(int maxMessageSize)
{
    // etcd sends a few frames per call: HEADERS, DATA, trailers, a PING that estimates the bandwidth and one or two WINDOW_UPDATEs
    // (google.golang.org/grpc internal/transport/http2_server.go). Each watch event arrives in one small DATA frame.
    private const int BaseFrames = 500;
    private const int FramesPerCall = 400;
    private const int BaseOtherBytes = 256 * 1024;
    private const int OtherBytesPerCall = 64 * 1024; // This is the size limit for response headers.
    private const int BaseDataBytes = 1024 * 1024;

    /// <summary>
    /// The number of calls that an open stream counts as in every window. Its messages are triggered by other writers, not by requests.
    /// </summary>
    public const int StreamWeight = 2;

    private int _inProgress;
    private int _totalStarted;

    /// <param name="weight">1 for a unary call, or <see cref="StreamWeight"/>. Pass the same value to <see cref="OnCallEnded"/>.</param>
    public void OnCallStarted(int weight = 1)
    {
        Interlocked.Add(ref _inProgress, weight);
        Interlocked.Add(ref _totalStarted, weight);
    }

    public void OnCallEnded(int weight = 1) => Interlocked.Add(ref _inProgress, -weight);

    /// <summary>The total weight of all calls started so far.</summary>
    public int TotalStarted => Volatile.Read(ref _totalStarted);

    /// <summary>
    /// Returns the weight of the calls that a window must allow for: those in progress, plus those started since the total was
    /// <paramref name="startedBefore"/>.
    /// </summary>
    public int CountCallsSince(int startedBefore) => Volatile.Read(ref _inProgress) + (TotalStarted - startedBefore);

    /// <summary>Returns whether the measured traffic exceeds the allowance for the given number of calls.</summary>
    public bool IsExceeded(Http2FrameMeter meter, int calls) =>
        meter.Frames > BaseFrames + ((long)calls * FramesPerCall)
        || meter.OtherBytes > BaseOtherBytes + ((long)calls * OtherBytesPerCall)
        || meter.DataBytes > BaseDataBytes + (calls * ((long)maxMessageSize + OtherBytesPerCall));
}
