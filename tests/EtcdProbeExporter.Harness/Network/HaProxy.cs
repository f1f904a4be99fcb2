using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Network;

/// <summary>Runs HAProxy on loopback as a round-robin TCP load balancer. It passes a refused connection on to another member.</summary>
internal sealed class HaProxy(RunningProcess process, int port) : IAsyncDisposable
{
    public const string Tool = "haproxy";

    public string Endpoint { get; } = $"127.0.0.1:{port}";

    public static async Task<HaProxy> StartAsync(EtcdCluster cluster, IEnumerable<EtcdMember> members)
    {
        var port = Ports.Next();
        var file = Path.Combine(cluster.DataDirectory, $"haproxy-{port}.cfg");
        await File.WriteAllLinesAsync(file,
        [
            "listen etcd", $"bind 127.0.0.1:{port}", "mode tcp", "maxconn 100", "balance roundrobin", "option redispatch 1",
            "timeout connect 1s", "timeout client 1h", "timeout server 1h",
            .. members.Select(member => $"server {member.Name} {member.Endpoint}"),
        ]);
        var balancer = new HaProxy(RunningProcess.Start(Tools.Find(Tool)!, ["-db", "-f", file]), port);
        await Condition.EventuallyAsync(balancer.IsListeningAsync, Condition.Deadline, "HAProxy listens");
        return balancer;
    }

    public ValueTask DisposeAsync() => process.DisposeAsync();

    private async Task<bool> IsListeningAsync() => (await RunningProcess.RunAsync("ss", ["-Hltn", $"sport = :{port}"])).Length > 0;
}
