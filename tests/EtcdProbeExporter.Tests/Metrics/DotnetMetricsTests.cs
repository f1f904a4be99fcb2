using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.Tests.Metrics;

public sealed class DotnetMetricsTests
{
    private readonly MetricRegistry _registry = new(TimeProvider.System);
    private readonly SubjectSeries<ProcessState> _series;

    public DotnetMetricsTests() => _series = new(_registry.Add(ProcessMetrics.State));

    [Fact]
    public async Task A_collection_of_the_oldest_generation_counts_for_all_and_pauses()
    {
        var before = await ValuesAsync();

        GC.Collect(GC.MaxGeneration, GCCollectionMode.Forced, blocking: true);

        var after = await ValuesAsync();
        foreach (var generation in new[] { "0", "1", "2" })
        {
            var collections = $"dotnet_gc_collections_total{{generation={generation}}}";
            after[collections].Should().BeGreaterThan(before[collections]);
        }

        after["dotnet_gc_pause_seconds_total{}"].Should().BeGreaterThan(before["dotnet_gc_pause_seconds_total{}"]);
    }

    [Fact]
    public async Task Allocations_are_counted_and_the_heap_has_a_size()
    {
        var before = await ValuesAsync();

        // Allocate twice the asserted amount, because the runtime's totals are approximate.
        var block = new byte[20_000_000];

        var after = await ValuesAsync();
        GC.KeepAlive(block);
        after["dotnet_gc_allocated_bytes_total{}"].Should()
            .BeGreaterThanOrEqualTo(before["dotnet_gc_allocated_bytes_total{}"] + 10_000_000);
        after["dotnet_gc_heap_size_bytes{}"].Should().BeGreaterThan(10_000_000);
    }

    private Task<Dictionary<string, double>> ValuesAsync()
    {
        _series.Show(new ProcessState());
        return _registry.SeriesAsync();
    }
}
