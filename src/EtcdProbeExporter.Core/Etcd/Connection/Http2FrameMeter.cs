using System.Buffers.Binary;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Counts the HTTP/2 frames in a byte stream that arrives in chunks of any size. A frame header has a 24-bit length, a type, flags and a
/// 31-bit stream ID (RFC 9113 section 4.1). Interpreting and validating the frames is left to the HTTP handler.
/// </summary>
internal sealed class Http2FrameMeter
{
    public const int HeaderSize = 9;

    private const int GoAwaySize = HeaderSize + 8; // The payload starts with the last stream ID and the error code.
    private const int MinUsefulDataSize = 256;
    private const byte DataFrame = 0;
    private const byte ResetFrame = 3;
    private const byte GoAwayFrame = 7;

    private static readonly string[] FrameTypeNames =
    [
        "DATA", "HEADERS", "PRIORITY", "RST_STREAM", "SETTINGS", "PUSH_PROMISE", "PING", "GOAWAY", "WINDOW_UPDATE", "CONTINUATION",
        "of unknown type",
    ];

    private readonly byte[] _frameStart = new byte[GoAwaySize]; // The first bytes of the current frame.
    private readonly long[] _countsByType = new long[FrameTypeNames.Length];
    private long _goAwayCode = -1; // Threads other than the reader also read this field.
    private int _frameOffset; // The number of bytes of the current frame consumed so far.

    /// <summary>
    /// The number of frames since the last <see cref="ResetCounters"/>, excluding DATA frames of at least <see cref="MinUsefulDataSize"/>
    /// bytes.
    /// </summary>
    public long Frames { get; private set; }

    /// <summary>The number of DATA payload bytes since the last <see cref="ResetCounters"/>.</summary>
    public long DataBytes { get; private set; }

    /// <summary>The number of all other bytes since the last <see cref="ResetCounters"/>.</summary>
    public long OtherBytes { get; private set; }

    public long Bytes => DataBytes + OtherBytes;

    /// <summary>The error code of the last GOAWAY frame, or null if none was received.</summary>
    public uint? GoAwayCode
    {
        get
        {
            var code = Volatile.Read(ref _goAwayCode);
            return code >= 0 ? (uint)code : null;
        }
    }

    /// <summary>Whether the server has ever reset a stream.</summary>
    public bool HasStreamReset { get; private set; }

    private byte FrameType => _frameStart[3];

    private int PayloadLength => BinaryPrimitives.ReadInt32BigEndian(_frameStart) >>> 8;

    public void Feed(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            var offset = _frameOffset;
            var inHeader = offset < HeaderSize;
            var partEnd = inHeader ? HeaderSize : HeaderSize + PayloadLength;
            var consumed = Math.Min(bytes.Length, partEnd - offset);
            if (offset < GoAwaySize)
            {
                bytes[..Math.Min(consumed, GoAwaySize - offset)].CopyTo(_frameStart.AsSpan(offset));
            }

            bytes = bytes[consumed..];
            _frameOffset += consumed;
            if (!inHeader && FrameType == DataFrame)
            {
                DataBytes += consumed;
            }
            else
            {
                OtherBytes += consumed;
            }

            if (_frameOffset == HeaderSize)
            {
                if (FrameType != DataFrame || PayloadLength < MinUsefulDataSize)
                {
                    Frames++;
                }

                HasStreamReset |= FrameType == ResetFrame;
                _countsByType[Math.Min(FrameType, FrameTypeNames.Length - 1)]++;
            }
            // The handler reports a truncated GOAWAY.
            else if (FrameType == GoAwayFrame && offset < GoAwaySize && _frameOffset >= GoAwaySize)
            {
                Volatile.Write(ref _goAwayCode, BinaryPrimitives.ReadUInt32BigEndian(_frameStart.AsSpan(GoAwaySize - 4)));
            }

            if (_frameOffset == HeaderSize + PayloadLength)
            {
                _frameOffset = 0;
            }
        }
    }

    /// <summary>Resets the counters. <see cref="GoAwayCode"/> and <see cref="HasStreamReset"/> keep their values.</summary>
    public void ResetCounters()
    {
        Frames = DataBytes = OtherBytes = 0;
        Array.Clear(_countsByType);
    }

    /// <summary>Lists the three most frequent frame types with their counts.</summary>
    public string Describe()
    {
        var counts = FrameTypeNames.Zip(_countsByType, (name, count) => (Name: name, Count: count));
        var mostFrequent = counts.Where(type => type.Count > 0).OrderByDescending(type => type.Count).Take(3);
        return string.Join(", ", mostFrequent.Select(type => $"{type.Count} {type.Name}"));
    }
}
