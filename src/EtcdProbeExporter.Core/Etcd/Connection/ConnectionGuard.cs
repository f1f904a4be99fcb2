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
    private bool _isPrefaceSent;
    private volatile bool _isClosing;

    public delegate ValueTask<int> ReadCallback(Memory<byte> buffer, CancellationToken cancellationToken);

    public delegate ValueTask WriteCallback(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken);

    /// <summary>The source of receive timestamps. If it is null, the current time is used.</summary>
    public TimestampedNetworkStream? Socket { private get; init; }

    /// <summary>
    /// Records that the handler is closing the stream. The pending read then throws or returns 0, and neither result is blamed on the
    /// server.
    /// </summary>
    public void OnClosing()
    {
        _isClosing = true;
        trace.MarkEnded();
    }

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
                if (!completedSynchronously)
                {
                    _synchronousReads = 0; // A zero-byte read that had to wait resets the count.
                }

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
        // A request can carry a password, and a port that does not respond in plaintext may require TLS. Like etcdctl, send only the
        // connection preface until the server's first frame arrives (grpc-go internal/transport/http2_client.go, readServerPreface).
        // The handler's first write is that preface and nothing else (dotnet/runtime, Http2Connection.SetupAsync).
        if (_isPrefaceSent && !trace.UsesTls && !await trace.FirstFrameReceived.WaitAsync(cancellationToken))
        {
            return;
        }

        _isPrefaceSent = true;
        try
        {
            // Only a write that has to wait is timed. Any other takes long only if this thread is paused, which is not the server's fault.
            var write = inner(buffer, cancellationToken);
            if (!write.IsCompleted)
            {
                Volatile.Write(ref _writingSince, time.GetTimestamp());
            }

            await write;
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
            _windowStartedAt = now;
            _startedBeforeWindow = allowance.TotalStarted;
            _calls = 0;
            elapsed = TimeSpan.Zero;
        }

        _calls = Math.Max(_calls, allowance.CountCallsSince(_startedBeforeWindow));
        if (allowance.IsExceeded(trace.Meter, _calls))
        {
            var summary = $"{trace.Meter.Bytes} bytes in {elapsed.TotalSeconds:0.00}s; calls: {_calls}";
            return trace.Abort(GrpcFailure.Protocol(
                StatusCode.Internal, $"the server sent too much unsolicited data (frames: {trace.Meter.Describe()}; {summary})"));
        }

        var writingSince = Volatile.Read(ref _writingSince);
        if (writingSince > 0 && time.GetElapsedTime(writingSince, now) > MaxWriteDuration)
        {
            return trace.Abort(GrpcFailure.Protocol(StatusCode.Internal, "the server keeps sending data but has stopped reading"));
        }

        return null;
    }
}
