using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Tests.Deploy;

/// <summary>
/// Checks the files under deploy/ that derive from the exporter's settings and rules. UPDATE_REFERENCE=1 regenerates them.
/// </summary>
public sealed class ChartReferenceTests
{
    private const int MaxLineLength = 200;

    private static readonly JsonSerializerOptions Options = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    [Fact]
    public void Chart_rules_match_the_rule_templates() =>
        AssertMatches(Path.Combine(Helm.ChartDirectory, "files/rules.json"), Format(ChartRules.Generate(), "") + "\n");

    [Fact]
    public void Chart_settings_match_the_settings_of_the_exporter() =>
        AssertMatches(Path.Combine(Helm.ChartDirectory, "files/settings.json"), Format(ChartSettings.Generate(), "") + "\n");

    [Fact]
    public void Values_schema_matches_the_settings_of_the_exporter()
    {
        var path = Path.Combine(Helm.ChartDirectory, "values.schema.json");
        var schema = File.ReadAllText(path);
        var handWritten = schema[..schema.LastIndexOf("\n" + ChartSchema.Marker, StringComparison.Ordinal)];

        AssertMatches(path, handWritten + Format(ChartSchema.Generate(), "  ")[1..] + "\n}\n");
    }

    [Fact]
    public void Chart_copy_of_the_Alertmanager_example_matches_the_embedded_file() =>
        AssertMatches(Path.Combine(Helm.ChartDirectory, "files/alertmanager.yml"), ShippedFiles.ReadResource("rules/alertmanager.yml"));

    [Fact]
    public void Kustomize_rules_are_generated_with_the_defaults_of_the_chart() => AssertMatches(
        Path.Combine(Overlay.RootDirectory, "operator/prometheusrule.yaml"),
        RuleGenerator.GenerateManifest(new RuleValues(
            new Dictionary<string, string> { ["labels.namespace"] = "kube-system", ["EtcdProbeWatchdog.enabled"] = "false" })));

    [HelmFact]
    public void Kustomize_inhibition_rules_are_generated_from_the_chart()
    {
        var (code, output, errors) = Helm.Run(
            "template", "x", Helm.ChartDirectory, "--set=etcd.distribution=kubeadm", "--show-only=templates/alertmanagerconfig.yaml");
        code.Should().Be(0, errors);

        AssertMatches(Path.Combine(Overlay.RootDirectory, "operator/alertmanagerconfig.yaml"), $$"""
            # Generated from the Helm chart's templates/alertmanagerconfig.yaml, which explains it.
            apiVersion: monitoring.coreos.com/v1alpha1
            kind: AlertmanagerConfig
            metadata:
              name: etcd-probe-exporter
              labels: { app.kubernetes.io/name: etcd-probe-exporter }
            {{output[output.IndexOf("spec:\n", StringComparison.Ordinal)..].TrimEnd()}}

            """);
    }

    private static void AssertMatches(string path, string content)
    {
        if (Environment.GetEnvironmentVariable("UPDATE_REFERENCE") == "1")
        {
            File.WriteAllText(path, content);
        }

        (File.ReadAllText(path) == content).Should().BeTrue("{0} is generated (UPDATE_REFERENCE=1 regenerates it)", path);
    }

    /// <summary>Keeps short objects on one line, so that the files and their diffs stay readable.</summary>
    private static string Format(JsonNode node, string indent) => (node, node.ToJsonString(Options)) switch
    {
        (JsonObject map, { Length: > MaxLineLength }) =>
            "{\n" + string.Join(",\n", map.Select(entry => $"{indent}  \"{entry.Key}\": {Format(entry.Value!, indent + "  ")}"))
                + "\n" + indent + "}",
        (JsonArray list, { Length: > MaxLineLength }) =>
            "[\n" + string.Join(",\n", list.Select(item => $"{indent}  {Format(item!, indent + "  ")}")) + "\n" + indent + "]",
        var (_, text) => text,
    };
}
