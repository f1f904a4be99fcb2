using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Kubernetes;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Kubernetes;

/// <summary>Tests the chart on one shared <see cref="OpenShiftStandIn"/>. Each test leaves its members healthy.</summary>
public sealed class OpenShiftChartTests(OpenShiftStandIn cluster) : IClassFixture<OpenShiftStandIn>
{
    private const string Namespace = OpenShiftStandIn.Namespace;

    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(150);

    private OpenShiftStandInEtcd Etcd => cluster.Etcd;

    [KubernetesFact(Tools.NewerPrometheus)]
    public async Task Prometheus_gets_the_disk_metrics_of_every_member_with_the_labels_of_service_discovery()
    {
        await WaitUntilHealthyAsync();
        using var response = await cluster.Exporters[0].GetAsync("/sd/etcd");
        var discovered = (await response.Content.ReadFromJsonAsync<JsonArray>())!.Select(target => target!["labels"]!.AsObject()
            .Where(label => !label.Key.StartsWith("__", StringComparison.Ordinal)).ToDictionary(l => l.Key, l => $"{l.Value}")).ToList();
        var expected = discovered.Select(labels => new Dictionary<string, string>(labels)
        {
            ["job"] = "kv-members",
            ["namespace"] = Namespace,
            ["node"] = labels["etcd_member"],
        });

        discovered.Should().HaveCount(3);
        foreach (var metric in new[] { "wal_fsync", "backend_commit" })
        {
            (await QueryLabelsAsync($"0 + etcd_disk_{metric}_duration_seconds_count")).Should().BeEquivalentTo(expected);
        }

        (await QueryLabelsAsync($$"""count by (__name__) ({__name__=~".+", namespace!="{{Namespace}}"})""")).Should()
            .BeEmpty("user-workload monitoring hides every other series from the rules");
    }

    [KubernetesFact(Tools.NewerPrometheus)]
    public async Task Job_uses_the_CLI_image_of_the_cluster_and_can_access_only_three_objects()
    {
        await cluster.Server.KubectlAsync("-n", "openshift-config", "create", "secret", "generic", "etcd-signer");
        await cluster.Server.KubectlAsync("-n", Namespace, "create", "secret", "generic", "other");

        $"{cluster.SyncPod["spec"]!["containers"]![0]!["image"]}".Should().Be(OpenShiftStandIn.CliImage);
        cluster.StartedWithoutCredentials.Should().BeFalse("the exporter exits if its files are missing");
        foreach (var command in new[]
        {
            "-n openshift-config get secret etcd-signer", "-n openshift-config get secrets", "-n openshift-config get configmaps",
            "-n openshift-config label secret etcd-client a=b", $"-n {Namespace} get secret other",
            $"-n {Namespace} create secret generic new",
        })
        {
            var run = () => RunningProcess.RunAsync(KubernetesTools.Kubectl, command.Split(' '), cluster.SyncEnvironment);
            await run.Should().ThrowAsync<InvalidOperationException>(command).WithMessage("*is forbidden*");
        }
    }

    [KubernetesFact(Tools.NewerPrometheus)]
    public async Task Copy_survives_an_upgrade_and_an_incomplete_source()
    {
        Task<string> ReadCopyAsync() =>
            cluster.Server.KubectlAsync("-n", Namespace, "get", "secret", "etcd-probe-exporter-etcd-client", "-o=jsonpath={.data}");
        var before = await ReadCopyAsync();

        await cluster.RunDocumentedHelmCommandAsync("upgrade");
        await cluster.Server.KubectlAsync("-n", "openshift-config", "patch", "configmap", "etcd-serving-ca", """-p={"data":null}""");
        var failure = await Record.ExceptionAsync(cluster.RunCronJobAsync);
        await cluster.PublishCredentialsAsync();

        failure.Should().NotBeNull();
        failure.Message.Split("exited with code 1:")[^1].Should().Contain("keeping the previous copy");
        (await ReadCopyAsync()).Should().Contain("tls.key").And.Be(before);
    }

    [KubernetesFact(Tools.NewerPrometheus)]
    public async Task Other_distributions_also_install_without_the_ScrapeConfig_CRD()
    {
        await cluster.Server.HelmAsync(
            "install", "other", Path.Combine(Repository.Root, "deploy/helm/etcd-probe-exporter"), "--namespace=default",
            "--set=etcd.distribution=kubeadm,prometheusRule.enabled=false,dashboards.enabled=false");

        (await cluster.Server.ListAsync("/apis/monitoring.coreos.com/v1/namespaces/default/servicemonitors")).Single()
            .ToJsonString().Should().Contain("kv-members");
    }

    [KubernetesFact(Tools.NewerPrometheus, "strace")]
    public async Task Slow_disks_fire_the_fsync_and_commit_alerts_and_are_diagnosed()
    {
        await WaitUntilHealthyAsync();
        var leader = await Etcd.GetLeaderAsync();
        var followers = Etcd.Members.Where(member => member != leader).ToList();

        await using (await leader.DelayFdatasyncAsync(TimeSpan.FromSeconds(8)))
        await using (await followers[0].DelayFdatasyncAsync(TimeSpan.FromSeconds(1)))
        await using (await followers[1].DelayFdatasyncAsync(TimeSpan.FromSeconds(1)))
        {
            foreach (var alert in new[] { "EtcdWalFsyncSlow", "EtcdBackendCommitSlow" })
            {
                await WaitForSeriesAsync($$"""
                    ALERTS{alertname="{{alert}}", alertstate="firing", severity="critical", namespace="{{Namespace}}", etcd_cluster="prod",
                      etcd_endpoint="{{leader.Endpoint}}", etcd_member="{{leader.Name}}", node="{{leader.Name}}"}
                    """, 1);
            }

            foreach (var exporter in cluster.Exporters)
            {
                await Condition.EventuallyAsync(
                    async () => string.Join('\n', await exporter.GetFindingsAsync()),
                    findings => findings.Contains($"WAL fsync is slow on all members: {leader.Name} ", StringComparison.Ordinal),
                    Deadline,
                    "the exporter lists the slowest disk first");
            }
        }

        await Etcd.WaitUntilHealthyAsync();
    }

    [KubernetesFact(Tools.NewerPrometheus)]
    public async Task Killed_member_is_reported_down_with_its_node_while_the_cluster_stays_writable()
    {
        await WaitUntilHealthyAsync();
        var leader = await Etcd.GetLeaderAsync();
        var member = Etcd.Members.First(m => m != leader);

        await member.KillAsync();

        foreach (var exporter in cluster.Exporters)
        {
            await exporter.EventuallyAsync(scrape => scrape.State(member) == "unreachable", "the member is unreachable");
        }

        // The alert stays pending for five minutes, which the rule tests cover.
        await WaitForSeriesAsync($$"""ALERTS{alertname="EtcdEndpointDown", etcd_member="{{member.Name}}", node="{{member.Name}}"}""", 1);
        await WaitForSeriesAsync("etcd_probe_cluster_writable == 1 and etcd_probe_cluster_failure_tolerance == 0", cluster.Exporters.Count);

        Etcd.Start(member);
        await Etcd.WaitUntilHealthyAsync();
    }

    /// <summary>The members finally present and accept only the new CA's certificates, so the exporters need both new files.</summary>
    [KubernetesFact(Tools.NewerPrometheus)]
    public async Task Running_exporters_follow_a_CA_rotation()
    {
        await File.WriteAllTextAsync(Etcd.CaBundle, cluster.Signer.Pem + cluster.NextSigner.Pem);
        await Etcd.RollOutAsync();
        Etcd.IssueCertificates(cluster.NextSigner);
        await File.WriteAllTextAsync(Etcd.CaBundle, cluster.NextSigner.Pem);
        await Etcd.RollOutAsync();
        await cluster.Exporters[0].EventuallyAsync(
            scrape => Etcd.Members.All(member => scrape.Success(member, "put") == 0), "the old copy no longer works");
        await Condition.EventuallyAsync(() => cluster.Server.RespondsAsync("/readyz", Deadline), Deadline, "the API server is ready");

        await cluster.PublishCredentialsAsync();
        await cluster.RunCronJobAsync();

        await WaitUntilHealthyAsync();
    }

    private async Task WaitUntilHealthyAsync()
    {
        foreach (var exporter in cluster.Exporters)
        {
            await Condition.EventuallyAsync(
                exporter.ScrapeAsync,
                scrape => Etcd.Members.All(member => scrape.Success(member, "put") == 1) && scrape.ClusterMetric("failure_tolerance") == 1,
                Deadline,
                "the exporter writes through every member");
        }

        await WaitForSeriesAsync("up == 1", cluster.Exporters.Count + Etcd.Members.Count);
    }

    private Task<int> WaitForSeriesAsync(string query, int count) => Condition.EventuallyAsync(
        async () => (await cluster.Prometheus.QueryAsync(query)).Count, found => found == count, Deadline, $"{count} series match {query}");

    private async Task<List<Dictionary<string, string>>> QueryLabelsAsync(string query)
    {
        var url = $"http://127.0.0.1:{cluster.Prometheus.Port}/api/v1/query?query={Uri.EscapeDataString(query)}";
        return [.. JsonNode.Parse((await PlainHttp.TryGetAsync(url, Deadline))!)!["data"]!["result"]!.AsArray()
            .Select(series => series!["metric"]!.AsObject().ToDictionary(label => label.Key, label => $"{label.Value}"))];
    }
}
