using System.Net.Sockets;

namespace EtcdProbeExporter.Common;

/// <summary>The address of a server on a Unix socket.</summary>
/// <param name="Path">The socket file, which may be relative to the working directory. A leading @ denotes an abstract socket.</param>
/// <param name="ServerName">The name that the server certificate must match if TLS is used.</param>
internal sealed record UnixSocketAddress(string Path, string ServerName)
{
    public UnixDomainSocketEndPoint ToEndPoint() => new(Path.StartsWith('@') ? $"\0{Path[1..]}" : Path);
}
