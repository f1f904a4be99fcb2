using System.Runtime.InteropServices;

namespace EtcdProbeExporter.Common.Files;

/// <summary>
/// The type and size of a file, read without opening it. .NET cannot tell regular files from FIFOs, sockets and devices, and it does not
/// report the size of a directory.
/// </summary>
internal readonly partial record struct FileStatus(bool IsRegular, long Size)
{
    // These values are from statx(2), whose structure has the same layout on every architecture.
    private const int WorkingDirectoryDescriptor = -100;
    private const uint TypeAndSizeMask = 0x201;
    private const int ModeOffset = 28;
    private const int SizeOffset = 40;
    private const int FileTypeMask = 0xf000;
    private const int RegularFileType = 0x8000;

    /// <summary>Gets the status of a file, following symbolic links. Returns null if it does not exist or statx is unavailable.</summary>
    public static FileStatus? FromPath(string path)
    {
        Span<byte> status = stackalloc byte[256];
        if (!OperatingSystem.IsLinux() || Statx(WorkingDirectoryDescriptor, path, flags: 0, TypeAndSizeMask, status) != 0)
        {
            return null;
        }

        var fileType = BitConverter.ToUInt16(status[ModeOffset..]) & FileTypeMask;
        return new FileStatus(IsRegular: fileType == RegularFileType, Size: BitConverter.ToInt64(status[SizeOffset..]));
    }

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Statx(int directoryDescriptor, string path, int flags, uint mask, Span<byte> status);
}
