namespace EtcdProbeExporter.Tests.Cli.CheckDisk;

/// <summary>Tests the input that <c>check-disk</c> rejects before it writes anything.</summary>
public sealed class CheckDiskCommandTests
{
    [Theory]
    [InlineData("check-disk", "error: DIR: missing argument; for example: ")]
    [InlineData("check-disk /nowhere/at/all", "error: /nowhere/at/all: no such directory\n")]
    [InlineData("check-disk /etc/passwd", "error: /etc/passwd: not a directory\n")]
    [InlineData("check-disk / -o xml", "error: --output \"xml\": expected one of table, json\n")]
    public async Task Invalid_arguments_exit_with_2(string line, string error)
    {
        var cli = await CliRun.RunAsync(line);

        cli.ExitCode.Should().Be(2);
        cli.Output.Should().BeEmpty();
        cli.Error.Should().StartWith(error);
    }

    [Theory]
    [InlineData("member")]
    [InlineData("member/wal/")]
    [InlineData("member/snap")]
    public async Task Etcd_member_directories_are_rejected(string directory)
    {
        var data = Directory.CreateTempSubdirectory("check-disk").FullName;
        Directory.CreateDirectory(Path.Combine(data, directory));

        var cli = await CliRun.RunAsync($"check-disk {Path.Combine(data, directory)}");

        Directory.GetFiles(data, "*", SearchOption.AllDirectories).Should().BeEmpty();
        Directory.Delete(data, recursive: true);
        (cli.ExitCode, cli.Output).Should().Be((2, ""));
        cli.Error.Should().Contain("the directory is reserved for etcd");
    }
}
