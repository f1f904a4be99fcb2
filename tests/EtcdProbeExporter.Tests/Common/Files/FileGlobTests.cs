using EtcdProbeExporter.Common.Files;

namespace EtcdProbeExporter.Tests.Common.Files;

public sealed class FileGlobTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("matching-files").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Theory]
    [InlineData("etcd-*.db", "etcd-1.db etcd-22.db")]
    [InlineData("etcd-?.db", "etcd-1.db")]
    [InlineData("etcd-1.db", "etcd-1.db")]
    [InlineData("none-*.db", "")]
    [InlineData("*/snapshot.db", "monday/snapshot.db tuesday/snapshot.db")]
    [InlineData("m*/deep/*.db", "monday/deep/a.db")]
    [InlineData("etcd-1*", "etcd-1.db")]
    [InlineData("on-demand*", "on-demand-node-1766392000")]
    public void Pattern_matches_files_except_hidden_and_temporary_ones(string pattern, string expected)
    {
        foreach (var file in new[]
        {
            "etcd-1.db", "etcd-22.db", "etcd-1.db.part", ".etcd-3.db", "monday/snapshot.db", "tuesday/snapshot.db", "monday/deep/a.db",
            "on-demand-node-1766392000", "on-demand-node-1766392100.part", "on-demand-node-1.x2f.partial", "on-demand-node-2.tmp",
        })
        {
            Write(file);
        }

        Directory.CreateDirectory(Path.Combine(_directory, "etcd-directory.db"));
        Directory.CreateDirectory(Path.Combine(_directory, "march"));

        FileGlob.Find(Path.Combine(_directory, pattern)).Select(file => Path.GetRelativePath(_directory, file.Path)).Order()
            .Should().Equal(expected.Split(' ', StringSplitOptions.RemoveEmptyEntries));
    }

    [Fact]
    public void Symbolic_links_are_resolved_and_dangling_links_are_skipped()
    {
        Write("1.db");
        File.SetLastWriteTimeUtc(Path.Combine(_directory, "1.db"), new DateTime(2026, 1, 2, 3, 4, 5, DateTimeKind.Utc));
        File.CreateSymbolicLink(Path.Combine(_directory, "latest.db"), "1.db");
        File.CreateSymbolicLink(Path.Combine(_directory, "gone.db"), "0.db");

        FileGlob.Find(Path.Combine(_directory, "*.db")).Should().Equal(
            new ListedFile(Path.Combine(_directory, "1.db"), new DateTimeOffset(2026, 1, 2, 3, 4, 5, TimeSpan.Zero), 4));
    }

    [Fact]
    public void Missing_directory_throws_instead_of_matching_nothing()
    {
        var find = () => FileGlob.Find(Path.Combine(_directory, "unmounted/*.db"));

        find.Should().Throw<DirectoryNotFoundException>();
    }

    private void Write(string file)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(_directory, file))!);
        File.WriteAllText(Path.Combine(_directory, file), "text");
    }
}
