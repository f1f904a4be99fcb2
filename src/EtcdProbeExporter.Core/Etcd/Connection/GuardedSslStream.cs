using System.Net.Security;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// A TLS stream that passes I/O through a <see cref="ConnectionGuard"/>. It must derive from <see cref="SslStream"/>, or the HTTP handler
/// would start its own TLS handshake for an https address. Using an http address instead would change <c>:scheme</c>, which Go's server
/// uses to decide whether a request has a client certificate.
/// </summary>
internal sealed class GuardedSslStream : SslStream
{
    private readonly ConnectionGuard.ReadCallback _read;
    private readonly ConnectionGuard.WriteCallback _write;

    public GuardedSslStream(Stream transport)
        : base(transport)
    {
        _read = base.ReadAsync;
        _write = base.WriteAsync;
    }

    /// <summary>The guard. It must be set after the handshake and before the first read.</summary>
    public ConnectionGuard? Guard { get; set; }

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        Guard?.ReadAsync(_read, buffer, cancellationToken) ?? _read(buffer, cancellationToken);

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        Guard?.WriteAsync(_write, buffer, cancellationToken) ?? _write(buffer, cancellationToken);

    protected override void Dispose(bool disposing)
    {
        Guard?.OnClosing();
        base.Dispose(disposing);
    }
}
