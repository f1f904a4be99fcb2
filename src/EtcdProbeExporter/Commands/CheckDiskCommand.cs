using System.Text.Json;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

/// <summary>The <c>check-disk</c> subcommand, which tests whether a disk is fast enough for etcd.</summary>
internal sealed class CheckDiskCommand() : CliCommand("check-disk", Output)
{
    /// <summary>
    /// The time after which a pending write is considered hung. For comparison, etcd's default election timeout is one second.
    /// </summary>
    private static readonly TimeSpan HangTimeout = TimeSpan.FromSeconds(10);

    /// <summary>The shorter timeout that applies after the user cancels the command, and to deleting the test file.</summary>
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(1);

    private static readonly CommandFlag<CheckOutput> Output = new(
        "--output -o", ValueParsers.OneOf<CheckOutput>("format"), "output format: table or json [default table]");

    public override bool HasPositionalArgument => true;

    protected override string Usage => $"""
        Usage: etcd-probe-exporter check-disk DIR [-o json]

        Tests whether the disk that holds the directory DIR is fast enough for etcd.
        Like etcd's WAL, the test appends records to a file and calls fdatasync after
        each one. The disk passes if the p99 fdatasync latency is below 10 ms.

        The test writes up to {DiskBenchmark.MaxFileSize >> 20} MiB for up to {DiskBenchmark.MaxDuration.TotalSeconds} seconds, then deletes the file.
        It slows down any etcd member that uses the same disk.

        Exit codes: 0 disk is fast enough, 1 disk is too slow or a write hung or failed,
        2 invalid usage or DIR cannot be used for the test.

        Example:
          etcd-probe-exporter check-disk /var/lib/etcd

        """;

    public override async Task<int> RunAsync(CommandContext context, CancellationToken cancellationToken)
    {
        var directory = context.Arguments.PositionalArgument ?? "";
        if (directory.Length == 0)
        {
            context.Errors.Add(new SettingOrigin("DIR"), "missing argument; for example: etcd-probe-exporter check-disk /var/lib/etcd");
        }

        var format = context.ReadFlag(Output);
        return context.Errors.HasErrors ? context.ReportErrors() : await MeasureAsync(directory, format, context, cancellationToken);
    }

    private static async Task<int> MeasureAsync(
        string directory, CheckOutput format, CommandContext context, CancellationToken cancellationToken)
    {
        var environment = context.Environment;
        var benchmark = new DiskBenchmark(directory, environment.Time);
        try
        {
            if (await WaitAsync(benchmark.OpenAsync()) is { } error)
            {
                return context.Fail($"{QuotedText.QuoteIfNeeded(directory)}: {error}", ExitCode.Usage);
            }

            environment.Error.Write(DiskReportFormatter.FormatNotice(directory));
            var measurement = await WaitAsync(benchmark.RunAsync(cancellationToken));
            var assessment = DiskAssessment.FromLatencies(measurement.FsyncDurations);
            var text = format == CheckOutput.Json ? DiskReportFormatter.FormatJson(directory, assessment, measurement)
                : DiskReportFormatter.FormatText(directory, assessment, measurement, environment.OutputWidth);
            return context.WriteResult(text, assessment.IsFastEnough ? ExitCode.Success : ExitCode.Failure);
        }
        catch (TimeoutException)
        {
            var deleteTask = benchmark.DeleteFileAsync();
            var isDeleted =
                await Task.WhenAny(deleteTask, Task.Delay(ShutdownTimeout, environment.Time, CancellationToken.None)) == deleteTask;
            return context.WriteResult(DiskReportFormatter.FormatHang(directory, isDeleted, environment.OutputWidth), ExitCode.Failure);
        }
        catch (Exception e) when (e is (IOException and not OutputFailedException) or UnauthorizedAccessException)
        {
            return context.Fail($"{QuotedText.QuoteIfNeeded(directory)}: write failed: {e.Message}");
        }

        async Task<T> WaitAsync<T>(Task<T> operation) =>
            await ProgressIndicator.ShowAsync(operation, () => DiskReportFormatter.FormatProgress(
                benchmark.Progress, benchmark.WriteCount, benchmark.PendingDuration), environment, IsHung)
                ? await operation
                : throw new TimeoutException();

        bool IsHung() => benchmark.PendingDuration >= (cancellationToken.IsCancellationRequested ? ShutdownTimeout : HangTimeout);
    }
}

/// <summary>Formats the output of <c>check-disk</c>.</summary>
internal static class DiskReportFormatter
{
    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    /// <summary>Formats the warning that is printed before the test starts.</summary>
    public static string FormatNotice(string directory) => Wrap(
        $"Writing up to {DisplayFormat.FormatBytes(DiskBenchmark.MaxFileSize)} to the temporary file "
            + $"{QuotedText.QuoteIfNeeded(Path.Combine(directory, DiskBenchmark.FileName))}. The test takes up to "
            + $"{DisplayFormat.FormatDuration(DiskBenchmark.MaxDuration)} and slows down any etcd member on this disk.",
        HelpText.Width);

    /// <summary>Formats the progress line.</summary>
    public static string FormatProgress(double progress, int writes, TimeSpan pendingDuration) =>
        $"{progress:0%}, {writes} writes"
        + (pendingDuration > TimeSpan.FromSeconds(1) ? $", current write pending for {DisplayFormat.FormatDuration(pendingDuration)}" : "");

    /// <summary>Formats the result as a summary sentence followed by the measurements.</summary>
    public static string FormatText(string directory, DiskAssessment assessment, DiskMeasurement measurement, int width)
    {
        var (name, p99) = (QuotedText.QuoteIfNeeded(directory), DisplayFormat.FormatLatency(assessment.P99));
        var limit = $"etcd recommends less than {DisplayFormat.FormatLatency(SyncedFile.RecommendedMaxP99)}";
        var space = measurement.Space;
        return Wrap(
            assessment.IsFastEnough
                ? $"The disk that holds {name} is fast enough for etcd: p99 fdatasync latency is {p99} ({limit})."
                : $"The disk that holds {name} is too slow for etcd: p99 fdatasync latency is {p99} ({limit}). Check for other I/O "
                    + "with iostat -x 1. If there is any, stop it and rerun the test. Otherwise, move etcd to a local SSD.",
            width) + $"""

            p50     {DisplayFormat.FormatLatency(assessment.Median)}
            p99     {p99}
            max     {DisplayFormat.FormatLatency(assessment.Max)}
            writes  {measurement.FsyncDurations.Count / measurement.Duration.TotalSeconds:0} per second (sequential)
            space   {DisplayFormat.FormatBytes(space.FreeBytes)} of {DisplayFormat.FormatBytes(space.TotalBytes)} free

            """ + (space.Inodes is var (free, all) ? $"inodes  {free} of {all} free\n" : "");
    }

    /// <summary>Formats the message that replaces the result if a write hangs.</summary>
    public static string FormatHang(string directory, bool isDeleted, int width) => Wrap(
        $"The disk that holds {QuotedText.QuoteIfNeeded(directory)} is hung: a write did not complete. etcd cannot run on this disk. Check "
            + "dmesg and the underlying storage. This process may be unable to exit until the disk recovers."
            + (isDeleted ? "" : $" The test file {DiskBenchmark.FileName} could not be deleted. Delete it after the disk recovers."),
        width);

    private static string Wrap(string sentence, int width) => TextWrapper.Wrap(sentence, 0, "", width);

    /// <summary>Formats the result as JSON.</summary>
    public static string FormatJson(string directory, DiskAssessment assessment, DiskMeasurement measurement) => new JsonObject
    {
        ["folder"] = directory,
        ["fit"] = assessment.IsFastEnough,
        ["p50_seconds"] = assessment.Median.TotalSeconds,
        ["p99_seconds"] = assessment.P99.TotalSeconds,
        ["max_seconds"] = assessment.Max.TotalSeconds,
        ["recommended_seconds"] = SyncedFile.RecommendedMaxP99.TotalSeconds,
        ["writes"] = measurement.FsyncDurations.Count,
        ["writes_per_second"] = Math.Round(measurement.FsyncDurations.Count / measurement.Duration.TotalSeconds, 1),
        ["free_bytes"] = measurement.Space.FreeBytes,
        ["size_bytes"] = measurement.Space.TotalBytes,
        ["free_inodes"] = measurement.Space.Inodes?.Free, // Null if the file system has no inode limit or does not report it.
        ["inodes"] = measurement.Space.Inodes?.Total,
    }.ToJsonString(Indented) + "\n";
}
