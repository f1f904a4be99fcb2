using System.Net.Security;
using System.Net.Sockets;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>A plain connection behind a <see cref="ConnectionGuard"/>. Under TLS it has none, and keeps the first bytes.</summary>
internal sealed class GuardedSocketStream : ArrivalStream
{
    private readonly ConnectionGuard.Reading _read;
    private readonly ConnectionGuard.Writing _write;
    private byte[] _first = [];

    public GuardedSocketStream(Socket socket, TimeProvider time)
        : base(socket, time)
    {
        (_read, _write) = (base.ReadAsync, base.WriteAsync);

        // The HTTP handler asks a NetworkStream for it, which throws once the peer has reset, unless the socket remembers it from now.
        _ = socket.RemoteEndPoint;
    }

    /// <summary>Set before the first read.</summary>
    public ConnectionGuard? Guard { get; set; }

    /// <summary>Empty: nothing came at all.</summary>
    public ReadOnlySpan<byte> First => _first;

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        Guard?.ReadAsync(_read, buffer, cancellationToken)
        ?? (_first.Length < PeerOpening.Length ? ReadFirstAsync(buffer, cancellationToken) : _read(buffer, cancellationToken));

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        Guard?.WriteAsync(_write, buffer, cancellationToken) ?? _write(buffer, cancellationToken);

    protected override void Dispose(bool disposing)
    {
        Guard?.Closes();
        base.Dispose(disposing);
    }

    private async ValueTask<int> ReadFirstAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        var read = await _read(buffer, cancellationToken);
        _first = PeerOpening.With(_first, buffer.Span[..read]);
        return read;
    }
}

/// <summary>
/// A TLS connection behind a <see cref="ConnectionGuard"/>. It has to be an <see cref="SslStream"/>: over any other stream the HTTP handler
/// agrees on TLS of its own for https, and http would change the <c>:scheme</c>, by which Go's server decides whether a request has a
/// client certificate.
/// </summary>
internal sealed class GuardedSslStream : SslStream
{
    private readonly ConnectionGuard.Reading _read;
    private readonly ConnectionGuard.Writing _write;

    public GuardedSslStream(Stream transport)
        : base(transport) => (_read, _write) = (base.ReadAsync, base.WriteAsync);

    /// <summary>Set when TLS is agreed on and before the first read.</summary>
    public ConnectionGuard? Guard { get; set; }

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        Guard?.ReadAsync(_read, buffer, cancellationToken) ?? _read(buffer, cancellationToken);

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        Guard?.WriteAsync(_write, buffer, cancellationToken) ?? _write(buffer, cancellationToken);

    protected override void Dispose(bool disposing)
    {
        Guard?.Closes();
        base.Dispose(disposing);
    }
}
