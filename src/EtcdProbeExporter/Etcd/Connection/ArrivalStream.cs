using System.Net.Sockets;
using System.Runtime.InteropServices;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// A network stream that records when the kernel received the data of each read. A response can wait in the socket for a thread or for the
/// garbage collector, and that delay must not count as etcd latency. .NET has no API for receive timestamps, so this class calls recvmsg,
/// which returns the timestamp of the last packet read (socket(7), SO_TIMESTAMPNS; net/ipv4/tcp.c, tcp_recvmsg_locked).
/// </summary>
internal partial class ArrivalStream : NetworkStream
{
    // These values are the same on x86-64 and arm64 (include/uapi/asm-generic/socket.h).
    private const int SocketLevel = 1;
    private const int Timestamps = 35;
    private const int DoNotWait = 0x40;

    /// <summary>
    /// Older timestamps are ignored. A longer delay in the exporter counts as a process pause. Otherwise, the data waited for an earlier
    /// packet to be retransmitted, or the wall clock was adjusted after the timestamp was taken.
    /// </summary>
    private static readonly TimeSpan LongestWait = Pauses.Tolerated;

    private readonly TimeProvider _time;
    private readonly bool _isStamped;

    public ArrivalStream(Socket socket, TimeProvider time)
        : base(socket, ownsSocket: true)
    {
        _time = time;
        _isStamped = OperatingSystem.IsLinux() && nint.Size == 8 && AskForStamps(socket);
    }

    /// <summary>The monotonic time at which the data of the last read arrived, or null if it is unknown.</summary>
    public TimeSpan? ArrivedAt { get; private set; }

    /// <summary>
    /// Reads with a timestamp if data is available. The HTTP handler waits with a zero-byte read, so data is normally available by the time
    /// it passes a buffer.
    /// </summary>
    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        ArrivedAt = null;
        return _isStamped && !buffer.IsEmpty && ReadWhatIsThere(buffer.Span) is > 0 and var read
            ? ValueTask.FromResult(read)
            : base.ReadAsync(buffer, cancellationToken);
    }

    private static bool AskForStamps(Socket socket)
    {
        try
        {
            socket.SetRawSocketOption(SocketLevel, Timestamps, BitConverter.GetBytes(1));
            return true;
        }
        catch (SocketException)
        {
            return false; // Some sandboxes emulate Linux without this option.
        }
    }

    private unsafe int ReadWhatIsThere(Span<byte> buffer)
    {
        fixed (byte* bytes = buffer)
        {
            var (piece, stamp) = (new Piece((nint)bytes, buffer.Length), default(Stamp));
            var message = new Message { Piece = &piece, Pieces = 1, Stamp = &stamp, StampLength = sizeof(Stamp) };
            var read = (int)Receive(Socket.SafeHandle, &message, DoNotWait);
            if (stamp is { Level: SocketLevel, Type: Timestamps })
            {
                var arrived = DateTimeOffset.FromUnixTimeSeconds(stamp.Seconds).AddTicks(stamp.Nanoseconds / TimeSpan.NanosecondsPerTick);
                var waited = _time.GetUtcNow() - arrived;
                ArrivedAt = waited >= TimeSpan.Zero && waited < LongestWait ? _time.Now() - waited : null;
            }

            return read;
        }
    }

    [LibraryImport("libc", EntryPoint = "recvmsg")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static unsafe partial nint Receive(SafeSocketHandle socket, Message* message, int flags);

    // These structs are the 64-bit layouts of iovec, cmsghdr followed by a timespec, and msghdr (recvmsg(2), cmsg(3)).
    private readonly record struct Piece(nint Bytes, nint Length);

    private readonly record struct Stamp(nint Length, int Level, int Type, long Seconds, long Nanoseconds);

    [StructLayout(LayoutKind.Sequential)]
    private unsafe struct Message
    {
        public nint Name;
        public int NameLength;
        public Piece* Piece;
        public nint Pieces;
        public Stamp* Stamp;
        public nint StampLength;
        public int Flags;
    }
}
