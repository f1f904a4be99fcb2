using System.Text.Json;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>Tests the check-disk subcommand on slow, hung and unwritable disks, and that it leaves no file behind.</summary>
[Trait("NeedsEtcd", "no")]
public sealed class CheckDiskTests : IDisposable
{
    private static readonly TimeSpan Forever = TimeSpan.FromMinutes(5);

    // Use the test output directory, because the temporary directory may be on an in-memory file system.
    private readonly string _folder = Directory.CreateDirectory(
        Path.Combine(AppContext.BaseDirectory, $"disk-{Guid.NewGuid():N}")).FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [EtcdFact("strace")]
    public async Task A_slow_disk_is_told_with_what_it_takes()
    {
        var delay = TimeSpan.FromMilliseconds(20);
        var (check, slow) = await StartAsync(delay, "-o", "json");
        await using var process = check;
        await using (slow)
        {
            await check.WaitAsync(TimeSpan.FromSeconds(60));
        }

        check.ExitCode.Should().Be(1);
        using var answer = JsonDocument.Parse(check.Output);
        answer.RootElement.GetProperty("fit").GetBoolean().Should().BeFalse();
        answer.RootElement.GetProperty("p50_seconds").GetDouble().Should().BeGreaterThanOrEqualTo(delay.TotalSeconds);
        answer.RootElement.GetProperty("free_bytes").GetInt64().Should().BePositive();
        check.Errors.Should().Contain("Writing up to 23 MB");
        Directory.GetFiles(_folder).Should().BeEmpty();
    }

    [EtcdFact("strace")]
    public async Task A_disk_that_hangs_is_told_while_it_hangs()
    {
        var (check, hang) = await StartAsync(Forever);
        await using var process = check;
        await using (hang)
        {
            await Condition.EventuallyAsync(
                () => Task.FromResult(check.Output),
                output => output.Contains("is hung: a write did not complete", StringComparison.Ordinal),
                TimeSpan.FromSeconds(60),
                "check-disk reports the hung disk");
        }

        await check.WaitAsync(TimeSpan.FromSeconds(20));

        check.ExitCode.Should().Be(1);
        Directory.GetFiles(_folder).Should().BeEmpty();
    }

    [EtcdFact("strace")]
    public async Task An_interrupted_check_takes_its_file_along()
    {
        var (check, slow) = await StartAsync(TimeSpan.FromMilliseconds(20));
        await using var process = check;
        await using (slow)
        {
            await Condition.EventuallyAsync(
                () => Task.FromResult(Directory.GetFiles(_folder).Length == 1), TimeSpan.FromSeconds(20), "the test file exists");
            await check.SignalAsync("INT");
            await check.WaitAsync(TimeSpan.FromSeconds(20));
        }

        (check.ExitCode, check.Output).Should().Be((1, ""));
        check.Errors.Should().EndWith("interrupted\n");
        Directory.GetFiles(_folder).Should().BeEmpty();
    }

    [RootFact("mount")]
    public async Task A_disk_that_is_nearly_full_is_left_alone()
    {
        await RunningProcess.RunAsync("mount", ["-t", "tmpfs", "-o", "size=16m", "tmpfs", _folder]);
        await RefusedAsync("the disk is nearly full (16 MiB free); 256 MiB must remain free");
    }

    [RootFact("mount")]
    public async Task A_folder_that_cannot_be_written_to_is_named()
    {
        await RunningProcess.RunAsync("mount", ["--bind", _folder, _folder]);
        await RunningProcess.RunAsync("mount", ["-o", "remount,bind,ro", _folder]);
        await RefusedAsync("cannot create a file: Read-only file system");
    }

    private async Task RefusedAsync(string why)
    {
        try
        {
            var (code, output, errors) = await ExporterProcess.RunAsync(["check-disk", _folder]);

            (code, output).Should().Be((2, ""));
            errors.Should().StartWith($"error: {_folder}: {why}");
        }
        finally
        {
            await RunningProcess.RunAsync("umount", [_folder]);
        }
    }

    /// <summary>
    /// Starts check-disk with every fdatasync delayed. The process is paused until strace has attached, so that the first call is delayed
    /// too.
    /// </summary>
    private async Task<(RunningProcess Check, IAsyncDisposable Delay)> StartAsync(TimeSpan delay, params string[] arguments)
    {
        var process = RunningProcess.Start(
            "sh", ["-c", "kill -STOP $$; exec \"$@\"", "sh", .. ExporterProcess.Command, "check-disk", _folder, .. arguments]);
        await Condition.EventuallyAsync(
            async () => (await File.ReadAllTextAsync($"/proc/{process.Id}/stat")).Contains(") T ", StringComparison.Ordinal),
            TimeSpan.FromSeconds(20),
            "the shell has stopped");
        var delayed = await DelayedCalls.StartAsync(process.Id, "fdatasync", delay);
        await process.SignalAsync("CONT");
        return (process, delayed);
    }
}
