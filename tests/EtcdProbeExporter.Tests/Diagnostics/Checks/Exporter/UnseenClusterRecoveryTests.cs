using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Checks.Exporter;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Diagnostics.Checks.Exporter;

/// <summary>Tests an exporter until the moment at which its only configured endpoint first responds.</summary>
public sealed class UnseenClusterRecoveryTests
{
    [Fact]
    public void Unknown_state_is_critical_because_the_endpoint_may_be_the_only_member()
    {
        var seed = TestEndpoints.Refusing(1, hasWorked: false);
        var state = TestClusters.CreateState([seed], writable: false, clusterFailure: FailureReason.Connect) with { UsesDiscovery = true };

        Diagnosis.Diagnose(state).Findings.Single(f => f.Cause == UnseenCluster.Unseen).Level.Should().Be(Severity.Critical);
    }

    [Theory]
    [InlineData(FailureReason.Connect, 9, false)]
    [InlineData(FailureReason.Timeout, 9, false)]
    [InlineData(FailureReason.Timeout, 11, true)]
    [InlineData(FailureReason.NoSpace, 9, true)]
    internal void Failed_cluster_probe_is_an_outage_unless_it_went_unanswered_before_the_first_response(
        FailureReason reason, int failedAtSecond, bool isOutage)
    {
        var response = new ProbeResult { SentAt = Instant.Origin + TimeSpan.FromSeconds(10) };
        var failure = ProbeResult.Failed(reason, "failed") with { SentAt = Instant.Origin + TimeSpan.FromSeconds(failedAtSecond) };
        var endpoint = TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1));
        endpoint = endpoint with { Operations = [.. endpoint.Operations.Select(o => o with { RecentResults = [response] })] };
        var state = TestClusters.CreateState([endpoint], writable: false);
        var probes = state.Probes with { Operations = [new(ProbeOperation.Put, failure, null, TimeSpan.Zero)] };

        var diagnosis = Diagnosis.Diagnose(state with { UsesDiscovery = true, Probes = probes });

        diagnosis.Findings.Any(f => f.Cause == ClusterCauses.WritesFailing).Should().Be(isOutage);
        diagnosis.Findings.Should().NotContain(f => f.Cause == UnseenCluster.Unseen);
        diagnosis.IsWritable.Should().Be(isOutage ? false : null);
    }
}
