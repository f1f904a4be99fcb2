using System.Net.Sockets;

namespace EtcdProbeExporter.Hosting;

/// <summary>
/// Sends the keep-alive messages that a systemd unit with <c>WatchdogSec=</c> requires (sd_notify(3), sd_watchdog_enabled(3)). This class
/// is not thread-safe.
/// </summary>
/// <param name="socketPath">The notification socket, or null if the watchdog is disabled.</param>
internal sealed partial class SystemdWatchdog(string? socketPath, ILogger logger)
{
    private bool _isFailing;

    /// <summary>Sends one message without blocking, if systemd has enabled the watchdog for this process.</summary>
    public void SendKeepAlive()
    {
        if (socketPath is null)
        {
            return;
        }

        try
        {
#pragma warning disable RS0030 // This socket connects only to the local service manager.
            using var socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified) { Blocking = false };
#pragma warning restore RS0030
            socket.SendTo("WATCHDOG=1"u8, new UnixDomainSocketEndPoint(socketPath));
            _isFailing = false;
        }
        catch (SocketException e)
        {
            if (!_isFailing)
            {
                Log.SendFailed(logger, e.Message);
            }

            _isFailing = true;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(214, LogLevel.Warning, "failed to notify the systemd watchdog")]
        public static partial void SendFailed(ILogger logger, string error);
    }
}
