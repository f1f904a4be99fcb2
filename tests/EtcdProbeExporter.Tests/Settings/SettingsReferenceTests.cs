using System.Text;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Tests.Settings;

/// <summary>Checks docs/configuration.md against the setting definitions. Run with UPDATE_REFERENCE=1 to regenerate its table.</summary>
public sealed class SettingsReferenceTests
{
    private const string Begin =
        "<!-- Generated from SettingTable. Regenerate with: UPDATE_REFERENCE=1 dotnet test --filter SettingsReference -->\n";
    private const string End = "<!-- End of generated table. -->\n";

    private static readonly string Page = Path.Combine(Repository.Root, "docs", "configuration.md");

    [Fact]
    public void The_reference_says_what_the_table_says()
    {
        var text = File.ReadAllText(Page);
        var start = text.IndexOf(Begin, StringComparison.Ordinal) + Begin.Length;
        var end = text.IndexOf(End, StringComparison.Ordinal);
        start.Should().BeInRange(Begin.Length, end);
        if (Environment.GetEnvironmentVariable("UPDATE_REFERENCE") == "1")
        {
            File.WriteAllText(Page, text = text[..start] + Reference() + text[end..]);
            end = text.IndexOf(End, StringComparison.Ordinal);
        }

        text[start..end].Should().Be(Reference(), "the table is generated (run with UPDATE_REFERENCE=1 to regenerate it)");
    }

    [Fact]
    public void The_example_is_accepted_and_has_every_key()
    {
        var text = File.ReadAllText(Page);
        var example = text[text.IndexOf("# clusters.yml", StringComparison.Ordinal)..];
        example = example[..example.IndexOf("```", StringComparison.Ordinal)];

        var cluster = Loading.Load(yaml: example, files: Files()).Only();

        // The example uses password_file instead of password.
        SettingTable.OfCluster.Where(setting => setting != AuthSettings.Password && !setting.Lines(cluster).Any()).Should().BeEmpty();
        SettingTable.OfCluster.Where(setting => !example.Contains($"{setting.Key}: ")).Should().BeEquivalentTo([AuthSettings.Password]);
        cluster.Probe.Should().Be(new ProbeConfiguration { ReadBesideWatch = "/registry/pods/" }); // The only non-default value.
        (cluster.Name, cluster.Discover, cluster.Tls.InsecureSkipVerify).Should()
            .Be(("default", false, false));
    }

    private static Dictionary<string, string> Files() =>
        new[] { "/conf/ca.crt", "/conf/client.crt", "/conf/client.key", "/run/secrets/etcd" }
        .ToDictionary(path => path, path => path.StartsWith("/run", StringComparison.Ordinal) ? "password" : Loading.Pem);

    private static string Reference()
    {
        var text = new StringBuilder(
            "\n| Key | Flag | Environment variable | Default and limits | Reloadable | Description |\n|---|---|---|---|---|---|\n");
        foreach (var setting in SettingTable.All)
        {
            var path = setting is Setting<ExporterConfiguration> && setting.Path is not null
                ? $"{Code(setting.Path)} (top level)"
                : Code(setting.Path);
            var preset = setting.DefaultInWords ?? (setting.DefaultText is { } value ? Code(value) : null);
            string[] columns =
            [
                path,
                string.Join(
                    ", ",
                    setting.Flags.Select(Code))
                    + (setting.IsOfCheck ? " (`check`)" : ""),
                string.Join(", ", setting.Variables.Select(Code)),
                string.Join("; ", new[] { preset, setting.Form.LimitText }.OfType<string>()),
                SettingSamples.IsReloadable(setting) ? "yes" : setting.IsOfCheck ? "" : "no",
                setting.Help.Replace("*", "\\*", StringComparison.Ordinal).Replace(" _", " \\_", StringComparison.Ordinal),
            ];
            text.Append("| ").AppendJoin(" | ", columns).Append(" |\n");
        }

        return text.Append('\n').ToString();
    }

    private static string Code(string? text) => text is null ? "" : $"`{text}`";
}
