namespace EtcdProbeExporter.Common;

internal static class BoundedQueue
{
    /// <summary>Enqueues an item. If the queue is at capacity, the oldest item is dropped first.</summary>
    public static void Add<T>(this Queue<T> queue, T newest, int most)
    {
        if (queue.Count >= most)
        {
            queue.Dequeue();
        }

        queue.Enqueue(newest);
    }
}
