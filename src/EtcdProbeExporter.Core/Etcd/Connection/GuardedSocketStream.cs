using System.Net.Sockets;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// A socket stream that passes I/O through a <see cref="ConnectionGuard"/>. When it is the transport for TLS, it has no guard and records
/// the first bytes instead.
/// </summary>
internal sealed class GuardedSocketStream : TimestampedNetworkStream
{
    private readonly ConnectionGuard.ReadCallback _read;
    private readonly ConnectionGuard.WriteCallback _write;
    private byte[] _firstBytes = [];

    public GuardedSocketStream(Socket socket, TimeProvider time)
        : base(socket, time)
    {
        _read = base.ReadAsync;
        _write = base.WriteAsync;

        // Cache the remote endpoint now. The HTTP handler reads it later, and an uncached read throws if the server has reset the
        // connection.
        _ = socket.RemoteEndPoint;
    }

    /// <summary>The guard for a plaintext connection. It must be set before the first read.</summary>
    public ConnectionGuard? Guard { get; set; }

    /// <summary>The first bytes received without a guard, or an empty span if there were none.</summary>
    public ReadOnlySpan<byte> FirstBytes => _firstBytes;

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (Guard is { } guard)
        {
            return guard.ReadAsync(_read, buffer, cancellationToken);
        }

        return _firstBytes.Length < ProtocolSniffer.MaxLength
            ? ReadAndRecordAsync(buffer, cancellationToken)
            : _read(buffer, cancellationToken);
    }

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        Guard?.WriteAsync(_write, buffer, cancellationToken) ?? _write(buffer, cancellationToken);

    protected override void Dispose(bool disposing)
    {
        Guard?.OnClosing();
        base.Dispose(disposing);
    }

    private async ValueTask<int> ReadAndRecordAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        var read = await _read(buffer, cancellationToken);
        _firstBytes = ProtocolSniffer.Append(_firstBytes, buffer.Span[..read]);
        return read;
    }
}
