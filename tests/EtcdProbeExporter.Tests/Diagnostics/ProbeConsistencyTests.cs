using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consistency;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Diagnostics;

/// <summary>Tests that probe responses are checked for consistency with earlier responses.</summary>
public sealed class ProbeConsistencyTests
{
    private static readonly EndpointAddress Endpoint = new("http", "m1", 2379);

    private readonly ClusterEvaluator _evaluator = new(TimeSpan.FromSeconds(3));

    [Fact]
    public void Read_that_misses_an_acknowledged_write_is_a_violation()
    {
        Evaluate(at: 0).Should().BeEmpty();

        _evaluator.History.OnProbeEvent(Endpoint, new ProbeEvent.Finished(CreateResult(ProbeOperation.Put, revision: 10, at: 1)));
        _evaluator.History.OnProbeEvent(Endpoint, new ProbeEvent.Finished(CreateResult(ProbeOperation.Get, revision: 9, at: 2)));

        Evaluate(at: 3).Should().Equal(ViolationKind.StaleLinearizableRead);
    }

    private IEnumerable<ViolationKind> Evaluate(double at)
    {
        var status = TestMembers.Status(1, 1);
        var endpoint = TestClusters.CreateEndpoint(1, status, 1) with
        {
            Sample = new StatusSample("m1:2379", status, At(at), At(at + 0.1)),
        };
        return _evaluator.Evaluate(
            TestClusters.CreateSnapshot([endpoint]) with { ClusterId = TestMembers.ClusterId },
            At(at + 0.2)).Changes.Violations.Select(v => v.Kind);
    }

    private static ProbeResult CreateResult(ProbeOperation operation, long revision, double at) => new()
    {
        Operation = operation,
        EndedAtUtc = TestClusters.Now,
        SentAt = At(at),
        Duration = TimeSpan.FromMilliseconds(100),
        Failure = null,
        Detail = "",
        Response = new ResponseMetadata(TestMembers.ClusterId, operation == ProbeOperation.Put ? 1UL : 2UL, revision, 2)
        {
            Evidence = new KeyEvidence("k", operation == ProbeOperation.Put ? null : revision),
        },
    };
}
