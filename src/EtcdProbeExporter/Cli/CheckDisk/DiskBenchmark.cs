using EtcdProbeExporter.Common.Files;

namespace EtcdProbeExporter.Cli.CheckDisk;

/// <summary>
/// Measures a disk by appending and syncing records one at a time, as etcd's WAL does. The records are spread over
/// <see cref="Duration"/>, because a fast disk would fill the file in two seconds and hide any later stall.
/// All disk I/O runs on dedicated threads.
/// </summary>
internal sealed class DiskBenchmark(string directory, TimeProvider time)
{
    /// <summary>
    /// The file size in bytes. It holds about 10,000 records, as in the fio test (see <see cref="SyncedFile.RecordSize"/>).
    /// </summary>
    public const long MaxFileSize = 22 << 20;

    public const string FileName = "etcd-probe-exporter.check-disk";

    /// <summary>The length of the test. At the recommended maximum latency, it yields 1,500 samples, enough for a p99.</summary>
    public static readonly TimeSpan Duration = TimeSpan.FromSeconds(15);

    /// <summary>The wait while the writes are ahead of schedule. It is far too short for a stall to fit into it.</summary>
    private static readonly TimeSpan PauseLength = TimeSpan.FromMilliseconds(10);

    private SyncedFile? _file;
    private long _startTimestamp;
    private long _lastWriteTimestamp = time.GetTimestamp();
    private int _writeCount;

    /// <summary>The time since the latest disk operation started.</summary>
    public TimeSpan PendingDuration => time.GetElapsedTime(Volatile.Read(ref _lastWriteTimestamp));

    /// <summary>The number of records that have been written and synced.</summary>
    public int WriteCount => Volatile.Read(ref _writeCount);

    /// <summary>The progress of the test, from 0 to 1.</summary>
    public double Progress => Math.Clamp(Elapsed / Duration, 0, 1);

    private bool IsAheadOfSchedule => (long)WriteCount * SyncedFile.RecordSize > Progress * MaxFileSize;

    private TimeSpan Elapsed => time.GetElapsedTime(Volatile.Read(ref _startTimestamp));

    /// <summary>Creates the test file. Returns an error message, or null on success.</summary>
    public Task<string?> OpenAsync() => BlockingCall.Start(() =>
    {
        (_file, var error) = SyncedFile.Open(directory, FileName, MaxFileSize, time);
        return error;
    });

    /// <summary>
    /// Runs the test after <see cref="OpenAsync"/> has succeeded. The file is deleted whatever the outcome. Throws
    /// <see cref="IOException"/> if a write fails, or <see cref="OperationCanceledException"/> on cancellation.
    /// </summary>
    public Task<DiskMeasurement> RunAsync(CancellationToken cancellationToken)
    {
        Volatile.Write(ref _startTimestamp, time.GetTimestamp());
        return BlockingCall.Start(() =>
        {
            using var file = _file!;
            var fsyncDurations = new List<TimeSpan>();
            var writeTime = TimeSpan.Zero;
            while (!file.IsFull && Elapsed < Duration)
            {
                cancellationToken.ThrowIfCancellationRequested();
                if (IsAheadOfSchedule)
                {
                    Task.Delay(PauseLength, time, cancellationToken).GetAwaiter().GetResult();
                    continue;
                }

                Volatile.Write(ref _lastWriteTimestamp, time.GetTimestamp());
                fsyncDurations.Add(file.Append());
                writeTime += PendingDuration;
                Volatile.Write(ref _writeCount, fsyncDurations.Count);
            }

            return new DiskMeasurement(fsyncDurations, Elapsed, writeTime, DiskSpace.FromDirectory(directory));
        });
    }

    /// <summary>Deletes the test file while a write is hung. The deletion can hang too.</summary>
    public Task DeleteFileAsync() => BlockingCall.Start(() => _file?.Dispose());
}

/// <param name="FsyncDurations">The duration of each fdatasync.</param>
/// <param name="WriteTime">The part of the test that was spent writing and syncing.</param>
/// <param name="Space">The disk space, measured while the test file still exists.</param>
internal sealed record DiskMeasurement(IReadOnlyList<TimeSpan> FsyncDurations, TimeSpan Duration, TimeSpan WriteTime, DiskSpace Space)
{
    /// <summary>The rate that the disk achieves without the test's pauses.</summary>
    public double WritesPerSecond => FsyncDurations.Count / WriteTime.TotalSeconds;
}
