using System.Buffers.Binary;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Counts the HTTP/2 frames in a byte stream that arrives in chunks of any size. A frame header has a 24-bit length, a type, flags and a
/// 31-bit stream ID (RFC 9113 section 4.1). Interpreting and validating the frames is left to the HTTP handler.
/// </summary>
internal sealed class Http2FrameMeter
{
    private const int HeaderSize = 9;
    private const int GoAwaySize = HeaderSize + 8; // The payload starts with the last stream ID and the error code.
    private const int UsefulData = 256;
    private const byte Data = 0;
    private const byte Reset = 3;
    private const byte GoAway = 7;

    private static readonly string[] Names =
    [
        "DATA", "HEADERS", "PRIORITY", "RST_STREAM", "SETTINGS", "PUSH_PROMISE", "PING", "GOAWAY", "WINDOW_UPDATE", "CONTINUATION",
        "of unknown type",
    ];

    private readonly byte[] _frame = new byte[GoAwaySize]; // The first bytes of the current frame.
    private readonly long[] _byType = new long[Names.Length];
    private long _goAway = -1; // Threads other than the reader also read this field.
    private int _passed; // The number of bytes of the current frame consumed so far.

    /// <summary>
    /// The number of frames since the last <see cref="Restart"/>, excluding DATA frames of at least <see cref="UsefulData"/> bytes.
    /// </summary>
    public long Frames { get; private set; }

    /// <summary>The number of DATA payload bytes since the last <see cref="Restart"/>.</summary>
    public long DataBytes { get; private set; }

    /// <summary>The number of all other bytes since the last <see cref="Restart"/>.</summary>
    public long OtherBytes { get; private set; }

    public long Bytes => DataBytes + OtherBytes;

    /// <summary>The error code of the last GOAWAY frame, or null if none was received.</summary>
    public uint? GoAwayCode => Volatile.Read(ref _goAway) is >= 0 and var code ? (uint)code : null;

    /// <summary>Whether the server has ever reset a stream.</summary>
    public bool AnyReset { get; private set; }

    private byte Type => _frame[3];

    private int Length => BinaryPrimitives.ReadInt32BigEndian(_frame) >>> 8;

    public void Feed(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            var (before, inHeader) = (_passed, _passed < HeaderSize);
            var taken = Math.Min(bytes.Length, HeaderSize + (inHeader ? 0 : Length) - before);
            if (before < GoAwaySize)
            {
                bytes[..Math.Min(taken, GoAwaySize - before)].CopyTo(_frame.AsSpan(before));
            }

            bytes = bytes[taken..];
            _passed += taken;
            var data = !inHeader && Type == Data ? taken : 0;
            (DataBytes, OtherBytes) = (DataBytes + data, OtherBytes + taken - data);
            if (_passed == HeaderSize)
            {
                Frames += Type != Data || Length < UsefulData ? 1 : 0;
                AnyReset |= Type == Reset;
                _byType[Math.Min(Type, Names.Length - 1)]++;
            }
            else if (Type == GoAway && before < GoAwaySize && _passed >= GoAwaySize) // The handler reports a truncated GOAWAY.
            {
                Volatile.Write(ref _goAway, BinaryPrimitives.ReadUInt32BigEndian(_frame.AsSpan(GoAwaySize - 4)));
            }

            _passed = _passed == HeaderSize + Length ? 0 : _passed;
        }
    }

    /// <summary>Resets the counters. <see cref="GoAwayCode"/> and <see cref="AnyReset"/> keep their values.</summary>
    public void Restart()
    {
        Frames = DataBytes = OtherBytes = 0;
        Array.Clear(_byType);
    }

    /// <summary>Lists the three most frequent frame types with their counts.</summary>
    public string Describe() => string.Join(
        ", ", Names.Zip(_byType).Where(n => n.Second > 0).OrderByDescending(n => n.Second).Take(3).Select(n => $"{n.Second} {n.First}"));
}
