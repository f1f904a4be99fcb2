using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Configuration;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace EtcdProbeExporter.Web;

/// <summary>Configures Kestrel to listen on the configured addresses or on systemd sockets. All listeners share the TLS settings.</summary>
internal static class Listeners
{
    /// <param name="webConfig">The web configuration, or null if there is no web configuration file and therefore no TLS.</param>
    public static void Configure(KestrelServerOptions kestrel, WebConfiguration web, WebConfigMonitor? webConfig)
    {
        if (web.SystemdSocket)
        {
            kestrel.UseSystemd(ConfigureTls);
            return;
        }

        foreach (var address in web.ListenAddresses)
        {
            if (address.Address is { } ip && !ip.Equals(IPAddress.IPv6Any)) // For [::], ListenAnyIP falls back to IPv4 if necessary.
            {
                kestrel.Listen(ip, address.Port, ConfigureTls);
            }
            else
            {
                kestrel.ListenAnyIP(address.Port, ConfigureTls);
            }
        }

        void ConfigureTls(ListenOptions options)
        {
            if (webConfig?.Current.Tls is not null)
            {
                options.UseHttps(new TlsHandshakeCallbackOptions
                {
                    OnConnection = handshake => ValueTask.FromResult(ServerTlsOptions.GetOrCreate(webConfig, handshake.Connection)),
                });
            }
        }
    }

    /// <summary>
    /// Creates a bound socket for <see cref="SocketTransportOptions.CreateBoundListenSocket"/>. On failure, it throws an
    /// <see cref="IOException"/> that names the address and the problem. Kestrel reports these only if the port is already in use.
    /// </summary>
    public static Socket Bind(EndPoint endPoint)
    {
        try
        {
            return SocketTransportOptions.CreateDefaultBoundListenSocket(endPoint);
        }
        // For [::], most errors must reach Kestrel unchanged, so that it can fall back to IPv4 (AnyIPListenOptions).
        catch (SocketException e) when (endPoint is IPEndPoint address
            && (!address.Address.Equals(IPAddress.IPv6Any)
                || e.SocketErrorCode is SocketError.AddressAlreadyInUse or SocketError.AccessDenied))
        {
            throw new IOException($"{address}: {DescribeBindError(e, address.Port)}", e);
        }
    }

    private static string DescribeBindError(SocketException e, int port) => e.SocketErrorCode switch
    {
        SocketError.AddressAlreadyInUse => "address already in use by another process",
        SocketError.AddressNotAvailable => "address is not assigned to any interface on this host",
        SocketError.AddressFamilyNotSupported => "IPv6 is disabled on this host or not permitted for this service",
        SocketError.AccessDenied when port < 1024 =>
            $"permission denied: binding to port {port} requires root or AmbientCapabilities=CAP_NET_BIND_SERVICE",
        _ => e.Message,
    };
}
