using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>
/// Measures the latency of etcd's disk independently of etcd. Once per interval, it appends a record to its own file and calls fdatasync,
/// as etcd does for its WAL. A hung disk blocks only the next record.
/// </summary>
/// <param name="onFsync">Called with the duration of each fdatasync.</param>
internal sealed partial class DiskProbe(
    DiskConfiguration configuration, Action<TimeSpan> onFsync, ErrorBoundary errorBoundary, TimeProvider time, ILogger logger)
    : IAsyncDisposable
{
    public const string FileName = "etcd-probe-exporter.disk";

    /// <summary>A write that takes longer than this counts as a failure, and the disk is considered hung.</summary>
    public static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The file size in bytes. A full file is replaced instead of overwritten, because a WAL never writes to the same offset twice and
    /// overwriting is cheaper for the disk.
    /// </summary>
    private const long MaxFileSize = 1 << 20;

    /// <summary>The number of recent fdatasync durations that are evaluated together.</summary>
    private const int WindowSize = 30;

    /// <summary>How long shutdown waits for each pending disk operation.</summary>
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromMilliseconds(300);

    private readonly CancellationTokenSource _stopping = new();
    private readonly string _directory = configuration.Path!;
    private Task _loopTask = Task.CompletedTask;
    private Task _writeTask = Task.CompletedTask;
    private volatile DiskSnapshot _snapshot = new(configuration.Path!, TimeSpan.Zero, 0, []); // Written only by the probe loop.
    private long _writeStartedAt; // The start timestamp of the in-flight write, or 0 if there is none.
    private SyncedFile? _file; // Used by one write at a time.

    public DiskSnapshot Current
    {
        get
        {
            var startedAt = Volatile.Read(ref _writeStartedAt);
            return startedAt == 0 ? _snapshot : _snapshot with { InFlightDuration = time.GetElapsedTime(startedAt) };
        }
    }

    public void Start() => _loopTask = RunAsync(_stopping.Token);

    /// <summary>Stops the probe and deletes its file, unless the disk is hung.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _loopTask.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // The loop ends only by cancellation.
        await _writeTask.WaitAsync(ShutdownTimeout, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await BlockingCall.Start(() => _file?.Dispose()).WaitAsync(ShutdownTimeout, time)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stopping.Dispose();
    }

    private async Task RunAsync(CancellationToken stopping)
    {
        using var timer = new PeriodicTimer(configuration.Interval, time);
        do
        {
            await errorBoundary.RunAsync(WriteAsync, stopping);
        }
        while (await timer.WaitForNextTickAsync(stopping));
    }

    private async Task WriteAsync(CancellationToken stopping)
    {
        Volatile.Write(ref _writeStartedAt, time.GetTimestamp());
        var writeTask = BlockingCall.Start(() => (AppendRecord(), GetDiskSpace()));
        _writeTask = writeTask;
        await _writeTask.WaitAsync(WriteTimeout, time, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var timedOut = !writeTask.IsCompleted && !stopping.IsCancellationRequested;
        if (timedOut)
        {
            RecordFailure("a write timed out");
        }

        // Wait without a timeout, so that at most one write is ever blocked on a hung disk.
        var ((duration, error), space) = await writeTask.WaitAsync(stopping);
        Volatile.Write(ref _writeStartedAt, 0);
        _snapshot = _snapshot with { Space = space };
        if (error is null)
        {
            RecordSuccess(duration);
        }
        else if (!timedOut)
        {
            RecordFailure(error);
        }
    }

    /// <summary>Appends one record. Returns the fdatasync duration, or the error if the write failed.</summary>
    private (TimeSpan Duration, string? Error) AppendRecord()
    {
        try
        {
            string? error = null;
            if (_file is null || _file.IsFull)
            {
                _file?.Dispose();
                (_file, error) = SyncedFile.Open(_directory, FileName, MaxFileSize, time);
            }

            return (_file?.Append() ?? default, error);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ObjectDisposedException)
        {
            _file?.Dispose();
            _file = null;
            return (default, e.Message);
        }
    }

    private DiskSpace? GetDiskSpace()
    {
        try
        {
            return DiskSpace.FromDirectory(_directory);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private void RecordSuccess(TimeSpan duration)
    {
        if (_snapshot.Error is not null)
        {
            Log.ProbeRecovered(logger, _directory);
        }

        _snapshot = _snapshot with { Error = null, RecentDurations = [.. _snapshot.RecentDurations.TakeLast(WindowSize - 1), duration] };
        onFsync(duration);
    }

    private void RecordFailure(string error)
    {
        if (_snapshot.Error != error)
        {
            Log.ProbeFailed(logger, _directory, error);
        }

        _snapshot = _snapshot with { Error = error, FailureCount = _snapshot.FailureCount + 1 };
    }

    private static partial class Log
    {
        [LoggerMessage(411, LogLevel.Warning, "disk probe failed")]
        public static partial void ProbeFailed(ILogger logger, string path, string error);

        [LoggerMessage(412, LogLevel.Information, "disk probe recovered")]
        public static partial void ProbeRecovered(ILogger logger, string path);
    }
}

/// <summary>The state of the disk probe at one point in time.</summary>
/// <param name="DirectoryPath">The probed directory, which identifies the disk.</param>
/// <param name="InFlightDuration">The age of the in-flight write, or zero if there is none.</param>
/// <param name="FailureCount">The number of writes that failed or timed out.</param>
/// <param name="RecentDurations">The durations of the latest fdatasync calls, oldest first.</param>
internal sealed record DiskSnapshot(
    string DirectoryPath, TimeSpan InFlightDuration, long FailureCount, IReadOnlyList<TimeSpan> RecentDurations)
{
    /// <summary>The error of the latest write, or null if it succeeded.</summary>
    public string? Error { get; init; }

    /// <summary>The disk space, or null if the latest attempt to read it failed.</summary>
    public DiskSpace? Space { get; init; }
}
