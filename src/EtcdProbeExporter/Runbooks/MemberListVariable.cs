using System.Security.Cryptography;
using System.Text;

namespace EtcdProbeExporter.Runbooks;

/// <summary>
/// The shell variable in which the reader lists the members of a cluster whose addresses cannot be filled in. Each cluster has its own
/// variable, so that the list lasts for later pastes and is never used for another cluster.
/// </summary>
internal sealed class MemberListVariable
{
    /// <summary>Nothing can listen on port 0. An empty value would select etcdctl's default, which is the local member.</summary>
    private const string UnreachableEndpoint = "127.0.0.1:0";

    private const int HashLength = 6;

    private readonly string _cluster;
    private readonly string _name;

    /// <param name="source">What distinguishes clusters that have the same name, such as the default.</param>
    public MemberListVariable(string cluster, string? source)
    {
        _cluster = cluster;
        _name = $"MEMBERS_{Hash($"{cluster}\n{source}")}";
    }

    /// <summary>The plain text that asks the reader for the list. <see cref="Assignment"/> follows it.</summary>
    public string Request =>
        $"List the members of cluster {_cluster} before you paste, because their addresses could not be filled in. "
        + "Run this once in your shell, with each member's client URL after the equals sign, separated by commas:";

    /// <summary>The command that the reader completes. It must stay outside the blocks, or each paste would clear the list.</summary>
    public string Assignment => $"{_name}=";

    /// <summary>The command that selects the listed members. It is one line, because a page lets the reader copy single lines.</summary>
    public string EndpointsLine =>
        $"export ETCDCTL_ENDPOINTS=${{{_name}:-{UnreachableEndpoint}}}; "
        + $"[ \"${{{_name}:-}}\" ] || echo \"STOP: set {_name} to the client URLs of this cluster's members\"";

    /// <summary>Returns a short hash that is safe to use in the name of a shell variable.</summary>
    public static string Hash(string text) => Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..HashLength];
}
