using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Tests.Web;

/// <summary>A fake exporter. By default, it monitors the cluster "prod", whose first member is hung.</summary>
internal sealed class ShownExporter : IServedExporter
{
    public ClusterConfiguration Cluster { get; init; } = new() { Name = "prod", Endpoints = [new EndpointAddress("http", "m1", 2379)] };

    public Round Round { get; init; } = Reported.HungLeader();

    /// <summary>The exception to throw when the cluster states are requested, or null to succeed.</summary>
    public Exception? Defect { get; set; }

    public int Reloads { get; private set; }

    public string Version => "1.2.3";

    public string Configuration => "clusters: []\n";

    public bool Ready => true;

    public IReadOnlyList<Round> Rounds() => Defect is null ? [Diagnosis.Of(Round)] : throw Defect;

    /// <summary>Creates a fake exporter that probes the cluster's only endpoint.</summary>
    public static ShownExporter Probing(ClusterConfiguration cluster)
    {
        var round = Reported.Cluster([Reported.Endpoint(1, null) with { Address = cluster.Endpoints.Single() }]);
        return new ShownExporter { Cluster = cluster, Round = round with { Probes = round.Probes with { Name = cluster.Name } } };
    }

    public ClusterContext? ContextOf(string cluster) => cluster == Cluster.Name ? TestParts.Context(Cluster) : null;

    public Task<IReadOnlyList<string>> ReloadAsync()
    {
        Reloads++;
        return Task.FromResult<IReadOnlyList<string>>([]);
    }
}
