using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Tests.Verdicts;

/// <summary>Runs consecutive endpoint evaluations, passing each result to the next evaluation.</summary>
internal sealed class JudgedEndpoints(StallPatience? patience = null)
{
    public IReadOnlyList<EndpointVerdict> Newest { get; private set; } = [];

    public IReadOnlyList<EndpointVerdict> Judge(ClusterSnapshot cluster, TimeSpan now) =>
        Newest = new EndpointJudge(patience ?? StallPatience.Longest).After(Newest, cluster, now);
}
