using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Tests.Verdicts;

/// <summary>Round after round, each after the verdicts of the one before.</summary>
internal sealed class JudgedEndpoints(StallPatience? patience = null)
{
    public IReadOnlyList<EndpointVerdict> Newest { get; private set; } = [];

    public IReadOnlyList<EndpointVerdict> Judge(ClusterSnapshot cluster, TimeSpan now) =>
        Newest = new EndpointJudge(patience ?? StallPatience.Longest).After(Newest, cluster, now);
}
