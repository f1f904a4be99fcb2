using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Diagnostics;

/// <summary>Builds the endpoints of a cluster whose leader is member 1.</summary>
internal static class TestEndpoints
{
    private static readonly ProbeOperation[] Operations =
        [ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status];

    public static EndpointSnapshot Running(int number, int members = 3) =>
        TestClusters.CreateEndpoint(number, TestMembers.Status((ulong)number, 1), members) with { Kind = EndpointKind.Member };

    public static EndpointSnapshot Refusing(int number, bool hasWorked = true) =>
        Failing(number, FailureReason.Connect, ConnectionProblem.ConnectionRefused, hasWorked);

    public static EndpointSnapshot Failing(
        int number, FailureReason reason, ConnectionProblem? problem, bool hasWorked = true, string detail = "test error")
    {
        var endpoint = TestClusters.CreateEndpoint(number, null, 3, [.. Operations.Select(operation => (operation, reason, detail))]);
        return endpoint with
        {
            Kind = hasWorked ? EndpointKind.Member : null,
            LastMemberId = hasWorked ? (ulong)number : null,
            Operations = [.. endpoint.Operations.Select(o => o with { Last = o.Last!.Value with { Problem = problem } })],
        };
    }
}
