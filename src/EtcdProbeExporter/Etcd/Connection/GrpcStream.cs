using System.Runtime.CompilerServices;
using Grpc.Core;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// The server's side of an open stream. Read by one reader at a time; disposing it resets the stream and leaves the connection usable.
/// </summary>
internal sealed class GrpcStream<TResponse> : IDisposable
    where TResponse : class
{
    private static readonly GrpcFailure Left =
        GrpcFailure.Unreachable(GrpcFailureKind.ConnectionLost, "the stream was closed because the server sent GOAWAY");

    private readonly IAsyncStreamReader<TResponse> _answers;
    private readonly IDisposable _call;
    private readonly Sending _sending;
    private readonly TrafficAllowance _allowance;
    private int _disposed;
    private volatile bool _left;

    /// <param name="call">Resets the stream when it is disposed.</param>
    /// <param name="allowance">Of the connection: the peer may send more from now on.</param>
    public GrpcStream(IAsyncStreamReader<TResponse> answers, IDisposable call, Sending sending, TrafficAllowance allowance)
    {
        (_answers, _call, _sending, _allowance) = (answers, call, sending, allowance);
        allowance.CallBegins(TrafficAllowance.Stream);
    }

    /// <summary>
    /// Ends the stream when the peer announces that it closes the connection: a member that stops waits up to seven seconds for open
    /// streams, and hands its leadership over only after that (etcd server/embed/etcd.go, stopServers; seen on 3.5 and 3.6).
    /// </summary>
    public async Task LeaveWithAsync(Task goingAway)
    {
        await goingAway;
        _left = true;
        Dispose();
    }

    /// <summary>
    /// The next message, or the failure that ended the stream (a clean end is a failure too: OK, "the server ended the stream").
    /// Throws <see cref="OperationCanceledException"/> only when <paramref name="cancellationToken"/> was cancelled.
    /// </summary>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))] // as in ConnectionGuard: every watch waits here
    public async ValueTask<GrpcCallResult<TResponse>> ReadAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await _answers.MoveNext(cancellationToken)
                ? _answers.Current
                : GrpcFailure.Answered(StatusCode.OK, "the server ended the stream");
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            return _left ? Left : CallExceptions.ToFailure(e, _sending.Answer, _sending.Connection);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            throw new OperationCanceledException("the stream was canceled", e, cancellationToken);
        }
    }

    public void Dispose()
    {
        if (Interlocked.Exchange(ref _disposed, 1) == 0)
        {
            _allowance.CallEnds(TrafficAllowance.Stream);
            _call.Dispose(); // half-closing alone does not end a watch (seen on 3.4 and 3.5): the reset that this sends does
        }
    }
}
