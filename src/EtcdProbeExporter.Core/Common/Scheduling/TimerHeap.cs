namespace EtcdProbeExporter.Common.Scheduling;

/// <summary>
/// A binary min-heap of timers, ordered by due time. Almost every timeout is canceled, so removal must be fast, but
/// <see cref="PriorityQueue{TElement, TPriority}.Remove"/> scans the whole queue. This class is not thread-safe.
/// </summary>
internal sealed class TimerHeap<T>
    where T : TimerHeap<T>.Node
{
    private readonly List<(T Timer, Instant DueAt)> _entries = [];

    /// <summary>The timer that is due first, or null if the heap is empty.</summary>
    public (T Timer, Instant DueAt)? First => _entries.Count > 0 ? _entries[0] : null;

    /// <summary>Adds a timer, or changes its due time if it is already in the heap.</summary>
    public void Set(T timer, Instant dueAt)
    {
        if (timer.Index < 0)
        {
            timer.Index = _entries.Count;
            _entries.Add(default);
        }

        Place((timer, dueAt), timer.Index);
    }

    /// <summary>Removes a timer if it is in the heap.</summary>
    public void Remove(T timer)
    {
        var index = timer.Index;
        if (index < 0)
        {
            return;
        }

        timer.Index = -1;
        var last = _entries[^1];
        _entries.RemoveAt(_entries.Count - 1);
        if (index < _entries.Count)
        {
            Place(last, index);
        }
    }

    /// <summary>Moves the gap at <paramref name="index"/> up or down until the entry fits, and stores the entry there.</summary>
    private void Place((T Timer, Instant DueAt) entry, int index)
    {
        for (var parent = (index - 1) / 2; index > 0 && entry.DueAt < _entries[parent].DueAt; parent = (index - 1) / 2)
        {
            Store(_entries[parent], index);
            index = parent;
        }

        for (var child = (2 * index) + 1; child < _entries.Count; child = (2 * index) + 1)
        {
            if (child + 1 < _entries.Count && _entries[child + 1].DueAt < _entries[child].DueAt)
            {
                child++;
            }

            if (entry.DueAt <= _entries[child].DueAt)
            {
                break;
            }

            Store(_entries[child], index);
            index = child;
        }

        Store(entry, index);
    }

    private void Store((T Timer, Instant DueAt) entry, int index)
    {
        _entries[index] = entry;
        entry.Timer.Index = index;
    }

    /// <summary>The base class of the timers in a heap.</summary>
    internal class Node
    {
        /// <summary>The timer's position in the heap, or -1 if it is not in the heap.</summary>
        public int Index { get; set; } = -1;
    }
}
