using System.Text.Json.Nodes;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Stalls;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Json;
using EtcdProbeExporter.Reports.Text;
using EtcdProbeExporter.StatusPage;
using static EtcdProbeExporter.Tests.Diagnostics.SimulatedMember;

namespace EtcdProbeExporter.Tests.Diagnostics;

/// <summary>Tests that the findings which a degradation explains stay visible in the metrics, the views and the incident.</summary>
public sealed class DegradationReportingTests
{
    private static readonly SimulatedMember SlowDisk = new(2) { Metrics = SimulatedCluster.WithFsyncs(1) };

    private readonly SimulatedCluster _cluster = new();

    [Theory]
    [InlineData(nameof(StallLocation.Undetermined))]
    [InlineData(nameof(StallLocation.Backend))]
    [InlineData(nameof(StallLocation.Disk))]
    public void Endpoint_label_is_the_degradation_wherever_the_member_stalls(string stall)
    {
        var stalled = SlowDisk with { Put = 5, State = EndpointState.WriteStalled, Stall = Enum.Parse<StallLocation>(stall) };

        var diagnosis = _cluster.Run(30, Healthy, stalled, Healthy)[^1];

        var fault = diagnosis.FindFault(diagnosis.State.Endpoints[1])!;
        (fault.CausedBy?.Cause!.Name, fault.ReportedCause!.Name).Should().Be(("slow_disk", "slow_disk"));
    }

    [Fact]
    public void Every_view_lists_a_consequence_under_its_cause()
    {
        var report = new ClusterReport(_cluster.Run(30, Healthy, SlowDisk, Healthy)[^1]);
        var consequence = report.Diagnosis.Findings.Single(f => f.Cause!.Name == "slow" && f.Endpoint == "m2:2379").Summary;

        var cluster = JsonNode.Parse(new StatusDocument([report], _ => null).ToString())!["clusters"]![0]!;

        ((string?)cluster["headline"]).Should().Mention("WAL fsync", "m2 1.00 s");
        cluster["findings"]!.AsArray().Select(finding => (string?)finding!["caused_by"]).Should().Equal(null, "slow_disk");
        StatusTextFormatter.Format(report, useColor: false, width: 200).Should().Contain($"- {consequence}");
        new StatusPageRenderer("1", "/metrics").Render([report], null, "").Should().Contain($"<p class=\"consequence\">{consequence}");
    }

    [Fact]
    public void Long_outage_before_a_degradation_keeps_its_own_fault()
    {
        _cluster.Run(300, Healthy, new(5, 5), Healthy);

        _cluster.Run(30, Healthy, SlowDisk, Healthy);

        _cluster.Incident!.Faults.Where(fault => fault.Endpoint is not null).Select(fault => fault.Cause).Should()
            .Equal("writes_hang", "slow_disk");
    }

    [Fact]
    public void Report_has_a_row_for_every_member_that_had_a_condition()
    {
        _cluster.Run(30, Down, Down, Down);

        IncidentReportFormatter.FormatText([_cluster.Incident!], _cluster.Incident!.Began, 400).Should()
            .ContainAll("  m1:2379 is down", "  m2:2379 is down", "  m3:2379 is down");
    }
}
