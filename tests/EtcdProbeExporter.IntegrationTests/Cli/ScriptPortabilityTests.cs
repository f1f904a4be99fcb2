using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Cli;

/// <summary>Tests how the README's two scripts behave on systems other than Debian.</summary>
[Trait("Run", "quick")]
public sealed class ScriptPortabilityTests : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("etcd-probe-script-test-");

    public void Dispose() => _directory.Delete(recursive: true);

    /// <summary>
    /// The script gets a copy of only lib.sh, because it must stop before it loads a file that the Bash 3.2 of macOS cannot run. The copy
    /// also keeps a test.sh that does not stop from deleting the results of this run.
    /// </summary>
    [ToolTheory("bash")]
    [InlineData("demo.sh")]
    [InlineData("test.sh")]
    public async Task Script_on_macOS_stops_with_one_line(string name)
    {
        var script = CopyScript(name);
        CopyScript("lib.sh");
        var uname = Path.Combine(_directory.FullName, "uname");
        await File.WriteAllTextAsync(uname, "#!/bin/sh\necho Darwin\n");
        await RunningProcess.RunAsync("chmod", ["+x", uname]);
        var environment = new Dictionary<string, string> { ["PATH"] = $"{_directory.FullName}:{Tools.SearchPath}" };

        await using var process = RunningProcess.Start("bash", [script], environment);
        await process.WaitForExitAsync();

        process.Errors.Split('\n', StringSplitOptions.RemoveEmptyEntries).Should().ContainSingle()
            .Which.Should().ContainAll(name, "requires Linux", "Darwin");
        process.Output.Should().BeEmpty();
        process.ExitCode.Should().Be(1);
    }

    /// <summary>
    /// In Rust coreutils 0.8.0, that option replaces a symbolic link in the path, such as artifacts, with a directory
    /// (https://github.com/uutils/coreutils/issues/11469).
    /// </summary>
    [Fact]
    public void Tool_downloads_do_not_create_directories_with_install_D()
    {
        var scripts = Directory.GetFiles(Path.Combine(Repository.Root, "eng", "tools"), "*.sh");

        scripts.SelectMany(File.ReadLines).Should().NotBeEmpty().And.NotContain(line => Regex.IsMatch(line, @"^[^#]*\binstall .*-D\b"));
    }

    private string CopyScript(string name)
    {
        var copy = Path.Combine(_directory.CreateSubdirectory("eng").FullName, name);
        File.Copy(Path.Combine(Repository.Root, "eng", name), copy);
        return copy;
    }
}
