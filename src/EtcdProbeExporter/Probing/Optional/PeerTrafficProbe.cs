using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Monitoring;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>Adds <see cref="PeerTrafficSamples"/> to each state, from the samples that have already been fetched.</summary>
internal sealed class PeerTrafficProbe(ClusterContext cluster) : IEvidenceCollector
{
    public ClusterState Attach(ClusterState state)
    {
        if (SamplingPolicy.FindPeerReporter(state.Endpoints) is not { } reporter)
        {
            return state;
        }

        var history = cluster.MemberMetrics.Get(reporter.Address.Label);
        var timing = new RaftTiming(cluster.Probe.ElectionTimeout);
        return state.With(PeerTrafficSamples.From(history, timing, cluster.Time.Now()));
    }
}
