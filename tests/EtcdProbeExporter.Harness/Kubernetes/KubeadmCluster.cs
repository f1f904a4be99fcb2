using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Network;

namespace EtcdProbeExporter.Harness.Kubernetes;

/// <summary>Runs the etcd members of three control plane nodes in kubeadm's stacked topology. Requires root.</summary>
internal sealed class KubeadmCluster : IAsyncDisposable
{
    private const int NodeCount = 3;

    private readonly List<IAsyncDisposable> _resources = [];
    private readonly DirectoryInfo _directory = TestDataDirectory.Create();

    private KubeadmCluster()
    {
    }

    public IReadOnlyList<KubeadmNode> Nodes { get; private set; } = [];

    /// <param name="etcdFlags">Additional flags for every member.</param>
    public static async Task<KubeadmCluster> StartAsync(params (string Name, string Value)[] etcdFlags)
    {
        var cluster = new KubeadmCluster();
        try
        {
            await cluster.StartMembersAsync(etcdFlags);
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    /// <summary>Waits until exactly one member reports itself as the leader, and returns its node.</summary>
    public async Task<KubeadmNode> WaitForLeaderAsync()
    {
        var claims = await Condition.EventuallyAsync(
            () => Nodes.FirstOrDefault(node => !node.Etcd.IsRunning) is { } exited
                ? throw new InvalidOperationException($"etcd exited on {exited.Name}: {exited.Etcd.Log}")
                : Task.WhenAll(Nodes.Select(node => node.TryGetEtcdMetricAsync("etcd_server_is_leader"))),
            values => values.All(value => value is not null) && values.Sum() == 1,
            TimeSpan.FromSeconds(60),
            "exactly one member is the leader");
        return Nodes[Array.IndexOf(claims, 1.0)];
    }

    /// <summary>Starts one component per node concurrently. The components are disposed with the cluster.</summary>
    public Task<T[]> StartOnEachNodeAsync<T>(Func<KubeadmNode, Task<T>> start)
        where T : IAsyncDisposable => Task.WhenAll(Nodes.Select(async node => Add(await start(node))));

    /// <summary>Disposes the resource with the cluster, before everything that was added earlier.</summary>
    public T Add<T>(T resource)
        where T : IAsyncDisposable
    {
        lock (_resources)
        {
            _resources.Add(resource);
        }

        return resource;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var resource in Enumerable.Reverse(_resources))
        {
            await resource.DisposeAsync();
        }

        _directory.Delete(recursive: true);
    }

    private async Task StartMembersAsync((string Name, string Value)[] etcdFlags)
    {
        var network = Add(new NamespaceNetwork());
        for (var i = 0; i < NodeCount; i++)
        {
            var (address, _, _, networkNamespace) = await network.AddNodeAsync();
            Nodes = [.. Nodes, new KubeadmNode($"cp{i}", address, networkNamespace!, Path.Combine(_directory.FullName, $"cp{i}"))];
        }

        var initialCluster = string.Join(',', Nodes.Select(node => $"{node.Name}=https://{node.Address}:2380"));
        foreach (var node in Nodes)
        {
            await node.InitializeAsync(Nodes[0], [("initial-cluster", initialCluster), .. etcdFlags]);
        }

        foreach (var node in Nodes)
        {
            Add(node.Etcd).Start();
        }

        await WaitForLeaderAsync();
    }
}
