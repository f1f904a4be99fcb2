using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Probing;

/// <summary>Tests the probe of the exporter's local disk while that disk is slow or hung. These tests do not need etcd.</summary>
public sealed class DiskProbeTests : IDisposable
{
    private const string DurationMetric = "etcd_probe_disk_sync_duration_seconds";

    // Use the test output directory, because the temporary directory may be on an in-memory file system.
    private readonly string _directory = Directory.CreateDirectory(
        Path.Combine(AppContext.BaseDirectory, $"disk-{Guid.NewGuid():N}")).FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [ToolFact("strace")]
    public async Task Hung_disk_is_reported_and_does_not_block_etcd_probes()
    {
        await using var exporter = await StartAsync();
        await exporter.EventuallyAsync(s => s.Text.Value(DurationMetric + "_count") > 1, "the disk probe has written");

        await using (await SyscallDelay.StartAsync(exporter.ProcessId, "fdatasync", TimeSpan.FromMinutes(5)))
        {
            await exporter.EventuallyAsync(s => s.Text.Value("etcd_probe_disk_failures_total") == 1, "the hang counts as one failure");
            var hung = await exporter.ScrapeAsync();
            await exporter.EventuallyAsync(
                s => s.Text.Value("etcd_probe_disk_in_flight_seconds") > hung.Text.Value("etcd_probe_disk_in_flight_seconds")
                    && CountPutAttempts(s) > CountPutAttempts(hung) + 1,
                "the in-flight time increases while etcd probes continue");
            hung.Text.Value("etcd_probe_disk_in_flight_seconds").Should().BeGreaterThanOrEqualTo(5);
            (await GetDiskFindingAsync(exporter)).Should().StartWith("info EtcdDiskStalled: the disk on the exporter's node (")
                .And.Contain("is stalled: ");
        }

        await exporter.EventuallyAsync(s => s.Text.Value("etcd_probe_disk_in_flight_seconds") < 5, "the write has completed");
        (await exporter.StopAsync()).Should().Be(0);
        Directory.GetFiles(_directory).Should().BeEmpty();
    }

    [ToolFact("strace")]
    public async Task Slow_disk_shows_in_the_histogram_and_in_a_finding()
    {
        await using var exporter = await StartAsync();

        await using (await SyscallDelay.StartAsync(exporter.ProcessId, "fdatasync", TimeSpan.FromMilliseconds(50)))
        {
            await exporter.EventuallyAsync(s => CountWritesAbove(s, "0.05") > 2, "three writes took longer than the injected delay");
        }

        (await GetDiskFindingAsync(exporter)).Should().StartWith("info EtcdWalFsyncSlow: the disk on the exporter's node (")
            .And.Contain("slow: ");
    }

    [ToolFact("strace")]
    public async Task Exporter_exits_on_SIGTERM_while_its_disk_is_hung()
    {
        await using var exporter = await StartAsync();
        await exporter.EventuallyAsync(s => s.Text.Value(DurationMetric + "_count") > 0, "the disk probe has written");

        await using (await SyscallDelay.StartAsync(exporter.ProcessId, "fdatasync", TimeSpan.FromMinutes(5)))
        {
            await exporter.EventuallyAsync(s => s.Text.Value("etcd_probe_disk_in_flight_seconds") > 1, "a write hangs");
            await exporter.SignalAsync("TERM");

            // Every thread exits except the hung one, which strace holds just as the kernel would.
            await Condition.EventuallyAsync(
                async () => (await File.ReadAllTextAsync($"/proc/{exporter.ProcessId}/stat")).Contains(") Z ", StringComparison.Ordinal),
                TimeSpan.FromSeconds(60),
                "the process has exited");
        }

        (await exporter.WaitForExitAsync()).Should().Be(0);
    }

    /// <summary>Starts an exporter that probes the disk every second. Its only etcd endpoint is a closed port.</summary>
    private async Task<ExporterProcess> StartAsync()
    {
        await using var file = new ConfigurationFile($$"""
            clusters: [{ endpoints: ["127.0.0.1:{{Ports.Next()}}"], probe: { interval: 1s, timeout: 1s } }]
            disk: { path: "{{_directory}}", interval: 1s }
            """);
        return await ExporterProcess.StartAsync(["--config.file", file.Path]);
    }

    private async Task<string> GetDiskFindingAsync(ExporterProcess exporter) =>
        (await exporter.GetFindingsAsync()).Should().ContainSingle(f => f.Contains(_directory, StringComparison.Ordinal)).Subject;

    private static double CountPutAttempts(Scrape scrape) =>
        scrape.Text.Value("etcd_probe_attempts_total", ("operation", "put")) ?? 0;

    private static double CountWritesAbove(Scrape scrape, string bucketBound) =>
        (scrape.Text.Value(DurationMetric + "_count") ?? 0) - (scrape.Text.Value(DurationMetric + "_bucket", ("le", bucketBound)) ?? 0);
}
