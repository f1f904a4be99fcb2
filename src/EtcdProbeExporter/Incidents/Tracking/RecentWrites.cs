namespace EtcdProbeExporter.Incidents.Tracking;

/// <summary>
/// Keeps the write tallies that belong to no incident yet. Some faults are detected only after several ticks, so writes fail before their
/// incident opens. This class is not thread-safe.
/// </summary>
internal sealed class RecentWrites
{
    private readonly Queue<(DateTimeOffset At, WriteTally Writes)> _tallies = new();

    public void Add(WriteTally writes, DateTimeOffset now)
    {
        while (_tallies.TryPeek(out var oldest) && (now - oldest.At).Duration() > FaultFactory.MaxLookback)
        {
            _tallies.Dequeue();
        }

        _tallies.Enqueue((now, writes));
    }

    /// <summary>Removes all tallies, and returns the sum of those since the given time.</summary>
    public WriteTally Take(DateTimeOffset since)
    {
        var sum = _tallies.Where(entry => entry.At >= since).Aggregate(default(WriteTally), (total, entry) => total.Add(entry.Writes));
        _tallies.Clear();
        return sum;
    }

    public void Clear() => _tallies.Clear();
}
