namespace EtcdProbeExporter.Tests.Commands;

/// <summary>Tests the input that <c>check-disk</c> rejects before it writes anything.</summary>
public sealed class CheckDiskCommandTests
{
    [Theory]
    [InlineData("check-disk", "error: DIR: missing argument; for example: ")]
    [InlineData("check-disk /nowhere/at/all", "error: /nowhere/at/all: no such directory\n")]
    [InlineData("check-disk /etc/passwd", "error: /etc/passwd: not a directory\n")]
    [InlineData("check-disk / -o xml", "error: --output \"xml\": expected one of table, json\n")]
    public async Task What_cannot_be_written_to_is_refused(string line, string error)
    {
        var cli = await CommandRun.OfAsync(line);

        cli.ExitCode.Should().Be(2);
        cli.Output.Should().BeEmpty();
        cli.Error.Should().StartWith(error);
    }

    [Theory]
    [InlineData("member")]
    [InlineData("member/wal/")]
    [InlineData("member/snap")]
    public async Task The_folders_of_etcd_are_its_own(string folder)
    {
        var data = Directory.CreateTempSubdirectory("check-disk").FullName;
        Directory.CreateDirectory(Path.Combine(data, folder));

        var cli = await CommandRun.OfAsync($"check-disk {Path.Combine(data, folder)}");

        Directory.GetFiles(data, "*", SearchOption.AllDirectories).Should().BeEmpty();
        Directory.Delete(data, recursive: true);
        (cli.ExitCode, cli.Output).Should().Be((2, ""));
        cli.Error.Should().Contain("the directory is reserved for etcd");
    }
}
