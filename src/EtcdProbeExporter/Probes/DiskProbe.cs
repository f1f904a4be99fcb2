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
    private readonly Lock _lock = new();
    private TimeSpan[] _recent = []; // replaced as a whole: snapshots keep it
    private readonly string _folder = configuration.Path!;
    private Task _running = Task.CompletedTask;
    private Task<WriteResult> _write = Task.FromResult(default(WriteResult));
    private SyncedFile? _file; // of the write that is under way; there is one at a time
    private long? _began;
    private long _failures;
    private string? _trouble;
    private DiskSpace? _space;

    /// <summary>Gets how long each fdatasync took.</summary>
    public required Action<TimeSpan> Synced { private get; init; }

    public DiskSnapshot Now
    {
        get
        {
            lock (_lock)
            {
                var age = _began is { } began ? time.GetElapsedTime(began) : TimeSpan.Zero;
                return new DiskSnapshot(_folder, age, _failures, _recent) { Trouble = _trouble, Space = _space };
            }
        }
    }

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
        lock (_lock)
        {
            _began = time.GetTimestamp();
        }

        _write = BlockingCall.Start(Write);
        var hung = false;
        try
        {
            await _write.WaitAsync(Deadline, time, stopping);
        }
        catch (TimeoutException)
        {
            hung = true;
            Failed("a write does not return");
        }

        var written = await _write.WaitAsync(stopping); // as long as it takes: one write that hangs is enough
        lock (_lock)
        {
            (_began, _space) = (null, written.Space ?? _space);
        }

        if (written.Took is { } took)
        {
            Succeeded(took);
        }
        else if (!hung)
        {
            Failed(written.Objection!);
        }
    }

    /// <summary>All that touches the disk.</summary>
    private WriteResult Write()
    {
        try
        {
            if (_file is not { IsFull: false })
            {
                _file?.Dispose();
                (_file, var objection) = SyncedFile.Open(_folder, FileName, Size, time);
                if (_file is null)
                {
                    return new WriteResult(null, objection, SpaceLeft());
                }
            }

            return new WriteResult(_file.Append(), null, SpaceLeft());
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ObjectDisposedException)
        {
            _file?.Dispose();
            _file = null;
            return new WriteResult(null, e.Message, SpaceLeft());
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
        string? trouble;
        lock (_lock)
        {
            (trouble, _trouble) = (_trouble, null);
            _recent = [.. _recent.TakeLast(Judged - 1), took];
        }

        Synced(took);
        if (trouble is not null)
        {
            Log.WrittenAgain(logger, _folder);
        }
    }

    private void Failed(string why)
    {
        bool isNew;
        lock (_lock)
        {
            _failures++;
            (isNew, _trouble) = (_trouble != why, why);
        }

        if (isNew)
        {
            Log.NotWritten(logger, _folder, why);
        }
    }

    /// <param name="Took">How long fdatasync took; null: it failed.</param>
    /// <param name="Space">What is left; null: unknown.</param>
    private readonly record struct WriteResult(TimeSpan? Took, string? Objection, DiskSpace? Space);

    private static partial class Log
    {
        [LoggerMessage(411, LogLevel.Warning, "the disk of disk.path {Folder} cannot be measured: {Error}")]
        public static partial void NotWritten(ILogger logger, string folder, string error);

        [LoggerMessage(412, LogLevel.Information, "the disk of disk.path {Folder} takes writes again")]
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
