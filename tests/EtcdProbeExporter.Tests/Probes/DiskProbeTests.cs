using System.Collections.Concurrent;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Common;
using Microsoft.Extensions.Logging.Abstractions;

namespace EtcdProbeExporter.Tests.Probes;

/// <summary>Tests the disk probe on the local disk. The integration tests cover a hung disk.</summary>
public sealed class DiskProbeTests : IDisposable
{
    private readonly string _folder = Directory.CreateDirectory(
        Path.Combine(AppContext.BaseDirectory, $"probed-{Guid.NewGuid():N}")).FullName;

    private readonly ConcurrentQueue<TimeSpan> _synced = new();

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task It_writes_again_and_again_into_one_file_and_takes_it_away()
    {
        await using (var probe = Start(_folder))
        {
            await Condition.EventuallyAsync(() => _synced.Count > 2, "three records are written");

            Directory.GetFiles(_folder).Select(Path.GetFileName).Should().Equal(DiskProbe.FileName);
            await Condition.EventuallyAsync(() => probe.Now.Recent.Count > 2, "the snapshot includes the three writes");
            probe.Now.Should().Match<DiskSnapshot>(d => d.Failures == 0 && d.Trouble == null && d.Space!.FreeBytes > 0);
        }

        Directory.GetFiles(_folder).Should().BeEmpty();
    }

    [Fact]
    public async Task A_folder_that_appears_later_is_written_to_then()
    {
        var folder = Path.Combine(_folder, "later");
        await using var probe = Start(folder);
        await Condition.EventuallyAsync(() => probe.Now is { Failures: > 1, Trouble: "no such directory" }, "the probe fails");
        _synced.Should().BeEmpty();

        Directory.CreateDirectory(folder);

        await Condition.EventuallyAsync(() => probe.Now is { Recent.Count: > 0, Trouble: null }, "a write succeeds");
    }

    private DiskProbe Start(string folder)
    {
        var disk = new DiskConfiguration { Path = folder, Interval = TimeSpan.FromMilliseconds(10) };
        var probe = new DiskProbe(disk, TestParts.Part(TestParts.Errors()), TimeProvider.System, NullLogger.Instance)
        {
            Synced = _synced.Enqueue,
        };
        probe.Start();
        return probe;
    }
}
