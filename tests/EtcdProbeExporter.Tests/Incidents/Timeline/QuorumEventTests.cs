using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Incidents.Timeline;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Incidents.Timeline;

public sealed class QuorumEventTests
{
    [Theory]
    [InlineData(true, 1, "the loss of quorum ended: 3 of 3 voting members responded")]
    [InlineData(false, 0, "the loss of quorum ended")]
    [InlineData(false, null, "it is no longer known whether the cluster has quorum")]
    public void End_of_a_lost_quorum_counts_the_members_only_if_enough_responded(bool doRespond, int? tolerance, string expected)
    {
        var lost = TestIncidentRecorder.CreateCluster(leader: 0, 1, 2);
        var next = doRespond ? TestClusters.Healthy() : lost with { View = lost.View with { FailureTolerance = tolerance } };

        TimelineEventFactory.FromChanges(Diagnosis.Diagnose(lost), Diagnosis.Diagnose(next)).Should()
            .ContainSingle(entry => entry.Before == "no_quorum").Which.Text.Should().Be(expected);
    }
}
