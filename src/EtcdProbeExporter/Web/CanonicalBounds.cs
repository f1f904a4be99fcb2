using System.Buffers;

namespace EtcdProbeExporter.Web;

/// <summary>
/// A write-only stream that rewrites integer bucket bounds from <c>le="1"</c> to <c>le="1.0"</c>. prometheus-net writes the first form in
/// text format 0.0.4 and the second in OpenMetrics. A series must have the same labels in every format, and the second form is the one that
/// no Prometheus version rewrites.
/// </summary>
internal sealed class CanonicalBounds(Stream output) : Stream
{
    private readonly ArrayBufferWriter<byte> _begun = new(); // The start of a line whose newline has not arrived yet.

    public override bool CanRead => false;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => throw new NotSupportedException();

    public override long Position { get => throw new NotSupportedException(); set => throw new NotSupportedException(); }

    private static ReadOnlySpan<byte> Label => "le=\""u8;

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        if (_begun.WrittenCount > 0 && buffer.IndexOf((byte)'\n') is >= 0 and var first)
        {
            _begun.Write(buffer[..(first + 1)]);
            WriteLines(_begun.WrittenSpan);
            _begun.ResetWrittenCount();
            buffer = buffer[(first + 1)..];
        }

        var end = buffer.LastIndexOf((byte)'\n') + 1;
        WriteLines(buffer[..end]);
        _begun.Write(buffer[end..]);
    }

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        Write(buffer.Span);
        return ValueTask.CompletedTask;
    }

    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken)
    {
        Write(buffer.AsSpan(offset, count));
        return Task.CompletedTask;
    }

    public override void Flush()
    {
        // Only an incomplete line is buffered, and it cannot be written yet.
    }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    private void WriteLines(ReadOnlySpan<byte> lines)
    {
        var (written, at) = (0, 0);
        while (lines[at..].IndexOf(Label) is >= 0 and var found)
        {
            at += found + Label.Length;
            var end = at + lines[at..].IndexOf((byte)'"');
            if (lines[at - Label.Length - 1] is (byte)',' or (byte)'{' && !lines[at..end].ContainsAnyExceptInRange((byte)'0', (byte)'9'))
            {
                output.Write(lines[written..end]);
                output.Write(".0"u8);
                written = end;
            }

            at = end;
        }

        output.Write(lines[written..]);
    }
}
