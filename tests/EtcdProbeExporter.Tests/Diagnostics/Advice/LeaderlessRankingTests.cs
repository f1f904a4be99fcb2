using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Incidents;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Diagnostics.Advice;

/// <summary>Tests which problem comes first in a cluster without a leader.</summary>
public sealed class LeaderlessRankingTests
{
    [Fact]
    public void Expired_peer_certificates_come_first_when_the_cluster_has_no_leader() =>
        Diagnosis.Diagnose(WithExpiredPeerCertificates(TestIncidentRecorder.CreateCluster(leader: 0))).FirstStep!.Target.Should()
            .Be(RemediationTarget.PeerCertificate);

    [Fact]
    public void Cluster_without_a_leader_does_not_blame_the_network()
    {
        var step = Diagnosis.Diagnose(TestIncidentRecorder.CreateCluster(leader: 0)).FirstStep!;

        (step.Cause.Name, step.Action).Should().Be(("nobody_leads", RemediationAction.Investigate));
        step.Text.Should().StartWith("Cause not determined.");
    }

    [Fact]
    public void Member_that_never_started_comes_first_when_quorum_needs_it()
    {
        var only = TestClusters.CreateEndpoint(1, TestMembers.Status(1, 0), 1, (ProbeOperation.Put, FailureReason.NoLeader, "no leader"));
        var state = TestClusters.CreateState(
            [only with { Members = [.. only.Members!, new ClusterMember(0xabc123, "", [], false)] }],
            writable: false,
            clusterFailure: FailureReason.NoLeader);

        var step = Diagnosis.Diagnose(state).FirstStep!;

        (step.Cause.Name, step.Action).Should().Be(("never_started", RemediationAction.Start));
        step.Text.Should().Contain("abc123", "a member has no name until it starts").And.NotContainEquivalentOf("remov");
    }

    private static ClusterState WithExpiredPeerCertificates(ClusterState state)
    {
        var (from, to) = (TestClusters.Now.AddYears(-1), TestClusters.Now.AddHours(-1));
        var certificate = new CertificateValidity(from, to, to);
        var result = new PeerCertificateResult(certificate);
        var endpoints = state.Endpoints.Select(
            e => e with { Probes = e.Probes with { OptionalResults = e.Probes.OptionalResults.With(result) } });
        return state with { Endpoints = [.. endpoints] };
    }
}
