using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Tests.Common;

public sealed class SyncedFileTests : IDisposable
{
    // The test output directory is used because the temporary directory may be on tmpfs, which SyncedFile rejects.
    private readonly string _folder = Directory.CreateDirectory(
        Path.Combine(AppContext.BaseDirectory, $"synced-{Guid.NewGuid():N}")).FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void It_never_grows_beyond_its_size_and_goes_with_its_writer()
    {
        const int Size = 3 * SyncedFile.RecordSize;
        File.WriteAllText(Path.Combine(_folder, "a"), "left by a killed process");
        var (file, objection) = SyncedFile.Open(_folder, "a", Size, TimeProvider.System);
        objection.Should().BeNull();

        for (var i = 0; i < 3; i++)
        {
            file!.IsFull.Should().BeFalse();
            file.Append();
        }

        file!.IsFull.Should().BeTrue();
        var written = File.ReadAllBytes(Path.Combine(_folder, "a"));
        written.Should().HaveCount(Size);
        written.AsSpan(^100..).ContainsAnyExcept((byte)0).Should().BeTrue("the last record was written, not just preallocated");
        file.Dispose();
        Directory.GetFiles(_folder).Should().BeEmpty();
    }

    [Fact]
    public void The_space_of_its_disk_is_known()
    {
        var space = DiskSpace.Of(_folder);

        space.FreeBytes.Should().BeInRange(1, space.Bytes);
        (space.Inodes is not var (free, all) || (free > 0 && free < all)).Should().BeTrue($"{space.Inodes}");
    }
}
