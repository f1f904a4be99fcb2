namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Defines the standard process_* metrics and the garbage collector metrics. GC pauses matter because they add to the latency of any probe
/// that overlaps them. The metrics built into prometheus-net are not used, because their names differ from the documented ones.
/// </summary>
internal static class ProcessMetrics
{
    /// <summary>The metrics that are read at scrape time.</summary>
    public static readonly MetricTable<ProcessState> State = new MetricTable<ProcessState>()
        .Total(
            "process_cpu_seconds_total",
            "Total user and system CPU time spent in seconds.",
            p => p.Stat?.CpuTicks / ProcStat.TicksPerSecond)
        .Gauge(
            "process_resident_memory_bytes",
            "Resident memory size in bytes.",
            p => (double?)p.Stat?.ResidentPages * Environment.SystemPageSize)
        .Gauge("process_virtual_memory_bytes", "Virtual memory size in bytes.", p => p.Stat?.VirtualBytes)
        .Gauge("process_open_fds", "Number of open file descriptors.", p => p.OpenFiles)
        .Gauge("process_max_fds", "Maximum number of open file descriptors.", p => p.MaxOpenFiles)
        .Gauge("process_start_time_seconds", "Start time of the process since unix epoch in seconds.", p => p.StartTime)
        .Gauge("process_threads", "Number of OS threads in the process.", p => p.Stat?.Threads)
        .Total(
            "dotnet_gc_collections_total",
            "Total number of garbage collections of the generation. A collection also counts for all younger generations.",
            ["generation"],
            // The counts are not made exclusive by subtraction. A collection between two reads could lower the difference, which would look
            // like a counter reset.
            _ =>
                Enumerable.Range(0, GC.MaxGeneration + 1).Select(generation => new Sample(GC.CollectionCount(generation), $"{generation}")))
        .Total(
            "dotnet_gc_pause_seconds_total",
            "Total time that garbage collection paused all managed threads.",
            _ => GC.GetTotalPauseDuration().TotalSeconds)
        .Gauge(
            "dotnet_gc_heap_size_bytes",
            "Bytes allocated on the managed heap, including garbage that has not been collected yet.",
            _ => GC.GetTotalMemory(forceFullCollection: false))
        .Total(
            "dotnet_gc_allocated_bytes_total",
            "Total bytes allocated on the managed heap since the process started.",
            _ => GC.GetTotalAllocatedBytes(precise: false));
}
