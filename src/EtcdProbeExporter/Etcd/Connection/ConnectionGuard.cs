using System.Runtime.CompilerServices;
using EtcdProbeExporter.Common;
using Grpc.Core;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Stands between the HTTP handler and a peer. The handler reads as long as there is something to read and believes every frame; this
/// counts what comes against what the calls expect, cuts the connection when it is too much, and lets other work have the thread in
/// between. It also settles how a connection ended, once, for all calls on it.
/// </summary>
internal sealed class ConnectionGuard(ConnectionTrace trace, TrafficAllowance allowance, Silence silence, TimeProvider time)
{
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(1);

    /// <summary>A peer that sends and does not read lets our answers to its frames pile up in the handler.</summary>
    private static readonly TimeSpan UnreadFor = TimeSpan.FromSeconds(10);

    /// <summary>Reads that may follow each other on one thread while data is there.</summary>
    private const int ReadsInARow = 4;

    private long _windowBegan = time.GetTimestamp();
    private int _begunBefore = allowance.Begun;
    private int _calls;
    private int _inARow;
    private long _writingSince; // 0: nothing is being written
    private volatile bool _closed;

    public delegate ValueTask<int> Reading(Memory<byte> buffer, CancellationToken cancellationToken);

    public delegate ValueTask Writing(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken);

    /// <summary>Knows when what was read arrived; null: it did just now.</summary>
    public ArrivalStream? Socket { private get; init; }

    /// <summary>
    /// The handler itself closes the stream: how its pending read ends then, with an exception or with no bytes, is no fault of the peer.
    /// </summary>
    public void Closes() => _closed = true;

    // One read waits on every connection, always: without a pool, thousands of objects would die old, which is dear to collect.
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
                _inARow = atOnce ? _inARow : 0; // it has waited: the next read brings what came, and begins a new row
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
            // The handler waits so, without a buffer, for something to come. A reset ends that wait although bytes lie unread before it:
            // the read with a buffer that follows gets them first.
            return 0;
        }
        catch (Exception e) when (e is not ConnectionEndedException && (e is not OperationCanceledException || _closed))
        {
            throw new ConnectionEndedException(_closed ? trace.LastWord() : trace.Ended(e), e);
        }
    }

    /// <summary>
    /// A write that fails says only that the connection is gone, and says it too early: what the peer sent before it left may be unread.
    /// The read that is always pending ends as well and knows more.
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
            // reported by ReadAsync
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
/// How much a peer may send in one window of time: a little for nothing, and for every call and open stream what its answer may need.
/// Counts the calls of one <see cref="GrpcConnection"/>; any thread.
/// </summary>
/// <param name="maxMessageSize">What one answer may have.</param>
internal sealed class TrafficAllowance(int maxMessageSize)
{
    // etcd's server sends a handful of frames for a call: HEADERS, DATA, trailers, a PING that estimates the bandwidth and one or two
    // WINDOW_UPDATEs (google.golang.org/grpc internal/transport/http2_server.go). Events of a watch come in one small DATA frame each.
    private const int IdleFrames = 500;
    private const int FramesOfCall = 400;
    private const int IdleOther = 256 * 1024;
    private const int OtherOfCall = 64 * 1024; // the limit for response headers
    private const int IdleData = 1024 * 1024;

    /// <summary>A stream counts in every second as so many calls: its messages come when others write, not when we ask.</summary>
    public const int Stream = 2;

    private int _inProgress;
    private int _begun;

    /// <param name="weight">1, or <see cref="Stream"/>; the same for <see cref="CallEnds"/>.</param>
    public void CallBegins(int weight = 1)
    {
        Interlocked.Add(ref _inProgress, weight);
        Interlocked.Add(ref _begun, weight);
    }

    public void CallEnds(int weight = 1) => Interlocked.Add(ref _inProgress, -weight);

    /// <summary>How many calls have ever been begun, by weight.</summary>
    public int Begun => Volatile.Read(ref _begun);

    /// <summary>
    /// Calls that a window has to allow for: those under way, and those that were begun since <paramref name="begunBefore"/>.
    /// </summary>
    public int CallsSince(int begunBefore) => Volatile.Read(ref _inProgress) + (Begun - begunBefore);

    /// <summary>Whether the counted traffic is more than so many calls explain.</summary>
    public bool IsExceeded(Http2FrameMeter counted, int calls) =>
        counted.Frames > IdleFrames + ((long)calls * FramesOfCall)
        || counted.OtherBytes > IdleOther + ((long)calls * OtherOfCall)
        || counted.DataBytes > IdleData + (calls * ((long)maxMessageSize + OtherOfCall));
}

/// <summary>
/// For how long nothing at all has come while calls were made: the time since the first call after the last byte. Any thread.
/// </summary>
internal sealed class Silence(TimeProvider time)
{
    private long _since; // ticks; 0: no call waits for an answer
    private long _heard;

    /// <summary>When the first call began that nothing came after; null when something has come since the last one.</summary>
    public TimeSpan? Since => Volatile.Read(ref _since) is not 0 and var since ? new TimeSpan(since) : null;

    public void CallBegins() => Interlocked.CompareExchange(ref _since, time.Now().Ticks, 0);

    /// <summary>When the last byte came; null: none has.</summary>
    public TimeSpan? HeardAt => Volatile.Read(ref _heard) is not 0 and var heard ? new TimeSpan(heard) : null;

    public void Broken(TimeSpan at)
    {
        Volatile.Write(ref _heard, at.Ticks);
        Volatile.Write(ref _since, 0);
    }
}
