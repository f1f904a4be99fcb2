using System.Text.Json;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

/// <summary>The <c>check-disk</c> subcommand, which tests whether a disk is fast enough for etcd.</summary>
internal sealed class CheckDiskCommand() : Verb("check-disk", Output)
{
    /// <summary>
    /// The time after which a pending write is considered hung. For comparison, etcd's default election timeout is one second.
    /// </summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <summary>The shorter timeout that applies after the user cancels the command, and to deleting the test file.</summary>
    private static readonly TimeSpan PatienceAtStop = TimeSpan.FromSeconds(1);

    private static readonly VerbFlag<CheckOutput> Output = new(
        "--output -o", ValueForms.OneOf<CheckOutput>("format"), "output format: table or json [default table]");

    public override bool TakesWord => true;

    protected override string Usage => $"""
        Usage: etcd-probe-exporter check-disk DIR [-o json]

        Tests whether the disk that holds the directory DIR is fast enough for etcd.
        Like etcd's WAL, the test appends records to a file and calls fdatasync after
        each one. The disk passes if the p99 fdatasync latency is below 10 ms.

        The test writes up to {DiskTrial.Size >> 20} MiB for up to {DiskTrial.Longest.TotalSeconds} seconds, then deletes the file.
        It slows down any etcd member that uses the same disk.

        Exit codes: 0 disk is fast enough, 1 disk is too slow or a write hung or failed,
        2 invalid usage or DIR cannot be used for the test.

        Example:
          etcd-probe-exporter check-disk /var/lib/etcd

        """;

    public override async Task<int> RunAsync(CommandCall call, CancellationToken cancellationToken)
    {
        var folder = call.Line.Word ?? "";
        if (folder.Length == 0)
        {
            call.Errors.Refuse(new Origin("DIR"), "missing argument; for example: etcd-probe-exporter check-disk /var/lib/etcd");
        }

        var format = call.Read(Output);
        return call.Errors.HasErrors ? call.Refuse() : await MeasureAsync(folder, format, call, cancellationToken);
    }

    private static async Task<int> MeasureAsync(string folder, CheckOutput format, CommandCall call, CancellationToken cancellationToken)
    {
        var environment = call.Environment;
        var trial = new DiskTrial(folder, environment.Time);
        try
        {
            if (await WaitAsync(trial.OpenAsync()) is { } objection)
            {
                return call.Fail($"{QuotedText.WhereNeeded(folder)}: {objection}", ExitCode.Usage);
            }

            environment.Error.Write(DiskText.Notice(folder));
            var measured = await WaitAsync(trial.RunAsync(cancellationToken));
            var verdict = DiskVerdict.Of(measured.Syncs);
            var text = format == CheckOutput.Json ? DiskText.Json(folder, verdict, measured)
                : DiskText.Of(folder, verdict, measured, environment.OutputWidth);
            return call.Answer(text, verdict.IsFit ? ExitCode.Success : ExitCode.Failure);
        }
        catch (TimeoutException)
        {
            var removing = trial.RemoveAsync();
            var isGone = await Task.WhenAny(removing, Task.Delay(PatienceAtStop, environment.Time, CancellationToken.None)) == removing;
            return call.Answer(DiskText.Hangs(folder, isGone, environment.OutputWidth), ExitCode.Failure);
        }
        catch (Exception e) when (e is (IOException and not OutputFailedException) or UnauthorizedAccessException)
        {
            return call.Fail($"{QuotedText.WhereNeeded(folder)}: write failed: {e.Message}");
        }

        async Task<T> WaitAsync<T>(Task<T> disk) =>
            await WaitingLine.ShowAsync(disk, () => DiskText.Progress(trial.Share, trial.Done, trial.Waiting), environment, Hangs)
                ? await disk
                : throw new TimeoutException();

        bool Hangs() => trial.Waiting >= (cancellationToken.IsCancellationRequested ? PatienceAtStop : Patience);
    }
}

/// <summary>Formats the output of <c>check-disk</c>.</summary>
internal static class DiskText
{
    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    /// <summary>Formats the warning that is printed before the test starts.</summary>
    public static string Notice(string folder) => Wrapped(
        $"Writing up to {Wording.OfBytes(DiskTrial.Size)} to the temporary file "
            + $"{QuotedText.WhereNeeded(Path.Combine(folder, DiskTrial.FileName))}. The test takes up to "
            + $"{Wording.OfSpan(DiskTrial.Longest)} and slows down any etcd member on this disk.",
        HelpText.Width);

    /// <summary>Formats the progress line.</summary>
    public static string Progress(double share, int writes, TimeSpan waiting) =>
        $"{share:0%}, {writes} writes{(waiting > TimeSpan.FromSeconds(1) ? $", current write pending for {Wording.OfSpan(waiting)}" : "")}";

    /// <summary>Formats the result as a summary sentence followed by the measurements.</summary>
    public static string Of(string folder, DiskVerdict verdict, DiskMeasurement measured, int width)
    {
        var (name, p99) = (QuotedText.WhereNeeded(folder), Wording.Of(verdict.P99));
        var limit = $"etcd recommends less than {Wording.Of(SyncedFile.Recommended)}";
        var space = measured.Space;
        return Wrapped(
            verdict.IsFit
                ? $"The disk that holds {name} is fast enough for etcd: p99 fdatasync latency is {p99} ({limit})."
                : $"The disk that holds {name} is too slow for etcd: p99 fdatasync latency is {p99} ({limit}). Check for other I/O "
                    + "with iostat -x 1. If there is any, stop it and rerun the test. Otherwise, move etcd to a local SSD.",
            width) + $"""

            p50     {Wording.Of(verdict.Median)}
            p99     {p99}
            max     {Wording.Of(verdict.Longest)}
            writes  {measured.Syncs.Count / measured.Took.TotalSeconds:0} per second (sequential)
            space   {Wording.OfBytes(space.FreeBytes)} of {Wording.OfBytes(space.Bytes)} free

            """ + (space.Inodes is var (free, all) ? $"inodes  {free} of {all} free\n" : "");
    }

    /// <summary>Formats the message that replaces the result if a write hangs.</summary>
    public static string Hangs(string folder, bool isRemoved, int width) => Wrapped(
        $"The disk that holds {QuotedText.WhereNeeded(folder)} is hung: a write did not complete. etcd cannot run on this disk. Check "
            + "dmesg and the underlying storage. This process may be unable to exit until the disk recovers."
            + (isRemoved ? "" : $" The test file {DiskTrial.FileName} could not be deleted. Delete it after the disk recovers."),
        width);

    private static string Wrapped(string sentence, int width) => WrappedText.Of(sentence, 0, "", width);

    /// <summary>Formats the result as JSON.</summary>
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
        ["free_inodes"] = measured.Space.Inodes?.Free, // Null if the file system has no inode limit or does not report it.
        ["inodes"] = measured.Space.Inodes?.All,
    }.ToJsonString(Indented) + "\n";
}
