namespace EtcdProbeExporter.Common;

internal static class BoundedQueue
{
    /// <summary>Adds one at the end; the oldest goes where there would be more than so many.</summary>
    public static void Add<T>(this Queue<T> queue, T newest, int most)
    {
        if (queue.Count >= most)
        {
            queue.Dequeue();
        }

        queue.Enqueue(newest);
    }
}
