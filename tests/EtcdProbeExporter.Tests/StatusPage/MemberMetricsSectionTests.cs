using EtcdProbeExporter.Common;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.StatusPage;
using static EtcdProbeExporter.Tests.Reports.TestMetrics;

namespace EtcdProbeExporter.Tests.StatusPage;

public sealed class MemberMetricsSectionTests
{
    [Fact]
    public void Page_shows_the_window_the_leader_and_highlighted_values()
    {
        var page = Render(new ClusterReport(WithNotice(Cluster((n, m) => n == 2 ? m with { WalFsync = Disk(8) } : m))));

        HtmlInspector.EnsureWellFormed(page);
        page.Should().ContainAll(
            "<h3>Member metrics over 1 min</h3>", "<th scope=\"col\">m1 <span class=\"role\">leader</span></th>",
            "<td class=\"critical\">8.00 s !!</td>", "<p>! WAL fsync (disk): warning from 25 ms");
    }

    [Fact]
    public void Names_and_errors_stay_text()
    {
        var state = Cluster((n, m) => n == 3 ? null : m with { PeerRoundTrips = [Link(3, n == 1 ? 0.001 : 1)] })
            .WithEndpoints((n, e) => n == 3 ? e with { MetricsError = new(Instant.Origin, "<img src=x>") } : e)
            .WithNames(id => $"<img src={id}>");

        Render(new ClusterReport(WithNotice(state))).Should().NotContain("<img")
            .And.ContainAll("RTT to &lt;img src=3&gt;", "No metrics from &lt;img src=3&gt;: &lt;img src=x&gt;");
    }

    [Fact]
    public void Fleet_page_has_tables_only_for_the_detailed_clusters()
    {
        var state = Cluster();
        var reports = Enumerable.Range(0, 300)
            .Select(i => new ClusterReport(WithNotice(state with { Probes = state.Probes with { Name = $"c{i}" } })));

        Render([.. reports]).Should().Contain("<div class=\"metrics\">", Exactly.Times(OverviewSection.MaxDetailedClusters));
    }

    private static string Render(params ClusterReport[] reports) => new StatusPageRenderer("1", "/metrics").Render(reports, null, "")!;
}
