using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Tests.Diagnostics;

namespace EtcdProbeExporter.Tests.Health;

/// <summary><see cref="DataIncident"/> explains the notation of the steps.</summary>
public sealed class ClusterHistoryTests
{
    [Theory]
    [InlineData("hhh --- nnn nnn", 1)]
    [InlineData("hhh nnn", 1)]
    [InlineData("hhh --- nn- nnn", 1)]
    [InlineData("hhh --- rrr rrr", 0)]
    [InlineData("h-- hnn hnn", 0)]
    [InlineData("hhh hhs hhs", 0)]
    [InlineData("nnn --- hhh", 0)]
    [InlineData("hhh ooo ooo", 0)]
    [InlineData("hhh --- ooo", 1)]
    [InlineData("hhh ccc ooo ooo", 0)]
    [InlineData("h c o o", 0)]
    [InlineData("hhh hh- cc- oo- oo-", 0)]
    [InlineData("hhh --- hhh ccc ooo", 0)]
    [InlineData("hhh --- ccc ooo", 1)]
    [InlineData("hhh fff ccc ooo", 1)]
    [InlineData("hhh fff ooo", 1)]
    [InlineData("h - o o", 1)]
    [InlineData("h - s s s", 0)]
    [InlineData("h - n n n", 1)]
    public void New_cluster_ID_is_a_rollback_only_if_the_same_addresses_return_empty(string steps, int rollbacks) =>
        new DataIncident(endpoints: steps.IndexOf(' ', StringComparison.Ordinal)).Run(steps).State.RollbackCount.Should().Be(rollbacks);

    [Theory]
    [InlineData("hhh hh- --- ee- ee- ee- eee eee ee-")]
    [InlineData("hhh --- nn- nn- nn? nnh nnh --l")]
    [InlineData("hhh shh shh sl- sl- -l- -hh")]
    [InlineData("hhh hhs hhs hh- hh? hhh")]
    [InlineData("hhh hh- hhe hhe hh- hh-")]
    [InlineData("hhh --- rr- rr- rrr rr-")]
    [InlineData("hhh --- uu- uu- uuu uu-")]
    public void Reload_at_any_point_of_an_incident_changes_no_verdict_and_no_step(string incident)
    {
        var steps = incident.Split(' ');
        var expected = Run(steps, reloadBefore: -1);

        expected.Distinct().Should().HaveCountGreaterThan(2);
        for (var i = 1; i < steps.Length; i++)
        {
            Run(steps, reloadBefore: i).Should().Equal(expected, $"the reload precedes step {i}");
        }
    }

    /// <summary>Only the probes' writes would show it otherwise, and they can be off.</summary>
    [Fact]
    public void Rollback_is_found_after_a_reload_that_leaves_only_one_of_three_endpoints()
    {
        var incident = new DataIncident();
        incident.Run("hhh");
        incident.Reload();

        incident.Run("h - e").State.RollbackCount.Should().Be(1);
    }

    [Fact]
    public void Total_outage_keeps_the_last_known_membership_and_reports_quorum_loss()
    {
        var diagnosis = new DataIncident().Run("hhh --- ---");

        var view = diagnosis.State.View;
        (view.FailureTolerance, view.QuorumSize, view.RespondingVoterCount, view.HasLeader).Should().Be((-2, 2, 0, false));
        diagnosis.Findings.Select(finding => finding.Text).Should()
            .ContainMatch("*0 of 3 voting members respond, and quorum requires 2. It needs 2 of m1 (down), m2 (down), m3 (down)*");
    }

    private static List<string> Run(string[] steps, int reloadBefore)
    {
        var incident = new DataIncident();
        var verdicts = new List<string>();
        for (var i = 0; i < steps.Length; i++)
        {
            if (i == reloadBefore)
            {
                incident.Reload();
            }

            verdicts.Add(Describe(incident.Run(steps[i])));
        }

        return verdicts;
    }

    private static string Describe(Diagnosis diagnosis)
    {
        var state = diagnosis.State;
        var doubts = diagnosis.Findings.Where(finding => finding.HasOtherHistory)
            .Select(finding => $"{finding.Endpoint} {finding.Summary.Split(", and ")[^1]}").Order();
        return $"{state.View.MainClusterId:x} {state.SplitBrain.State} {state.RollbackCount} {state.ViolationCounts.Values.Sum()} "
            + $"{state.LeaderSince} {state.Changes.Leadership.LeaderChanged} {diagnosis.FirstStep?.Text} {string.Concat(doubts)}";
    }
}
