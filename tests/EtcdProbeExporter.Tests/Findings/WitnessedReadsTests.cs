using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Tests.Findings;

/// <summary>Tests that probe responses are checked for consistency with earlier responses.</summary>
public sealed class WitnessedReadsTests
{
    private static readonly EndpointAddress Endpoint = new("http", "m1", 2379);

    private readonly RoundJudge _judge = new(TimeSpan.FromSeconds(3));

    [Fact]
    public void A_read_that_misses_an_acknowledged_write_is_noticed()
    {
        Round(at: 0).Should().BeEmpty();

        _judge.Happened(Endpoint, new ProbeEvent.Finished(Answered(ProbeOperation.Put, revision: 10, at: 1)));
        _judge.Happened(Endpoint, new ProbeEvent.Finished(Answered(ProbeOperation.Get, revision: 9, at: 2)));

        Round(at: 3).Should().Equal(ViolationKind.StaleLinearizableRead);
    }

    private IEnumerable<ViolationKind> Round(double at)
    {
        var status = Told.Status(1, 1);
        var endpoint = Reported.Endpoint(1, status, 1) with
        {
            Sample = new MemberSample("m1:2379", status, TimeSpan.FromSeconds(at), TimeSpan.FromSeconds(at + 0.1)),
        };
        return _judge.Judge(
            Reported.Snapshot([endpoint]) with { ClusterId = Told.ClusterId },
            TimeSpan.FromSeconds(at + 0.2)).News.Violations.Select(v => v.Kind);
    }

    private static ProbeResult Answered(ProbeOperation operation, long revision, double at) => new()
    {
        Operation = operation,
        EndedAt = Reported.Now,
        Sent = TimeSpan.FromSeconds(at),
        Duration = TimeSpan.FromMilliseconds(100),
        Failure = null,
        Detail = "",
        Answer = new ResponseFacts(Told.ClusterId, 1, revision, 2)
        {
            Evidence = new KeyEvidence("k", operation == ProbeOperation.Put ? null : revision),
        },
    };
}
