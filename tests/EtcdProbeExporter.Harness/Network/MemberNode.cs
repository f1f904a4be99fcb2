using EtcdProbeExporter.Harness.Faults;

namespace EtcdProbeExporter.Harness.Network;

/// <summary>The addresses of a member. Without a network namespace, the member listens on its own loopback ports.</summary>
internal sealed record MemberNode(string Host, int ClientPort, int PeerPort, string? Namespace)
{
    /// <summary>The relay through which the other members connect, or null if they connect directly.</summary>
    public TcpRelay? PeerRelay { get; init; }

    /// <summary>The scheme of the peer URL, which is https if members use peer certificates.</summary>
    public string PeerScheme { get; init; } = "http";

    /// <summary>The URL that the other members connect to.</summary>
    public string PeerUrl => $"{PeerScheme}://{PeerRelay?.Endpoint ?? $"{Host}:{PeerPort}"}";

    public static MemberNode CreateOnLoopback() => new("127.0.0.1", Ports.Next(), Ports.Next(), null);
}
