using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Text;
using EtcdProbeExporter.StatusPage;
using EtcdProbeExporter.Tests.Incidents;
using EtcdProbeExporter.Tests.Reports;
using static EtcdProbeExporter.Tests.Incidents.SimulatedFaultKind;

namespace EtcdProbeExporter.Tests.StatusPage;

public sealed class IncidentChartTests
{
    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, TestEffort.IsExhaustive ? 100 : 5)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Bands_are_the_rows_of_a_generated_sequence_at_any_time(int seed)
    {
        var sequence = new FaultSequence(FaultSequenceTests.Generate(new Random(seed)));

        var incidents = sequence.Replay().Where((_, second) => second % 7 == 0).SelectMany(report => report.Incidents.TakeLast(1)).ToList();

        incidents.Should().Contain(incident => incident.HasOngoingFault).And.Contain(incident => incident.Ended != null);
        foreach (var incident in incidents.Distinct())
        {
            // The lane of the cluster's own faults is left out, because it omits those that repeat other rows.
            var expected = incident.Faults.Where(fault => fault.Endpoint is not null)
                .Select(fault => CreateBand(incident, fault.Subject!, fault.Since, GetEnd(fault)))
                .Concat(incident.Outages!.Select(outage => CreateBand(incident, "all writes", outage.Since, outage.Until)));
            var chart = Draw(incident);

            ReadBands(chart).Where(band => band.Lane != "cluster").Select(band => (band.Lane, band.X, band.Width)).Order().Should()
                .Equal(expected.Order(), $"the faults were {sequence}");
            ReadBands(chart).Should().HaveSameCount(IncidentRow.Create(incident, TimeFormat.FormatTimeOfDay));
            Draw(incident with { Timeline = [] }).Should().Be(chart);
        }

        static DateTimeOffset? GetEnd(Fault fault) => fault.IsInQuietPeriod ? fault.LastSymptomAt : fault.Until;
    }

    [Fact]
    public void Slow_and_failing_members_differ_in_color_and_height_and_the_legend_is_text()
    {
        var incident = new FaultSequence(new(Slow, 2, 60, 200), new(Down, 3, 220, 255)).Replay()[^1].Incidents.Single();

        var chart = Draw(incident);

        ReadBands(chart).Select(band => (band.Lane, band.Kind, band.Height)).Distinct().Should()
            .Equal(("m2", "slow", 6), ("m3", "failing", 12));
        chart.Should().ContainAll("<span class=\"failing\">failing</span>", "<span class=\"slow\">slow</span>");
    }

    [Fact]
    public void Time_without_the_exporter_has_no_band()
    {
        var recorder = new TestIncidentRecorder { UsesFreshResults = true };
        var down = TestIncidentRecorder.CreateCluster(leader: 3, 1);
        recorder.Record(down, 6);
        recorder.Record(down, intervalSeconds: 9);
        recorder.Record(down, 6);

        ReadBands(Draw(recorder.LatestIncident)).Select(band => (band.X, band.Width)).Should().Equal((0, 250), (700, 300));
    }

    [Fact]
    public void Last_day_has_the_rows_of_its_incidents_and_links_to_them()
    {
        var report = new FaultSequence(new(Down, 2, 60, 90), new(Down, 3, 300, 330)).Replay()[^1];
        var (old, recent) = (report.Incidents[0], report.Incidents[1]);

        var section = RenderSection(report, old.Ended!.Value.AddHours(24).AddSeconds(1));

        section.Should().StartWith("<h3>1 incident in the last 24 hours").And.Contain($"id=\"{recent.Id}\"");
        section.Split("<details")[0].Should().Contain($"<a href=\"#{recent.Id}\"", Exactly.Once()).And.NotContain(old.Id);
        RenderSection(report with { Incidents = [] }, report.TakenAt).Should().StartWith("<h3>No incidents since 03:00:00");
    }

    [Fact]
    public void Names_stay_text()
    {
        var incident = new FaultSequence(new SimulatedFault(Down, 3, 60, 90)).Replay()[^1].Incidents.Single();

        Draw(incident with { Faults = [incident.Cause with { Member = "\"><img>" }] }).Should().NotContain("<img>");
    }

    [Fact]
    public void Lost_quorum_has_a_row_and_a_long_timeline_counts_its_omitted_events()
    {
        var recorder = new TestIncidentRecorder { UsesFreshResults = true };
        for (var i = 0; i < 20; i++)
        {
            recorder.Record(TestClusters.Healthy(), 3);
            recorder.Record(TestIncidentRecorder.CreateCluster(leader: 0, 1, 2), 2);
        }

        var incident = recorder.LatestIncident;

        RenderSection(recorder.LatestReport!, recorder.LatestReport!.TakenAt).Should().Contain("(quorum lost)<small", Exactly.Times(20))
            .And.Contain($">{incident.EventsLeftOut} events omitted<").And.Contain($"</span> {incident.Timeline[^1].Text}</li>\n</ol>");
    }

    private static string RenderSection(ClusterReport report, DateTimeOffset at)
    {
        var state = report.State with { Probes = report.State.Probes with { TakenAtUtc = at } };
        var html = new HtmlBuilder();
        IncidentSection.Write(html, report with { Diagnosis = report.Diagnosis with { State = state } });
        return html.ToString();
    }

    private static string Draw(Incident incident)
    {
        var html = new HtmlBuilder();
        IncidentChart.Write(html, [incident], incident.Began, incident.KnownUntil, TimeFormat.FormatTimeOfDay);
        return html.ToString();
    }

    /// <summary>The chart is 1000 units wide and spans at least a second. A band has at least 4 units.</summary>
    private static (string Lane, int X, int Width) CreateBand(Incident incident, string lane, DateTimeOffset since, DateTimeOffset? until)
    {
        var width = Math.Max(4, Scale(until ?? incident.KnownUntil) - Scale(since));
        return (lane, Math.Min(Scale(since), 1000 - width), width);

        int Scale(DateTimeOffset at) =>
            (int)Math.Round(1000 * ((at - incident.Began) / (incident.KnownUntil - incident.Began).AtLeast(TimeSpan.FromSeconds(1))));
    }

    private static IEnumerable<(string Lane, string Kind, int X, int Width, int Height)> ReadBands(string chart)
    {
        return
            from lane in Regex.Matches(chart, "<span>([^<]*)</span><svg.*?</svg>")
            from rect in Regex.Matches(lane.Value, @"<rect class=""(\w+)"" x=""(\d+)"" y=""\d+"" width=""(\d+)"" height=""(\d+)""")
            select (lane.Groups[1].Value, rect.Groups[1].Value, Parse(rect.Groups[2]), Parse(rect.Groups[3]), Parse(rect.Groups[4]));

        static int Parse(Group group) => int.Parse(group.Value, CultureInfo.InvariantCulture);
    }
}
