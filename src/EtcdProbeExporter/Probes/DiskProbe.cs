using EtcdProbeExporter.Common;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Writes a record to the disk beside etcd every few seconds, and syncs it, as etcd writes its log: what is slow here is the disk, and not
/// etcd. A disk that hangs holds up nothing but the next record.
/// </summary>
internal sealed partial class DiskProbe(
    DiskConfiguration configuration, SupervisedPart part, TimeProvider time, ILogger logger) : IAsyncDisposable
{
    public const string FileName = "etcd-probe-exporter.disk";

    /// <summary>A write that takes longer is a failure, and the disk hangs.</summary>
    public static readonly TimeSpan Deadline = TimeSpan.FromSeconds(5);

    /// <summary>In bytes. A full file is replaced: a log never writes to the same place twice, which is easier for a disk.</summary>
    private const long Size = 1 << 20;

    /// <summary>So many records are judged together.</summary>
    private const int Judged = 30;

    /// <summary>For how long the end of the process waits for the disk.</summary>
    private static readonly TimeSpan PatienceAtStop = TimeSpan.FromMilliseconds(300);

    private readonly CancellationTokenSource _stopping = new();
    private readonly string _folder = configuration.Path!;
    private Task _running = Task.CompletedTask;
    private Task _write = Task.CompletedTask;
    private volatile DiskSnapshot _known = new(configuration.Path!, TimeSpan.Zero, 0, []); // changed by the one loop
    private long _began; // timestamp of the write that is under way; 0: none is
    private SyncedFile? _file; // of the write that is under way; there is one at a time

    /// <summary>Gets how long each fdatasync took.</summary>
    public required Action<TimeSpan> Synced { private get; init; }

    public DiskSnapshot Now =>
        Volatile.Read(ref _began) is not 0 and var began ? _known with { InFlight = time.GetElapsedTime(began) } : _known;

    public void Start() => _running = RunAsync(_stopping.Token);

    /// <summary>Takes the file away, if the disk lets it.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // it ends by cancellation only
        await Task.WhenAny(_write, Task.Delay(PatienceAtStop, time));
        await Task.WhenAny(BlockingCall.Start(() => _file?.Dispose()), Task.Delay(PatienceAtStop, time));
        _stopping.Dispose();
    }

    private async Task RunAsync(CancellationToken stopping)
    {
        using var slots = new PeriodicTimer(configuration.Interval, time);
        do
        {
            await part.RunAsync(WriteAsync, stopping);
        }
        while (await slots.WaitForNextTickAsync(stopping));
    }

    private async Task WriteAsync(CancellationToken stopping)
    {
        Volatile.Write(ref _began, time.GetTimestamp());
        var write = BlockingCall.Start(() => (Write(), SpaceLeft()));
        _write = write;
        await _write.WaitAsync(Deadline, time, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var hung = !write.IsCompleted && !stopping.IsCancellationRequested;
        if (hung)
        {
            Failed("a write timed out");
        }

        var ((took, objection), space) = await write.WaitAsync(stopping); // as long as it takes: one write that hangs is enough
        Volatile.Write(ref _began, 0);
        _known = _known with { Space = space ?? _known.Space };
        if (objection is null)
        {
            Succeeded(took);
        }
        else if (!hung)
        {
            Failed(objection);
        }
    }

    /// <summary>How long fdatasync took, or why the record is not on the disk.</summary>
    private (TimeSpan Took, string? Objection) Write()
    {
        try
        {
            string? objection = null;
            if (_file is not { IsFull: false })
            {
                _file?.Dispose();
                (_file, objection) = SyncedFile.Open(_folder, FileName, Size, time);
            }

            return (_file?.Append() ?? default, objection);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ObjectDisposedException)
        {
            _file?.Dispose();
            _file = null;
            return (default, e.Message);
        }
    }

    private DiskSpace? SpaceLeft()
    {
        try
        {
            return DiskSpace.Of(_folder);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private void Succeeded(TimeSpan took)
    {
        if (_known.Trouble is not null)
        {
            Log.WrittenAgain(logger, _folder);
        }

        _known = _known with { Trouble = null, Recent = [.. _known.Recent.TakeLast(Judged - 1), took] };
        Synced(took);
    }

    private void Failed(string why)
    {
        if (_known.Trouble != why)
        {
            Log.NotWritten(logger, _folder, why);
        }

        _known = _known with { Trouble = why, Failures = _known.Failures + 1 };
    }

    private static partial class Log
    {
        [LoggerMessage(411, LogLevel.Warning, "disk probe failed")]
        public static partial void NotWritten(ILogger logger, string folder, string error);

        [LoggerMessage(412, LogLevel.Information, "disk probe recovered")]
        public static partial void WrittenAgain(ILogger logger, string folder);
    }
}

/// <summary>What is known of the disk beside the exporter.</summary>
/// <param name="Folder">By which it is named.</param>
/// <param name="InFlight">Age of the write that is under way; zero: none is.</param>
/// <param name="Failures">Writes that failed or hung.</param>
/// <param name="Recent">How long the last fdatasyncs took, oldest first.</param>
internal sealed record DiskSnapshot(string Folder, TimeSpan InFlight, long Failures, IReadOnlyList<TimeSpan> Recent)
{
    /// <summary>Why the newest write failed; null: it did not.</summary>
    public string? Trouble { get; init; }

    /// <summary>Null: not known yet.</summary>
    public DiskSpace? Space { get; init; }
}
