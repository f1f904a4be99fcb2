using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Cli;

/// <summary>Tests the demo script.</summary>
public sealed class DemoTests : IDisposable
{
    /// <summary>The demo's TMPDIR, which is also first on its PATH.</summary>
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("etcd-probe-demo-test-");

    public void Dispose() => _directory.Delete(recursive: true);

    [ToolTheory("3.5", "curl", "pgrep")]
    [InlineData("INT")]
    [InlineData("KILL")]
    public async Task Demo_keeps_its_fault_active_until_a_signal_and_then_leaves_nothing_behind(string signal)
    {
        await using var demo = StartDemo("--fault", "freeze");
        await WaitForOutputAsync(demo, "is still active");
        var page = Regex.Match(demo.Output, @"status page +(\S+)").Groups[1].Value;

        var curl = Manual.ReadBlock("README.md", "curl ").Replace("http://127.0.0.1:10379/", page, StringComparison.Ordinal);
        demo.Output.Should().ContainAll(curl.Split('\n'));
        (await PlainHttp.TryGetAsync(page)).Should().Contain("<title>PROBLEM");
        await demo.SignalAsync(signal);

        await Condition.EventuallyAsync(
            () => Task.FromResult(_directory.GetFileSystemInfos().Length == 0), Condition.Deadline, "the demo's data is deleted");
        (await PlainHttp.TryGetAsync(page)).Should().BeNull();
        Requirements.Succeeds(Tools.Find("pgrep")!, "-f", $"data-dir {_directory.FullName}").Should().BeFalse();
    }

    [ToolFact("3.5", "curl", "jq", "perl", "strace", "prometheus", "prometheus-alertmanager")]
    [Trait("Run", "release")]
    public async Task Degraded_disks_page_for_a_user_who_may_trace_only_descendants()
    {
        // Root is exempt from Yama, so this script applies its rule.
        await ReplaceStraceAsync($$"""
            arguments=$* target=${arguments#*-p }
            grep -q "^PPid:.$$\$" "/proc/${target%% *}/status" || exit 1
            exec '{{Tools.Find("strace")}}' "$@"
            """);
        await using var demo = StartDemo("--fault", "degraded-disks", "--prometheus");

        await WaitForOutputAsync(demo, "- EtcdWalFsyncSlow (firing since ");

        demo.Output.Should().ContainAll(
            "pages in about", "alert pending: EtcdWalFsyncSlow (critical", "alert firing: EtcdWalFsyncSlow (critical", "PAGE", "Do now: ");
        demo.Output.Split('\n').Where(line => !line.Contains(_directory.FullName, StringComparison.Ordinal))
            .Should().OnlyContain(line => line.Length <= 100);
        await demo.SignalAsync("TERM");
        await demo.WaitForExitAsync();
    }

    [ToolFact("3.5", "curl")]
    public async Task Fault_that_cannot_be_injected_is_an_error()
    {
        await ReplaceStraceAsync("echo 'strace: attach: Operation not permitted' >&2; exit 1");
        await using var demo = StartDemo("--fault", "hung-disk", "--duration", "1");

        await demo.WaitForExitAsync(TimeSpan.FromMinutes(3));

        demo.ExitCode.Should().Be(1);
        demo.Errors.Should().ContainAll("Operation not permitted", "cannot inject the fault");
        _directory.GetDirectories().Should().BeEmpty();
    }

    private static Task<string> WaitForOutputAsync(RunningProcess demo, string text) => Condition.EventuallyAsync(
        () => demo.HasExited ? throw new InvalidOperationException($"The demo exited: {demo.Errors}") : Task.FromResult(demo.Output),
        output => output.Contains(text, StringComparison.Ordinal),
        TimeSpan.FromMinutes(8),
        $"the demo has printed '{text}'");

    private RunningProcess StartDemo(params string[] arguments)
    {
        var environment = new Dictionary<string, string>
        {
            ["EXPORTER_PROGRAM"] = string.Join(' ', ExporterProcess.Command),
            ["TMPDIR"] = _directory.FullName,
            ["PATH"] = $"{_directory.FullName}:{Tools.SearchPath}",
            ["DOTNET_EnableDiagnostics"] = "1", // As for a user. eng/test.sh turns off the sockets that this creates in TMPDIR.
            ["ETCD_NAME"] = "production", // etcd exits if a variable conflicts with a flag.
        };
        return RunningProcess.Start(Path.Combine(Repository.Root, "eng/demo.sh"), arguments, environment);
    }

    private async Task ReplaceStraceAsync(string script)
    {
        var file = Path.Combine(_directory.FullName, "strace");
        await File.WriteAllTextAsync(file, $"#!/bin/bash\n{script}\n");
        await RunningProcess.RunAsync("chmod", ["+x", file]);
    }
}
