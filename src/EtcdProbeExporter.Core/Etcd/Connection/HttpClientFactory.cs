using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd.Connection;

#pragma warning disable RS0030 // This is the only place that creates non-gRPC clients, and it overrides every relevant default.

/// <summary>Creates HTTP clients for non-gRPC requests, such as fetching a member's metrics or querying a running exporter.</summary>
internal static class HttpClientFactory
{
    /// <param name="tls">The TLS options, or null if the address does not use https.</param>
    /// <param name="unixSocket">The socket to connect to instead of the request's host, or null to use TCP.</param>
    /// <param name="onConnected">Called when a connection has been established, after the TLS handshake if there is one.</param>
    /// <param name="onHandshake">Called with the duration of the TCP handshake.</param>
    public static HttpClient Create(
        SslClientAuthenticationOptions? tls,
        TimeSpan timeout,
        UnixSocketAddress? unixSocket = null,
        Action? onConnected = null,
        Action<TimeSpan>? onHandshake = null)
    {
        var handler = new SocketsHttpHandler
        {
            UseProxy = false,
            UseCookies = false,
            AllowAutoRedirect = false, // A redirect could present the client certificate to any host.
            ActivityHeadersPropagator = null, // Do not send traceparent, because the server is not part of a trace.
            MaxResponseDrainSize = 0, // Do not wait for an unwanted response body.
            SslOptions = tls ?? new(),
            ConnectCallback = async (context, cancellationToken) => unixSocket is null
                ? await ConnectAsync(context, onHandshake, cancellationToken)
                : new NetworkStream(await Dialer.ConnectUnixSocketAsync(unixSocket, cancellationToken), ownsSocket: true),
            PlaintextStreamFilter = (context, _) =>
            {
                onConnected?.Invoke();
                return ValueTask.FromResult(context.PlaintextStream);
            },
        };
        return new HttpClient(handler) { Timeout = timeout };
    }

    /// <summary>Connects like the default handler, except that the DNS lookup does not block a thread pool thread.</summary>
    private static async ValueTask<Stream> ConnectAsync(
        SocketsHttpConnectionContext context, Action<TimeSpan>? onHandshake, CancellationToken cancellationToken)
    {
        var host = context.DnsEndPoint.Host;
        var port = context.DnsEndPoint.Port;
        var addresses = IPAddress.TryParse(host, out var literal)
            ? [literal]
            : await SystemResolver.Default.ResolveAsync(host, cancellationToken);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            var startedAt = TimeProvider.System.Now();
            await socket.ConnectAsync(addresses, port, cancellationToken);
            onHandshake?.Invoke(TimeProvider.System.Now() - startedAt);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
