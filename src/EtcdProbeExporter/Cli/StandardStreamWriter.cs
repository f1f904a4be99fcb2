using System.Text;

namespace EtcdProbeExporter.Cli;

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

    public override void Write(char value) => Write(value.ToString());

    public override void Write(char[] buffer, int index, int count) => Write(new string(buffer, index, count));

    public override void WriteLine(string? value) => Write(value + "\n"); // A single write keeps concurrent lines from interleaving.

    public override void Write(string? value)
    {
        try
        {
            if (stream is null)
            {
                throw new IOException("file descriptor is closed");
            }

            stream.Write(Encoding.GetBytes(value ?? ""));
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
