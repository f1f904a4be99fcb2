using System.Net.Sockets;
using System.Runtime.InteropServices;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// A network stream that records when the kernel received the data of each read. A response can wait in the socket for a thread or for the
/// garbage collector, and that delay must not count as etcd latency. .NET has no API for receive timestamps, so this class calls recvmsg,
/// which returns the timestamp of the last packet read (socket(7), SO_TIMESTAMPNS; net/ipv4/tcp.c, tcp_recvmsg_locked).
/// </summary>
internal partial class TimestampedNetworkStream : NetworkStream
{
    // These values are the same on x86-64 and arm64 (include/uapi/asm-generic/socket.h).
    private const int SolSocket = 1;
    private const int SoTimestampNs = 35;
    private const int MsgDontWait = 0x40;

    private readonly TimeProvider _time;
    private readonly bool _hasTimestamps;

    public TimestampedNetworkStream(Socket socket, TimeProvider time)
        : base(socket, ownsSocket: true)
    {
        _time = time;
        _hasTimestamps = OperatingSystem.IsLinux() && nint.Size == 8 && TryEnableTimestamps(socket);
    }

    /// <summary>
    /// Older timestamps are ignored. A longer delay in the exporter counts as a process pause. Otherwise, the data waited for an earlier
    /// packet to be retransmitted, or the wall clock was adjusted after the timestamp was taken.
    /// </summary>
    public TimeSpan MaxTimestampAge { get; init; } = PauseDetector.MaxHeartbeatDelay;

    /// <summary>The monotonic time at which the data of the last read arrived, or null if it is unknown.</summary>
    public Instant? ArrivedAt { get; private set; }

    /// <summary>
    /// Reads with a timestamp if data is available. The HTTP handler waits with a zero-byte read, so data is normally available by the time
    /// it passes a buffer.
    /// </summary>
    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        ArrivedAt = null;
        if (_hasTimestamps && !buffer.IsEmpty)
        {
            var read = ReadAvailable(buffer.Span);
            if (read > 0)
            {
                return ValueTask.FromResult(read);
            }
        }

        return base.ReadAsync(buffer, cancellationToken);
    }

    private static bool TryEnableTimestamps(Socket socket)
    {
        try
        {
            socket.SetRawSocketOption(SolSocket, SoTimestampNs, BitConverter.GetBytes(1));
            return true;
        }
        catch (SocketException)
        {
            return false; // Some sandboxes emulate Linux without this option.
        }
    }

    private unsafe int ReadAvailable(Span<byte> buffer)
    {
        fixed (byte* bytes = buffer)
        {
            var vector = new IoVector((nint)bytes, buffer.Length);
            var control = default(TimestampControlMessage);
            var message = new MessageHeader
            {
                Vectors = &vector,
                VectorCount = 1,
                Control = &control,
                ControlLength = sizeof(TimestampControlMessage),
            };
            var read = (int)ReceiveMessage(Socket.SafeHandle, &message, MsgDontWait);
            if (control is { Level: SolSocket, Type: SoTimestampNs })
            {
                var arrivedAt = DateTimeOffset.FromUnixTimeSeconds(control.Seconds)
                    .AddTicks(control.Nanoseconds / TimeSpan.NanosecondsPerTick);
                var age = _time.GetUtcNow() - arrivedAt;
                ArrivedAt = age >= TimeSpan.Zero && age < MaxTimestampAge ? _time.Now() - age : null;
            }

            return read;
        }
    }

    [LibraryImport("libc", EntryPoint = "recvmsg")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static unsafe partial nint ReceiveMessage(SafeSocketHandle socket, MessageHeader* message, int flags);

    // These structs are the 64-bit layouts of iovec, cmsghdr followed by a timespec, and msghdr (recvmsg(2), cmsg(3)).
    private readonly record struct IoVector(nint Bytes, nint Length);

    private readonly record struct TimestampControlMessage(nint Length, int Level, int Type, long Seconds, long Nanoseconds);

    [StructLayout(LayoutKind.Sequential)]
    private unsafe struct MessageHeader
    {
        public nint Name;
        public int NameLength;
        public IoVector* Vectors;
        public nint VectorCount;
        public TimestampControlMessage* Control;
        public nint ControlLength;
        public int Flags;
    }
}
