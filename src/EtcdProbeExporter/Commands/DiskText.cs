using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Views;

namespace EtcdProbeExporter.Commands;

/// <summary>What <c>check-disk</c> says to people. Pure.</summary>
internal static class DiskText
{
    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    /// <summary>What is about to happen to the disk.</summary>
    public static string Notice(string folder) => Wrapped(
        $"writes up to {Wording.OfBytes(DiskTrial.Size)} to {QuotedText.WhereNeeded(Path.Combine(folder, DiskTrial.FileName))} and removes "
            + $"it again; this loads the disk for up to {Wording.OfSpan(DiskTrial.Longest)}, and an etcd on it is slower meanwhile",
        HelpText.Width);

    /// <summary>A line about what goes on.</summary>
    public static string Progress(double share, int writes, TimeSpan waiting) =>
        $"{share:0%}, {writes} writes{(waiting > TimeSpan.FromSeconds(1) ? $", the last one for {Wording.OfSpan(waiting)}" : "")}";

    /// <summary>Fit or not in a sentence, and the figures.</summary>
    public static string Of(string folder, DiskVerdict verdict, DiskMeasurement measured, int width)
    {
        var (name, p99) = (QuotedText.WhereNeeded(folder), Wording.Of(verdict.P99));
        var limit = $"etcd recommends less than {Wording.Of(SyncedFile.Recommended)}";
        var space = measured.Space;
        return Wrapped(
            verdict.IsFit
                ? $"The disk of {name} is fast enough for etcd: 99 of 100 writes take {p99} at most, and {limit}."
                : $"The disk of {name} is too slow for etcd: one write in a hundred takes {p99} or longer, and {limit}. If something else "
                    + "writes to it (iostat -x 1), stop that and try again; if not, etcd needs another disk: a local SSD.",
            width) + $"""

            p50     {Wording.Of(verdict.Median)}
            p99     {p99}
            max     {Wording.Of(verdict.Longest)}
            writes  {measured.Syncs.Count / measured.Took.TotalSeconds:0} per second, one after the other
            space   {Wording.OfBytes(space.FreeBytes)} of {Wording.OfBytes(space.Bytes)} left

            """ + (space.Inodes is var (free, all) ? $"inodes  {free} of {all} left\n" : "");
    }

    /// <summary>Instead of all that.</summary>
    public static string Hangs(string folder, bool isRemoved, int width) => Wrapped(
        $"The disk of {QuotedText.WhereNeeded(folder)} hangs: a write does not return. etcd cannot run on it. Look at dmesg, and at what "
            + "provides the disk."
            + (isRemoved ? "" : $" The file {DiskTrial.FileName} stays there: remove it when the disk is back.")
            + " Until then Linux may keep this process.",
        width);

    private static string Wrapped(string sentence, int width) => WrappedText.Of(sentence, 0, "", width);

    /// <summary>The same for programs.</summary>
    public static string Json(string folder, DiskVerdict verdict, DiskMeasurement measured) => new JsonObject
    {
        ["folder"] = folder,
        ["fit"] = verdict.IsFit,
        ["p50_seconds"] = verdict.Median.TotalSeconds,
        ["p99_seconds"] = verdict.P99.TotalSeconds,
        ["max_seconds"] = verdict.Longest.TotalSeconds,
        ["recommended_seconds"] = SyncedFile.Recommended.TotalSeconds,
        ["writes"] = measured.Syncs.Count,
        ["writes_per_second"] = Math.Round(measured.Syncs.Count / measured.Took.TotalSeconds, 1),
        ["free_bytes"] = measured.Space.FreeBytes,
        ["size_bytes"] = measured.Space.Bytes,
        ["free_inodes"] = measured.Space.Inodes?.Free, // null: the file system has no limit, or does not tell
        ["inodes"] = measured.Space.Inodes?.All,
    }.ToJsonString(Indented) + "\n";
}
