using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Monitoring;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>Adds <see cref="PeerTrafficSamples"/> to each state, from the samples that have already been fetched.</summary>
internal sealed class PeerTrafficProbe(ClusterContext cluster) : IEvidenceCollector
{
    public ClusterState Attach(ClusterState state) => SamplingPolicy.FindPeerReporter(state.Endpoints) is { } reporter
        ? state.With(PeerTrafficSamples.From(
            cluster.MemberMetrics.Get(reporter.Address.Label), new RaftTiming(cluster.Probe.ElectionTimeout), cluster.Time.Now()))
        : state;
}
