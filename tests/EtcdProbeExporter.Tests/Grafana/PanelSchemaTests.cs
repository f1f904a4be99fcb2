using System.Text.Json;

namespace EtcdProbeExporter.Tests.Grafana;

/// <summary>
/// Checks every panel property and value against Grafana's schema. Grafana ignores unknown properties, so a misspelled option silently
/// changes how a panel looks. eng/checks/panel-schema.sh generates the schema.
/// </summary>
public sealed class PanelSchemaTests
{
    /// <summary>Grafana 12.0 wraps a table's text only with this option. The schema's release has <c>custom/wrapText</c> instead.</summary>
    private const string Grafana12WrapText = "custom/cellOptions/wrapText";

    private static readonly JsonElement Schema = JsonElement.Parse(
        File.ReadAllText(Path.Combine(Repository.Root, "tests/EtcdProbeExporter.Tests/Grafana/panel-schema.json")));

    public static TheoryData<string> Files { get; } = [.. Dashboards.All.Select(d => d.File)];

    [Theory]
    [MemberData(nameof(Files))]
    public void Panels_use_only_properties_and_values_in_the_Grafana_schema(string file)
    {
        var panels = Dashboards.All.Single(d => d.File == file).Panels.ToList();

        panels.Should().HaveCountGreaterThan(5);
        panels.SelectMany(panel =>
        {
            var type = Schema.GetProperty(panel.GetProperty("type").GetString()!);
            var custom = panel.GetProperty("fieldConfig").GetProperty("defaults").TryGetProperty("custom", out var configured)
                ? configured : default;
            return FindUnknown(panel, Schema.GetProperty("panel"), "")
                .Concat(FindUnknown(panel.GetProperty("options"), type.GetProperty("options"), "options"))
                .Concat(FindUnknown(custom, type.GetProperty("custom"), "custom"))
                .Where(unknown => unknown != Grafana12WrapText)
                .Select(unknown => $"{panel.GetProperty("title").GetString()}: {unknown}");
        }).Should().BeEmpty();
    }

    [Theory]
    [InlineData("""{"colorMode":"background"}""", "")]
    [InlineData("""{"colourMode":"background"}""", "/colourMode")]
    [InlineData("""{"colorMode":"red"}""", "/colorMode=red")]
    [InlineData("""{"reduceOptions":{"calcs":[1]}}""", "/reduceOptions/calcs/0=1")]
    public void Validation_reports_exactly_the_unknown_properties_and_values(string options, string unknown) =>
        string.Join(' ', FindUnknown(JsonElement.Parse(options), Schema.GetProperty("stat").GetProperty("options"), ""))
            .Should().Be(unknown);

    private static IEnumerable<string> FindUnknown(JsonElement value, JsonElement schema, string path) => (
        value.ValueKind, schema.ValueKind) switch
    {
        (JsonValueKind.Undefined or JsonValueKind.Null, _) => [],
        (_, JsonValueKind.Array) => MatchesType(schema, value) ? [] : [$"{path}={value}"],
        (JsonValueKind.Array, _) when schema.TryGetProperty("[]", out var item) =>
            value.EnumerateArray().SelectMany((element, i) => FindUnknown(element, item, $"{path}/{i}")),
        (JsonValueKind.Object, _) => value.EnumerateObject().SelectMany(property =>
            schema.TryGetProperty(property.Name, out var known)
                ? FindUnknown(property.Value, known, $"{path}/{property.Name}")
                : [$"{path}/{property.Name}"]),
        _ => [$"{path}={value}"],
    };

    private static bool MatchesType(JsonElement leaf, JsonElement value) =>
        leaf.EnumerateArray().Select(type => type.GetString()).Any(type =>
        type == "any"
        || type == value.ValueKind switch
        {
            JsonValueKind.String => "string",
            JsonValueKind.Number => "number",
            JsonValueKind.True or JsonValueKind.False => "boolean",
            _ => "",
        }
        || (value.ValueKind == JsonValueKind.String && type == $"'{value.GetString()}'"));
}
