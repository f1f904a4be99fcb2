using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Tests.Reports;
using static EtcdProbeExporter.Tests.Diagnostics.TestEndpoints;

namespace EtcdProbeExporter.Tests.Diagnostics;

public sealed class RemovedMemberTests
{
    private static readonly ClusterState TwoVoters = TestClusters.CreateState([Running(1, members: 2), Running(2, members: 2)]);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Step_for_a_removed_member_says_how_to_add_it_again(bool hasWorked)
    {
        var state = TestClusters.CreateState([.. TwoVoters.Probes.Endpoints, Refusing(3, hasWorked)]);

        var step = Diagnosis.Diagnose(state).FirstStep!;

        step.Action.Should().NotBe(RemediationAction.Start);
        step.Text.Should().Mention("accident", Cause.StartupRunbook);
    }

    [Fact]
    public void Unadvertised_address_is_down_while_a_listed_member_has_no_endpoint()
    {
        var state = TestClusters.CreateState([Running(1), Running(2), Refusing(9, hasWorked: false)]);

        Diagnosis.Diagnose(state).FirstStep!.Action.Should().Be(RemediationAction.Start);
    }

    [Fact]
    public void Cluster_that_shrinks_to_two_voters_gets_a_notice_and_then_a_warning_until_it_grows()
    {
        var sequence = new DiagnosisSequence();
        sequence.Next(TestClusters.Healthy());

        var early = sequence.Next(DiagnosisSequence.At(TwoVoters, 60));
        var late = sequence.Next(DiagnosisSequence.At(TwoVoters, 360));
        var grown = sequence.Next(DiagnosisSequence.At(TestClusters.Healthy(), 370));

        (early.IsHealthy, early.IsAllClear).Should().Be((true, false));
        late.MostUrgent!.Text.Should().Mention("m3", "two voting members");
        late.FirstStep!.Text.Should().Mention("Add a third", Cause.StartupRunbook);
        grown.IsAllClear.Should().BeTrue();
    }

    [Fact]
    public void Cluster_that_always_had_two_voters_stays_quiet() =>
        new DiagnosisSequence().Run(TwoVoters, 360).Should().OnlyContain(diagnosis => diagnosis.IsAllClear);
}
