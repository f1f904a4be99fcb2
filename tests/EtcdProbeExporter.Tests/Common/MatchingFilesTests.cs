using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Tests.Common;

public sealed class MatchingFilesTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("matching-files").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("etcd-*.db", "etcd-1.db etcd-22.db")]
    [InlineData("etcd-?.db", "etcd-1.db")]
    [InlineData("etcd-1.db", "etcd-1.db")]
    [InlineData("none-*.db", "")]
    [InlineData("*/snapshot.db", "monday/snapshot.db tuesday/snapshot.db")]
    [InlineData("m*/deep/*.db", "monday/deep/a.db")]
    [InlineData("etcd-1*", "etcd-1.db")]
    [InlineData("on-demand*", "on-demand-node-1766392000")]
    public void A_pattern_names_files_and_wildcards_stand_for_letters(string pattern, string found)
    {
        foreach (var file in new[]
        {
            "etcd-1.db", "etcd-22.db", "etcd-1.db.part", ".etcd-3.db", "monday/snapshot.db", "tuesday/snapshot.db", "monday/deep/a.db",
            "on-demand-node-1766392000", "on-demand-node-1766392100.part", "on-demand-node-1.x2f.partial", "on-demand-node-2.tmp",
        })
        {
            Write(file);
        }

        Directory.CreateDirectory(Path.Combine(_folder, "etcd-directory.db"));
        Directory.CreateDirectory(Path.Combine(_folder, "march"));

        MatchingFiles.Of(Path.Combine(_folder, pattern)).Select(file => Path.GetRelativePath(_folder, file.Path)).Order()
            .Should().Equal(found.Split(' ', StringSplitOptions.RemoveEmptyEntries));
    }

    [Fact]
    public void A_link_is_the_file_behind_it_and_one_that_leads_nowhere_is_none()
    {
        Write("1.db");
        File.SetLastWriteTimeUtc(Path.Combine(_folder, "1.db"), new DateTime(2026, 1, 2, 3, 4, 5, DateTimeKind.Utc));
        File.CreateSymbolicLink(Path.Combine(_folder, "latest.db"), "1.db");
        File.CreateSymbolicLink(Path.Combine(_folder, "gone.db"), "0.db");

        MatchingFiles.Of(Path.Combine(_folder, "*.db")).Should().Equal(
            new ListedFile(Path.Combine(_folder, "1.db"), new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.Zero), 4));
    }

    [Fact]
    public void A_folder_that_is_not_there_is_an_error_and_not_an_empty_one()
    {
        var look = () => MatchingFiles.Of(Path.Combine(_folder, "unmounted/*.db"));

        look.Should().Throw<DirectoryNotFoundException>();
    }

    private void Write(string file)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(_folder, file))!);
        File.WriteAllText(Path.Combine(_folder, file), "text");
    }
}
