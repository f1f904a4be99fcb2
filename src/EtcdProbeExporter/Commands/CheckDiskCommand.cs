using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Commands;

/// <summary>The verb <c>check-disk</c>: whether a disk is fast enough for etcd.</summary>
internal sealed class CheckDiskCommand() : Verb("check-disk", Output)
{
    /// <summary>A disk that does not give back a write for so long hangs. etcd's followers elect another leader after one
    /// second.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <summary>The same for those who have asked it to stop.</summary>
    private static readonly TimeSpan PatienceAtStop = TimeSpan.FromSeconds(1);

    private static readonly VerbFlag<CheckOutput> Output = new(
        "--output -o", ValueForms.OneOf<CheckOutput>("format"), "table or json [default table]");

    public override bool TakesWord => true;

    protected override string Usage => $"""
        Usage: etcd-probe-exporter check-disk DIR [-o json]

        Writes to the disk that holds the folder DIR as etcd writes its log, each
        record followed by fdatasync, and says whether it is fast enough for etcd: 99
        of 100 must take less than 10 ms. It writes one file of up to {DiskTrial.Size >> 20} MiB for up
        to {DiskTrial.Longest.TotalSeconds} seconds, and removes it. An etcd on the same disk is slower
        meanwhile. Exit code: 0 fit, 1 too slow or it hangs, 2 wrong usage, or nothing
        can be written there.

        Example:
          etcd-probe-exporter check-disk /var/lib/etcd

        """;

    public override async Task<int> RunAsync(CommandCall call, CancellationToken cancellationToken)
    {
        var folder = call.Line.Word ?? "";
        if (folder.Length == 0)
        {
            call.Errors.Refuse(new Origin("folder"), "name one on the disk: etcd-probe-exporter check-disk /var/lib/etcd");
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
            return call.Fail($"{QuotedText.WhereNeeded(folder)}: a write failed: {e.Message}");
        }

        async Task<T> WaitAsync<T>(Task<T> disk) =>
            await WaitingLine.ShowAsync(disk, () => DiskText.Progress(trial.Share, trial.Done, trial.Waiting), environment, Hangs)
                ? await disk
                : throw new TimeoutException();

        bool Hangs() => trial.Waiting >= (cancellationToken.IsCancellationRequested ? PatienceAtStop : Patience);
    }
}
