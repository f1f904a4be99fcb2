using System.Buffers.Binary;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Counts the HTTP/2 frames in bytes that pass in pieces of any size (RFC 9113 section 4.1: 24 bits length, type, flags, 31 bits stream).
/// Knows frames, not their meaning: what they mean and whether they are allowed is the HTTP handler's affair.
/// </summary>
internal sealed class Http2FrameMeter
{
    private const int HeaderSize = 9;
    private const int GoAwaySize = HeaderSize + 8; // with last stream and error code
    private const int UsefulData = 256;
    private const byte Data = 0;
    private const byte Reset = 3;
    private const byte GoAway = 7;

    private static readonly string[] Names =
    [
        "DATA", "HEADERS", "PRIORITY", "RST_STREAM", "SETTINGS", "PUSH_PROMISE", "PING", "GOAWAY", "WINDOW_UPDATE", "CONTINUATION",
        "of unknown type",
    ];

    private readonly byte[] _frame = new byte[GoAwaySize]; // the beginning of the one that passes
    private readonly long[] _byType = new long[Names.Length];
    private long _goAway = -1; // read by other threads than the reader's
    private int _passed; // so many bytes of the frame

    /// <summary>Frames since the last <see cref="Restart"/>, without DATA frames that carry a useful amount of data.</summary>
    public long Frames { get; private set; }

    /// <summary>Payload of DATA frames since the last <see cref="Restart"/>.</summary>
    public long DataBytes { get; private set; }

    /// <summary>Bytes of anything else.</summary>
    public long OtherBytes { get; private set; }

    public long Bytes => DataBytes + OtherBytes;

    /// <summary>The error code of the last GOAWAY; null when none came.</summary>
    public uint? GoAwayCode => Volatile.Read(ref _goAway) is >= 0 and var code ? (uint)code : null;

    /// <summary>Whether the peer ever reset a stream.</summary>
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
            else if (Type == GoAway && before < GoAwaySize && _passed >= GoAwaySize) // of a shorter one the handler will speak
            {
                Volatile.Write(ref _goAway, BinaryPrimitives.ReadUInt32BigEndian(_frame.AsSpan(GoAwaySize - 4)));
            }

            _passed = _passed == HeaderSize + Length ? 0 : _passed;
        }
    }

    /// <summary>Begins a new count. What is known of the connection stays.</summary>
    public void Restart()
    {
        Frames = DataBytes = OtherBytes = 0;
        Array.Clear(_byType);
    }

    /// <summary>The counted frames by type, most first.</summary>
    public string Describe() => string.Join(
        ", ", Names.Zip(_byType).Where(n => n.Second > 0).OrderByDescending(n => n.Second).Take(3).Select(n => $"{n.Second} {n.First}"));
}
