namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Limits how often a failing server is redialed. Every call needs a connection, and SocketsHttpHandler redials up to three times per call
/// when a connection cannot accept the request. During the delay, calls fail immediately with the last known failure.
/// </summary>
internal sealed class DialThrottle(TimeProvider time)
{
    /// <summary>The delay after a connection that closed without a response. It is well below the probe interval.</summary>
    public static readonly TimeSpan DelayAfterNoResponse = TimeSpan.FromMilliseconds(250);

    /// <summary>The delay after a connection that was aborted because the server sent invalid or excessive data.</summary>
    public static readonly TimeSpan DelayAfterAbort = TimeSpan.FromSeconds(1);

    private ConnectionTrace? _latest;
    private int _count;

    /// <summary>The most recently established connection, or null if there has been none.</summary>
    public ConnectionTrace? Latest => Volatile.Read(ref _latest);

    /// <summary>The number of connections established, which is also the 1-based number of the latest one.</summary>
    public int Count => Volatile.Read(ref _count);

    public void OnConnected(ConnectionTrace trace)
    {
        Volatile.Write(ref _latest, trace);
        Interlocked.Increment(ref _count);
    }

    /// <summary>Returns the failure to report instead of dialing, or null if dialing is allowed.</summary>
    public GrpcFailure? GetThrottledFailure()
    {
        if (Latest is not { } latest)
        {
            return null;
        }

        var delay = GetRedialDelay(latest);
        return time.GetElapsedTime(latest.DialedAt) < delay ? latest.GetFinalFailure() : null;
    }

    private static TimeSpan GetRedialDelay(ConnectionTrace connection)
    {
        if (connection.WasAborted || connection.WasAbandonedByHandler)
        {
            return DelayAfterAbort;
        }

        return connection.HasResponded ? TimeSpan.Zero : DelayAfterNoResponse;
    }
}
