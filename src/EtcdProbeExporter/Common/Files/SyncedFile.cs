using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Microsoft.Win32.SafeHandles;

namespace EtcdProbeExporter.Common.Files;

/// <summary>
/// A file that is written the way etcd writes its WAL: space is preallocated, and every appended record is followed by fdatasync(2) (etcd,
/// server/storage/wal/wal.go: Create, sync). Any call can block indefinitely on a hung disk; see <see cref="BlockingCall"/>.
/// </summary>
internal sealed class SyncedFile : IDisposable
{
    /// <summary>
    /// The record size in bytes. etcd's FAQ and hardware guide both recommend fio for benchmarking a disk, and the corresponding command
    /// uses <c>--rw=write --ioengine=sync --fdatasync=1 --size=22m --bs=2300</c>.
    /// </summary>
    public const int RecordSize = 2300;

    // The record is random because a compressing file system would not write zeros to the disk.
    private readonly byte[] _record = RandomNumberGenerator.GetBytes(RecordSize);
    private readonly string _path;
    private readonly SafeFileHandle _file;
    private readonly long _size;
    private readonly TimeProvider _time;
    private long _length;

    private SyncedFile(string path, long size, TimeProvider time)
    {
        _path = path;
        _size = size;
        _time = time;
        File.Delete(path); // A killed process may have left the file behind.
        _file = File.OpenHandle(
            path, FileMode.CreateNew, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete, preallocationSize: size);
        try
        {
            RandomAccess.SetLength(_file, size); // .NET preallocates without changing the length, but etcd does both.
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <summary>Whether the file has no room for another record.</summary>
    public bool IsFull => _length + RecordSize > _size;

    /// <summary>Creates the file, or returns an error if the directory is unsuitable.</summary>
    /// <param name="directory">An existing directory on a disk with enough free space. It must not be reserved for etcd.</param>
    /// <param name="name">The file name. An existing file with this name is replaced.</param>
    /// <param name="size">The total size of the file, in bytes.</param>
    public static (SyncedFile? File, string? Error) Open(string directory, string name, long size, TimeProvider time)
    {
        try
        {
            var error = ValidateDirectory(directory);
            return error is null ? (new SyncedFile(Path.Combine(directory, name), size, time), null) : (null, error);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return (null, $"cannot create a file: {(e is UnauthorizedAccessException ? "permission denied" : e.Message)}");
        }
    }

    /// <summary>
    /// Appends a record and returns the duration of fdatasync, which is also what etcd measures. Throws <see cref="IOException"/>.
    /// </summary>
    public TimeSpan Append()
    {
        RandomAccess.Write(_file, _record, _length);
        _length += RecordSize;
        var startedAt = _time.GetTimestamp();
        Sync();
        return _time.GetElapsedTime(startedAt);
    }

    /// <summary>Closes and deletes the file.</summary>
    public void Dispose()
    {
        _file.Dispose();
        try
        {
            File.Delete(_path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The disk has failed, which the preceding write already reported. The next Open replaces the leftover file.
        }
    }

    private static string? ValidateDirectory(string directory)
    {
        if (File.Exists(directory))
        {
            return "not a directory";
        }

        if (!Directory.Exists(directory))
        {
            return "no such directory";
        }

        if (IsReservedForEtcd(directory))
        {
            return "the directory is reserved for etcd; use the data directory above member/ or another on the same disk";
        }

        return ValidateDrive(new DriveInfo(directory));
    }

    private static bool IsReservedForEtcd(string directory) =>
        Path.TrimEndingDirectorySeparator(Path.GetFullPath(directory)).Split('/') is [.., "member"] or [.., "member", "wal" or "snap"];

    private static string? ValidateDrive(DriveInfo drive) => drive switch
    {
        { AvailableFreeSpace: < DiskSpace.MinFreeBytes and var free } =>
            $"the disk is nearly full ({free >> 20} MiB free); {DiskSpace.MinFreeBytes >> 20} MiB must remain free for etcd's WAL",
        { DriveFormat: "tmpfs" or "ramfs" } => "the directory is on an in-memory file system, not on a disk",
        _ => null,
    };

    /// <summary>
    /// Calls fdatasync(2). .NET offers only fsync(2), which also flushes the modification time and costs an extra write to the file system
    /// journal.
    /// </summary>
    private void Sync()
    {
        if (!OperatingSystem.IsLinux())
        {
            RandomAccess.FlushToDisk(_file);
        }
        else if (Fdatasync(_file) != 0)
        {
            throw new IOException($"fdatasync: {Marshal.GetLastPInvokeErrorMessage()}");
        }
    }

    [DllImport("libc", EntryPoint = "fdatasync", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Fdatasync(SafeFileHandle file);
}
