using System.Runtime.CompilerServices;

namespace EtcdProbeExporter.Tests;

/// <summary>
/// Raises the minimum thread pool size. Unlike the exporter, some tests block their thread. With one thread per core, they would make other
/// tests time out.
/// </summary>
internal static class ThreadsOfTheTests
{
    [ModuleInitializer]
    internal static void Reserve()
    {
        ThreadPool.GetMinThreads(out var workers, out var completions);
        ThreadPool.SetMinThreads(Math.Max(workers, 32), completions);
    }
}
