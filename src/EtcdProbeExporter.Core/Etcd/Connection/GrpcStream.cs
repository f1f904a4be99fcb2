using System.Runtime.CompilerServices;
using Grpc.Core;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Reads the responses of an open gRPC stream. It supports one reader at a time. Disposing it resets the stream and leaves the connection
/// usable.
/// </summary>
internal sealed class GrpcStream<TResponse> : IDisposable
    where TResponse : class
{
    private static readonly GrpcFailure ClosedOnGoAway =
        GrpcFailure.Unreachable(GrpcFailureKind.ConnectionLost, "the stream was closed because the server sent GOAWAY");

    private readonly IAsyncStreamReader<TResponse> _responses;
    private readonly IDisposable _call;
    private readonly GrpcCallContext _callContext;
    private readonly TrafficAllowance _allowance;
    private int _disposed;
    private volatile bool _wasClosedOnGoAway;

    /// <param name="call">The call, which resets the stream when disposed.</param>
    /// <param name="allowance">The connection's traffic allowance, which is raised while the stream is open.</param>
    public GrpcStream(IAsyncStreamReader<TResponse> responses, IDisposable call, GrpcCallContext callContext, TrafficAllowance allowance)
    {
        _responses = responses;
        _call = call;
        _callContext = callContext;
        _allowance = allowance;
        allowance.OnCallStarted(TrafficAllowance.StreamWeight);
    }

    /// <summary>
    /// Closes the stream when the server sends GOAWAY. A member that is shutting down waits up to seven seconds for open streams before it
    /// transfers leadership (etcd server/embed/etcd.go, stopServers; observed on 3.5 and 3.6).
    /// </summary>
    public async Task CloseOnGoAwayAsync(Task goAwayReceived)
    {
        await goAwayReceived;
        _wasClosedOnGoAway = true;
        Dispose();
    }

    /// <summary>
    /// Returns the next message, or the failure that ended the stream. A normal end is also returned as a failure, with status OK.
    /// <see cref="OperationCanceledException"/> is thrown only if <paramref name="cancellationToken"/> is canceled.
    /// </summary>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))] // Every watch has a pending read; see ConnectionGuard.
    public async ValueTask<GrpcCallResult<TResponse>> ReadAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await _responses.MoveNext(cancellationToken)
                ? _responses.Current
                : GrpcFailure.FromStatus(StatusCode.OK, "the server ended the stream");
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            return _wasClosedOnGoAway
                ? ClosedOnGoAway : CallExceptionClassifier.ToFailure(e, _callContext.Response, _callContext.Connection);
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
            _allowance.OnCallEnded(TrafficAllowance.StreamWeight);
            _call.Dispose(); // This resets the stream. A half-close alone does not end a watch (observed on 3.4 and 3.5).
        }
    }
}
