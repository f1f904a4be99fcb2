using EtcdProbeExporter.Cli.CheckDisk;

namespace EtcdProbeExporter.Tests.Cli.CheckDisk;

/// <summary>Tests the pace of <c>check-disk</c>. A write takes no time on the fake clock, as on an infinitely fast disk.</summary>
public sealed class DiskBenchmarkTests : IDisposable
{
    // The test output directory is used because the temporary directory may be on tmpfs, which the benchmark rejects.
    private readonly string _directory = Directory.CreateDirectory(
        Path.Combine(AppContext.BaseDirectory, $"benchmark-{Guid.NewGuid():N}")).FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task Writes_to_a_fast_disk_are_spread_over_the_whole_test()
    {
        var time = new ManualTimeProvider();
        var benchmark = new DiskBenchmark(_directory, time);
        (await benchmark.OpenAsync()).Should().BeNull();
        var running = benchmark.RunAsync(CancellationToken.None);
        await WaitForPauseAsync();

        time.SimulatePause(DiskBenchmark.Duration * 0.01);
        await WaitForPauseAsync();

        benchmark.WriteCount.Should().BeCloseTo(100, 2, "that is 1% of the file");

        time.SimulatePause(DiskBenchmark.Duration * 0.99);
        var measurement = await running;

        measurement.Duration.Should().Be(DiskBenchmark.Duration);
        measurement.WriteTime.Should().Be(TimeSpan.Zero, "the pauses must not lower the reported write rate");

        Task WaitForPauseAsync() => Condition.EventuallyAsync(() => time.PendingTimerCount == 1 || running.IsCompleted, "the writes pause");
    }
}
