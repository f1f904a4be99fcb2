using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Tests.Probing.Optional;

public sealed class BackupStateTests
{
    private static readonly DateTimeOffset Now = new(2026, 3, 1, 3, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Latest_backup_is_the_most_recently_modified_complete_file()
    {
        var state = CreateState(File("old", 3000, 100), File("day", 1500, 110), File("empty", 60, 0), File("being written", 0.9, 50));

        (state.FileCount, state.Latest!.Path, state.MedianSize).Should().Be((2, "day", 100));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(120)]
    public void File_counts_as_complete_one_minute_after_its_last_change(double minutes) =>
        CreateState(File("a", minutes, 1)).Latest.Should().NotBeNull();

    [Fact]
    public void Latest_backup_is_null_without_complete_files() =>
        CreateState(File("a", 0.5, 1), File("b", 90, 0)).Should().Be(new BackupState("*.db", 0));

    /// <summary>An earlier truncated backup and large old backups do not affect the median.</summary>
    [Fact]
    public void Median_size_uses_the_seven_backups_before_the_latest() =>
        CreateState(
            File("newest", 100, 1), File("a", 200, 500), File("b", 300, 3), File("c", 400, 510), File("d", 500, 520), File("e", 600, 530),
            File("f", 700, 540), File("g", 800, 550), File("h", 900, 9000), File("i", 1000, 9000))
        .MedianSize.Should().Be(520);

    private static BackupState CreateState(params ListedFile[] files) => BackupState.Create("*.db", files, Now);

    private static ListedFile File(string path, double minutesOld, long size) => new(path, Now.AddMinutes(-minutesOld), size);
}
