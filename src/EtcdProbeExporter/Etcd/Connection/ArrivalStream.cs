using System.Net.Sockets;
using System.Runtime.InteropServices;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// A socket's stream that knows when the kernel received what was read. Until it is read, an answer waits for a thread and for the garbage
/// collector, and that is not etcd's latency. .NET has no way to ask for it: Linux tells it beside the bytes, of the last packet among them
/// (socket(7), SO_TIMESTAMPNS; net/ipv4/tcp.c, tcp_recvmsg_locked).
/// </summary>
internal partial class ArrivalStream : NetworkStream
{
    // The same on x86-64 and arm64 (include/uapi/asm-generic/socket.h).
    private const int SocketLevel = 1;
    private const int Timestamps = 35;
    private const int DoNotWait = 0x40;

    /// <summary>
    /// We keep nothing waiting for longer and still count it. What seems to have waited so long did for a packet before it that was lost,
    /// or was stamped before the wall clock was set.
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

    /// <summary>Of the last read, on the monotonic clock; null: not known.</summary>
    public TimeSpan? ArrivedAt { get; private set; }

    /// <summary>The HTTP handler waits by a read without a buffer, so bytes are there when it brings one.</summary>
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
            return false; // a sandbox that only resembles Linux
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

    // iovec, cmsghdr with a timespec, and msghdr, as recvmsg(2) and cmsg(3) have them with 64 bits.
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
