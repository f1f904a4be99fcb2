using EtcdProbeExporter.Common;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Measures the latency of etcd's disk independently of etcd. Once per interval, it appends a record to its own file and calls fdatasync,
/// as etcd does for its WAL. A hung disk blocks only the next record.
/// </summary>
internal sealed partial class DiskProbe(
    DiskConfiguration configuration, SupervisedPart part, TimeProvider time, ILogger logger) : IAsyncDisposable
{
    public const string FileName = "etcd-probe-exporter.disk";

    /// <summary>A write that takes longer than this counts as a failure, and the disk is considered hung.</summary>
    public static readonly TimeSpan Deadline = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The file size in bytes. A full file is replaced instead of overwritten, because a WAL never writes to the same offset twice and
    /// overwriting is cheaper for the disk.
    /// </summary>
    private const long Size = 1 << 20;

    /// <summary>The number of recent fdatasync durations that are evaluated together.</summary>
    private const int Judged = 30;

    /// <summary>How long shutdown waits for each pending disk operation.</summary>
    private static readonly TimeSpan PatienceAtStop = TimeSpan.FromMilliseconds(300);

    private readonly CancellationTokenSource _stopping = new();
    private readonly string _folder = configuration.Path!;
    private Task _running = Task.CompletedTask;
    private Task _write = Task.CompletedTask;
    private volatile DiskSnapshot _known = new(configuration.Path!, TimeSpan.Zero, 0, []); // Written only by the probe loop.
    private long _began; // The start timestamp of the in-flight write, or 0 if there is none.
    private SyncedFile? _file; // Used by one write at a time.

    /// <summary>Called with the duration of each fdatasync.</summary>
    public required Action<TimeSpan> Synced { private get; init; }

    public DiskSnapshot Now =>
        Volatile.Read(ref _began) is not 0 and var began ? _known with { InFlight = time.GetElapsedTime(began) } : _known;

    public void Start() => _running = RunAsync(_stopping.Token);

    /// <summary>Stops the probe and deletes its file, unless the disk is hung.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // The loop ends only by cancellation.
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

        // Wait without a timeout, so that at most one write is ever blocked on a hung disk.
        var ((took, objection), space) = await write.WaitAsync(stopping);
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

    /// <summary>Appends one record. Returns the fdatasync duration, or the error if the write failed.</summary>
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

/// <summary>The state of the disk probe at one point in time.</summary>
/// <param name="Folder">The probed directory, which identifies the disk.</param>
/// <param name="InFlight">The age of the in-flight write, or zero if there is none.</param>
/// <param name="Failures">The number of writes that failed or timed out.</param>
/// <param name="Recent">The durations of the latest fdatasync calls, oldest first.</param>
internal sealed record DiskSnapshot(string Folder, TimeSpan InFlight, long Failures, IReadOnlyList<TimeSpan> Recent)
{
    /// <summary>The error of the latest write, or null if it succeeded.</summary>
    public string? Trouble { get; init; }

    /// <summary>The disk space, or null if it is not known yet.</summary>
    public DiskSpace? Space { get; init; }
}
