using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Commands;

/// <summary>
/// Writes to a disk as fast as etcd's log could, one record after the other, until a file of <see cref="Size"/> is full or
/// <see cref="Longest"/> is over. What touches the disk runs on threads of its own.
/// </summary>
internal sealed class DiskTrial(string folder, TimeProvider time)
{
    /// <summary>In bytes: some ten thousand records, as with fio (see <see cref="SyncedFile.RecordSize"/>).</summary>
    public const long Size = 22 << 20;

    public const string FileName = "etcd-probe-exporter.check-disk";

    /// <summary>At the recommended limit that makes 1500 records, enough for a 99th percentile.</summary>
    public static readonly TimeSpan Longest = TimeSpan.FromSeconds(15);

    private SyncedFile? _file;
    private long _began;
    private long _newest = time.GetTimestamp();
    private int _done;

    /// <summary>For how long the disk has not given back the newest call.</summary>
    public TimeSpan Waiting => time.GetElapsedTime(Volatile.Read(ref _newest));

    /// <summary>Records that are on the disk.</summary>
    public int Done => Volatile.Read(ref _done);

    /// <summary>How far it is, from 0 to 1.</summary>
    public double Share => Math.Clamp(Math.Max((double)Done * SyncedFile.RecordSize / Size, Elapsed / Longest), 0, 1);

    private TimeSpan Elapsed => time.GetElapsedTime(Volatile.Read(ref _began));

    /// <summary>Makes the file. Returns why there will be none; null: it is there.</summary>
    public Task<string?> OpenAsync() => BlockingCall.Start(() =>
    {
        (_file, var objection) = SyncedFile.Open(folder, FileName, Size, time);
        return objection;
    });

    /// <summary>
    /// To be called once the file is there, which is gone at the end, whatever that is. Throws <see cref="IOException"/>, or by
    /// cancellation.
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

    /// <summary>Takes the file away while a write hangs, which may hang as well.</summary>
    public Task RemoveAsync() => BlockingCall.Start(() => _file?.Dispose());
}

/// <param name="Syncs">How long each fdatasync took.</param>
/// <param name="Space">What is left, beside the file that was written.</param>
internal sealed record DiskMeasurement(IReadOnlyList<TimeSpan> Syncs, TimeSpan Took, DiskSpace Space);

/// <summary>Whether a disk is fast enough for etcd's log, by how long each of many fdatasyncs took. Pure.</summary>
/// <param name="Median">Half of them took no longer.</param>
/// <param name="P99">99 of 100 took no longer.</param>
internal sealed record DiskVerdict(TimeSpan Median, TimeSpan P99, TimeSpan Longest)
{
    /// <summary>By what etcd recommends.</summary>
    public bool IsFit => P99 < SyncedFile.Recommended;

    /// <param name="syncs">At least one.</param>
    public static DiskVerdict Of(IEnumerable<TimeSpan> syncs)
    {
        var sorted = syncs.Order().ToList();
        return new(Rank(0.5), Rank(0.99), sorted[^1]);

        // The nearest rank: a value that was measured, and never one between two.
        TimeSpan Rank(double share) => sorted[(int)Math.Ceiling(share * sorted.Count) - 1];
    }
}
