using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json;

namespace EtcdProbeExporter.Harness;

/// <summary>
/// Runs three members in separate network namespaces to test network faults. Each member has one link to clients in the test's namespace
/// and one link to its peers through a bridge in a fourth namespace. Removing a member's port from the bridge partitions it from its peers
/// only, without an error on either side. Requires root.
/// </summary>
internal sealed class NamespacedCluster : IAsyncDisposable
{
    /// <summary>
    /// An nftables expression that matches the lease renewals that followers forward to the leader over HTTP, outside raft. It matches a
    /// payload that starts with <c>POST /leases</c> after a 32-byte TCP header, the size that Linux sends with timestamps enabled.
    /// </summary>
    public const string LeaseRenewals = "tcp dport 2380 @th,256,64 0x504f5354202f6c65";

    private static int _next;

    // The kernel removes the links of a deleted namespace asynchronously, so each cluster uses unique names and addresses.
    private readonly int _instance = Interlocked.Increment(ref _next);
    private readonly int _net = Environment.ProcessId % 200;
    private readonly string _data;
    private readonly List<RunningProcess> _members = [];

    private NamespacedCluster() => _data = Directory.CreateTempSubdirectory("etcd-probe-netns-").FullName;

    public IReadOnlyList<string> Endpoints => [.. Enumerable.Range(0, 3).Select(i => $"{Client(i)}:2379")];

    private string Prefix => string.Create(CultureInfo.InvariantCulture, $"ep{Environment.ProcessId % 10000}{_instance}");

    private string Switch => Prefix + "sw";

    public static async Task<NamespacedCluster> StartAsync()
    {
        var cluster = new NamespacedCluster();
        try
        {
            await cluster.BuildAsync(EtcdRelease.UnderTest);
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    /// <summary>Waits until exactly one member reports itself as the leader, and returns its index.</summary>
    public async Task<int> LeaderAsync() => await Condition.EventuallyAsync(
        async () =>
        {
            var claims = await Task.WhenAll(Enumerable.Range(0, 3).Select(LeadsAsync));
            return claims.Count(c => c) == 1 ? Array.IndexOf(claims, true) : -1;
        },
        leader => leader >= 0,
        TimeSpan.FromSeconds(30),
        "exactly one member is the leader");

    /// <summary>Partitions a member from its peers. Clients can still reach it.</summary>
    public Task CutAsync(int member) => IpAsync("-n", Switch, "link", "set", $"{Prefix}p{member}", "nomaster");

    public Task HealAsync(int member) => IpAsync("-n", Switch, "link", "set", $"{Prefix}p{member}", "master", "br0");

    /// <summary>Drops only the lease renewals that followers forward to the member.</summary>
    public Task DropLeaseRenewalsAsync(int member) => InsideAsync(
        member, "nft", "add table inet fault; add chain inet fault in { type filter hook input priority 0; }; "
            + $"add rule inet fault in {LeaseRenewals} drop");

    /// <summary>Drops a percentage of the packets between the member and its peers.</summary>
    public Task DropPeerPacketsAsync(int member, int percent) => InsideAsync(
        member, "nft", "add table inet fault; add chain inet fault in { type filter hook input priority 0; }; "
            + "add chain inet fault out { type filter hook output priority 0; }; "
            + $"add rule inet fault in iifname != client0 numgen random mod 100 < {percent} drop; "
            + $"add rule inet fault out oifname != client0 numgen random mod 100 < {percent} drop");

    /// <summary>Removes the packet filter rules of the member.</summary>
    public Task LetPassAsync(int member) => InsideAsync(member, "nft", "delete table inet fault");

    /// <summary>Simulates an MTU black hole between the member and its clients, in both directions.</summary>
    public Task DropLargePacketsAsync(int member) => InsideAsync(
        member, "nft", "add table inet fault; add chain inet fault in { type filter hook input priority 0; }; "
            + "add chain inet fault out { type filter hook output priority 0; }; "
            + "add rule inet fault in iifname client0 meta length > 1000 drop; "
            + "add rule inet fault out oifname client0 meta length > 1000 drop");

    public async ValueTask DisposeAsync()
    {
        foreach (var member in _members)
        {
            await member.DisposeAsync();
        }

        foreach (var name in Enumerable.Range(0, 3).Select(Namespace).Append(Switch))
        {
            await RunningProcess.RunAsync("sh", ["-c", $"ip netns del {name} 2>/dev/null || true"]); // This also deletes its links.
        }

        Directory.Delete(_data, recursive: true);
    }

    private string Namespace(int member) => $"{Prefix}n{member}";

    private string Subnet(int number) => string.Create(CultureInfo.InvariantCulture, $"10.{_net}.{(_instance * 4) + number}");

    private string Client(int member) => Subnet(member) + ".2";

    private string Peer(int member) => $"{Subnet(3)}.{member + 1}";

    private async Task BuildAsync(EtcdRelease release)
    {
        await IpAsync("netns", "add", Switch);
        await IpAsync("-n", Switch, "link", "add", "br0", "type", "bridge");
        await IpAsync("-n", Switch, "link", "set", "br0", "up");
        for (var i = 0; i < 3; i++)
        {
            var name = Namespace(i);
            await IpAsync("netns", "add", name);
            await IpAsync("-n", name, "link", "set", "lo", "up");
            await IpAsync("link", "add", $"{Prefix}c{i}", "type", "veth", "peer", "name", "client0", "netns", name);
            await IpAsync("addr", "add", Subnet(i) + ".1/24", "dev", $"{Prefix}c{i}");
            await IpAsync("link", "set", $"{Prefix}c{i}", "up");
            await IpAsync("-n", name, "addr", "add", $"{Client(i)}/24", "dev", "client0");
            await IpAsync("-n", name, "link", "set", "client0", "up");
            await IpAsync("-n", Switch, "link", "add", $"{Prefix}p{i}", "type", "veth", "peer", "name", "peer0", "netns", name);
            await IpAsync("-n", Switch, "link", "set", $"{Prefix}p{i}", "master", "br0", "up");
            await IpAsync("-n", name, "addr", "add", $"{Peer(i)}/24", "dev", "peer0");
            await IpAsync("-n", name, "link", "set", "peer0", "up");
        }

        var peers = string.Join(',', Enumerable.Range(0, 3).Select(i => $"m{i}=http://{Peer(i)}:2380"));
        for (var i = 0; i < 3; i++)
        {
            _members.Add(RunningProcess.Start(
                "ip",
                [
                    "netns", "exec", Namespace(i), release.Etcd, "--name", $"m{i}", "--data-dir", Path.Combine(_data, $"m{i}"),
                    "--listen-client-urls", $"http://{Client(i)}:2379", "--advertise-client-urls", $"http://{Client(i)}:2379",
                    "--listen-peer-urls", $"http://{Peer(i)}:2380", "--initial-advertise-peer-urls", $"http://{Peer(i)}:2380",
                    "--initial-cluster", peers, "--initial-cluster-state", "new", "--logger", "zap", "--log-outputs", "stderr",
                ],
                RuntimeInformation.OSArchitecture == Architecture.Arm64
                    ? new Dictionary<string, string> { ["ETCD_UNSUPPORTED_ARCH"] = "arm64" }
                    : null));
        }

        await LeaderAsync();
    }

    private Task<string> InsideAsync(int member, string tool, params string[] arguments) =>
        IpAsync(["netns", "exec", Namespace(member), Tools.Find(tool)!, .. arguments]);

    private async Task<bool> LeadsAsync(int member)
    {
        try
        {
            using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(1) };
            using var body = new StringContent("{}");
            using var answer = await http.PostAsync(new Uri($"http://{Client(member)}:2379/v3/maintenance/status"), body);
            using var json = JsonDocument.Parse(await answer.Content.ReadAsStringAsync());
            return json.RootElement.GetProperty("leader").GetString() == json.RootElement.GetProperty("header").GetProperty("member_id")
                .GetString();
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException or JsonException or KeyNotFoundException)
        {
            return false; // The member is still starting or has no leader.
        }
    }

    private static Task<string> IpAsync(params string[] arguments) => RunningProcess.RunAsync(Tools.Find("ip")!, arguments);
}
