using EtcdProbeExporter.FaultInjection.Exporters;
using EtcdProbeExporter.FaultInjection.GroundTruth;
using EtcdProbeExporter.Reports.Json;
using EtcdProbeExporter.Tests.Incidents;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.FaultInjection;

/// <summary>Tests when a headline may report an outage. It first does so at 10 s, and is checked at 20 s.</summary>
public sealed class HeadlineCheckerTests
{
    private const string Outage = "m1 has no leader. Writes are failing on all endpoints.";

    [Theory]
    [InlineData(Outage, 15, null, false)]
    [InlineData(Outage, 9, null, true)]
    [InlineData(Outage, 15, 12, false)]
    [InlineData(Outage, 15, 18, true)]
    [InlineData("m1 has no leader. Writes failed on all endpoints for 3 s.", 15, null, true)]
    public void Outage_must_end_with_a_later_put_unless_the_cluster_probe_has_failed_since(
        string headline, int putSentAt, int? clusterFailedAt, bool isCorrect)
    {
        var put = new PutSample(Seconds(putSentAt), Seconds(putSentAt + 0.1), Succeeded: true);
        var clusterPut = clusterFailedAt is { } at ? new PutSample(Seconds(at - 1), Seconds(at), Succeeded: false) : null;

        HeadlineChecker.Check([new(Seconds(10), Outage, null, []), new(Seconds(20), headline, clusterPut, [put])]).Should()
            .HaveCount(isCorrect ? 0 : 1);
    }

    [Fact]
    public void Sample_has_the_headline_and_the_puts_of_the_status_document()
    {
        var recorder = new TestIncidentRecorder();
        recorder.Record(TestIncidentRecorder.CreateCluster(leader: 0, down: [2, 3]));

        var sample = HeadlineSample.Parse(new StatusDocument([recorder.LatestReport!], _ => null).ToString(), TestClusters.Now);

        HeadlineChecker.ClaimsOutage(sample.Headline).Should().BeTrue();
        sample.ClusterPut.Should().Be(new PutSample(Seconds(-0.003), TimeSpan.Zero, Succeeded: false));
        sample.EndpointPuts.Should().HaveCount(3);
    }
}
