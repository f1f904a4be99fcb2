using System.Text.RegularExpressions;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Stalls;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Reports.Text;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Incidents.Tracking;

/// <summary>Tests that the durations of an incident agree with each other and claim no more than the exporter observed.</summary>
public sealed class IncidentDurationTests
{
    private readonly TestIncidentRecorder _recorder = new();

    [Theory]
    [InlineData(5)] // The incident is still in its recovery period.
    [InlineData(11)]
    public void Report_shows_one_duration_for_an_outage_that_spans_the_incident(int healthySeconds)
    {
        _recorder.Record(TestClusters.Healthy());
        _recorder.Record(TestClusters.HungLeader(), 20);
        _recorder.Record(TestClusters.Healthy(), healthySeconds);

        var report = IncidentReportFormatter.FormatText([_recorder.LatestIncident], TestClusters.Now, 1000);

        Regex.Matches(report, @" (\d+ s|less than a second)\b").Select(m => m.Groups[1].Value).Should().Equal("27 s", "27 s");
    }

    [Theory]
    [InlineData(3, "3 s")]
    [InlineData(23.6, "24 s")]
    public void Write_outage_is_shown_as_it_is_stored(double seconds, string expected)
    {
        _recorder.Record(TestClusters.Healthy());
        _recorder.Record(TestClusters.HungLeader(), 20);
        _recorder.Record(TestClusters.Healthy(), 11);

        (_recorder.LatestIncident with { Cost = new IncidentCost { NotWritableSeconds = seconds } }).Sentence.Should()
            .Mention(Phrases.OnAllEndpoints, expected);
    }

    [Fact]
    public void Stalled_endpoint_has_no_failed_writes_while_each_of_its_puts_succeeds()
    {
        var stalled = TestClusters.CreateState(
            TestClusters.Healthy().Probes.Endpoints, stateOverrides: (1, EndpointState.WriteStalled, StallLocation.Undetermined));
        _recorder.Record(TestClusters.Healthy());
        _recorder.Record(stalled, 8);
        _recorder.Record(TestClusters.Healthy(), 11);

        _recorder.LatestIncident.Cost.Endpoints.Should().BeEmpty();
        _recorder.LatestIncident.Sentence.Should().EndWith("Writes continued to succeed.").And.NotContain("failed");
    }

    [Fact]
    public void Second_outage_of_an_incident_is_not_presented_as_the_continuation_of_the_first()
    {
        _recorder.Record(TestClusters.Healthy(), 3);
        _recorder.ReportPut(0.01);
        _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 0, 1, 2), 10);
        _recorder.LatestIncident.Sentence.Should().Contain(Phrases.OnAllEndpoints).And.NotContain("in total");

        _recorder.ReportPut(0.01);
        _recorder.Record(TestClusters.Healthy(), 3);
        _recorder.Record(TestIncidentRecorder.CreateCluster(leader: 0, 1, 2), 5);

        _recorder.LatestIncident.Sentence.Should().Contain(Phrases.OnAllEndpoints).And.NotContain("in total");

        _recorder.Record(TestClusters.Healthy());
        _recorder.LatestIncident.Sentence.Should().Mention(Phrases.OnAllEndpoints, "2 times", "in total");
    }

    [Fact]
    public void Fault_that_predates_the_exporter_has_a_lower_bound_as_its_duration()
    {
        _recorder.Record(TestClusters.HungLeader(), 10);

        _recorder.LatestIncident.Sentence.Should().Mention("through m1", Phrases.HaveFailed, "at least 15 s");
    }

    [Fact]
    public void Check_gives_no_duration_for_a_fault_that_it_saw_for_less_than_a_second() =>
        TestClusters.CreateReport(TestIncidentRecorder.CreateCluster(leader: 2, 1)).Headline.Should().Contain("Writes through m1 have failed.");
}
