using System.Reflection;
using EtcdProbeExporter.Rules;
using YamlDotNet.RepresentationModel;

namespace EtcdProbeExporter.Tests.Rules;

/// <summary>The rules directory must match the default output of the <c>rules</c> subcommand. UPDATE_REFERENCE=1 regenerates it.</summary>
public sealed class ShippedRulesTests
{
    private const string Manifest = "prometheusrule.yaml";

    [Fact]
    public void The_files_in_the_folder_are_what_the_binary_writes()
    {
        var written = ShippedFiles.For(RuleValues.Default);
        if (Environment.GetEnvironmentVariable("UPDATE_REFERENCE") == "1")
        {
            foreach (var (path, content) in written
                .Where(file => file.Path.EndsWith(".rules.yml", StringComparison.Ordinal) || file.Path == Manifest))
            {
                File.WriteAllText(Path.Combine(RuleFiles.Folder, path), content);
            }
        }

        var there = Directory.GetFiles(RuleFiles.Folder, "*", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(RuleFiles.Folder, file))
            .Where(file => !file.StartsWith("tests/", StringComparison.Ordinal));

        written.Select(file => file.Path).Should().OnlyHaveUniqueItems().And.BeEquivalentTo(there);
        foreach (var (path, content) in written)
        {
            content.Should().Be(
                File.ReadAllText(Path.Combine(RuleFiles.Folder, path)), "{0} is generated (UPDATE_REFERENCE=1 regenerates it)", path);
        }
    }

    [Fact]
    public void The_manifest_that_is_deployed_is_the_one_that_the_binary_writes()
    {
        var deployed = Path.Combine(Repository.Root, "deploy/kubernetes", Manifest);
        var written = ShippedFiles.For(RuleValues.Default).Single(file => file.Path == Manifest).Content;
        if (Environment.GetEnvironmentVariable("UPDATE_REFERENCE") == "1")
        {
            File.WriteAllText(deployed, written);
        }

        File.ReadAllText(deployed).Should().Be(written, "UPDATE_REFERENCE=1 regenerates it");
    }

    /// <summary>Findings refer to alerts through these fields.</summary>
    [Fact]
    public void Every_name_in_the_index_leads_to_an_alert_of_its_own() =>
        typeof(Alert).Assembly.GetTypes().Where(type => type.Namespace == "EtcdProbeExporter.Rules.Table")
            .SelectMany(type => type.GetFields(BindingFlags.Static | BindingFlags.Public))
            .Select(field => field.GetValue(null)).OfType<Alert>().Should().OnlyHaveUniqueItems().And.BeSubsetOf(Alerts.All);

    [Fact]
    public void Every_setting_has_a_key_of_its_own_and_a_default_that_it_allows()
    {
        Alerts.Settings.Select(setting => setting.Key).Should().OnlyHaveUniqueItems().And
            .Contain(RuleSettings.All.Select(setting => setting.Key), "a threshold that no template uses has no effect");
        Alerts.Settings.Should().AllSatisfy(setting => setting.Objection(setting.Default).Should().BeNull(setting.Key));
    }

    [Fact]
    public void Templates_are_rules_to_anyone_who_reads_yaml()
    {
        foreach (var (name, template) in Alerts.Files)
        {
            var yaml = new YamlStream();
            yaml.Load(new StringReader(template));

            yaml.Documents[0].RootNode["groups"].Should().BeOfType<YamlSequenceNode>().Which.Children.Should().NotBeEmpty(name);
        }

        ShippedFiles.For(RuleValues.Default).Should().OnlyContain(file => !file.Path.EndsWith("ml") || !file.Content.Contains("${"));
    }

    [Fact]
    public void A_key_begins_with_the_name_of_its_alert() => Alerts.All.Should().AllSatisfy(alert =>
        alert.Settings.Should().OnlyContain(setting => setting.Key.StartsWith(alert.Name + ".", StringComparison.Ordinal)));

    [Fact]
    public void What_a_site_sets_changes_the_rules()
    {
        var before = Everything(RuleValues.Default);
        foreach (var setting in RuleSettings.All)
        {
            var other = setting.Kind switch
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

            Everything(new RuleValues(new Dictionary<string, string> { [setting.Key] = other })).Should().NotBe(before, setting.Key);
        }
    }

    private static string Everything(RuleValues site) => string.Concat(ShippedFiles.For(site).Select(file => file.Content));
}
