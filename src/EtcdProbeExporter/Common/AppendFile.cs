using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace EtcdProbeExporter.Common;

/// <summary>
/// A file that grows by whole lines, and is put aside when it is long enough. Each line is one write(2) at the end of the file: whoever is
/// killed in the middle of one has written all those before it, and two processes may write to the same file. It is opened for each line:
/// others move, remove or replace it (logrotate), and a file that is kept open would go on growing where nobody finds it. Throws
/// <see cref="IOException"/> or <see cref="UnauthorizedAccessException"/>.
/// </summary>
internal sealed class AppendFile
{
    private const byte LineBreak = (byte)'\n';

    // errno(3), which .NET passes on.
    private const int NoSpace = 28;
    private const int ReadOnly = 30;
    private const int OverQuota = 122;

    /// <summary>
    /// UTF-8 in which a damaged letter becomes a control character, which no JSON holds: its line is as good as torn, and none is read with
    /// other letters than were written.
    /// </summary>
    private static readonly Encoding Torn = Encoding.GetEncoding(
        "utf-8", EncoderFallback.ReplacementFallback, new DecoderReplacementFallback("\u0001"));

    private readonly string _path;
    private readonly long _longest;

    /// <param name="path">Made if it is missing; its folder must be there.</param>
    /// <param name="longest">In bytes, of this file and the one put aside together.</param>
    public AppendFile(string path, long longest)
    {
        (_path, _longest) = (path, longest / 2);
        try
        {
            Open(path).Dispose();
        }
        catch (IOException e) when (e.HResult is NoSpace or ReadOnly or OverQuota)
        {
            Objection = e.Message; // that passes: each line tries again
        }
    }

    /// <summary>Why nothing can be written yet, the disk being full or read-only; null: the file can be opened.</summary>
    public string? Objection { get; }

    /// <summary>Where the lines before those of the file are.</summary>
    public static string Aside(string path) => path + ".1";

    /// <summary>Fails as the constructor does, and leaves no file behind that was not there.</summary>
    public static void Try(string path)
    {
        var isNew = !File.Exists(path);
        _ = new AppendFile(path, 0);
        if (isNew)
        {
            File.Delete(path);
        }
    }

    /// <summary>The lines that there are, oldest first; the first and the last may be torn. None: there is no such file.</summary>
    /// <param name="path">Of the file that grows.</param>
    /// <param name="last">So many bytes from the end.</param>
    public static IEnumerable<string> ReadLines(string path, long last = long.MaxValue)
    {
        var own = File.Exists(path) ? new FileInfo(path).Length : 0;
        if (last > own && File.Exists(Aside(path)))
        {
            foreach (var line in ReadEnd(Aside(path), last - own))
            {
                yield return line;
            }
        }

        foreach (var line in own > 0 ? ReadEnd(path, last) : [])
        {
            yield return line;
        }
    }

    /// <summary>
    /// Returns whether it is the first of the file: what was written before is elsewhere then, or gone, whoever moved, removed or emptied
    /// it.
    /// </summary>
    /// <param name="line">With its line break.</param>
    public bool Append(ReadOnlySpan<byte> line)
    {
        var file = Open(_path);
        try
        {
            if (RandomAccess.GetLength(file) is > 0 and var length && length + line.Length > _longest)
            {
                File.Move(_path, Aside(_path), overwrite: true);
                file.Dispose();
                file = Open(_path);
            }

            return Write(file, line) == 0;
        }
        finally
        {
            file.Dispose();
        }
    }

    /// <summary>Returns how much was in it before.</summary>
    private static long Write(SafeFileHandle file, ReadOnlySpan<byte> line)
    {
        var length = RandomAccess.GetLength(file);
        try
        {
            RandomAccess.Write(file, EndsTorn(file, length) ? [LineBreak, .. line] : line, length);
            return length;
        }
        catch (IOException)
        {
            CutBack(file, length, line);
            throw;
        }
    }

    private static IEnumerable<string> ReadEnd(string path, long last)
    {
        using var stream = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        stream.Position = Math.Max(0, stream.Length - last);
        using var text = new StreamReader(stream, Torn);
        while (text.ReadLine() is { } line)
        {
            yield return line;
        }
    }

    private static SafeFileHandle Open(string path)
    {
        var file = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete);
        try
        {
            AppendAlways(file);
            return file;
        }
        catch
        {
            file.Dispose();
            throw;
        }
    }

    /// <summary>A writer was killed in the middle of the last line: it gets its end, or the next one would be lost with it.</summary>
    private static bool EndsTorn(SafeFileHandle file, long length)
    {
        var last = new byte[1];
        return length > 0 && RandomAccess.Read(file, last, length - 1) == 1 && last[0] != LineBreak;
    }

    /// <summary>A disk that ran full in the middle of a line has its beginning, which is of no use.</summary>
    private static void CutBack(SafeFileHandle file, long length, ReadOnlySpan<byte> line)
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
            // The line stays torn, which the next one sees. Why nothing can be written is told by the exception that led here.
        }
    }

    /// <summary>
    /// .NET writes at an offset, even where it is asked to append; with this flag Linux takes the end of the file instead, whichever
    /// process moved it (open(2), pwrite(2)). Without it two writers overwrite each other's lines, and one does not care.
    /// </summary>
    private static void AppendAlways(SafeFileHandle file)
    {
        const int SetFlags = 4;
        const int Append = 0x400;
        if (OperatingSystem.IsLinux() && FileControl(file, SetFlags, Append) != 0)
        {
            throw new IOException("cannot open the file in append mode");
        }
    }

    [DllImport("libc", EntryPoint = "fcntl")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int FileControl(SafeFileHandle file, int command, int argument);
}
