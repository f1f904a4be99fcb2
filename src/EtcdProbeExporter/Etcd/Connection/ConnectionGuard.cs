using System.Runtime.CompilerServices;
using EtcdProbeExporter.Common;
using Grpc.Core;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Protects the exporter from a misbehaving server by intercepting the reads and writes of the HTTP handler. The handler alone would read
/// for as long as data is available. The guard closes the connection if the traffic exceeds what the calls can account for, and it yields
/// the thread between reads. It also records one failure reason for all calls on the connection.
/// </summary>
internal sealed class ConnectionGuard(ConnectionTrace trace, TrafficAllowance allowance, Silence silence, TimeProvider time)
{
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The maximum time that a write may block. If a server sends frames but does not read, the replies accumulate in the handler.
    /// </summary>
    private static readonly TimeSpan UnreadFor = TimeSpan.FromSeconds(10);

    /// <summary>The maximum number of consecutive reads that may complete synchronously before the thread is yielded.</summary>
    private const int ReadsInARow = 4;

    private long _windowBegan = time.GetTimestamp();
    private int _begunBefore = allowance.Begun;
    private int _calls;
    private int _inARow;
    private long _writingSince; // 0 when no write is in progress.
    private volatile bool _closed;

    public delegate ValueTask<int> Reading(Memory<byte> buffer, CancellationToken cancellationToken);

    public delegate ValueTask Writing(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken);

    /// <summary>The source of receive timestamps. If it is null, the current time is used.</summary>
    public ArrivalStream? Socket { private get; init; }

    /// <summary>
    /// Records that the handler is closing the stream. The pending read then throws or returns 0, and neither result is blamed on the
    /// server.
    /// </summary>
    public void Closes() => _closed = true;

    // Every connection always has a pending read. Without pooling, thousands of state machines would reach gen2, which is expensive to
    // collect.
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    public async ValueTask<int> ReadAsync(Reading inner, Memory<byte> buffer, CancellationToken cancellationToken)
    {
        try
        {
            var reading = inner(buffer, cancellationToken);
            var atOnce = reading.IsCompleted;
            var read = await reading;
            if (buffer.IsEmpty)
            {
                _inARow = atOnce ? _inARow : 0; // A zero-byte read that had to wait resets the count.
                return read;
            }

            if (read == 0)
            {
                throw new ConnectionEndedException(_closed ? trace.LastWord() : trace.Ended(null), null);
            }

            silence.Broken(Socket?.ArrivedAt ?? time.Now());
            await YieldAsync(atOnce);
            if ((trace.Received(buffer.Span[..read]) ?? Excess()) is { } objection)
            {
                throw new ConnectionEndedException(objection, null);
            }

            return read;
        }
        catch (Exception) when (buffer.IsEmpty && !cancellationToken.IsCancellationRequested && !_closed)
        {
            // The handler waits for data with a zero-byte read. A TCP reset fails that read even if unread data precedes the reset.
            // Returning 0 lets the next read receive that data first.
            return 0;
        }
        catch (Exception e) when (e is not ConnectionEndedException && (e is not OperationCanceledException || _closed))
        {
            throw new ConnectionEndedException(_closed ? trace.LastWord() : trace.Ended(e), e);
        }
    }

    /// <summary>
    /// Writes to the connection and ignores I/O errors. A failed write shows only that the connection is gone, possibly before the server's
    /// last data has been read. The pending read also fails and gives a more precise reason.
    /// </summary>
    public async ValueTask WriteAsync(Writing inner, ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken)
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

    private async ValueTask YieldAsync(bool readAtOnce)
    {
        _inARow = readAtOnce ? _inARow + 1 : 0;
        if (_inARow >= ReadsInARow)
        {
            _inARow = 0;
            await Task.Yield();
        }
    }

    private GrpcFailure? Excess()
    {
        var now = time.GetTimestamp();
        var elapsed = time.GetElapsedTime(_windowBegan, now);
        if (elapsed >= Window)
        {
            trace.Meter.Restart();
            (_windowBegan, _begunBefore, _calls, elapsed) = (now, allowance.Begun, 0, TimeSpan.Zero);
        }

        _calls = Math.Max(_calls, allowance.CallsSince(_begunBefore));
        if (allowance.IsExceeded(trace.Meter, _calls))
        {
            var sent = $"{trace.Meter.Bytes} bytes in {elapsed.TotalSeconds:0.00}s; calls: {_calls}";
            return trace.CutOff(GrpcFailure.Protocol(
                StatusCode.Internal, $"the server sent too much unsolicited data (frames: {trace.Meter.Describe()}; {sent})"));
        }

        return Volatile.Read(ref _writingSince) is > 0 and var since && time.GetElapsedTime(since, now) > UnreadFor
            ? trace.CutOff(GrpcFailure.Protocol(StatusCode.Internal, "the server keeps sending data but has stopped reading"))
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
    private const int IdleFrames = 500;
    private const int FramesOfCall = 400;
    private const int IdleOther = 256 * 1024;
    private const int OtherOfCall = 64 * 1024; // This is the size limit for response headers.
    private const int IdleData = 1024 * 1024;

    /// <summary>
    /// The number of calls that an open stream counts as in every window. Its messages are triggered by other writers, not by requests.
    /// </summary>
    public const int Stream = 2;

    private int _inProgress;
    private int _begun;

    /// <param name="weight">1 for a unary call, or <see cref="Stream"/>. Pass the same value to <see cref="CallEnds"/>.</param>
    public void CallBegins(int weight = 1)
    {
        Interlocked.Add(ref _inProgress, weight);
        Interlocked.Add(ref _begun, weight);
    }

    public void CallEnds(int weight = 1) => Interlocked.Add(ref _inProgress, -weight);

    /// <summary>The total weight of all calls started so far.</summary>
    public int Begun => Volatile.Read(ref _begun);

    /// <summary>
    /// Returns the weight of the calls that a window must allow for: those in progress, plus those started since the total was
    /// <paramref name="begunBefore"/>.
    /// </summary>
    public int CallsSince(int begunBefore) => Volatile.Read(ref _inProgress) + (Begun - begunBefore);

    /// <summary>Returns whether the measured traffic exceeds the allowance for the given number of calls.</summary>
    public bool IsExceeded(Http2FrameMeter counted, int calls) =>
        counted.Frames > IdleFrames + ((long)calls * FramesOfCall)
        || counted.OtherBytes > IdleOther + ((long)calls * OtherOfCall)
        || counted.DataBytes > IdleData + (calls * ((long)maxMessageSize + OtherOfCall));
}

/// <summary>
/// Tracks how long calls have been waiting without any data from the server. The idle period starts with the first call after the last byte
/// received. This class is thread-safe.
/// </summary>
internal sealed class Silence(TimeProvider time)
{
    private long _since; // In TimeSpan ticks, or 0 if no call has started since data was last received.
    private long _heard;

    /// <summary>The start of the idle period, or null if data has been received since the last call started.</summary>
    public TimeSpan? Since => Volatile.Read(ref _since) is not 0 and var since ? new TimeSpan(since) : null;

    public void CallBegins() => Interlocked.CompareExchange(ref _since, time.Now().Ticks, 0);

    /// <summary>The time at which the last byte was received, or null if nothing has been received.</summary>
    public TimeSpan? HeardAt => Volatile.Read(ref _heard) is not 0 and var heard ? new TimeSpan(heard) : null;

    public void Broken(TimeSpan at)
    {
        Volatile.Write(ref _heard, at.Ticks);
        Volatile.Write(ref _since, 0);
    }
}
