using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Reports;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Tests.Web;

/// <summary>A fake exporter. By default, it monitors the cluster "prod", whose first member is hung.</summary>
internal sealed class FakeExporter : IExporterStatus
{
    public ClusterConfiguration Cluster { get; init; } = new() { Name = "prod", Endpoints = [new EndpointAddress("http", "m1", 2379)] };

    public ClusterState State { get; init; } = TestClusters.HungLeader();

    /// <summary>The report to serve, or null to diagnose <see cref="State"/>.</summary>
    public ClusterReport? Report { get; init; }

    /// <summary>The exception to throw when the cluster reports are requested, or null to succeed.</summary>
    public Exception? ExceptionToThrow { get; set; }

    /// <summary>The reports of additional clusters.</summary>
    public List<ClusterReport> OtherReports { get; } = [];

    /// <summary>The configurations of additional clusters.</summary>
    public List<ClusterConfiguration> OtherClusters { get; } = [];

    public Action? OnGetClusterReports { get; init; }

    public int ReloadCount { get; private set; }

    public string Version => "1.2.3";

    public string Configuration => "clusters: []\n";

    public ShardConfiguration Shard { get; init; } = new();

    public bool IsReady => true;

    public string? LivenessError => null;

    public ClusterProber? FindProber(string cluster) => null;

    public IReadOnlyList<ClusterReport> GetClusterReports()
    {
        OnGetClusterReports?.Invoke();
        return ExceptionToThrow is null ? [Report ?? TestClusters.CreateReport(State), .. OtherReports] : throw ExceptionToThrow;
    }

    /// <summary>Creates a fake exporter that probes the cluster's only endpoint.</summary>
    public static FakeExporter ForCluster(ClusterConfiguration cluster)
    {
        var state = TestClusters.CreateState([TestClusters.CreateEndpoint(1, null) with { Address = cluster.Endpoints.Single() }]);
        return new FakeExporter { Cluster = cluster, State = state with { Probes = state.Probes with { Name = cluster.Name } } };
    }

    public ClusterContext? FindClusterContext(string cluster) =>
        OtherClusters.Prepend(Cluster).Where(c => c.Name == cluster).Select(c => TestDependencies.CreateClusterContext(c)).FirstOrDefault();

    public Task<IReadOnlyList<string>> ReloadAsync()
    {
        ReloadCount++;
        return Task.FromResult<IReadOnlyList<string>>([]);
    }
}
