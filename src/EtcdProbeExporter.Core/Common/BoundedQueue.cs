namespace EtcdProbeExporter.Common;

internal static class BoundedQueue
{
    /// <summary>Enqueues an item. If the queue is at capacity, the oldest item is dropped first.</summary>
    public static void EnqueueBounded<T>(this Queue<T> queue, T item, int capacity)
    {
        if (queue.Count >= capacity)
        {
            queue.Dequeue();
        }

        queue.Enqueue(item);
    }
}
