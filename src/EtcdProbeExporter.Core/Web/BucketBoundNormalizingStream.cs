using System.Buffers;

namespace EtcdProbeExporter.Web;

/// <summary>
/// A write-only stream that rewrites integer bucket bounds from <c>le="1"</c> to <c>le="1.0"</c>. prometheus-net writes the first form in
/// text format 0.0.4 and the second in OpenMetrics. A series must have the same labels in every format, and the second form is the one that
/// no Prometheus version rewrites.
/// </summary>
internal sealed class BucketBoundNormalizingStream(Stream output) : Stream
{
    private readonly ArrayBufferWriter<byte> _partialLine = new(); // The start of a line whose newline has not arrived yet.

    public override bool CanRead => false;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => throw new NotSupportedException();

    public override long Position { get => throw new NotSupportedException(); set => throw new NotSupportedException(); }

    private static ReadOnlySpan<byte> BoundLabelPrefix => "le=\""u8;

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        if (_partialLine.WrittenCount > 0)
        {
            var newline = buffer.IndexOf((byte)'\n');
            if (newline >= 0)
            {
                _partialLine.Write(buffer[..(newline + 1)]);
                WriteLines(_partialLine.WrittenSpan);
                _partialLine.ResetWrittenCount();
                buffer = buffer[(newline + 1)..];
            }
        }

        var end = buffer.LastIndexOf((byte)'\n') + 1;
        WriteLines(buffer[..end]);
        _partialLine.Write(buffer[end..]);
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
        var written = 0;
        var position = 0;
        int found;
        while ((found = lines[position..].IndexOf(BoundLabelPrefix)) >= 0)
        {
            position += found + BoundLabelPrefix.Length;
            var end = position + lines[position..].IndexOf((byte)'"');
            var isWholeLabelName = lines[position - BoundLabelPrefix.Length - 1] is (byte)',' or (byte)'{';
            if (isWholeLabelName && !lines[position..end].ContainsAnyExceptInRange((byte)'0', (byte)'9'))
            {
                output.Write(lines[written..end]);
                output.Write(".0"u8);
                written = end;
            }

            position = end;
        }

        output.Write(lines[written..]);
    }
}
