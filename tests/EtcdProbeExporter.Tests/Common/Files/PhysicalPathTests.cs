using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Tests.Common.Files;

/// <summary>Uses certbot's layout behind a linked directory: ssl points to real/live, whose files point to ../archive.</summary>
public sealed class PhysicalPathTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("physical-path").FullName;

    public PhysicalPathTests()
    {
        Directory.CreateDirectory($"{_directory}/real/live");
        Directory.CreateDirectory($"{_directory}/real/archive");
        File.WriteAllText($"{_directory}/real/archive/1.pem", "archived");
        File.WriteAllText($"{_directory}/top.pem", "top");
        File.CreateSymbolicLink($"{_directory}/real/live/ca.pem", "../archive/1.pem");
        File.CreateSymbolicLink($"{_directory}/real/live/device", "/dev/zero");
        Directory.CreateSymbolicLink($"{_directory}/ssl", "real/live");
        File.CreateSymbolicLink($"{_directory}/chain", "ssl/../live/ca.pem");
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Theory]
    [InlineData("ssl/ca.pem")]
    [InlineData("ssl/../archive/1.pem")]
    [InlineData("ssl/../../ssl/ca.pem")]
    [InlineData("chain")]
    public void File_is_read_through_symbolic_links(string path)
    {
        RegularFile.ReadAllText($"{_directory}/{path}").Should().Be("archived");
        RegularFile.ReadAllText($"{Path.GetRelativePath(".", _directory)}/{path}").Should().Be("archived");
    }

    [Theory]
    [InlineData("ssl/../live/device")]
    [InlineData("missing/../ssl/device")]
    public void Device_behind_a_parent_segment_is_rejected(string path) =>
        FluentActions.Invoking(() => RegularFile.ReadAllText($"{_directory}/{path}")).Should().Throw<IOException>()
            .WithMessage("not a regular file");

    [Theory]
    [InlineData("ssl/c.yml", "../archive/1.pem", "/real/archive/1.pem")]
    [InlineData("ssl/../c.yml", "archive/*.pem", "/real/archive/*.pem")]
    [InlineData("ssl/c.yml", "ca.pem", "/ssl/ca.pem")] // The link is kept, so that a rotated file is picked up.
    [InlineData("ssl/c.yml", "../top.pem", "/top.pem")] // Only Prometheus's interpretation exists.
    public void Path_in_a_file_is_resolved_from_the_linked_directory(string file, string text, string expected) =>
        new RawSetting(text, new SettingOrigin("key") { File = $"{_directory}/{file}" }).Path.Should()
            .EndWith(Path.GetFileName(_directory) + expected);

    [Fact]
    public void Backup_pattern_follows_a_relative_link_in_a_linked_directory() =>
        FileGlob.Find($"{_directory}/ssl/*.pem").Should().ContainSingle().Which.Size.Should().Be("archived".Length);
}
