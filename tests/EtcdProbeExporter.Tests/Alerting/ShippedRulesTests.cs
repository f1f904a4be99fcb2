using System.Reflection;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Tests.Alerting;

/// <summary>The rules directory must match the default output of the <c>rules</c> subcommand.</summary>
public sealed class ShippedRulesTests
{
    [Fact]
    public void Rules_subcommand_writes_exactly_the_files_in_the_rules_directory()
    {
        var generated = ShippedFiles.Generate(RuleValues.Default);
        var checkedIn = Directory.GetFiles(RuleFiles.RulesDirectory, "*", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(RuleFiles.RulesDirectory, file))
            .Where(file => !file.StartsWith("tests/", StringComparison.Ordinal));

        generated.Select(file => file.Path).Should().OnlyHaveUniqueItems().And.BeEquivalentTo(checkedIn);
        foreach (var (path, content) in generated)
        {
            content.Should().Be(File.ReadAllText(Path.Combine(RuleFiles.RulesDirectory, path)), "./eng/generate.sh updates {0}", path);
        }
    }

    /// <summary>Findings refer to alerts through these fields.</summary>
    [Fact]
    public void Named_alert_fields_refer_to_distinct_alerts_in_the_catalog() =>
        typeof(AlertCatalog).GetFields(BindingFlags.Static | BindingFlags.Public).Select(field => field.GetValue(null)).OfType<Alert>()
            .Should().NotBeEmpty().And.OnlyHaveUniqueItems().And.BeSubsetOf(AlertCatalog.All);

    [Fact]
    public void Every_setting_has_a_unique_key_and_a_valid_default()
    {
        AlertCatalog.Settings.Select(setting => setting.Key).Should().OnlyHaveUniqueItems().And
            .Contain(RuleSettings.All.Select(setting => setting.Key), "a threshold that no template uses has no effect");
        AlertCatalog.Settings.Should().AllSatisfy(setting => setting.Validate(setting.Default).Should().BeNull(setting.Key));
    }

    [Fact]
    public void Generated_files_have_no_placeholders() =>
        ShippedFiles.Generate(RuleValues.Default).Should().OnlyContain(file => !file.Path.EndsWith("ml") || !file.Content.Contains("${"));

    [Fact]
    public void Alert_setting_keys_start_with_the_alert_name() => AlertCatalog.All.Should().AllSatisfy(alert =>
        alert.Settings.Should().OnlyContain(setting => setting.Key.StartsWith(alert.Name + ".", StringComparison.Ordinal)));

    [Fact]
    public void Overriding_any_setting_changes_the_generated_files()
    {
        var defaultOutput = GenerateAll(RuleValues.Default);
        foreach (var setting in RuleSettings.All)
        {
            var overrideValue = setting.Kind switch
            {
                "edge" => "250ms",
                "duration" => "16s",
                "share" => "12%",
                "number" => "17",
                "matchers" => "a=\"b\"",
                "cluster_labels" => "etcd_cluster,region",
                "object_labels" => "a=b",
                "word" => "other",
                _ => "http://x/{name}",
            };

            GenerateAll(new RuleValues(new Dictionary<string, string> { [setting.Key] = overrideValue })).Should()
                .NotBe(defaultOutput, setting.Key);
        }
    }

    [Theory]
    [InlineData("etcd-server.rules.yml", "1m", "1m", "30m", "1h")]
    [InlineData("etcd-server.rules.yml", "45m", "45m", "1h")]
    [InlineData("etcd-server.rules.yml", "0s")]
    [InlineData("minimal.yml", "1m", "30m", "1h")]
    [InlineData("minimal.yml", "0s")]
    public void Setting_can_extend_or_remove_the_hold_of_disk_alerts(string file, string keepFiringFor, params string[] expected)
    {
        var values = new RuleValues(new Dictionary<string, string> { ["keep_firing_for"] = keepFiringFor });

        var rules = ShippedFiles.Generate(values).Single(generated => generated.Path == file).Content;

        Regex.Matches(rules, @"(?<=keep_firing_for: )\w+").Select(hold => hold.Value).Distinct().Should().BeEquivalentTo(expected);
    }

    private static string GenerateAll(RuleValues values) => string.Concat(ShippedFiles.Generate(values).Select(file => file.Content));
}
