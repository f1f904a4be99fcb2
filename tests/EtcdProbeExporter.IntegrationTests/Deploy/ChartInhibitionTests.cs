using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>Checks the inhibition rules after the Prometheus Operator has restricted them to the AlertmanagerConfig's namespace.</summary>
public sealed class ChartInhibitionTests
{
    private const string DaemonSet = "etcd: { distribution: kubeadm }\n";

    [HelmFact]
    public void Hung_disk_leaves_one_critical_alert_per_member() => new[]
    {
        DaemonSet,
        DaemonSet + """
            alertmanagerConfig: { namespace: observability }
            prometheusRule: { settings: { severity.critical: page, labels.team: platform, cluster_labels: "etcd_cluster,env" } }
            """,
    }.Should().AllSatisfy(values =>
    {
        var objects = Helm.TemplateValues(values);
        var (disk, writes, fsyncs) = CreateStallAlerts(objects, "m1");
        var otherMember = CreateStallAlerts(objects, "m2").Writes;

        GetUninhibited(objects, disk, writes, fsyncs, otherMember).Should().Equal(disk, otherMember);
        GetUninhibited(objects, writes, fsyncs).Should().Equal(writes);
        GetUninhibited(objects, fsyncs).Should().Equal(fsyncs);
    });

    [HelmFact]
    public void Cluster_without_the_AlertmanagerConfig_CRD_gets_neither_the_object_nor_the_label()
    {
        var objects = Helm.TemplateValues(DaemonSet, "--api-versions=monitoring.coreos.com/v1/PrometheusRule");

        objects.Select(o => $"{o["kind"]}").Should().NotContain("AlertmanagerConfig");
        objects.GetAlerts().Select(rule => rule["labels"]!["namespace"]).Should().NotBeEmpty().And.OnlyContain(label => label == null);
    }

    private static (JsonNode Disk, JsonNode Writes, JsonNode Fsyncs) CreateStallAlerts(IReadOnlyList<JsonNode> objects, string member)
    {
        var disk = objects.GetAlerts().Where(rule => $"{rule["alert"]}" == "EtcdDiskStalled").Select(Create).ToList();
        disk[1]["instance"] = $"{member}:2379";
        return (disk[0], Create(objects.GetAlerts().Single(rule => $"{rule["alert"]}" == "EtcdEndpointWriteStalled")), disk[1]);

        JsonNode Create(JsonNode rule)
        {
            var labels = rule["labels"]!.DeepClone();
            (labels["alertname"], labels["etcd_cluster"]) = ($"{rule["alert"]}", "prod");
            (labels["etcd_endpoint"], labels["etcd_member"]) = ($"{member}:2379", member);
            return labels;
        }
    }

    private static List<JsonNode> GetUninhibited(IReadOnlyList<JsonNode> objects, params JsonNode[] alerts)
    {
        var config = objects.Get("AlertmanagerConfig");
        return [.. alerts.Where(target => !config["spec"]!["inhibitRules"].Items().Any(rule => Matches(rule["targetMatch"], target)
            && alerts.Any(source => Matches(rule["sourceMatch"], source)
                && rule["equal"].Items().All(label => $"{source[$"{label}"]}" == $"{target[$"{label}"]}"))))];

        // The operator adds the namespace matcher to both sides (pkg/alertmanager/amcfg.go, namespaceEnforcer.processInhibitRule).
        bool Matches(JsonNode? matchers, JsonNode alert) => $"{alert["namespace"]}" == $"{config["metadata"]!["namespace"]}"
            && matchers.Items().All(matcher =>
                Regex.IsMatch($"{alert[$"{matcher["name"]}"]}", $"^(?:{matcher["value"]})$") != ($"{matcher["matchType"]}" == "!="));
    }
}
