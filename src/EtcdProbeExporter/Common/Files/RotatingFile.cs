using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace EtcdProbeExporter.Common.Files;

/// <summary>
/// An append-only file of lines that is rotated when it reaches a size limit. Each line is a single write(2) at the end of the file, so a
/// crash can truncate only the last line. Several processes can share the file. It is reopened for every line because tools such as
/// logrotate may move, delete or replace it. Methods throw <see cref="IOException"/> or <see cref="UnauthorizedAccessException"/>.
/// </summary>
internal sealed class RotatingFile
{
    private const byte LineBreak = (byte)'\n';

    // errno(3) values, which .NET reports in IOException.HResult.
    private const int NoSpaceErrno = 28;
    private const int ReadOnlyErrno = 30;
    private const int QuotaExceededErrno = 122;

    private readonly string _path;

    /// <param name="path">The file, which is created if it does not exist. Its directory must exist.</param>
    /// <param name="maxTotalSize">The maximum combined size of the file and its rotated copy, in bytes.</param>
    public RotatingFile(string path, long maxTotalSize)
    {
        _path = path;
        MaxFileSize = maxTotalSize / 2;
        try
        {
            Open(path).Dispose();
        }
        catch (IOException e) when (e.HResult is NoSpaceErrno or ReadOnlyErrno or QuotaExceededErrno)
        {
            OpenError = e.Message; // These errors can be temporary, so every append tries again.
        }
    }

    /// <summary>The size in bytes at which the current file is rotated.</summary>
    public long MaxFileSize { get; }

    /// <summary>The error if the disk was full or read-only at construction, or null if the file could be opened.</summary>
    public string? OpenError { get; }

    /// <summary>Gets the path of the rotated file, which holds the older lines.</summary>
    public static string GetRotatedPath(string path) => path + ".1";

    /// <summary>Throws if the constructor would throw. If the check creates the file, it deletes the file again.</summary>
    public static void CheckWritable(string path)
    {
        var isNew = !File.Exists(path);
        _ = new RotatingFile(path, 0);
        if (isNew)
        {
            File.Delete(path);
        }
    }

    /// <summary>Reads the lines of the rotated file and then of the current file. Lines may be incomplete, and files missing.</summary>
    /// <param name="path">The path of the current file.</param>
    /// <param name="includesRotated">Whether to read the rotated file too.</param>
    public static IEnumerable<string> ReadLines(string path, bool includesRotated = true)
    {
        // Another process may rotate the file at any time. In this order, a rotation can repeat lines but cannot hide the latest ones.
        using var current = OpenForReading(path);
        using var rotated = includesRotated ? OpenForReading(GetRotatedPath(path)) : null;
        foreach (var line in ReadLines(rotated).Concat(ReadLines(current)))
        {
            yield return line;
        }
    }

    /// <summary>Returns the lengths of the current and the rotated file. A missing file has the length zero.</summary>
    public (long Current, long Rotated) GetLengths() => (GetLength(_path), GetLength(GetRotatedPath(_path)));

    /// <summary>Returns whether a file of the given length is rotated before the line is appended.</summary>
    public bool IsFull(long length, ReadOnlySpan<byte> line) => length > 0 && length + line.Length > MaxFileSize;

    /// <summary>Appends a line, and rotates the file first if the line does not fit.</summary>
    /// <param name="line">The line, including its line break.</param>
    public void Append(ReadOnlySpan<byte> line)
    {
        using (var file = Open(_path))
        {
            if (!IsFull(RandomAccess.GetLength(file), line))
            {
                Write(file, line);
                return;
            }

            // Another process may have rotated the file since it was opened. A second rotation would overwrite all older lines.
            LockUntilClosed(file);
            using var atPath = Open(_path);
            if (IsFull(RandomAccess.GetLength(atPath), line))
            {
                File.Move(_path, GetRotatedPath(_path), overwrite: true);
            }
        }

        using var next = Open(_path);
        Write(next, line);
    }

    /// <summary>The file is not opened, because another user's rotated file may be unreadable.</summary>
    private static long GetLength(string path) =>
        PhysicalPath.Resolve(path) is { } target && new FileInfo(target) is { Exists: true } file ? file.Length : 0;

    private static void Write(SafeFileHandle file, ReadOnlySpan<byte> line)
    {
        var length = RandomAccess.GetLength(file);
        try
        {
            RandomAccess.Write(file, EndsWithPartialLine(file, length) ? [LineBreak, .. line] : line, length);
        }
        catch (IOException)
        {
            RemovePartialLine(file, length, line);
            throw;
        }
    }

    private static FileStream? OpenForReading(string path)
    {
        try
        {
            return File.Exists(path) ? new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete) : null;
        }
        catch (FileNotFoundException)
        {
            return null; // Another process has just rotated the file.
        }
    }

    private static IEnumerable<string> ReadLines(FileStream? stream)
    {
        if (stream is not { Length: > 0 })
        {
            yield break;
        }

        using var reader = new StreamReader(stream);
        while (reader.ReadLine() is { } line)
        {
            yield return line;
        }
    }

    private static SafeFileHandle Open(string path)
    {
        var file = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete);
        try
        {
            EnableAppendMode(file);
            return file;
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>Detects a last line that was cut off by a crash. It must be terminated, or it would corrupt the next line.</summary>
    private static bool EndsWithPartialLine(SafeFileHandle file, long length)
    {
        var lastByte = new byte[1];
        return length > 0 && RandomAccess.Read(file, lastByte, length - 1) == 1 && lastByte[0] != LineBreak;
    }

    /// <summary>Removes the partial line that a write leaves behind when the disk fills up.</summary>
    private static void RemovePartialLine(SafeFileHandle file, long length, ReadOnlySpan<byte> line)
    {
        try
        {
            var added = new byte[Math.Clamp(RandomAccess.GetLength(file) - length, 0, line.Length)];
            if (added.Length > 0 && RandomAccess.Read(file, added, length) == added.Length && line.StartsWith(added))
            {
                RandomAccess.SetLength(file, length);
            }
        }
        catch (IOException)
        {
            // The next write will terminate the partial line. The caller rethrows the original write error.
        }
    }

    /// <summary>
    /// Sets O_APPEND. .NET writes at an explicit offset even in append mode, so two writers would overwrite each other's lines. With this
    /// flag, Linux ignores the offset and writes at the end of the file (open(2), pwrite(2)). A single writer does not need it.
    /// </summary>
    private static void EnableAppendMode(SafeFileHandle file)
    {
        const int SetFlagsCommand = 4;
        const int AppendFlag = 0x400;
        if (OperatingSystem.IsLinux() && Fcntl(file, SetFlagsCommand, AppendFlag) != 0)
        {
            throw new IOException("cannot open the file in append mode");
        }
    }

    /// <summary>
    /// Waits for an exclusive open file description lock (fcntl(2)). flock(2) would make other .NET processes fail to open the file. A file
    /// system without locks still works for a single writer, so the result is ignored.
    /// </summary>
    private static void LockUntilClosed(SafeFileHandle file)
    {
        const int LockAndWaitCommand = 38;
        const short WriteLock = 1;
        if (OperatingSystem.IsLinux() && nint.Size == 8)
        {
            _ = Fcntl(file, LockAndWaitCommand, new FileLock(WriteLock, Whence: 0, Start: 0, Length: 0, ProcessId: 0));
        }
    }

    [DllImport("libc", EntryPoint = "fcntl")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Fcntl(SafeFileHandle file, int command, in FileLock argument);

    [DllImport("libc", EntryPoint = "fcntl")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Fcntl(SafeFileHandle file, int command, int argument);

    /// <summary>The 64-bit layout of <c>struct flock</c>. A length of zero covers the whole file.</summary>
    private readonly record struct FileLock(short Type, short Whence, long Start, long Length, int ProcessId);
}
