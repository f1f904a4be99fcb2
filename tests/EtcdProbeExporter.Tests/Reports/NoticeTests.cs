using System.Text.Json.Nodes;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Incidents.Timeline;
using EtcdProbeExporter.Probing.Quota;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Json;
using EtcdProbeExporter.Reports.Text;
using EtcdProbeExporter.StatusPage;
using EtcdProbeExporter.Tests.Incidents;
using static EtcdProbeExporter.Tests.Reports.TestMetrics;

namespace EtcdProbeExporter.Tests.Reports;

/// <summary>Verifies that no view presents a cluster as healthy while a note would fire an alert if it lasted.</summary>
public sealed class NoticeTests
{
    private static readonly ClusterReport AllDegraded =
        new(WithNotice(Cluster(), "m1:2379", "m2:2379", "m3:2379")) { RecordedSince = TestClusters.Now.AddHours(-1) };

    [Fact]
    public void Check_leads_with_the_note_and_never_says_healthy() =>
        StatusTextFormatter.Format(AllDegraded, useColor: false).Should()
            .StartWith("prod: the disks are slow.\n  writable, leader m1")
            .And.ContainAll("Check again in a few minutes", "notice    the disks are slow", "m1:2379   m1    degraded")
            .And.NotContainAny("healthy", "No problems");

    [Fact]
    public void Page_leads_with_the_note_and_never_says_healthy() =>
        Render(AllDegraded).Should()
            .ContainAll(
                "<title>NOTICE: prod", "prod <span class=\"badge notice\">notice<", "<p class=\"sentence\">the disks are slow<",
                "Check again in a few minutes", "<span class=\"badge warning\">degraded<")
            .And.NotContainAny("healthy", "No problems", "badge ok");

    [Fact]
    public void Degraded_endpoint_is_listed_before_healthy_ones() =>
        EndpointTable.CreateProbeTable(WithNotice(Cluster(), "m3:2379")).Rows.Select(row => $"{row[1].Text} {row[2].Text} {row[2].Level}")
            .Should().Equal("m3 degraded Warning", "m1 healthy Info", "m2 healthy Info");

    [Fact]
    public void Fleet_does_not_count_the_cluster_as_healthy()
    {
        var other = Cluster();

        Render(new ClusterReport(AllClear(other with { Probes = other.Probes with { Name = "other" } })), AllDegraded).Should()
            .ContainAll("<title>NOTICE: prod ", "1 of 2 clusters", "<td data-of=\"Problem\">the disks are slow<");
    }

    [Fact]
    public void Paused_puts_are_a_notice_on_every_view()
    {
        var state = TestClusters.Healthy();
        var other = new ClusterReport(Diagnosis.Diagnose(state with { Probes = state.Probes with { Name = "other" } }));
        var excess = new ExcessRevisions(new ProbeRevisions(300_000_000, CompactRevision: null), Quota: null);
        var paused = new ClusterReport(Diagnosis.Diagnose(state with { Probes = state.Probes with { ExcessRevisions = excess } }));

        var json = JsonNode.Parse(new StatusDocument([paused], _ => null).ToString())!["clusters"]![0]!;

        Render(paused).Should().ContainAll("badge notice", "paused its puts", "No alert fires").And.NotContain("No problems");
        Render(other, paused).Should().ContainAll("1 of 2 clusters", "paused its puts");
        StatusTextFormatter.Format(paused, useColor: false).Should().Contain("notice    etcd is not being compacted");
        ((bool)json["healthy"]!, (bool)json["findings"]![0]!["notice"]!).Should().Be((true, true));
    }

    [Fact]
    public void JSON_keeps_healthy_and_the_state_and_flags_the_finding()
    {
        var cluster = JsonNode.Parse(new StatusDocument([AllDegraded], _ => null).ToString())!["clusters"]![0]!;

        ((bool)cluster["healthy"]!).Should().BeTrue();
        ((string?)cluster["endpoints"]![0]!["state"]).Should().Be("healthy");
        cluster["findings"]!.AsArray().Select(finding => (bool)finding!["alerts_if_lasting"]!).Should().Equal(false, true);
    }

    [Fact]
    public void Timeline_does_not_call_a_degraded_endpoint_healthy_again() =>
        TimelineEventFactory.FromChanges(Diagnosis.Diagnose(TestIncidentRecorder.CreateCluster(leader: 1, 2)), AllDegraded.Diagnosis)
            .Should().ContainSingle(e => e.Endpoint == "m2:2379").Which.Text.Should().Mention("m2", "unreachable", "degraded")
            .And.NotContain("healthy");

    private static string Render(params ClusterReport[] reports) => new StatusPageRenderer("1", "/metrics").Render(reports, null, "")!;
}
