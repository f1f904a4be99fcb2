using System.Buffers;

namespace EtcdProbeExporter.Common;

/// <summary>Splits consecutive blocks of bytes into lines. Lines are truncated at 64 KiB, which bounds the memory use.</summary>
/// <param name="onLine">Receives each line without its line terminator.</param>
internal sealed class LineSplitter(Action<ReadOnlySpan<byte>> onLine)
{
    private const int MaxLineLength = 64 * 1024;

    private readonly ArrayBufferWriter<byte> _line = new();

    /// <summary>Whether the incomplete line has reached the length limit.</summary>
    public bool IsFull => _line.WrittenCount == MaxLineLength;

    public void Append(ReadOnlySpan<byte> block)
    {
        for (int end; (end = block.IndexOf((byte)'\n')) >= 0; block = block[(end + 1)..])
        {
            Buffer(block[..end]);
            EndLine();
        }

        Buffer(block);
    }

    /// <summary>Ends the current line. Call it after the last block, which may lack a line terminator.</summary>
    public void EndLine()
    {
        onLine(_line.WrittenSpan);
        _line.ResetWrittenCount();
    }

    private void Buffer(ReadOnlySpan<byte> part) => _line.Write(part[..Math.Min(part.Length, MaxLineLength - _line.WrittenCount)]);
}
