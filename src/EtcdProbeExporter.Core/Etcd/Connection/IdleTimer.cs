using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Tracks how long calls have been waiting without any data from the server. The idle period starts with the first call after the last byte
/// received. This class is thread-safe.
/// </summary>
internal sealed class IdleTimer(TimeProvider time)
{
    private long _idleSinceTicks; // In Instant ticks, or 0 if no call has started since data was last received.
    private long _lastReceivedTicks;

    /// <summary>The start of the idle period, or null if data has been received since the last call started.</summary>
    public Instant? IdleSince => ToInstant(Volatile.Read(ref _idleSinceTicks));

    public void OnCallStarted() => Interlocked.CompareExchange(ref _idleSinceTicks, time.Now().Ticks, 0);

    /// <summary>The time at which the last byte was received, or null if nothing has been received.</summary>
    public Instant? LastReceivedAt => ToInstant(Volatile.Read(ref _lastReceivedTicks));

    public void OnDataReceived(Instant receivedAt)
    {
        Volatile.Write(ref _lastReceivedTicks, receivedAt.Ticks);
        Volatile.Write(ref _idleSinceTicks, 0);
    }

    private static Instant? ToInstant(long ticks) => ticks == 0 ? null : new Instant(ticks);
}
