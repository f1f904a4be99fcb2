namespace EtcdProbeExporter.Cli;

/// <summary>
/// Checks whether descriptor 1 or 2 was inherited from the parent process. If the parent closed it (<c>2>&amp;-</c>), the runtime reuses
/// the number for the first file or socket that it opens, and output would be written there. O_CLOEXEC distinguishes the two cases:
/// descriptors inherited through exec(2) never have it, and the runtime always sets it.
/// </summary>
internal static class InheritedDescriptor
{
    private const long AccessMode = 3; // O_RDONLY is 0, O_WRONLY 1 and O_RDWR 2 on every architecture (fcntl.h).
    private const long CloseOnExec = 0x80000; // O_CLOEXEC is 02000000 on every Linux architecture that .NET supports.

    /// <param name="info">The contents of <c>/proc/self/fdinfo/N</c>. See proc_pid_fdinfo(5).</param>
    public static bool IsWritable(string info)
    {
        var flags = info.Split('\n').FirstOrDefault(line => line.StartsWith("flags:", StringComparison.Ordinal))?["flags:".Length..].Trim();
        if (flags is not { Length: > 0 } || !flags.All(c => c is >= '0' and <= '7'))
        {
            return true; // If the kernel reports no flags, assume that the descriptor is usable, as other programs do.
        }

        var bits = flags.Aggregate(0L, (value, digit) => unchecked((value * 8) + (digit - '0')));
        return (bits & AccessMode) != 0 && (bits & CloseOnExec) == 0;
    }
}
