using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Kubernetes;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Rules;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Kubernetes;

/// <summary>Tests the chart's rules with the namespace label that user-workload monitoring adds to every series and rule.</summary>
public sealed class OpenShiftChartRuleTests
{
    /// <summary>This alert combines a recorded series, which gets the label, with an aggregation, which could drop it.</summary>
    [ToolFact(Requirements.Kubernetes, Tools.NewestPromtool)]
    public async Task Slow_writes_fire_one_alert_when_both_of_its_conditions_hold()
    {
        var objects = Yaml.ParseDocuments(await RunningProcess.RunAsync(KubernetesTools.Helm,
        [
            "template", "x", Path.Combine(Repository.Root, "deploy/helm/etcd-probe-exporter"), "--namespace=n",
            "--set=etcd.distribution=openshift", "--show-only=templates/prometheusrule.yaml",
        ]));
        var rule = objects.Single()["spec"]!["groups"]!.AsArray().SelectMany(group => group!["rules"]!.AsArray())
            .Single(candidate => $"{candidate!["alert"]}" == "EtcdProbeSlowWrites")!;
        (rule["labels"] ??= new JsonObject())["namespace"] = "n";
        const string Endpoint = """namespace="n",etcd_cluster="prod",etcd_endpoint="a:2379" """;
        const string Member = """etcd_member="a",node="a" """;
        await using var rules = new ConfigurationFile($$"""{ "groups": [{ "name": "a", "rules": [{{rule.ToJsonString()}}] }] }""");
        await using var test = new ConfigurationFile($$"""
            rule_files: ['{{rules.Path}}']
            tests:
              - input_series:
                  - { series: 'etcd_endpoint:etcd_probe_put_slow:ratio5m{ {{Endpoint}}, {{Member}} }', values: 1x20 }
                  - { series: 'etcd_endpoint:etcd_probe_member:info{ {{Endpoint}}, {{Member}}, job="j", instance="i" }', values: 1x20 }
                  - { series: 'etcd_probe_endpoint_state{ {{Endpoint}}, job="j", instance="i", state="slow" }', values: 1x20 }
                promql_expr_test:
                  - { expr: 'count(ALERTS{alertstate="firing"})', eval_time: 20m, exp_samples: [{ labels: '{}', value: 1 }] }
            """);

        await Promtool.AssertPassesAsync(Promtool.Newest, test.Path);
    }
}
