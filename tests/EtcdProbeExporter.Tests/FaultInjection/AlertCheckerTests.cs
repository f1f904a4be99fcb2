using EtcdProbeExporter.FaultInjection.Client;
using EtcdProbeExporter.FaultInjection.Faults;
using EtcdProbeExporter.FaultInjection.GroundTruth;
using static EtcdProbeExporter.Tests.FaultInjection.CheckerTestData;

namespace EtcdProbeExporter.Tests.FaultInjection;

/// <summary>Tests which pages and tickets a trial must deliver. The detection deadline is 5 s.</summary>
public sealed class AlertCheckerTests
{
    private static readonly FaultAlerts HangAlerts = new(["EtcdEndpointWriteStalled"], ["EtcdDiskStalled"], []);
    private static readonly FaultAlerts DownAlerts = new([], [], ["EtcdEndpointDown"]);
    private static readonly FaultAlerts NoSpaceAlerts = new(["EtcdAlarmNoSpace"], [], []) { RejectsWrites = true };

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
    public void Missing_alerts_and_unexpected_pages_are_reported(
        string fault, double outage, string pages, string tickets, string expectedError)
    {
        var checker = new AlertChecker
        {
            Faults = [fault switch { "hang" => HangAlerts, "down" => DownAlerts, "full" => NoSpaceAlerts, _ => FaultAlerts.None }],
            OutageDuration = Seconds(outage),
            Deadline = Seconds(5),
        };

        checker.Check(SplitNames(pages), SplitNames(tickets)).Should().Equal(expectedError.Length > 0 ? ["alerts: " + expectedError] : []);
        (checker with { IgnoresMissingAlerts = true }).Check(SplitNames(pages), SplitNames(tickets)).Should()
            .NotContain(w => w.StartsWith("alerts: no "));
    }

    [Fact]
    public void Tickets_of_all_faults_are_required_and_delay_pages_are_allowed()
    {
        var checker = new AlertChecker
        {
            Faults = [FaultAlerts.None, DownAlerts],
            AllowedPages = ["EtcdWalFsyncSlow"],
            Tickets = new HashSet<string> { "EtcdLearnerLagging" },
            Deadline = Seconds(5),
        };

        checker.Check(["EtcdWalFsyncSlow"], []).Should()
            .Equal("alerts: no ticket for EtcdEndpointDown", "alerts: no ticket for EtcdLearnerLagging");
        (checker with { OutageDuration = Seconds(8) }).RequiredTickets.Should().Equal("EtcdEndpointDown");
    }

    /// <summary>Writes completed in just under a second, and reads in just over a second.</summary>
    [Theory]
    [InlineData(569, "")]
    [InlineData(300, "alerts: page for EtcdClusterReadsFailing was not expected")]
    public void Read_failure_page_is_allowed_only_for_a_long_wal_delay(int delay, string expectedError)
    {
        var checker = new AlertChecker
        {
            Faults = [FaultAlerts.None],
            AllowedPages = DiskFaults.GetAllowedPages(TimeSpan.FromMilliseconds(delay)),
            OutageDuration = Seconds(0.95),
            Deadline = Seconds(3),
        };

        checker.Check(["EtcdClusterReadsFailing"], []).Should().Equal(expectedError.Length > 0 ? [expectedError] : []);
    }

    [Theory]
    [InlineData("peer partition", "")]
    [InlineData("one-way peer partition", "")]
    [InlineData("client packet loss", "alerts: page for EtcdEndpointNoLeader was not expected")]
    public void Page_for_a_member_without_a_leader_is_allowed_for_a_peer_partition_but_not_for_client_packet_loss(
        string faultName, string expectedError)
    {
        var fault = NetworkFaults.All.Single(f => f.Name == faultName);
        var checker = new AlertChecker { Faults = [fault.Alerts], Deadline = Seconds(5) };

        checker.Check(["EtcdEndpointNoLeader"], []).Should().Equal(expectedError.Length > 0 ? [expectedError] : []);
    }

    [Fact]
    public void Outage_is_the_longest_gap_between_successful_writes_on_any_endpoint()
    {
        var one = CreateWrites(RequestOutcome.Succeeded, 0.01).Where(w => w.SentAt < Seconds(10) || w.SentAt > Seconds(20));
        var other = CreateWrites(RequestOutcome.Succeeded, 0.01, SecondEndpoint)
            .Where(w => w.SentAt < Seconds(13) || w.SentAt > Seconds(30));

        AlertChecker.GetLongestOutage([.. one, .. other], Seconds(0)).Should().Be(Seconds(21 - 12));
        AlertChecker.GetLongestOutage(other, Seconds(0)).Should().Be(Seconds(31 - 12));
    }

    [Theory]
    [InlineData(1, "EtcdClusterWritesFailing", "")]
    [InlineData(1, "", "alerts: no page for EtcdClusterWritesFailing")]
    [InlineData(2, "", "")]
    [InlineData(2, "EtcdClusterWritesFailing", "alerts: page for EtcdClusterWritesFailing was not expected")]
    public void Fault_that_the_client_bypasses_must_page_only_if_it_cuts_the_exporter_off_from_every_member(
        int members, string pages, string expectedError)
    {
        var faultLog = new FaultLog(new TrialClock());
        faultLog.Add(new FaultEffect("blackholed", FirstEndpoint, StateSets.Unresponsive)
        {
            IsBypassedByClient = true,
            StartedAt = Seconds(1),
            EndedAt = Seconds(58),
        });
        string[] endpoints = [FirstEndpoint, SecondEndpoint];
        var trial = CreateTrialData(faultLog, [], []) with
        {
            Samples = endpoints.Take(members).ToDictionary(
                endpoint => endpoint,
                endpoint => (IReadOnlyList<ClientSample>)[.. Enumerable.Range(0, 120).Select(n => CreateWrite(n / 2.0, 0.01, endpoint))]),
        };
        var checker = new AlertChecker
        {
            Faults = [DownAlerts],
            OutageDuration = AlertChecker.GetLongestOutage(trial.GetMemberWrites(), Seconds(0)),
            Deadline = Seconds(5),
        };

        checker.Check(SplitNames(pages), ["EtcdEndpointDown"]).Should().Equal(expectedError.Length > 0 ? [expectedError] : []);
    }

    private static string[] SplitNames(string names) => names.Split(' ', StringSplitOptions.RemoveEmptyEntries);
}
