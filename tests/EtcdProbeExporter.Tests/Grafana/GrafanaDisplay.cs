using System.Globalization;
using System.Text.Json.Nodes;

namespace EtcdProbeExporter.Tests.Grafana;

/// <summary>
/// Computes the text and color that Grafana shows for a value in its dark theme. It follows <c>getDisplayProcessor</c> and
/// <c>createNoValuesFieldDisplay</c> in the npm package @grafana/data, for the features that the dashboards use.
/// </summary>
internal static class GrafanaDisplay
{
    public const string Gray = "#808080";
    public const string Green = "#73bf69";
    public const string Orange = "#ff9830";
    public const string Red = "#f2495c";

    /// <summary>The thresholds that Grafana gives a panel that defines none.</summary>
    private const string DefaultSteps = """[{"color":"green","value":null},{"color":"red","value":80}]""";

    /// <param name="config">The field configuration, such as a panel's <c>fieldConfig.defaults</c>.</param>
    /// <param name="value">An integer, or null for missing data.</param>
    public static (string Text, string Color) Show(JsonNode config, int? value)
    {
        var number = value?.ToString(CultureInfo.InvariantCulture);
        var mapped = config["mappings"]?.AsArray().Select(mapping => Apply(mapping!, number)).FirstOrDefault(result => result is not null);
        return (
            (string?)mapped?["text"] ?? number ?? (string?)config["noValue"] ?? "No data",
            Resolve((string?)mapped?["color"] ?? GetScaleColor(config, value)));
    }

    /// <summary>Returns the CIE76 difference of two sRGB colors. A difference of about 2.3 is just noticeable.</summary>
    public static double GetDifference(string first, string second) =>
        Math.Sqrt(ToLab(first).Zip(ToLab(second), (a, b) => (a - b) * (a - b)).Sum());

    private static JsonNode? Apply(JsonNode mapping, string? number) => (string?)mapping["type"] switch
    {
        "value" => number is null ? null : mapping["options"]![number],
        "special" when (string?)mapping["options"]!["match"] == "null" => number is null ? mapping["options"]!["result"] : null,
        _ => throw new NotSupportedException($"Unsupported mapping: {mapping.ToJsonString()}"),
    };

    /// <summary>Grafana colors missing data like negative infinity, which selects the base threshold.</summary>
    private static string GetScaleColor(JsonNode config, int? value) => (string?)config["color"]?["mode"] switch
    {
        "fixed" => (string?)config["color"]!["fixedColor"] ?? Gray,
        "thresholds" or null => (string)(config["thresholds"]?["steps"] ?? JsonNode.Parse(DefaultSteps)!).AsArray()
            .Last(step => step!["value"] is null || value >= (double)step["value"]!)!["color"]!,
        var mode => throw new NotSupportedException($"Unsupported color mode: {mode}"),
    };

    private static string Resolve(string color) => color switch
    {
        ['#', ..] => color,
        "green" => Green,
        "orange" => Orange,
        "red" => Red,
        "text" => "#ccccdc",
        _ => throw new NotSupportedException($"Unsupported color name: {color}"),
    };

    private static double[] ToLab(string color)
    {
        var rgb = Convert.FromHexString(color[1..]).Select(channel => channel / 255.0)
            .Select(channel => channel <= 0.04045 ? channel / 12.92 : Math.Pow((channel + 0.055) / 1.055, 2.4)).ToArray();
        var x = Compress(((0.4124 * rgb[0]) + (0.3576 * rgb[1]) + (0.1805 * rgb[2])) / 0.95047);
        var y = Compress((0.2126 * rgb[0]) + (0.7152 * rgb[1]) + (0.0722 * rgb[2]));
        var z = Compress(((0.0193 * rgb[0]) + (0.1192 * rgb[1]) + (0.9505 * rgb[2])) / 1.08883);
        return [(116 * y) - 16, 500 * (x - y), 200 * (y - z)];

        static double Compress(double ratio) => ratio > 0.008856 ? Math.Cbrt(ratio) : (7.787 * ratio) + (16.0 / 116);
    }
}
