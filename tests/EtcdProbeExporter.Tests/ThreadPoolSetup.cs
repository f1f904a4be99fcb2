using System.Runtime.CompilerServices;

namespace EtcdProbeExporter.Tests;

/// <summary>
/// Raises the minimum thread pool size. Unlike the exporter, some tests block their thread. With one thread per core, they would make other
/// tests time out.
/// </summary>
internal static class ThreadPoolSetup
{
    [ModuleInitializer]
    internal static void RaiseMinThreads()
    {
        ThreadPool.GetMinThreads(out var workers, out var completions);
        ThreadPool.SetMinThreads(Math.Max(workers, 32), completions);
    }
}
