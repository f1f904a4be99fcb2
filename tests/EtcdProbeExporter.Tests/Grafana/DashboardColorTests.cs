using System.Text.Json.Nodes;

namespace EtcdProbeExporter.Tests.Grafana;

/// <summary>Checks the text and colors that the panels show, with and without data.</summary>
public sealed class DashboardColorTests
{
    private const string Mapped = """{"mappings":[{"type":"value","options":{"1":{"text":"yes","color":"green"}}}]}""";
    private const string Fixed = """{"color":{"mode":"fixed","fixedColor":"text"},"noValue":"-"}""";
    private const string Steps = """{"thresholds":{"steps":[{"color":"red","value":null},{"color":"orange","value":0}]}}""";
    private const string Null = """{"mappings":[{"type":"special","options":{"match":"null","result":{"text":"?","color":"#808080"}}}]}""";

    private static readonly (string, string) NoData = ("No data", GrafanaDisplay.Gray);

    /// <summary>The expected values were recorded from <c>getFieldDisplayValues</c> in @grafana/data 13.2.3.</summary>
    [Theory]
    [InlineData(Mapped, 1, "yes", "#73bf69")]
    [InlineData(Mapped, 80, "80", "#f2495c")]
    [InlineData(Mapped, null, "No data", "#73bf69")]
    [InlineData(Fixed, 3, "3", "#ccccdc")]
    [InlineData(Fixed, null, "-", "#ccccdc")]
    [InlineData(Steps, -1, "-1", "#f2495c")]
    [InlineData(Steps, 0, "0", "#ff9830")]
    [InlineData(Steps, null, "No data", "#f2495c")]
    [InlineData(Null, 0, "0", "#73bf69")]
    [InlineData(Null, null, "?", "#808080")]
    public void Display_model_agrees_with_Grafana(string config, int? value, string text, string color) =>
        GrafanaDisplay.Show(JsonNode.Parse(config)!, value).Should().Be((text, color));

    /// <summary>A member's row among the leaders is empty while another member leads, which is not missing data.</summary>
    [Theory]
    [InlineData("stat")]
    [InlineData("state-timeline")]
    [InlineData("table")]
    public void Missing_data_is_gray_and_labeled(string type) => GetPanels(type).Where(panel => GetTitle(panel) != "Leaders and terms")
        .Should().NotBeEmpty().And.AllSatisfy(panel => GrafanaDisplay.Show(GetDefaults(panel), null).Should().Be(NoData, GetTitle(panel)));

    [Fact]
    public void Table_columns_with_their_own_mappings_show_missing_data_in_gray() => GetPanels("table")
        .SelectMany(panel => panel["fieldConfig"]!["overrides"]!.AsArray()).SelectMany(column => column!["properties"]!.AsArray())
        .Where(property => (string?)property!["id"] == "mappings")
        .Select(property => GrafanaDisplay.Show(new JsonObject { ["mappings"] = property!["value"]!.DeepClone() }, null))
        .Should().NotBeEmpty().And.AllBeEquivalentTo(NoData);

    [Fact]
    public void Stat_panels_show_the_current_value_and_its_color() => GetPanels("stat").Should().AllSatisfy(panel =>
    {
        var title = GetTitle(panel);
        ((string?)panel["options"]!["colorMode"]).Should().NotBe("none", title);
        ((string?)panel["options"]!["textMode"]).Should().NotBe("name", "{0} has no series name to show without data", title);
        ((bool?)panel["targets"]![0]!["instant"]).Should().BeTrue("a range query would keep the last value of {0}", title);
    });

    [Fact]
    public void Graphs_leave_a_gap_for_missing_data() => GetPanels("timeseries").Should().NotBeEmpty().And.AllSatisfy(panel =>
    {
        ((bool?)GetDefaults(panel)["custom"]!["spanNulls"]).Should().BeFalse(GetTitle(panel));
        ((string?)GetDefaults(panel)["custom"]!["showPoints"]).Should().Be("auto", "{0} must draw a single point", GetTitle(panel));
        double.TryParse((string?)GetDefaults(panel)["noValue"], out _).Should()
            .BeFalse("a number would replace the missing data of {0}", GetTitle(panel));
    });

    [Theory]
    [InlineData("Unwritable clusters", 0, "0", GrafanaDisplay.Green)]
    [InlineData("Unwritable clusters", 1, "1", GrafanaDisplay.Red)]
    [InlineData("Conflicting leaders", 0, "0", GrafanaDisplay.Green)]
    [InlineData("Conflicting leaders", 1, "1", GrafanaDisplay.Red)]
    [InlineData("Unhealthy endpoints", 0, "0", GrafanaDisplay.Green)]
    [InlineData("Unhealthy endpoints", 1, "1", GrafanaDisplay.Orange)]
    [InlineData("Lowest failure tolerance", 1, "1", GrafanaDisplay.Green)]
    [InlineData("Lowest failure tolerance", -1, "-1", GrafanaDisplay.Red)]
    [InlineData("Failure tolerance", 1, "1", GrafanaDisplay.Green)]
    [InlineData("Failure tolerance", 0, "0", GrafanaDisplay.Orange)]
    [InlineData("Writable", 1, "yes", GrafanaDisplay.Green)]
    [InlineData("Writable", 0, "no", GrafanaDisplay.Red)]
    [InlineData("Split brain", 0, "none", GrafanaDisplay.Green)]
    [InlineData("Split brain", 2, "suspected", GrafanaDisplay.Red)]
    public void Stat_panel_colors_its_value(string title, int value, string text, string color) =>
        GrafanaDisplay.Show(GetDefaults(GetPanels("stat").Single(panel => GetTitle(panel) == title)), value).Should().Be((text, color));

    /// <summary>The cell is orange for any text without a mapping, so a reworded query would make a healthy cluster look faulty.</summary>
    [Fact]
    public void Diagnosis_of_a_healthy_cluster_is_green()
    {
        var panel = GetPanels("table").Single(panel => GetTitle(panel) == "Diagnosis");
        var query = panel["targets"]!.AsArray().Single(target => (string?)target!["legendFormat"] == "no problem")!;
        var properties = panel["fieldConfig"]!["overrides"]![0]!["properties"]!.AsArray();
        var mappings = properties.Single(property => (string?)property!["id"] == "mappings")!["value"]![0]!["options"]!.AsObject();
        var green = mappings.Single(mapping => (string?)mapping.Value!["color"] == "dark-green");

        ((string?)query["expr"]).Should().Contain($"\"diagnosis\", \"{green.Key}\"");
    }

    /// <summary>
    /// Grafana lists the states in the legend only if the color mode is neither continuous, which is the panel's default, nor thresholds
    /// (grafana/grafana, public/app/core/components/TimelineChart/utils.ts: getFieldLegendItem).
    /// </summary>
    [Fact]
    public void State_timelines_have_text_and_a_legend() => GetPanels("state-timeline").Should().NotBeEmpty().And.AllSatisfy(panel =>
    {
        ((string?)GetDefaults(panel)["color"]?["mode"]).Should().Be("fixed");
        ((string?)panel["options"]!["showValue"]).Should().Be("auto");
        ((bool?)panel["options"]!["legend"]!["showLegend"]).Should().Be(GetTitle(panel) != "Leaders and terms", "a term is not a state");
    });

    [Fact]
    public void States_of_a_timeline_have_clearly_different_colors() => GetPanels("state-timeline").Should().AllSatisfy(panel =>
    {
        var config = GetDefaults(panel);
        var states = config["mappings"]![0]!["options"]!.AsObject()
            .Select(option => GrafanaDisplay.Show(config, (int)JsonNode.Parse(option.Key)!)).Append(GrafanaDisplay.Show(config, null))
            .ToList();

        states.SelectMany((first, index) => states.Skip(index + 1)
            .Where(second => GrafanaDisplay.GetDifference(first.Color, second.Color) < 25)
            .Select(second => $"{first.Text} and {second.Text}")).Should().BeEmpty();
    });

    private static List<JsonNode> GetPanels(string type) =>
    [
        .. Dashboards.All.SelectMany(dashboard => dashboard.Panels).Select(panel => JsonNode.Parse(panel.GetRawText())!)
            .Where(panel => (string?)panel["type"] == type),
    ];

    private static JsonNode GetDefaults(JsonNode panel) => panel["fieldConfig"]!["defaults"]!;

    private static string GetTitle(JsonNode panel) => (string)panel["title"]!;
}
