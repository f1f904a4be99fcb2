using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Microsoft.Win32.SafeHandles;

namespace EtcdProbeExporter.Common;

/// <summary>
/// A file that is written as etcd writes its log: its space is allocated beforehand, records are appended, and each is followed by
/// fdatasync(2) (etcd, server/storage/wal/wal.go: Create, sync). Every call may take for ever where the disk hangs: see
/// <see cref="BlockingCall"/>.
/// </summary>
internal sealed class SyncedFile : IDisposable
{
    /// <summary>
    /// In bytes. Both etcd's FAQ and its hardware page name fio for judging a disk; the command that goes with them is
    /// <c>--rw=write --ioengine=sync --fdatasync=1 --size=22m --bs=2300</c>.
    /// </summary>
    public const int RecordSize = 2300;

    /// <summary>
    /// A disk is fast enough for etcd when 99 of 100 fdatasyncs take less (https://etcd.io/docs/v3.6/faq/, "failed to send out heartbeat on
    /// time").
    /// </summary>
    public static readonly TimeSpan Recommended = TimeSpan.FromMilliseconds(10);

    private readonly byte[] _record = RandomNumberGenerator.GetBytes(RecordSize); // a file system that compresses would write no zeros
    private readonly string _path;
    private readonly SafeFileHandle _file;
    private readonly long _size;
    private readonly TimeProvider _time;
    private long _length;

    private SyncedFile(string path, long size, TimeProvider time)
    {
        (_path, _size, _time) = (path, size, time);
        File.Delete(path); // of a process that was killed
        _file = File.OpenHandle(
            path, FileMode.CreateNew, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete, preallocationSize: size);
        try
        {
            RandomAccess.SetLength(_file, size); // .NET allocates and leaves the length as it is, etcd sets both
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <summary>There is no room for another record.</summary>
    public bool IsFull => _length + RecordSize > _size;

    /// <summary>The file, or why nothing is to be written in that folder.</summary>
    /// <param name="folder">Must be there, on a disk with some room, and none that etcd alone writes to.</param>
    /// <param name="name">Of the file: what has that name is replaced.</param>
    /// <param name="size">Of the whole file, in bytes.</param>
    public static (SyncedFile? File, string? Objection) Open(string folder, string name, long size, TimeProvider time)
    {
        try
        {
            var objection = File.Exists(folder) ? "not a directory"
                : !Directory.Exists(folder) ? "no such directory"
                : IsOfEtcd(folder) ? "the directory is reserved for etcd; use the data directory above member/ or another on the same disk"
                : ObjectionTo(new DriveInfo(folder));
            return objection is null ? (new SyncedFile(Path.Combine(folder, name), size, time), null) : (null, objection);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return (null, $"cannot create a file: {(e is UnauthorizedAccessException ? "permission denied" : e.Message)}");
        }
    }

    /// <summary>
    /// Appends a record. Returns how long fdatasync took, which is what etcd measures as well. Throws <see cref="IOException"/>.
    /// </summary>
    public TimeSpan Append()
    {
        RandomAccess.Write(_file, _record, _length);
        _length += RecordSize;
        var began = _time.GetTimestamp();
        Sync();
        return _time.GetElapsedTime(began);
    }

    /// <summary>Takes the file away again.</summary>
    public void Dispose()
    {
        _file.Dispose();
        try
        {
            File.Delete(_path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The disk has failed meanwhile, which the write before this has told. The next file replaces what is left.
        }
    }

    private static bool IsOfEtcd(string folder) =>
        Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder)).Split('/') is [.., "member"] or [.., "member", "wal" or "snap"];

    private static string? ObjectionTo(DriveInfo drive) => drive switch
    {
        { AvailableFreeSpace: < DiskSpace.Reserve and var left } =>
            $"the disk is nearly full ({left >> 20} MiB free); {DiskSpace.Reserve >> 20} MiB must remain free for etcd's WAL",
        { DriveFormat: "tmpfs" or "ramfs" } => "the directory is on an in-memory file system, not on a disk",
        _ => null,
    };

    /// <summary>.NET has only fsync(2), which also writes the time of the last change: one more write to the disk's journal.</summary>
    private void Sync()
    {
        if (!OperatingSystem.IsLinux())
        {
            RandomAccess.FlushToDisk(_file);
        }
        else if (DataSync(_file) != 0)
        {
            throw new IOException($"fdatasync: {Marshal.GetLastPInvokeErrorMessage()}");
        }
    }

    [DllImport("libc", EntryPoint = "fdatasync", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int DataSync(SafeFileHandle file);
}

/// <summary>What is left on a file system for those who are not root, and how much there is in all.</summary>
/// <param name="Inodes">Left and in all, one for each file; null: it has no such limit (btrfs, ZFS), or does not tell.</param>
internal sealed record DiskSpace(long FreeBytes, long Bytes, (long Free, long All)? Inodes)
{
    /// <summary>
    /// Below this nothing is written to a disk that may be etcd's. etcd allocates its log by 64 MB, one file ahead
    /// (server/storage/wal/wal.go, SegmentSizeBytes), and ends where it finds no room for the next.
    /// </summary>
    public const long Reserve = 256 << 20;

    /// <summary>Of the file system that holds the folder. Throws <see cref="IOException"/>; may take for ever where the disk
    /// hangs.</summary>
    public static DiskSpace Of(string folder)
    {
        var drive = new DriveInfo(folder);
        return new DiskSpace(drive.AvailableFreeSpace, drive.TotalSize, InodesOf(folder));
    }

    // .NET does not tell them. The numbers of the structure are 64 bits wide where the processor is (statvfs(3), glibc and musl).
    private static (long Free, long All)? InodesOf(string folder)
    {
        const int All = 5;
        const int Available = 7;
        var numbers = new long[32];
        return OperatingSystem.IsLinux() && Environment.Is64BitProcess && Statistics(folder, numbers) == 0 && numbers[All] > 0
            ? (numbers[Available], numbers[All])
            : null;
    }

    [DllImport("libc", EntryPoint = "statvfs")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Statistics([MarshalAs(UnmanagedType.LPUTF8Str)] string path, [Out] long[] numbers);
}

/// <summary>
/// A call that may never return, because a disk or a name server hangs: it has a thread of its own, which neither the thread pool nor
/// the end of the process waits for. Who awaits it sets the deadline.
/// </summary>
internal static class BlockingCall
{
    public static Task<T> Start<T>(Func<T> call) =>
        Task.Factory.StartNew(call, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    public static Task Start(Action call) =>
        Task.Factory.StartNew(call, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
