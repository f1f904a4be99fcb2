using System.Runtime.InteropServices;

namespace EtcdProbeExporter.Common;

/// <summary>
/// What Linux says of a file without opening it, and .NET does not pass on: that tells directories and links from the rest and no more,
/// and has no size for a directory.
/// </summary>
internal readonly partial record struct FileStatus(bool IsRegular, long Size)
{
    // All of statx(2), whose structure is the same on every processor.
    private const int WorkingDirectory = -100;
    private const uint TypeAndSize = 0x201;
    private const int ModeAt = 28;
    private const int SizeAt = 40;
    private const int TypeBits = 0xf000;
    private const int Regular = 0x8000;

    /// <summary>Links are followed. Null: it is not there, or the system does not say.</summary>
    public static FileStatus? Of(string path)
    {
        Span<byte> status = stackalloc byte[256];
        return OperatingSystem.IsLinux() && Ask(WorkingDirectory, path, 0, TypeAndSize, status) == 0
            ? new FileStatus((BitConverter.ToUInt16(status[ModeAt..]) & TypeBits) == Regular, BitConverter.ToInt64(status[SizeAt..]))
            : null;
    }

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Ask(int folder, string path, int flags, uint wanted, Span<byte> status);
}
