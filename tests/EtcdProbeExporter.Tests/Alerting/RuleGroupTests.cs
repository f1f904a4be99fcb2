using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Cli;
using YamlDotNet.RepresentationModel;

namespace EtcdProbeExporter.Tests.Alerting;

/// <summary>Mimir and Grafana Cloud reject an entire group if it has more than 20 rules (ruler_max_rules_per_rule_group).</summary>
public sealed class RuleGroupTests
{
    private const int MaxRulesPerGroup = 20;

    [Theory]
    [InlineData]
    [InlineData("scrape_interval=2m", "labels.team=platform", "cluster_labels=etcd_cluster,env")]
    public void Rule_groups_stay_within_the_Mimir_size_limit(params string[] overrides)
    {
        var files = ShippedFiles.Generate(RuleValuesLoader.Load(overrides, null, null, new()))
            .Where(file => file.Path.EndsWith(".rules.yml", StringComparison.Ordinal) || file.Path == "prometheusrule.yaml").ToList();

        files.Should().HaveCount(4).And.AllSatisfy(file => ParseGroups(file.Content).Should().AllSatisfy(group =>
            ((YamlSequenceNode)group["rules"]).Children.Count.Should().BeInRange(1, MaxRulesPerGroup, $"{group["name"]} in {file.Path}")));
    }

    private static YamlSequenceNode ParseGroups(string text)
    {
        var yaml = new YamlStream();
        yaml.Load(new StringReader(text));
        var root = (YamlMappingNode)yaml.Documents[0].RootNode;
        return (YamlSequenceNode)(root.Children.TryGetValue("spec", out var spec) ? spec["groups"] : root["groups"]);
    }
}
