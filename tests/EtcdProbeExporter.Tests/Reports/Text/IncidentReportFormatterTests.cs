using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Reports.Text;
using EtcdProbeExporter.Tests.Incidents;

namespace EtcdProbeExporter.Tests.Reports.Text;

/// <summary>Tests the output of the <c>report</c> subcommand.</summary>
public sealed class IncidentReportFormatterTests
{
    private readonly TestIncidentRecorder _recorder = new();

    public IncidentReportFormatterTests()
    {
        _recorder.Record(TestClusters.Healthy());
        _recorder.ReportPut(5, FailureReason.Timeout);
        _recorder.Record(TestClusters.HungLeader(), 20);
        _recorder.ReportPut(0.3);
        _recorder.Record(TestClusters.Healthy(), 11);
    }

    [Fact]
    [Trait("Snapshot", "yes")]
    public void Resolved_incident_matches_the_snapshot() =>
        SnapshotFile.ShouldBe("report.txt", IncidentReportFormatter.FormatText(_recorder.History.Incidents, TestClusters.Now, 100));

    [Theory]
    [InlineData(0, "Writes continued to succeed.")]
    [InlineData(1, "Some probe writes failed.")]
    public void Headline_and_cost_without_an_outage_agree_with_the_failed_writes(int writesFailed, string expected)
    {
        var incident = _recorder.LatestIncident with { Cost = new IncidentCost { WritesFailed = writesFailed, NotWritableSeconds = 0 } };

        incident.Sentence.Should().EndWith(expected);
        IncidentImpact.Describe(incident).Count(fact => fact.Label == "Failed probe writes").Should().Be(writesFailed);
    }

    [Theory]
    [InlineData(0.0, "none observed", "failed for 27 s, while other members served")]
    [InlineData(3.0, "3 s", "failed for 27 s, while other members served most of that time")]
    [InlineData(25.0, "25 s", "failed for 27 s")]
    [InlineData(null, "unknown", "failed for 27 s")]
    public void Cost_begins_with_the_cluster_and_says_whether_other_members_served(double? outage, string cluster, string member)
    {
        var incident = _recorder.LatestIncident with { Cost = _recorder.LatestIncident.Cost with { NotWritableSeconds = outage } };

        IncidentImpact.Describe(incident).Take(2).Should().Equal(("Time without writes", cluster), ("Writes through m1", member));
    }

    [Fact]
    public void Ongoing_incident_has_no_advice()
    {
        var recorder = new TestIncidentRecorder();
        recorder.Record(TestClusters.Healthy());
        recorder.RecordResampled(TestClusters.HungLeader(), 20);
        FormatReport().Should().Contain(" ongoing as of ").And.NotContainAny(recorder.LatestIncident.Cause.DoNow!, "runbook");

        recorder.Record(TestClusters.Healthy(), 2);
        FormatReport().Should().Contain(" recovering as of ");

        string FormatReport() => IncidentReportFormatter.FormatText([recorder.LatestIncident], TestClusters.Now, 1000);
    }

    [Fact]
    public void Times_include_the_date_when_the_incident_crosses_midnight() =>
        IncidentReportFormatter.FormatText([_recorder.LatestIncident with { Began = TestClusters.Now.AddHours(-4) }], TestClusters.Now, 100)
            .Should().Contain("\n  2026-03-01 02:59:55 to 2026-03-01 03:00:22  m1 ");

    [Fact]
    public void Markdown_report_escapes_text_that_would_break_its_tables()
    {
        const string Hostile = "a|b <script>\n![c](d)";
        var cost = new IncidentCost { Endpoints = [new() { Endpoint = "m1:2379", Member = Hostile, NotWritableSeconds = 1 }] };
        var fault = _recorder.LatestIncident.Cause with { Member = Hostile, Text = Hostile };
        var incident = _recorder.LatestIncident with { Faults = [fault], Cost = cost };

        var text = IncidentReportFormatter.FormatMarkdown([incident], TestClusters.Now);

        text.Should().StartWith("# etcd incidents\n\n## prod, 2026-03-01 02:59 UTC\n\n")
            .And.Contain(@"a\|b &lt;script> ![c]\(d)", Exactly.Times(4)).And.NotContainAny("<script", "](");
        text.Split('\n').Where(line => line.StartsWith('|')).Should().HaveCount(3).And.OnlyContain(line => line.EndsWith('|'));
    }

    [Fact]
    public void Empty_report_states_that_there_are_no_incidents()
    {
        IncidentReportFormatter.FormatText([], TestClusters.Now, 100).Should().Be("No incidents were recorded.\n");
        IncidentReportFormatter.FormatMarkdown([], TestClusters.Now).Should().EndWith("\nNo incidents were recorded.\n");
    }
}
