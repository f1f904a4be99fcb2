using System.Text.Json.Nodes;
using EtcdProbeExporter.Cli;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>Checks the StatefulSet that the chart creates for more than one shard.</summary>
public sealed class ChartShardTests
{
    private const string Clusters = "config: { clusters: [{ name: a, endpoints: a:1 }, { name: b, endpoints: b:1 }] }\n";
    private const string Sharded = Clusters + "shards: 3\n";

    [HelmFact]
    public void Each_pod_derives_its_shard_from_its_name()
    {
        var objects = Helm.TemplateValues(Sharded + "updateStrategy: { type: OnDelete }\nextraEnv: [{ name: A, value: b }]");
        var set = objects.Get("StatefulSet");
        var container = set["spec"]!["template"]!["spec"]!["containers"]![0]!;
        var arguments = container["args"]!.AsArray()
            .Select(argument => $"{argument}".Replace("$(POD_NAME)", $"{set["metadata"]!["name"]}-2", StringComparison.Ordinal));
        var file = $"{objects.Select(o => o["data"]?["clusters.yml"]).Single(text => text is not null)}";

        var loaded = new ConfigurationLoader(new ParsedCommandLine(arguments).Flags, _ => null, (_, _) => file).Load();

        loaded.SingleCluster().Name.Should().Be("a");
        loaded.Configuration!.Shard.Should().Be(new ShardConfiguration { Ordinal = 2, Total = 3 });
        $"{container["env"]![0]!["name"]} {container["env"]![0]!["valueFrom"]!["fieldRef"]!["fieldPath"]}".Should()
            .Be("POD_NAME metadata.name");
        $"{set["spec"]!["replicas"]} {set["spec"]!["podManagementPolicy"]}".Should().Be("3 Parallel");
        GetAll(objects, "Deployment").Should().BeEmpty();
        objects.SelectMany(ManifestSchema.Validate).Should().BeEmpty();
    }

    [HelmFact]
    public void Prometheus_scrapes_each_pod_once_and_discovers_members_through_every_shard()
    {
        var objects = Helm.TemplateValues(Sharded + "service: { port: 443 }\nweb: { tlsSecret: web }");
        var port = $"{objects.Get("ServiceMonitor")["spec"]!["endpoints"]![0]!["port"]}";
        var headless = GetAll(objects, "Service").Single(service => $"{service["spec"]!["clusterIP"]}" == "None")["metadata"]!["name"];
        var discovery = objects.Get("ScrapeConfig")["spec"]!["httpSDConfigs"]!.AsArray();

        GetAll(objects, "Service").SelectMany(service => service["spec"]!["ports"]!.AsArray()).Should()
            .ContainSingle(servicePort => $"{servicePort!["name"]}" == port);
        $"{objects.Get("StatefulSet")["spec"]!["serviceName"]}".Should().Be($"{headless}");
        discovery.Select(config => $"{config!["url"]}").Should()
            .Equal(Enumerable.Range(0, 3).Select(i => $"https://etcd-probe-exporter-shard-{i}.{headless}.monitoring.svc:10379/sd/etcd"));
        discovery.Select(config => $"{config!["tlsConfig"]!["serverName"]}").Should().AllBe("etcd-probe-exporter.monitoring.svc");
    }

    [HelmFact]
    public void Each_shard_has_its_own_journal_claim()
    {
        var objects = Helm.TemplateValues(Sharded + "journal: { enabled: true, storageClass: fast, size: 2Gi }");
        var spec = objects.Get("StatefulSet")["spec"]!;

        spec["volumeClaimTemplates"]!.ToJsonString().Should().ContainAll("\"name\":\"journal\"", "\"fast\"", "\"2Gi\"");
        spec["template"]!["spec"]!["containers"]![0]!["volumeMounts"]!.ToJsonString().Should().Contain("\"name\":\"journal\"");
        spec["template"]!["spec"]!["volumes"]!.ToJsonString().Should().NotContain("journal");
        GetAll(objects, "PersistentVolumeClaim").Should().BeEmpty();
        objects.SelectMany(ManifestSchema.Validate).Should().BeEmpty();
    }

    /// <summary>An eviction removes the pod's scrape target, and EtcdClusterNotMonitored needs a target that fails.</summary>
    [HelmFact]
    public void Only_a_pod_that_can_be_replaced_is_evicted_from_a_failed_node()
    {
        GetTolerationSeconds(Sharded, "StatefulSet").Should().Equal(null, null);
        GetTolerationSeconds(Clusters + "journal: { enabled: true }", "Deployment").Should().Equal(null, null);
        GetTolerationSeconds(Sharded + "tolerations: [{ key: dedicated, operator: Exists }]", "StatefulSet").Should().Equal(null, null);
        GetTolerationSeconds(Sharded + "tolerations: [{ key: node.kubernetes.io/not-ready, tolerationSeconds: 9 }]", "StatefulSet").Should()
            .Equal("9", null);
        GetTolerationSeconds(Clusters, "Deployment").Should().Equal("30", "30");

        // Without these two tolerations, Kubernetes adds its own of five minutes (the DefaultTolerationSeconds admission controller).
        static IEnumerable<string?> GetTolerationSeconds(string values, string kind) =>
            from toleration in Helm.TemplateValues(values).Get(kind)["spec"]!["template"]!["spec"]!["tolerations"]!.AsArray()
            where $"{toleration["key"]}" is "node.kubernetes.io/not-ready" or "node.kubernetes.io/unreachable"
            select toleration["tolerationSeconds"]?.ToString();
    }

    /// <summary>An upgrade with --reuse-values from an older chart has no value for shards.</summary>
    [HelmFact]
    public void Missing_value_means_one_Deployment() =>
        Helm.TemplateValues(Clusters + "shards: null").Select(o => $"{o["kind"]}").Should()
            .Contain("Deployment").And.NotContain("StatefulSet").And.ContainSingle(kind => kind == "Service");

    [HelmFact]
    public void Meaningless_combinations_are_rejected() => new (string Values, string Error)[]
    {
        (Clusters + "shards: 0", "shards"),
        ("shards: 2\netcd: { distribution: kubeadm }", "shards cannot be combined with etcd.distribution=kubeadm"),
        ("shards: 2\netcd: { distribution: kubeadm-sidecar }", "shards cannot be combined with etcd.distribution=kubeadm-sidecar"),
        ("shards: 2\netcd: { endpoints: [a:1] }", "shards requires config.clusters"),
        (Sharded + "replicas: 2", "shards requires replicas=1"),
        (Sharded + "journal: { enabled: true, existingClaim: a }", "shards cannot be combined with journal.existingClaim"),
        (Sharded + "disk: { volume: { emptyDir: {} } }", "shards cannot be combined with disk.volume"),
        (Sharded + "extraArgs: [--total-shards=2]", "the chart already sets --total-shards"),
    }.Should().AllSatisfy(mistake => Helm.Render(mistake.Values).Errors.Should().Contain(mistake.Error));

    private static IEnumerable<JsonNode> GetAll(IEnumerable<JsonNode> objects, string kind) => objects.Where(o => $"{o["kind"]}" == kind);
}
