using System.Text.Json;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Cli.CheckDisk;

/// <summary>Formats the output of <c>check-disk</c>.</summary>
internal static class DiskReportFormatter
{
    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    /// <summary>Formats the warning that is printed before the test starts.</summary>
    public static string FormatNotice(string directory) => Wrap(
        $"Writing up to {DisplayFormat.FormatBytes(DiskBenchmark.MaxFileSize)} to the temporary file {QuotedText.QuoteIfNeeded(Path.Combine(directory, DiskBenchmark.FileName))}. "
            + $"The test takes {DisplayFormat.FormatDuration(DiskWorkload.Duration)} and slows down any etcd member on this disk.",
        HelpText.Width);

    /// <summary>Formats the progress line.</summary>
    public static string FormatProgress(double progress, int writes, TimeSpan pendingDuration) =>
        $"{progress:0%}, {writes} writes"
        + (pendingDuration > TimeSpan.FromSeconds(1) ? $", current write pending for {DisplayFormat.FormatDuration(pendingDuration)}" : "");

    /// <summary>Formats the result as a summary sentence followed by the measurements.</summary>
    public static string FormatText(string directory, DiskAssessment assessment, DiskMeasurement measurement, int width)
    {
        var result = DescribeResult(assessment, measurement.Timings.Duration);
        var summary = $"The disk that holds {QuotedText.QuoteIfNeeded(directory)} {result}";
        var space = measurement.Space;
        var inodesLine = space.Inodes is var (free, all) ? $"inodes  {free} of {all} free\n" : "";
        return Wrap(summary, width) + $"""

            p50     {DisplayFormat.FormatLatency(assessment.Median)}
            p99     {DisplayFormat.FormatLatency(assessment.P99)}
            max     {DisplayFormat.FormatLatency(assessment.Max)}
            stalls  {assessment.Stalls} over {DisplayFormat.FormatLatency(DiskAssessment.StallLength)}
            writes  {measurement.Timings.WritesPerSecond:0} per second (sequential)
            space   {DisplayFormat.FormatBytes(space.FreeBytes)} of {DisplayFormat.FormatBytes(space.TotalBytes)} free

            """ + inodesLine;
    }

    /// <summary>Formats the message that replaces the result if a write hangs.</summary>
    public static string FormatHang(string directory, bool isDeleted, int width) => Wrap(
        $"The disk that holds {QuotedText.QuoteIfNeeded(directory)} is hung: a write did not complete. etcd cannot run on this disk. "
            + "Check dmesg and the underlying storage. This process may be unable to exit until the disk recovers."
            + (isDeleted ? "" : $" The test file {DiskBenchmark.FileName} could not be deleted. Delete it after the disk recovers."),
        width);

    private static string DescribeResult(DiskAssessment assessment, TimeSpan testDuration)
    {
        var duration = DisplayFormat.FormatDuration(testDuration);
        var p99 = $"p99 fdatasync latency is {DisplayFormat.FormatLatency(assessment.P99)} "
            + $"(etcd recommends less than {DisplayFormat.FormatLatency(LatencyLimits.RecommendedFsync)})";
        if (assessment.IsFastEnough)
        {
            return $"is fast enough for etcd: {p99}. A test of {duration} can miss stalls, so this result does not disprove an alert.";
        }

        if (assessment.Stalls == 0)
        {
            return $"is too slow for etcd: {p99}. Check for other I/O with iostat -x 1. If there is any, rerun the test without it. "
                + "Otherwise, move etcd to a local SSD.";
        }

        var longest = DisplayFormat.FormatLatency(assessment.Max);
        var stalls = assessment.Stalls == 1
            ? $"once in {duration}, for {longest}"
            : $"{assessment.Stalls} times in {duration}, for up to {longest}";
        return $"is too slow for etcd: writes stalled {stalls}. "
            + "Check for other I/O with iostat -x 1, and for drive errors with dmesg -T.";
    }

    private static string Wrap(string sentence, int width) => TextWrapper.Wrap(sentence, 0, "", width);

    /// <summary>Formats the result as JSON.</summary>
    public static string FormatJson(string directory, DiskAssessment assessment, DiskMeasurement measurement) => new JsonObject
    {
        ["folder"] = directory,
        ["fit"] = assessment.IsFastEnough,
        ["p50_seconds"] = assessment.Median.TotalSeconds,
        ["p99_seconds"] = assessment.P99.TotalSeconds,
        ["max_seconds"] = assessment.Max.TotalSeconds,
        ["stalls"] = assessment.Stalls,
        ["recommended_seconds"] = LatencyLimits.RecommendedFsync.TotalSeconds,
        ["writes"] = measurement.Timings.WriteDurations.Count,
        ["writes_per_second"] = Math.Round(measurement.Timings.WritesPerSecond, 1),
        ["free_bytes"] = measurement.Space.FreeBytes,
        ["size_bytes"] = measurement.Space.TotalBytes,
        ["free_inodes"] = measurement.Space.Inodes?.Free, // Null if the file system has no inode limit or does not report it.
        ["inodes"] = measurement.Space.Inodes?.Total,
    }.ToJsonString(Indented) + "\n";
}
