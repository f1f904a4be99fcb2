using EtcdProbeExporter.Campaign.Client;
using EtcdProbeExporter.Campaign.Faults;
using EtcdProbeExporter.Campaign.Truth;
using static EtcdProbeExporter.Tests.Campaign.Observed;

namespace EtcdProbeExporter.Tests.Campaign;

/// <summary>Tests which pages and tickets a trial must deliver. The detection deadline is 5 s.</summary>
public sealed class AlertJudgeTests
{
    private static readonly Alerts Hang = new(["EtcdEndpointWriteStalled"], ["EtcdDiskStalled"], []);
    private static readonly Alerts Down = new([], [], ["EtcdEndpointDown"]);
    private static readonly Alerts Full = new(["EtcdAlarmNoSpace"], [], []) { IsRefusal = true };

    [Theory]
    [InlineData("hang", 0.5, "EtcdEndpointWriteStalled", "", "")]
    [InlineData("hang", 0.5, "EtcdEndpointWriteStalled EtcdDiskStalled", "", "")]
    [InlineData("hang", 0.5, "", "", "no page for EtcdEndpointWriteStalled")]
    [InlineData("hang", 0.5, "EtcdEndpointWriteStalled EtcdQuorumLost", "", "page for EtcdQuorumLost was not expected")]
    [InlineData("hang", 2, "EtcdEndpointWriteStalled EtcdQuorumLost", "", "")]
    [InlineData("hang", 25, "EtcdClusterWritesFailing", "", "")]
    [InlineData("hang", 25, "", "", "no page for EtcdClusterWritesFailing")]
    [InlineData("hang", 10, "", "", "")]
    [InlineData("down", 0.5, "", "EtcdEndpointDown", "")]
    [InlineData("down", 0.5, "", "", "no ticket for EtcdEndpointDown")]
    [InlineData("down", 25, "EtcdClusterWritesFailing", "", "no ticket for EtcdEndpointDown")]
    [InlineData("down", 0.5, "EtcdSplitBrain", "EtcdEndpointDown", "page for EtcdSplitBrain was not expected")]
    [InlineData("none", 0.5, "", "", "")]
    [InlineData("none", 0.5, "EtcdClusterWritesFailing", "", "page for EtcdClusterWritesFailing was not expected")]
    [InlineData("full", 25, "EtcdAlarmNoSpace", "", "")]
    [InlineData("full", 25, "EtcdClusterWritesFailing", "", "no page for EtcdAlarmNoSpace")]
    public void What_must_come_comes_and_nothing_else_pages(string fault, double outage, string pages, string tickets, string wrong)
    {
        var judge = new AlertJudge
        {
            Faults = [fault switch { "hang" => Hang, "down" => Down, "full" => Full, _ => Alerts.None }],
            Outage = Seconds(outage),
            Bound = Seconds(5),
        };

        judge.Judge(Names(pages), Names(tickets)).Should().Equal(wrong.Length > 0 ? ["alerts: " + wrong] : []);
        (judge with { MayMiss = true }).Judge(Names(pages), Names(tickets)).Should().NotContain(w => w.StartsWith("alerts: no "));
    }

    [Fact]
    public void Simultaneous_faults_each_have_their_ticket_and_the_length_of_a_delay_its_page()
    {
        var judge = new AlertJudge
        {
            Faults = [Alerts.None, Down],
            MayPage = ["EtcdWalFsyncSlow"],
            Tickets = new HashSet<string> { "EtcdLearnerLagging" },
            Bound = Seconds(5),
        };

        judge.Judge(["EtcdWalFsyncSlow"], []).Should()
            .Equal("alerts: no ticket for EtcdEndpointDown", "alerts: no ticket for EtcdLearnerLagging");
        (judge with { Outage = Seconds(8) }).DemandedTickets.Should().Equal("EtcdEndpointDown");
    }

    /// <summary>Writes completed in just under a second, and reads in just over a second.</summary>
    [Theory]
    [InlineData(569, "")]
    [InlineData(300, "alerts: page for EtcdClusterReadsFailing was not expected")]
    public void With_a_slow_log_reads_may_run_out_of_time_though_writes_do_not(int delay, string wrong)
    {
        var judge = new AlertJudge
        {
            Faults = [Alerts.None],
            MayPage = DiskFaults.PagesOf(TimeSpan.FromMilliseconds(delay)),
            Outage = Seconds(0.95),
            Bound = Seconds(3),
        };

        judge.Judge(["EtcdClusterReadsFailing"], []).Should().Equal(wrong.Length > 0 ? [wrong] : []);
    }

    [Fact]
    public void An_outage_is_when_no_endpoint_takes_a_write()
    {
        var one = Writes(Ending.Done, 0.01).Where(w => w.Start < Seconds(10) || w.Start > Seconds(20));
        var other = Writes(Ending.Done, 0.01, Other).Where(w => w.Start < Seconds(13) || w.Start > Seconds(30));

        AlertJudge.LongestOutage([.. one, .. other], Seconds(0)).Should().Be(Seconds(21 - 12));
        AlertJudge.LongestOutage(other, Seconds(0)).Should().Be(Seconds(31 - 12));
    }

    private static string[] Names(string names) => names.Split(' ', StringSplitOptions.RemoveEmptyEntries);
}
