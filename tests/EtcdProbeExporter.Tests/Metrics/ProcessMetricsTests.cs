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
    private readonly SubjectSeries<ProcessState> _series;

    public ProcessMetricsTests() => _series = new(_registry.Add(ProcessMetrics.State));

    public void Dispose() => _proc.Delete(recursive: true);

    [Fact]
    public async Task Everything_is_read_from_proc()
    {
        Write("self/stat", Stat);
        Write("self/limits", Limits);
        Write("stat", "cpu 1\nbtime 1700000000\n");
        foreach (var descriptor in new[] { "0", "1", "2", "7" })
        {
            Write($"self/fd/{descriptor}", "");
        }

        (await ValuesAsync(new ProcessState(_proc.FullName))).Should().BeEquivalentTo(new Dictionary<string, double>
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
    public async Task Without_proc_all_is_absent_and_nothing_fails()
    {
        (await ValuesAsync(new ProcessState(Path.Combine(_proc.FullName, "absent")))).Should().BeEmpty();
    }

    [Fact]
    public async Task What_is_missing_is_absent_alone()
    {
        Write("self/limits", Limits);
        Write("self/stat", "garbage");

        (await ValuesAsync(new ProcessState(_proc.FullName))).Keys.Should().Equal("process_max_fds");
    }

    [Fact]
    public async Task The_start_time_does_not_move_with_the_wall_clock()
    {
        Write("self/stat", Stat);
        Write("stat", "btime 1700000000\n");
        var state = new ProcessState(_proc.FullName);

        Write("stat", "btime 1700003600\n");

        (await ValuesAsync(state))["process_start_time_seconds"].Should().Be(1700000010);
    }

    [ProcFact]
    public async Task On_Linux_the_real_process_is_described_with_plausible_values()
    {
        var state = new ProcessState();
        var before = await ValuesAsync(state);
        var files = Enumerable.Range(0, 20).Select(i => File.Create(Path.Combine(_proc.FullName, $"{i}"))).ToList();

        var values = await ValuesAsync(state);
        files.ForEach(file => file.Dispose());

        values["process_open_fds"].Should().BeGreaterThanOrEqualTo(before["process_open_fds"] + 10);
        values["process_max_fds"].Should().BeGreaterThan(values["process_open_fds"]);
        values["process_threads"].Should().BeInRange(2, 1000);
        values["process_cpu_seconds_total"].Should().BeGreaterThan(0);
        values["process_resident_memory_bytes"].Should().BeInRange(10e6, values["process_virtual_memory_bytes"]);
        var started = DateTimeOffset.UnixEpoch.AddSeconds(values["process_start_time_seconds"]);
        started.Should().BeCloseTo(StartTimeBySystem(), TimeSpan.FromSeconds(2));
    }

    private static DateTimeOffset StartTimeBySystem()
    {
        using var self = System.Diagnostics.Process.GetCurrentProcess();
        return self.StartTime;
    }

    private async Task<Dictionary<string, double>> ValuesAsync(ProcessState state)
    {
        _series.Show(state.Now());
        return (await _registry.SeriesAsync()).Where(s => s.Key.StartsWith("process_", StringComparison.Ordinal))
            .ToDictionary(s => s.Key[..^2], s => s.Value); // Strips the trailing "{}".
    }

    private void Write(string file, string text)
    {
        var path = Path.Combine(_proc.FullName, file);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, text);
    }

    private sealed class ProcFactAttribute : FactAttribute
    {
        public ProcFactAttribute() => Skip = OperatingSystem.IsLinux() ? null : "no /proc on this system";
    }
}
