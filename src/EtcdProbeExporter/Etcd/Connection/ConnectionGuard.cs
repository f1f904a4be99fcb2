using System.Runtime.CompilerServices;
using EtcdProbeExporter.Common;
using Grpc.Core;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Protects the exporter from a misbehaving server by intercepting the reads and writes of the HTTP handler. The handler alone would read
/// for as long as data is available. The guard closes the connection if the traffic exceeds what the calls can account for, and it yields
/// the thread between reads. It also records one failure reason for all calls on the connection.
/// </summary>
internal sealed class ConnectionGuard(ConnectionTrace trace, TrafficAllowance allowance, IdleTimer idleTimer, TimeProvider time)
{
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The maximum time that a write may block. If a server sends frames but does not read, the replies accumulate in the handler.
    /// </summary>
    private static readonly TimeSpan MaxWriteDuration = TimeSpan.FromSeconds(10);

    /// <summary>The maximum number of consecutive reads that may complete synchronously before the thread is yielded.</summary>
    private const int MaxSynchronousReads = 4;

    private long _windowStartedAt = time.GetTimestamp();
    private int _startedBeforeWindow = allowance.TotalStarted;
    private int _calls;
    private int _synchronousReads;
    private long _writingSince; // 0 when no write is in progress.
    private volatile bool _isClosing;

    public delegate ValueTask<int> ReadCallback(Memory<byte> buffer, CancellationToken cancellationToken);

    public delegate ValueTask WriteCallback(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken);

    /// <summary>The source of receive timestamps. If it is null, the current time is used.</summary>
    public TimestampedNetworkStream? Socket { private get; init; }

    /// <summary>
    /// Records that the handler is closing the stream. The pending read then throws or returns 0, and neither result is blamed on the
    /// server.
    /// </summary>
    public void OnClosing() => _isClosing = true;

    // Every connection always has a pending read. Without pooling, thousands of state machines would reach gen2, which is expensive to
    // collect.
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    public async ValueTask<int> ReadAsync(ReadCallback inner, Memory<byte> buffer, CancellationToken cancellationToken)
    {
        try
        {
            var pendingRead = inner(buffer, cancellationToken);
            var completedSynchronously = pendingRead.IsCompleted;
            var read = await pendingRead;
            if (buffer.IsEmpty)
            {
                _synchronousReads = completedSynchronously ? _synchronousReads : 0; // A zero-byte read that had to wait resets the count.
                return read;
            }

            if (read == 0)
            {
                throw new ConnectionEndedException(_isClosing ? trace.GetFinalFailure() : trace.OnClosed(null), null);
            }

            idleTimer.OnDataReceived(Socket?.ArrivedAt ?? time.Now());
            await YieldIfBusyAsync(completedSynchronously);
            if ((trace.OnDataReceived(buffer.Span[..read]) ?? CheckLimits()) is { } failure)
            {
                throw new ConnectionEndedException(failure, null);
            }

            return read;
        }
        catch (Exception) when (buffer.IsEmpty && !cancellationToken.IsCancellationRequested && !_isClosing)
        {
            // The handler waits for data with a zero-byte read. A TCP reset fails that read even if unread data precedes the reset.
            // Returning 0 lets the next read receive that data first.
            return 0;
        }
        catch (Exception e) when (e is not ConnectionEndedException && (e is not OperationCanceledException || _isClosing))
        {
            throw new ConnectionEndedException(_isClosing ? trace.GetFinalFailure() : trace.OnClosed(e), e);
        }
    }

    /// <summary>
    /// Writes to the connection and ignores I/O errors. A failed write shows only that the connection is gone, possibly before the server's
    /// last data has been read. The pending read also fails and gives a more precise reason.
    /// </summary>
    public async ValueTask WriteAsync(WriteCallback inner, ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken)
    {
        Volatile.Write(ref _writingSince, time.GetTimestamp());
        try
        {
            await inner(buffer, cancellationToken);
        }
        catch (Exception e) when (e is IOException or ObjectDisposedException or InvalidOperationException)
        {
            // ReadAsync reports the failure.
        }
        finally
        {
            Volatile.Write(ref _writingSince, 0);
        }
    }

    private async ValueTask YieldIfBusyAsync(bool completedSynchronously)
    {
        _synchronousReads = completedSynchronously ? _synchronousReads + 1 : 0;
        if (_synchronousReads >= MaxSynchronousReads)
        {
            _synchronousReads = 0;
            await Task.Yield();
        }
    }

    private GrpcFailure? CheckLimits()
    {
        var now = time.GetTimestamp();
        var elapsed = time.GetElapsedTime(_windowStartedAt, now);
        if (elapsed >= Window)
        {
            trace.Meter.ResetCounters();
            (_windowStartedAt, _startedBeforeWindow, _calls, elapsed) = (now, allowance.TotalStarted, 0, TimeSpan.Zero);
        }

        _calls = Math.Max(_calls, allowance.CountCallsSince(_startedBeforeWindow));
        if (allowance.IsExceeded(trace.Meter, _calls))
        {
            var summary = $"{trace.Meter.Bytes} bytes in {elapsed.TotalSeconds:0.00}s; calls: {_calls}";
            return trace.Abort(GrpcFailure.Protocol(
                StatusCode.Internal, $"the server sent too much unsolicited data (frames: {trace.Meter.Describe()}; {summary})"));
        }

        return Volatile.Read(ref _writingSince) is > 0 and var since && time.GetElapsedTime(since, now) > MaxWriteDuration
            ? trace.Abort(GrpcFailure.Protocol(StatusCode.Internal, "the server keeps sending data but has stopped reading"))
            : null;
    }
}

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

/// <summary>
/// Tracks how long calls have been waiting without any data from the server. The idle period starts with the first call after the last byte
/// received. This class is thread-safe.
/// </summary>
internal sealed class IdleTimer(TimeProvider time)
{
    private long _idleSinceTicks; // In TimeSpan ticks, or 0 if no call has started since data was last received.
    private long _lastReceivedTicks;

    /// <summary>The start of the idle period, or null if data has been received since the last call started.</summary>
    public TimeSpan? IdleSince => Volatile.Read(ref _idleSinceTicks) is not 0 and var since ? new TimeSpan(since) : null;

    public void OnCallStarted() => Interlocked.CompareExchange(ref _idleSinceTicks, time.Now().Ticks, 0);

    /// <summary>The time at which the last byte was received, or null if nothing has been received.</summary>
    public TimeSpan? LastReceivedAt => Volatile.Read(ref _lastReceivedTicks) is not 0 and var ticks ? new TimeSpan(ticks) : null;

    public void OnDataReceived(TimeSpan receivedAt)
    {
        Volatile.Write(ref _lastReceivedTicks, receivedAt.Ticks);
        Volatile.Write(ref _idleSinceTicks, 0);
    }
}
