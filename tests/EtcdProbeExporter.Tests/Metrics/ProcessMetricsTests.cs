using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.Tests.Metrics;

public sealed class ProcessMetricsTests : IDisposable
{
    private const string Stat =
        "1 (etcd probe) S 0 1 1 0 -1 0 1 0 0 0 250 50 0 0 20 0 12 0 1000 4096000 100 18446744073709551615 1 1 1 0\n";

    private const string Limits =
        "Limit                     Soft Limit           Hard Limit           Units     \n"
        + "Max open files            1024                 524288               files     \n";

    private readonly DirectoryInfo _proc = Directory.CreateTempSubdirectory("proc");
    private readonly MetricRegistry _registry = new(TimeProvider.System);
    private readonly SeriesSet<ProcessState> _series;

    public ProcessMetricsTests() => _series = new(_registry.GetFamilies(ProcessMetrics.State));

    public void Dispose() => _proc.Delete(recursive: true);

    [Fact]
    public async Task Process_metrics_are_read_from_proc()
    {
        Write("self/stat", Stat);
        Write("self/limits", Limits);
        Write("stat", "cpu 1\nbtime 1700000000\n");
        foreach (var descriptor in new[] { "0", "1", "2", "7" })
        {
            Write($"self/fd/{descriptor}", "");
        }

        (await GetValuesAsync(new ProcessState(_proc.FullName))).Should().BeEquivalentTo(new Dictionary<string, double>
        {
            ["process_cpu_seconds_total"] = 3,
            ["process_resident_memory_bytes"] = 100d * Environment.SystemPageSize,
            ["process_virtual_memory_bytes"] = 4096000,
            ["process_open_fds"] = 3,
            ["process_max_fds"] = 1024,
            ["process_start_time_seconds"] = 1700000010,
            ["process_threads"] = 12,
        });
    }

    [Fact]
    public async Task Process_metrics_are_absent_without_proc()
    {
        (await GetValuesAsync(new ProcessState(Path.Combine(_proc.FullName, "absent")))).Should().BeEmpty();
    }

    [Fact]
    public async Task Unreadable_proc_file_omits_only_its_own_metrics()
    {
        Write("self/limits", Limits);
        Write("self/stat", "garbage");

        (await GetValuesAsync(new ProcessState(_proc.FullName))).Keys.Should().Equal("process_max_fds");
    }

    [Fact]
    public async Task Start_time_does_not_change_when_the_wall_clock_is_stepped()
    {
        Write("self/stat", Stat);
        Write("stat", "btime 1700000000\n");
        var state = new ProcessState(_proc.FullName);

        Write("stat", "btime 1700003600\n");

        (await GetValuesAsync(state))["process_start_time_seconds"].Should().Be(1700000010);
    }

    [LinuxFact]
    public async Task Real_process_on_Linux_reports_plausible_values()
    {
        var state = new ProcessState();
        var before = await GetValuesAsync(state);
        var files = Enumerable.Range(0, 20).Select(i => File.Create(Path.Combine(_proc.FullName, $"{i}"))).ToList();

        var values = await GetValuesAsync(state);
        files.ForEach(file => file.Dispose());

        values["process_open_fds"].Should().BeGreaterThanOrEqualTo(before["process_open_fds"] + 10);
        values["process_max_fds"].Should().BeGreaterThan(values["process_open_fds"]);
        values["process_threads"].Should().BeInRange(2, 1000);
        values["process_cpu_seconds_total"].Should().BeGreaterThan(0);
        values["process_resident_memory_bytes"].Should().BeInRange(10e6, values["process_virtual_memory_bytes"]);
        var started = DateTimeOffset.UnixEpoch.AddSeconds(values["process_start_time_seconds"]);
        started.Should().BeCloseTo(GetActualStartTime(), TimeSpan.FromSeconds(2));
    }

    private static DateTimeOffset GetActualStartTime()
    {
        using var self = System.Diagnostics.Process.GetCurrentProcess();
        return self.StartTime;
    }

    private async Task<Dictionary<string, double>> GetValuesAsync(ProcessState state)
    {
        _series.Update(state.Refresh());
        return (await _registry.GetSeriesAsync()).Where(s => s.Key.StartsWith("process_", StringComparison.Ordinal))
            .ToDictionary(s => s.Key[..^2], s => s.Value); // Strips the trailing "{}".
    }

    private void Write(string file, string text)
    {
        var path = Path.Combine(_proc.FullName, file);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }
}
