using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Incidents.Tracking;

public sealed class FaultEvidenceTests
{
    /// <summary>Both states have the same alert.</summary>
    [Theory]
    [InlineData(600, 3, "unresponsive", "the hung process was restarted")]
    [InlineData(5, 60, "unreachable", "the member was only briefly unresponsive before it exited")]
    public void Longest_of_equally_specific_states_is_kept(int unresponsiveSeconds, int unreachableSeconds, string state, string because)
    {
        var recorder = new TestIncidentRecorder();
        recorder.Record(TestClusters.Healthy());
        recorder.Record(CreateUnresponsiveCluster(), unresponsiveSeconds);
        recorder.Record(TestIncidentRecorder.CreateCluster(leader: 2, 1), unreachableSeconds);
        recorder.Record(TestClusters.Healthy());

        recorder.LatestIncident.Cause.State.Should().Be(state, because);
        recorder.LatestIncident.Faults.Should().ContainSingle(f => f.Endpoint == "m1:2379");
    }

    private static ClusterState CreateUnresponsiveCluster()
    {
        var all = new[] { ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status };
        return TestClusters.CreateState(
            [
                TestClusters.CreateEndpoint(1, null, 3, [.. all.Select(o => (o, FailureReason.Timeout, "no response within 5 s"))]),
                TestClusters.CreateEndpoint(2, TestMembers.Status(2, 2)),
                TestClusters.CreateEndpoint(3, TestMembers.Status(3, 2)),
            ],
            stateOverrides: (1, EndpointState.Unresponsive, null));
    }
}
