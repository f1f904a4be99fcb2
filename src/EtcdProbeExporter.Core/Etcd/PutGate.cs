using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// Holds whether the probes of one cluster may add revisions. While the gate is closed, each put is replaced by a no-op transaction. This
/// class is thread-safe.
/// </summary>
internal sealed class PutGate
{
    private long _closedUntilTicks;

    public bool IsOpen(Instant now) => now.Ticks >= Volatile.Read(ref _closedUntilTicks);

    public void Open() => CloseUntil(Instant.Origin);

    public void Close() => CloseUntil(new Instant(long.MaxValue));

    public void CloseUntil(Instant time) => Volatile.Write(ref _closedUntilTicks, time.Ticks);
}
