using EtcdProbeExporter.Common.Files;

namespace EtcdProbeExporter.Tests.Common.Files;

public sealed class SyncedFileTests : IDisposable
{
    // The test output directory is used because the temporary directory may be on tmpfs, which SyncedFile rejects.
    private readonly string _directory = Directory.CreateDirectory(
        Path.Combine(AppContext.BaseDirectory, $"synced-{Guid.NewGuid():N}")).FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public void File_fills_to_its_size_and_is_deleted_on_dispose()
    {
        const int Size = 3 * SyncedFile.RecordSize;
        File.WriteAllText(Path.Combine(_directory, "a"), "left by a killed process");
        var (file, error) = SyncedFile.Open(_directory, "a", Size, TimeProvider.System);
        error.Should().BeNull();

        for (var i = 0; i < 3; i++)
        {
            file!.IsFull.Should().BeFalse();
            file.Append();
        }

        file!.IsFull.Should().BeTrue();
        var written = File.ReadAllBytes(Path.Combine(_directory, "a"));
        written.Should().HaveCount(Size);
        written.AsSpan(^100..).ContainsAnyExcept((byte)0).Should().BeTrue("the last record was written, not just preallocated");
        file.Dispose();
        Directory.GetFiles(_directory).Should().BeEmpty();
    }

    [Fact]
    public void Disk_space_reports_free_bytes_and_inodes()
    {
        var space = DiskSpace.FromDirectory(_directory);

        space.FreeBytes.Should().BeInRange(1, space.TotalBytes);
        (space.Inodes is not var (free, total) || (free > 0 && free < total)).Should().BeTrue($"{space.Inodes}");
    }
}
