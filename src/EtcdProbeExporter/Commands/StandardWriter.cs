using System.Text;

namespace EtcdProbeExporter.Commands;

/// <summary>
/// Writes to standard output or standard error. The stream may be closed, on a full disk, or a pipe without a reader. A failure to write
/// diagnostics must not stop a probe or change the exit code. Wrap instances with <see cref="TextWriter.Synchronized"/>, because many
/// threads write to standard error.
/// </summary>
/// <param name="stream">The stream, or null if it was already closed when the process started.</param>
/// <param name="throwOnFailure">
/// True to throw <see cref="OutputFailedException"/> if a write fails, which suits command output. False to discard the text, which suits
/// diagnostics because there is nowhere left to report the failure.
/// </param>
internal sealed class StandardStreamWriter(Stream? stream, bool throwOnFailure) : TextWriter
{
    public override Encoding Encoding { get; } = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false);

    public override string NewLine => "\n";

    public override void Write(char value) => Write([value]);

    public override void Write(char[] buffer, int index, int count) => Write(buffer.AsSpan(index, count));

    public override void Write(string? value) => Write(value.AsSpan());

    public override void WriteLine(string? value) => Write(value + "\n"); // A single write keeps concurrent lines from interleaving.

    public override void Write(ReadOnlySpan<char> buffer)
    {
        try
        {
            var bytes = new byte[Encoding.GetByteCount(buffer)];
            Encoding.GetBytes(buffer, bytes);
            (stream ?? throw new IOException("file descriptor is closed")).Write(bytes);
            stream.Flush();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ObjectDisposedException)
        {
            if (throwOnFailure)
            {
                throw new OutputFailedException((e.InnerException ?? e).Message, e); // .NET wraps EBADF in an access-denied error.
            }
        }
    }
}

/// <summary>The exception that is thrown when a command's output cannot be written.</summary>
internal sealed class OutputFailedException(string message, Exception inner) : IOException(message, inner);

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
