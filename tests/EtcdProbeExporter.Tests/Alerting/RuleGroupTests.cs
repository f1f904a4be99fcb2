using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;
using YamlDotNet.RepresentationModel;

namespace EtcdProbeExporter.Tests.Alerting;

public sealed class RuleGroupTests
{
    /// <summary>Mimir and Grafana Cloud reject an entire group if it has more rules (ruler_max_rules_per_rule_group).</summary>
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

    /// <summary>
    /// Prometheus evaluates groups concurrently, so a series from another group can be one evaluation old. That would delay an outage's
    /// page or its exception. The series of the identity group are exempt, because they rarely change.
    /// </summary>
    [Fact]
    public void Outage_rules_use_only_series_recorded_earlier_in_their_group_and_other_rules_only_earlier_ones()
    {
        var recorded = new List<(string Group, string Name)>();
        foreach (var group in ParseGroups(RuleGenerator.GenerateManifest(RuleValues.Default)))
        {
            var name = group["name"].ToString();
            foreach (var rule in ((YamlSequenceNode)group["rules"]).Cast<YamlMappingNode>())
            {
                var available = recorded.Where(r => name != "etcd-probe-outage" || r.Group == name || r.Group == "etcd-probe-identity");
                Regex.Matches(rule["expr"].ToString(), @"\w+:[a-z]\w+:\w+").Select(match => match.Value)
                    .Except(available.Select(record => record.Name)).Should()
                    .BeEmpty($"{rule.Children[0].Value} is in {name}");
                recorded.AddRange(rule.Children.TryGetValue("record", out var record) ? [(name, record.ToString())] : []);
            }
        }

        recorded.Should().Contain(record => record.Group == "etcd-probe-outage");
    }

    /// <summary>In vmalert, a recorded series is one evaluation old. Its difference from a scraped one dips, as if it were reset.</summary>
    [Fact]
    public void Recorded_counters_are_computed_only_from_scraped_series() =>
        ParseGroups(RuleGenerator.GenerateManifest(RuleValues.Default))
            .SelectMany(group => (YamlSequenceNode)group["rules"]).Cast<YamlMappingNode>()
            .Where(rule => rule.Children.TryGetValue("record", out var name) && $"{name}".EndsWith(":total", StringComparison.Ordinal))
            .Should().NotBeEmpty().And.AllSatisfy(rule => rule["expr"].ToString().Should().NotContain(":"));

    private static YamlSequenceNode ParseGroups(string text)
    {
        var yaml = new YamlStream();
        yaml.Load(new StringReader(text));
        var root = (YamlMappingNode)yaml.Documents[0].RootNode;
        return (YamlSequenceNode)(root.Children.TryGetValue("spec", out var spec) ? spec["groups"] : root["groups"]);
    }
}
