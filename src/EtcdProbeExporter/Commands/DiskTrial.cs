using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Commands;

/// <summary>
/// Measures a disk by appending and syncing records one at a time, as etcd's WAL does. The test ends when the file reaches
/// <see cref="Size"/> or <see cref="Longest"/> has elapsed. All disk I/O runs on dedicated threads.
/// </summary>
internal sealed class DiskTrial(string folder, TimeProvider time)
{
    /// <summary>
    /// The file size in bytes. It holds about 10,000 records, as in the fio test (see <see cref="SyncedFile.RecordSize"/>).
    /// </summary>
    public const long Size = 22 << 20;

    public const string FileName = "etcd-probe-exporter.check-disk";

    /// <summary>The time limit. At the recommended maximum latency, it yields 1,500 samples, which is enough for a p99.</summary>
    public static readonly TimeSpan Longest = TimeSpan.FromSeconds(15);

    private SyncedFile? _file;
    private long _began;
    private long _newest = time.GetTimestamp();
    private int _done;

    /// <summary>The time since the latest disk operation started.</summary>
    public TimeSpan Waiting => time.GetElapsedTime(Volatile.Read(ref _newest));

    /// <summary>The number of records that have been written and synced.</summary>
    public int Done => Volatile.Read(ref _done);

    /// <summary>The progress of the test, from 0 to 1.</summary>
    public double Share => Math.Clamp(Math.Max((double)Done * SyncedFile.RecordSize / Size, Elapsed / Longest), 0, 1);

    private TimeSpan Elapsed => time.GetElapsedTime(Volatile.Read(ref _began));

    /// <summary>Creates the test file. Returns an error message, or null on success.</summary>
    public Task<string?> OpenAsync() => BlockingCall.Start(() =>
    {
        (_file, var objection) = SyncedFile.Open(folder, FileName, Size, time);
        return objection;
    });

    /// <summary>
    /// Runs the test after <see cref="OpenAsync"/> has succeeded. The file is deleted whatever the outcome. Throws
    /// <see cref="IOException"/> if a write fails, or <see cref="OperationCanceledException"/> on cancellation.
    /// </summary>
    public Task<DiskMeasurement> RunAsync(CancellationToken cancellationToken)
    {
        Volatile.Write(ref _began, time.GetTimestamp());
        return BlockingCall.Start(() =>
        {
            using var file = _file!;
            var syncs = new List<TimeSpan>();
            while (!file.IsFull && Elapsed < Longest)
            {
                cancellationToken.ThrowIfCancellationRequested();
                Volatile.Write(ref _newest, time.GetTimestamp());
                syncs.Add(file.Append());
                Volatile.Write(ref _done, syncs.Count);
            }

            return new DiskMeasurement(syncs, Elapsed, DiskSpace.Of(folder));
        });
    }

    /// <summary>Deletes the test file while a write is hung. The deletion can hang too.</summary>
    public Task RemoveAsync() => BlockingCall.Start(() => _file?.Dispose());
}

/// <param name="Syncs">The duration of each fdatasync.</param>
/// <param name="Space">The disk space, measured while the test file still exists.</param>
internal sealed record DiskMeasurement(IReadOnlyList<TimeSpan> Syncs, TimeSpan Took, DiskSpace Space);

/// <summary>Summarizes the fdatasync latencies, and determines whether the disk is fast enough for etcd's WAL.</summary>
internal sealed record DiskVerdict(TimeSpan Median, TimeSpan P99, TimeSpan Longest)
{
    /// <summary>Whether the p99 latency is below etcd's recommended limit.</summary>
    public bool IsFit => P99 < SyncedFile.Recommended;

    /// <param name="syncs">The fdatasync durations. There must be at least one.</param>
    public static DiskVerdict Of(IEnumerable<TimeSpan> syncs)
    {
        var sorted = syncs.Order().ToList();
        return new(Rank(0.5), Rank(0.99), sorted[^1]);

        // The nearest-rank method always returns a measured value and never interpolates.
        TimeSpan Rank(double share) => sorted[(int)Math.Ceiling(share * sorted.Count) - 1];
    }
}
