using System.Text.Json;

namespace EtcdProbeExporter.Tests.Grafana;

/// <summary>
/// Checks every panel property and value against Grafana's schema. Grafana ignores unknown properties, so a misspelled option silently
/// changes how a panel looks. eng/panel-schema.sh generates the schema.
/// </summary>
public sealed class PanelSchemaTests
{
    private static readonly JsonElement Schema = JsonDocument.Parse(
        File.ReadAllText(Path.Combine(Repository.Root, "tests/EtcdProbeExporter.Tests/Grafana/panel-schema.json"))).RootElement;

    public static TheoryData<string> Files { get; } = [.. Dashboards.All.Select(d => d.File)];

    [Theory]
    [MemberData(nameof(Files))]
    public void Panels_have_only_what_Grafana_knows(string file)
    {
        var panels = Dashboards.All.Single(d => d.File == file).Panels.ToList();

        panels.Should().HaveCountGreaterThan(5);
        panels.SelectMany(panel =>
        {
            var type = Schema.GetProperty(panel.GetProperty("type").GetString()!);
            var custom = panel.GetProperty("fieldConfig").GetProperty("defaults").TryGetProperty("custom", out var own) ? own : default;
            return Unknown(panel, Schema.GetProperty("panel"), "")
                .Concat(Unknown(panel.GetProperty("options"), type.GetProperty("options"), "options"))
                .Concat(Unknown(custom, type.GetProperty("custom"), "custom"))
                .Select(unknown => $"{panel.GetProperty("title").GetString()}: {unknown}");
        }).Should().BeEmpty();
    }

    [Theory]
    [InlineData("""{"colorMode":"background"}""", "")]
    [InlineData("""{"colourMode":"background"}""", "/colourMode")]
    [InlineData("""{"colorMode":"red"}""", "/colorMode=red")]
    [InlineData("""{"reduceOptions":{"calcs":[1]}}""", "/reduceOptions/calcs/0=1")]
    public void The_check_finds_what_is_wrong(string options, string unknown) =>
        string.Join(' ', Unknown(JsonDocument.Parse(options).RootElement, Schema.GetProperty("stat").GetProperty("options"), ""))
            .Should().Be(unknown);

    private static IEnumerable<string> Unknown(JsonElement value, JsonElement schema, string path) => (
        value.ValueKind, schema.ValueKind) switch
    {
        (JsonValueKind.Undefined or JsonValueKind.Null, _) => [],
        (_, JsonValueKind.Array) => Takes(schema, value) ? [] : [$"{path}={value}"],
        (JsonValueKind.Array, _) when schema.TryGetProperty("[]", out var item) =>
            value.EnumerateArray().SelectMany((element, i) => Unknown(element, item, $"{path}/{i}")),
        (JsonValueKind.Object, _) => value.EnumerateObject().SelectMany(property =>
            schema.TryGetProperty(property.Name, out var known)
                ? Unknown(property.Value, known, $"{path}/{property.Name}")
                : [$"{path}/{property.Name}"]),
        _ => [$"{path}={value}"],
    };

    private static bool Takes(JsonElement leaf, JsonElement value) => leaf.EnumerateArray().Select(type => type.GetString()).Any(type =>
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
