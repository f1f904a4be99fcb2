using System.Text.Json;
using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Tests.Grafana;

/// <summary>Checks the runbook links of the dashboards, as shipped and as written by the <c>rules</c> subcommand.</summary>
public sealed class DashboardRunbookLinkTests
{
    private const string ExporterRunbooks = "http://${exporter:raw}/runbooks/";
    private const string TitlePrefix = "Runbook: ";

    public static TheoryData<string> Files { get; } = [.. Dashboards.All.Select(d => d.File)];

    [Theory]
    [MemberData(nameof(Files))]
    public void Dashboard_contains_no_GitHub_URL(string file) => GetShipped(file).Json.GetRawText().Should().NotContain("github.com");

    [Theory]
    [MemberData(nameof(Files))]
    public void Panel_links_point_to_existing_runbooks_on_the_exporter(string file)
    {
        var dashboard = GetShipped(file);

        GetIndexLink(dashboard).Should().Be(ExporterRunbooks);
        GetPanelLinks(dashboard).Should().NotBeEmpty().And.AllSatisfy(link =>
        {
            link.Url.Should().Be(ExporterRunbooks + link.Runbook);
            ShippedFiles.FindRunbook(link.Runbook).Should().NotBeNull(link.Runbook);
        });
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void Exporter_variable_selects_a_single_exporter_of_the_selected_cluster(string file)
    {
        var variable = GetShipped(file).Variable("exporter");

        Dashboards.UseRegexMatchers(GetString(variable, "definition")).Should()
            .Be("""label_values(etcd_probe_endpoint_configured{etcd_cluster=~"$etcd_cluster"}, instance)""");
        variable.GetProperty("multi").GetBoolean().Should().BeFalse("a URL has only one host");
        variable.GetProperty("includeAll").GetBoolean().Should().BeFalse("a URL has only one host");
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void Dashboard_is_written_unchanged_without_runbook_url(string file) =>
        Generate(file).Json.GetRawText().Should().Be(GetShipped(file).Json.GetRawText());

    [Theory]
    [MemberData(nameof(Files))]
    public void Setting_runbook_url_replaces_all_runbook_links(string file)
    {
        var dashboard = Generate(file, "runbook_url=https://wiki.example.com/etcd/{name}.html#{name}");

        GetIndexLink(dashboard).Should().Be("https://wiki.example.com/etcd/");
        GetPanelLinks(dashboard).Should().HaveSameCount(GetPanelLinks(GetShipped(file))).And
            .AllSatisfy(link => link.Url.Should().Be($"https://wiki.example.com/etcd/{link.Runbook}.html#{link.Runbook}"));
        dashboard.Json.GetRawText().Should().NotContain("${exporter");
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void Setting_runbook_url_hides_only_the_exporter_variable(string file)
    {
        GetHiddenVariables(GetShipped(file)).Should().NotContain("exporter");
        GetHiddenVariables(Generate(file, "runbook_url=https://wiki.example.com/{name}")).Should()
            .BeEquivalentTo(GetHiddenVariables(GetShipped(file)).Append("exporter"));
    }

    private static Dashboards.Dashboard GetShipped(string file) => Dashboards.All.Single(d => d.File == file);

    private static Dashboards.Dashboard Generate(string file, params string[] settings)
    {
        var generated = ShippedFiles.Generate(RuleValuesLoader.Load(settings, null, null, new()))
            .Single(f => f.Path == $"dashboards/{file}");
        return new(file, JsonElement.Parse(generated.Content));
    }

    private static string GetIndexLink(Dashboards.Dashboard dashboard) =>
        GetString(dashboard.Json.GetProperty("links").EnumerateArray().Single(link => GetString(link, "title") == "Runbooks"), "url");

    private static List<(string Runbook, string Url)> GetPanelLinks(Dashboards.Dashboard dashboard) =>
    [
        .. dashboard.Panels.SelectMany(panel => panel.TryGetProperty("links", out var links) ? links.EnumerateArray().ToList() : [])
            .Select(link => (GetString(link, "title")[TitlePrefix.Length..], GetString(link, "url"))),
    ];

    private static IEnumerable<string> GetHiddenVariables(Dashboards.Dashboard dashboard) =>
        dashboard.Variables.Where(v => v.GetProperty("hide").GetInt32() == 2).Select(v => GetString(v, "name"));

    private static string GetString(JsonElement element, string property) => element.GetProperty(property).GetString()!;
}
