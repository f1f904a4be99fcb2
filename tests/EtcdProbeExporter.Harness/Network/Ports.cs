using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace EtcdProbeExporter.Harness.Network;

/// <summary>
/// Allocates listening ports below the kernel's ephemeral range, which starts at 32768, so that an outgoing peer connection cannot take a
/// member's port. Each port has a lock file that is held until the test process exits. This keeps concurrent test runs from picking a port
/// that has been allocated but is not bound yet.
/// </summary>
internal static class Ports
{
    public const int First = 20_000;
    private const int PortCount = 12_000;

    private static readonly string LockDirectory =
        Directory.CreateDirectory(Path.Combine(Path.GetTempPath(), $"etcd-probe-test-ports-{Environment.UserName}")).FullName;

    private static readonly ConcurrentBag<FileStream> LockFiles = [];

    private static int _next = Environment.ProcessId * 97 % PortCount;

    public static int Next()
    {
        while (true)
        {
            var port = First + (Interlocked.Increment(ref _next) % PortCount);
            try
            {
                var lockFile = new FileStream(
                    Path.Combine(LockDirectory, port.ToString(CultureInfo.InvariantCulture)),
                    FileMode.OpenOrCreate,
                    FileAccess.ReadWrite,
                    FileShare.None);
                LockFiles.Add(lockFile);

                // The socket must not listen. A child that another test forks keeps it open until exec, which would block the caller's
                // bind. Sockets that are only bound can share a port, because .NET sets SO_REUSEADDR (socket(7)).
                using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
                socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
                return port;
            }
            catch (Exception e) when (e is SocketException or IOException)
            {
                // The port is in use by a listener or another test run. Try the next one.
            }
        }
    }
}
