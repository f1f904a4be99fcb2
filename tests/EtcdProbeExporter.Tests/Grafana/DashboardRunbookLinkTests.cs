using System.Text.Json;
using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Rules;

namespace EtcdProbeExporter.Tests.Grafana;

/// <summary>Checks the runbook links of the dashboards, as shipped and as written by the <c>rules</c> subcommand.</summary>
public sealed class DashboardRunbookLinkTests
{
    private const string ExporterRunbooks = "http://${exporter:raw}/runbooks/";
    private const string TitlePrefix = "Runbook: ";

    public static TheoryData<string> Files { get; } = [.. Dashboards.All.Select(d => d.File)];

    [Theory]
    [MemberData(nameof(Files))]
    public void Dashboard_contains_no_GitHub_URL(string file) => Shipped(file).Json.GetRawText().Should().NotContain("github.com");

    [Theory]
    [MemberData(nameof(Files))]
    public void Panel_links_point_to_existing_runbooks_on_the_exporter(string file)
    {
        var dashboard = Shipped(file);

        IndexLink(dashboard).Should().Be(ExporterRunbooks);
        PanelLinks(dashboard).Should().NotBeEmpty().And.AllSatisfy(link =>
        {
            link.Url.Should().Be(ExporterRunbooks + link.Runbook);
            ShippedFiles.Runbook(link.Runbook).Should().NotBeNull(link.Runbook);
        });
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void Exporter_variable_selects_a_single_exporter_of_the_selected_cluster(string file)
    {
        var variable = Shipped(file).Variable("exporter");

        variable.GetProperty("definition").GetString().Should()
            .Be("""label_values(etcd_probe_endpoint_configured{etcd_cluster=~"$etcd_cluster"}, instance)""");
        variable.GetProperty("multi").GetBoolean().Should().BeFalse("a URL has only one host");
        variable.GetProperty("includeAll").GetBoolean().Should().BeFalse("a URL has only one host");
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void Dashboard_is_written_unchanged_without_runbook_url(string file) =>
        Written(file).Json.GetRawText().Should().Be(Shipped(file).Json.GetRawText());

    [Theory]
    [MemberData(nameof(Files))]
    public void Setting_runbook_url_replaces_all_runbook_links(string file)
    {
        var dashboard = Written(file, "runbook_url=https://wiki.example.com/etcd/{name}.html#{name}");

        IndexLink(dashboard).Should().Be("https://wiki.example.com/etcd/");
        PanelLinks(dashboard).Should().HaveSameCount(PanelLinks(Shipped(file))).And
            .AllSatisfy(link => link.Url.Should().Be($"https://wiki.example.com/etcd/{link.Runbook}.html#{link.Runbook}"));
        dashboard.Json.GetRawText().Should().NotContain("${exporter");
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void Setting_runbook_url_hides_only_the_exporter_variable(string file)
    {
        HiddenVariables(Shipped(file)).Should().BeEmpty();
        HiddenVariables(Written(file, "runbook_url=https://wiki.example.com/{name}")).Should().Equal("exporter");
    }

    private static Dashboards.Dashboard Shipped(string file) => Dashboards.All.Single(d => d.File == file);

    private static Dashboards.Dashboard Written(string file, params string[] settings)
    {
        var written = ShippedFiles.For(SiteValues.Read(settings, null, null, new())).Single(f => f.Path == $"dashboards/{file}");
        return new(file, JsonDocument.Parse(written.Content).RootElement);
    }

    private static string IndexLink(Dashboards.Dashboard dashboard) =>
        Text(dashboard.Json.GetProperty("links").EnumerateArray().Single(link => Text(link, "title") == "Runbooks"), "url");

    private static List<(string Runbook, string Url)> PanelLinks(Dashboards.Dashboard dashboard) =>
    [
        .. dashboard.Panels.SelectMany(panel => panel.TryGetProperty("links", out var links) ? links.EnumerateArray().ToList() : [])
            .Select(link => (Text(link, "title")[TitlePrefix.Length..], Text(link, "url"))),
    ];

    private static IEnumerable<string> HiddenVariables(Dashboards.Dashboard dashboard) =>
        dashboard.Variables.Where(v => v.GetProperty("hide").GetInt32() == 2).Select(v => Text(v, "name"));

    private static string Text(JsonElement element, string property) => element.GetProperty(property).GetString()!;
}
