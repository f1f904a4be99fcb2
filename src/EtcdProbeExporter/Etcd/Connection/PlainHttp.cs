using System.Net;
using System.Net.Security;
using System.Net.Sockets;

namespace EtcdProbeExporter.Etcd.Connection;

#pragma warning disable RS0030 // the one place that makes clients for a GET, with every default that matters set

/// <summary>HTTP that is no gRPC: to a member for its metrics, and to a running exporter.</summary>
internal static class PlainHttp
{
    /// <param name="tls">Null: the address is no https.</param>
    public static HttpClient Client(SslClientAuthenticationOptions? tls, TimeSpan timeout)
    {
        var handler = new SocketsHttpHandler
        {
            UseProxy = false,
            UseCookies = false,
            AllowAutoRedirect = false, // a redirect could lead anywhere, with our certificate
            ActivityHeadersPropagator = null, // no traceparent: the peer has no part in a trace
            MaxResponseDrainSize = 0, // what is not wanted is not waited for
            SslOptions = tls ?? new(),
            ConnectCallback = ConnectAsync,
        };
        return new HttpClient(handler) { Timeout = timeout };
    }

    /// <summary>As the handler would by itself, but for the name, which it would look up on a thread of the pool.</summary>
    private static async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken)
    {
        var (host, port) = (context.DnsEndPoint.Host, context.DnsEndPoint.Port);
        var addresses = IPAddress.TryParse(host, out var literal)
            ? [literal]
            : await NameLookups.OfTheMachine.LookUpAsync(host, cancellationToken);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(addresses, port, cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
