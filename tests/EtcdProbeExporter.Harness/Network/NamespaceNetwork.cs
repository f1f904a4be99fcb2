using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Network;

/// <summary>
/// Gives each member a network namespace with one address and two interfaces. <c>client0</c> connects to the namespace of this process.
/// <c>peer0</c> connects to the other members through a bridge in a separate namespace. The addresses come from 198.18.0.0/15, which is
/// reserved for testing (RFC 2544). Requires root.
/// </summary>
internal sealed class NamespaceNetwork : IAsyncDisposable
{
    /// <summary>
    /// An nftables expression that matches the lease renewals that followers forward to the leader over HTTP, outside raft. It matches a
    /// payload that starts with <c>POST /leases</c> after a 32-byte TCP header, the size that Linux sends with timestamps enabled.
    /// </summary>
    public const string LeaseRenewalMatch = "tcp dport 2380 @th,256,64 0x504f5354202f6c65";

    /// <summary>The number of addresses in a network. The first belongs to this process.</summary>
    private const int AddressCount = 10;

    private readonly int _id = ReserveId();
    private readonly List<string> _namespaces = [];

    private string Bridge => GetBridgeNamespace(_id);

    /// <summary>Drops packets on one interface of a member until <see cref="RestoreAsync"/> is called.</summary>
    /// <param name="memberNamespace">The member's network namespace.</param>
    /// <param name="interfaceName">The interface, either peer0 or client0.</param>
    /// <param name="directions">"in", "out" or both, from the member's point of view.</param>
    /// <param name="match">An nft expression that selects the packets, or an empty string for all packets.</param>
    public static Task DropAsync(string memberNamespace, string interfaceName, IEnumerable<string> directions, string match = "")
    {
        var chains = directions.Select(d => d == "in"
            ? $"add chain inet fault in {{ type filter hook input priority 0; }}; add rule inet fault in iifname {interfaceName}"
            : $"add chain inet fault out {{ type filter hook output priority 0; }}; add rule inet fault out oifname {interfaceName}");
        return RunNftAsync(memberNamespace, "add table inet fault" + string.Concat(chains.Select(rule => $"; {rule} {match} drop")));
    }

    /// <summary>Cuts a member off from its peers, without an error on either side. Clients can still reach it.</summary>
    public static Task PartitionAsync(string memberNamespace) => DropAsync(memberNamespace, "peer0", ["in", "out"]);

    public static Task RestoreAsync(string memberNamespace) => RunNftAsync(memberNamespace, "delete table inet fault");

    /// <summary>Creates the namespace for one more member. The member's links in other namespaces have the same name.</summary>
    public async Task<MemberNode> AddNodeAsync()
    {
        if (_namespaces.Count == 0)
        {
            await AddNamespaceAsync(Bridge);
            await RunAsync("ip", $"-n {Bridge} link add br0 up type bridge");
        }

        var (name, address, gateway) = ($"ep{_id}n{_namespaces.Count}", GetAddress(_namespaces.Count), GetAddress(0));
        await AddNamespaceAsync(name);
        await RunAsync(
            "ip",
            $"-n {name} link set lo up",
            $"link add {name} up type veth peer name client0 netns {name}",
            $"addr add {gateway} peer {address} dev {name}",
            $"-n {name} addr add {address} peer {gateway} dev client0",
            $"-n {name} link set client0 up",
            $"-n {Bridge} link add {name} up master br0 type veth peer name peer0 netns {name}",
            $"-n {name} addr add {address}/15 dev peer0",
            $"-n {name} link set peer0 up");
        return new MemberNode(address, 2379, 2380, name);
    }

    /// <summary>Limits the bandwidth from the peers to a member. Excess packets queue for up to two seconds.</summary>
    /// <param name="rate">The rate in tc's notation, such as 2mbit.</param>
    public Task LimitInboundPeerBandwidthAsync(string memberNamespace, string rate) =>
        RunAsync("tc", $"-n {Bridge} qdisc add dev {memberNamespace} root tbf rate {rate} burst 16kb latency 2s");

    public Task RemoveBandwidthLimitAsync(string memberNamespace) => RunAsync("tc", $"-n {Bridge} qdisc del dev {memberNamespace} root");

    /// <summary>
    /// Fills a member's links to its peers and its clients with other traffic. Its own packets then queue for about 100 ms, because each
    /// sender keeps a socket buffer of data in the queue.
    /// </summary>
    public async Task FillLinksAsync(string memberNamespace, TimeSpan duration)
    {
        // The traffic goes to a socket of this process on the client link, and to an unused address of this network on the peer link.
        using var sink = new UdpClient(new IPEndPoint(IPAddress.Parse(GetAddress(0)), 0));
        var (port, unused) = (((IPEndPoint)sink.Client.LocalEndPoint!).Port, GetAddress(AddressCount - 1));
        string[] links = ["peer0", "client0"];
        await RunAsync("ip", $"-n {memberNamespace} neigh replace {unused} lladdr 02:00:00:00:00:01 dev peer0");
        await RunAsync("tc", links.Select(link => $"-n {memberNamespace} qdisc add dev {link} root tbf rate 12mbit burst 16kb latency 2s"));
        var senders = new[] { unused, unused, GetAddress(0), GetAddress(0) }.Select(host => RunningProcess.Start(
            Tools.Find("ip")!,
            ["netns", "exec", memberNamespace, "bash", "-c", $"exec dd if=/dev/zero bs=1400 >/dev/udp/{host}/{port}"])).ToList();
        await Task.Delay(duration);
        await Task.WhenAll(senders.Select(sender => sender.DisposeAsync().AsTask()));
        await RunAsync("tc", links.Select(link => $"-n {memberNamespace} qdisc del dev {link} root"));
    }

    /// <summary>Deletes the namespaces, which also deletes their links.</summary>
    public async ValueTask DisposeAsync() => await RunAsync("ip", _namespaces.Select(name => $"netns del {name}"));

    // No other test run on this machine has the same port, but a run that was killed leaves its namespaces behind.
    private static int ReserveId() => Ports.Next() is var id && File.Exists($"/run/netns/{GetBridgeNamespace(id)}") ? ReserveId() : id;

    private static string GetBridgeNamespace(int id) => $"ep{id}sw";

    private static Task<string> RunNftAsync(string memberNamespace, string commands) =>
        RunningProcess.RunAsync(Tools.Find("ip")!, ["netns", "exec", memberNamespace, Tools.Find("nft")!, commands]);

    private static async Task RunAsync(string tool, params IEnumerable<string> commands)
    {
        foreach (var command in commands)
        {
            await RunningProcess.RunAsync(Tools.Find(tool)!, command.Split(' '));
        }
    }

    private string GetAddress(int host)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(host, AddressCount);
        var offset = ((_id - Ports.First) * AddressCount) + host + 1;
        return $"198.{18 + (offset >> 16)}.{(offset >> 8) & 0xff}.{offset & 0xff}";
    }

    private async Task AddNamespaceAsync(string name)
    {
        await RunAsync("ip", $"netns add {name}");
        _namespaces.Add(name);
    }
}
