using System.Runtime.InteropServices;
using System.Text;

namespace EtcdProbeExporter.Common.Files;

/// <summary>
/// Resolves paths as the kernel does. .NET removes <c>directory/..</c> from the text of a path or link target, which selects a different
/// file if the directory is a symbolic link (path_resolution(7)).
/// </summary>
internal static partial class PhysicalPath
{
    private const int MaxPathSize = 4096; // PATH_MAX, the buffer size that realpath(3) requires.

    /// <summary>
    /// Returns a path at which .NET finds the same file as the kernel. Only the part up to the last <c>..</c> is resolved, and only if
    /// necessary. Later symbolic links are kept, because their targets change when a secret is rotated.
    /// </summary>
    public static string ResolveParentSegments(string path)
    {
        var segments = path.Split('/');
        var count = Array.LastIndexOf(segments, "..") + 1;
        var prefix = string.Join('/', segments[..count]);
        return count > 0 && Resolve(prefix) is { } directory && directory != Path.GetFullPath(prefix)
            ? Path.Join(directory, string.Join('/', segments[count..]))
            : path;
    }

    /// <summary>Returns the absolute path without symbolic links, or null if the file does not exist or is inaccessible.</summary>
    public static string? Resolve(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            return Path.Exists(path) ? Path.GetFullPath(path) : null;
        }

        Span<byte> buffer = stackalloc byte[MaxPathSize];
        return path.Contains('\0') || RealPath(path, buffer) == 0 ? null : Encoding.UTF8.GetString(buffer[..buffer.IndexOf((byte)0)]);
    }

    [LibraryImport("libc", EntryPoint = "realpath", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial nint RealPath(string path, Span<byte> resolved);
}
