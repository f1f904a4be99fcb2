using System.Text;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Configuration.Settings;

namespace EtcdProbeExporter.Tests.Configuration.Settings;

/// <summary>Checks docs/configuration.md against the setting definitions. Run with UPDATE_REFERENCE=1 to regenerate its table.</summary>
public sealed class SettingsReferenceTests
{
    private const string BeginMarker =
        "<!-- Generated from SettingCatalog. Regenerate with: UPDATE_REFERENCE=1 dotnet test --filter SettingsReference -->\n";
    private const string EndMarker = "<!-- End of generated table. -->\n";

    private static readonly string PagePath = Path.Combine(Repository.Root, "docs", "configuration.md");

    [Fact]
    public void Documented_settings_table_matches_the_catalog()
    {
        var text = File.ReadAllText(PagePath);
        var start = text.IndexOf(BeginMarker, StringComparison.Ordinal) + BeginMarker.Length;
        var end = text.IndexOf(EndMarker, StringComparison.Ordinal);
        start.Should().BeInRange(BeginMarker.Length, end);
        if (Environment.GetEnvironmentVariable("UPDATE_REFERENCE") == "1")
        {
            File.WriteAllText(PagePath, text = text[..start] + GenerateTable() + text[end..]);
            end = text.IndexOf(EndMarker, StringComparison.Ordinal);
        }

        text[start..end].Should().Be(GenerateTable(), "the table is generated (run with UPDATE_REFERENCE=1 to regenerate it)");
    }

    [Fact]
    public void Documented_example_is_valid_and_contains_every_cluster_key()
    {
        var text = File.ReadAllText(PagePath);
        var example = text[text.IndexOf("# clusters.yml", StringComparison.Ordinal)..];
        example = example[..example.IndexOf("```", StringComparison.Ordinal)];

        var cluster = TestConfigurationLoader.Load(yaml: example, files: CreateExampleFiles()).SingleCluster();

        // The example uses password_file instead of password.
        SettingCatalog.PerCluster.Where(setting => setting != AuthSettings.Password && !setting.FormatYaml(cluster).Any()).Should()
            .BeEmpty();
        SettingCatalog.PerCluster.Where(setting => !example.Contains($"{setting.Key}: ")).Should().BeEquivalentTo([AuthSettings.Password]);
        cluster.Probe.Should().Be(new ProbeConfiguration { ReadBesideWatch = "/registry/pods/" }); // The only non-default value.
        (cluster.Name, cluster.Discover, cluster.Tls.InsecureSkipVerify).Should()
            .Be(("default", false, false));
    }

    private static Dictionary<string, string> CreateExampleFiles() =>
        new[] { "/conf/ca.crt", "/conf/client.crt", "/conf/client.key", "/run/secrets/etcd" }
        .ToDictionary(path => path, path => path.StartsWith("/run", StringComparison.Ordinal) ? "password" : TestConfigurationLoader.Pem);

    private static string GenerateTable()
    {
        var text = new StringBuilder(
            "\n| Key | Flag | Environment variable | Default and limits | Reloadable | Description |\n|---|---|---|---|---|---|\n");
        foreach (var setting in SettingCatalog.All)
        {
            var path = setting is Setting<ExporterConfiguration> && setting.Path is not null
                ? $"{FormatCode(setting.Path)} (top level)"
                : FormatCode(setting.Path);
            var defaultValue = setting.DefaultDescription ?? (setting.DefaultText is { } value ? FormatCode(value) : null);
            string[] columns =
            [
                path,
                string.Join(
                    ", ",
                    setting.Flags.Select(FormatCode))
                    + (setting.IsCheckOnly ? " (`check`)" : ""),
                string.Join(", ", setting.Variables.Select(FormatCode)),
                string.Join("; ", new[] { defaultValue, setting.Parser.ConstraintDescription }.OfType<string>()),
                SettingSamples.IsReloadable(setting) ? "yes" : setting.IsCheckOnly ? "" : "no",
                setting.Help.Replace("*", "\\*", StringComparison.Ordinal).Replace(" _", " \\_", StringComparison.Ordinal),
            ];
            text.Append("| ").AppendJoin(" | ", columns).Append(" |\n");
        }

        return text.Append('\n').ToString();
    }

    private static string FormatCode(string? text) => text is null ? "" : $"`{text}`";
}
