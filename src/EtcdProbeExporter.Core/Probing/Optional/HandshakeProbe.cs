using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>
/// Finds out why an endpoint closes every connection. A wrong scheme and a rejected client certificate look like a load balancer without a
/// backend, but only a running server responds in the other scheme or sends a TLS alert. The probe sends no request, and connects only
/// while the endpoint fails in this way.
/// </summary>
internal sealed class HandshakeProbe(EndpointContext endpoint) : IOptionalProbe
{
    private const int FrameHeaderLength = 9;

    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(3);

    private volatile ConfirmedProblem? _latest;

    /// <summary>The client connection preface and an empty SETTINGS frame (RFC 9113 section 3.4).</summary>
    private static ReadOnlySpan<byte> Http2Preface => "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\u0004\0\0\0\0\0"u8;

    public void AddLoops(LoopGroup loops) =>
        loops.AddRecurring(endpoint.CreateErrorBoundary(ExporterComponent.Connection, "handshake check"), CheckAsync);

    public object? GetResult() => _latest;

    public Task RunOnceAsync(CancellationToken cancellationToken) => CheckAsync(cancellationToken);

    private async Task<TimeSpan> CheckAsync(CancellationToken cancellationToken)
    {
        var problem = endpoint.FindOperation(ProbeOperation.Status)?.Last?.Problem;
        var isConfirmed = problem switch
        {
            ConnectionProblem.ClosedWithoutResponse when endpoint.Kind is null =>
                await ConnectAsync(useTls: !endpoint.Address.IsTls, cancellationToken) is { HasCertificate: true } or { SpeaksHttp2: true },
            ConnectionProblem.NoClientCertificate or ConnectionProblem.ClientCertificateRejected =>
                (await ConnectAsync(useTls: true, cancellationToken)).RejectsCertificate,
            _ => false,
        };
        _latest = isConfirmed ? new ConfirmedProblem(problem!.Value) : null;
        return CheckInterval;
    }

    private async Task<(bool HasCertificate, bool SpeaksHttp2, bool RejectsCertificate)> ConnectAsync(
        bool useTls, CancellationToken cancellationToken)
    {
        var cluster = endpoint.Cluster;
        var address = endpoint.Address;
        var timeout = PeerCertificateProbe.GetHandshakeTimeout(cluster);
        var hasCertificate = false;
        var tls = useTls ? cluster.Credentials.Tls : null;
        var dialer = new Dialer(address.Uri, tls, timeout, cluster.Time, attempt => hasCertificate = attempt.Certificate is not null)
        {
            Resolver = cluster.Resolver,
            UnixSocket = address.Socket,
        };
        using var deadline = new CancellationTokenSource(timeout, cluster.Time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            await using var stream = (await dialer.DialAsync(linked.Token)).Stream;

            // Over TLS, a write could reach the closed socket, and the reset would discard the server's alert.
            if (!useTls)
            {
                await stream.WriteAsync(Http2Preface.ToArray(), linked.Token);
            }

            var header = new byte[FrameHeaderLength];
            await stream.ReadExactlyAsync(header, linked.Token);
            return (hasCertificate, ProtocolSniffer.CheckHttp2(header, isClosed: true) is null, false);
        }
        catch (Exception e) when (e is ConnectionEndedException or IOException or OperationCanceledException
            && !cancellationToken.IsCancellationRequested)
        {
            return (hasCertificate, false, TlsAlert.RejectsClientCertificate(TlsAlert.FindMessage(e)));
        }
    }
}

/// <summary>Shows that a problem is due to the exporter's scheme or client certificate, and not to a missing backend.</summary>
internal sealed record ConfirmedProblem(ConnectionProblem Problem);
