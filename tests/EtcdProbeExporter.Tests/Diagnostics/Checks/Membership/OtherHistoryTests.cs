using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consistency;
using EtcdProbeExporter.Tests.Reports;
using static EtcdProbeExporter.Tests.Diagnostics.TestEndpoints;

namespace EtcdProbeExporter.Tests.Diagnostics.Checks.Membership;

/// <summary>
/// Tests what is said about a stopped member whose data may not be that of the running members. <see cref="DataIncident"/> explains the
/// notation of the incidents.
/// </summary>
public sealed class OtherHistoryTests
{
    [Theory]
    [InlineData("hhh hh-")]
    [InlineData("hh-")]
    [InlineData("hhh --- eee eee ee-")]
    [InlineData("hhh hhs hhh hh-")]
    [InlineData("ee- ---")]
    public void Member_without_such_evidence_is_only_down(string incident) =>
        FindFaultOfThird(new DataIncident().Run(incident)).Summary.Should().EndWith("is down");

    [Theory]
    [InlineData("hhh hhs hh-", "another cluster ID")]
    [InlineData("hhh hhs hh?", "another cluster ID")]
    [InlineData("hhh --- rr-", "another cluster ID")]
    [InlineData("hhh --- uu-", "another cluster ID")]
    [InlineData("hhh --- nn- nn-", "another cluster ID")]
    [InlineData("hhh --- ee- ee-", "no client URL")]
    [InlineData("ee-", "no client URL")]
    [InlineData("ee?", "no client URL")]
    [InlineData("rr-", "no client URL")]
    public void Finding_states_the_evidence(string incident, string evidence) =>
        FindFaultOfThird(new DataIncident().Run(incident)).Summary.Should().Contain(evidence);

    [Fact]
    public void Evidence_does_not_change_the_step_of_the_cause()
    {
        var diagnosis = new DataIncident().Run("hhh --- ee- ee-");

        diagnosis.GetStepText(FindFaultOfThird(diagnosis)).Should().Be(new DataIncident().Run("hhh hh-").FirstStep!.Text);
    }

    [Theory]
    [InlineData("hhh hhs hh-", "down_after_split m3:2379")]
    [InlineData("hhh --- uu-", "down m3:2379")]
    [InlineData("hhh --- ee- ee-", "rolled_back ")]
    [InlineData("hhh hhs hh- l--", "down m2:2379")]
    [InlineData("hhh hhs hh- l?-", "silent m2:2379")]
    [InlineData("hhh hhs hh- ll- ll-", "nobody_leads ")]
    public void Member_with_another_history_ranks_below_other_faults_and_a_rollback(string incident, string first)
    {
        var step = new DataIncident().Run(incident).FirstStep!;

        $"{step.Cause.Name} {step.Endpoint}".Should().Be(first);
    }

    [Theory]
    [InlineData("hhh --- a-- a-- a--")]
    [InlineData("h-- --- a-- a-- a--")] // The other members never responded to this exporter.
    public void Rollback_precedes_the_members_that_the_emptied_node_does_not_list(string incident)
    {
        var diagnosis = new DataIncident().Run(incident);

        diagnosis.FirstStep!.Cause.Name.Should().Be("rolled_back");
        diagnosis.GetStepText(FindFaultOfThird(diagnosis)).Should().Contain("remov");
    }

    /// <summary>k3s and RKE2 restore on one server, while the others are stopped and still have the old data.</summary>
    [Theory]
    [InlineData("hhh --- s-- s-- s--")]
    [InlineData("hhh --- e-- e-- e--")]
    [InlineData("hhh --- r-- r-- r--")]
    public void Restore_on_one_server_orders_no_start_of_the_others(string incident)
    {
        var exporter = new DataIncident();

        var steps = incident.Split(' ').SelectMany(step => exporter.Run(step).GetStepTexts()).ToList();

        steps.Should().ContainMatch("*Start a member*");
        steps.SelectMany(StepOrders.Find).Should().BeEmpty();
    }

    [Theory]
    [InlineData(1)]
    [InlineData(20_000)]
    public void Address_that_is_added_after_a_restore_gets_the_finding_and_the_step_of_any_member_that_is_down(int minutesLater)
    {
        var state = TestClusters.CreateState([Running(1), Running(2), Refusing(3, hasWorked: false)]);
        var restore = new RecordedRestore(state.TakenAt.AddMinutes(-minutesLater), new SnapshotRestore(7, 2, 3101, 11));
        var ordinary = Diagnosis.Diagnose(state);

        var diagnosis = Diagnosis.Diagnose(state with { Restores = [restore] });

        FindFaultOfThird(diagnosis).Text.Should().Be(FindFaultOfThird(ordinary).Text);
        diagnosis.FirstStep!.Text.Should().Be(ordinary.FirstStep!.Text);
    }

    /// <summary>An exporter that started after the removal does not know which member the address had.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Removed_member_is_not_told_to_start(bool hasResponded)
    {
        var state = TestClusters.CreateState([Running(1, members: 2), Running(2, members: 2), Refusing(3, hasResponded)]);

        var diagnosis = Diagnosis.Diagnose(state);

        diagnosis.FirstStep!.Text.Should().Contain("remov").And.NotContain("Start a member");
        diagnosis.GetStepTexts().SelectMany(StepOrders.Find).Should().BeEmpty();
    }

    private static Finding FindFaultOfThird(Diagnosis diagnosis) => diagnosis.FindFault(diagnosis.State.Endpoints[2])!;
}
