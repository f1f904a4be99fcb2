using EtcdProbeExporter.Common;
using EtcdProbeExporter.Harness.Kubernetes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Kubernetes;

/// <summary>
/// Installs the chart and the kustomizations on a real API server with Pod Security admission. Pods are created but never run.
/// </summary>
public sealed class ChartTests(ChartCluster cluster) : IClassFixture<ChartCluster>
{
    private const string Registry = "--set=image.registry=registry.example.com";
    private const string NoMonitoring = "--set=prometheusRule.enabled=false,dashboards.enabled=false";

    private static readonly string Chart = Path.Combine(Repository.Root, "deploy/helm/etcd-probe-exporter");

    private KubeApiServer Api => cluster.Server;

    /// <summary>
    /// The API server rejects an upgrade that changes a selector or a claim template, so neither may depend on the version. With
    /// --reuse-values, Helm renders the new templates with the old chart's defaults.
    /// </summary>
    [ReleasedChartTheory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Every_workload_of_the_previous_chart_upgrades_in_place_to_the_current_image_and_keeps_its_values(bool reusesValues)
    {
        const string Clusters =
            """--set-json=config={"clusters":[{"name":"kept","endpoints":"a:2379"},{"name":"b","endpoints":"b:2379"}]}""";
        var image = $"registry.example.com/etcd-probe-exporter:{BuildInformation.Current.Version}";
        foreach (var (type, values) in new (string, string[])[]
        {
            ("deployments", ["--set=etcd.endpoints=a:2379,etcd.name=kept,journal.enabled=true", NoMonitoring]),
            ("daemonsets", ["--set=etcd.distribution=kubeadm,etcd.name=kept"]),
            ("statefulsets", [Clusters, "--set=shards=2,journal.enabled=true", NoMonitoring]),
        })
        {
            var name = reusesValues ? $"{type}-reused" : type;
            await Api.CreateNamespaceAsync(name, "privileged");
            await InstallPreviousChartAsync("probe", name, values);
            await Api.WaitForPodAsync(name, $"registry.example.com/etcd-probe-exporter:{PreviousRelease.Version}");
            var before = await GetIdentitiesAsync(name);

            string[] upgradeValues = reusesValues ? ["--reuse-values"] : [Registry, .. values];
            await HelmAsync(name, ["upgrade", "probe", Chart, .. upgradeValues]);

            (await GetIdentitiesAsync(name)).Should().Contain(before, "no object may be renamed or recreated");
            var workload = (await Api.ListAsync($"/apis/apps/v1/namespaces/{name}/{type}")).Single();
            $"{workload["spec"]!["template"]!["spec"]!["containers"]![0]!["image"]}".Should().Be(image);
            (await Api.ListAsync($"/api/v1/namespaces/{name}/configmaps")).Select(map => $"{map["data"]?["clusters.yml"]}").Should()
                .ContainMatch("*kept*");
            await UninstallAsync(name, "probe");
        }
    }

    [ReleasedChartFact]
    public async Task DaemonSet_upgrades_from_the_released_chart_keeps_its_short_name_rolls_back_and_uninstalls()
    {
        const string Release = "etcd-monitoring-for-the-production-cluster";
        await Api.CreateNamespaceAsync("nodes", "privileged");
        await InstallPreviousChartAsync(
            Release, "nodes", $"--set=etcd.distribution=kubeadm,fullnameOverride={Release[..40]},podAnnotations.step=before-upgrade");
        await Api.WaitForPodAsync("nodes", "before-upgrade");
        var before = await GetIdentitiesAsync("nodes");

        await HelmAsync("nodes", "upgrade", Release, Chart, "--reuse-values", "--set=fullnameOverride=,podAnnotations.step=after-upgrade");

        await Api.WaitForPodAsync("nodes", "after-upgrade");
        (await GetIdentitiesAsync("nodes")).Should().Contain(before, "no object may be renamed or recreated").And
            .ContainSingle(identity => identity.StartsWith("alertmanagerconfigs/", StringComparison.Ordinal));

        await HelmAsync("nodes", "rollback", Release);

        await Api.WaitForPodAsync("nodes", "before-upgrade");
        (await GetIdentitiesAsync("nodes")).Should().BeEquivalentTo(before);

        await HelmAsync("nodes", "install", Release + "-2", Chart, "--set=etcd.distribution=talos", NoMonitoring);
        await Api.WaitForPodAsync("nodes", "/system/secrets/etcd/admin.key");
        await UninstallAsync("nodes", Release, Release + "-2");
    }

    [ReleasedChartFact]
    public async Task Deployment_upgrades_from_the_released_chart_to_all_optional_values_at_the_restricted_level()
    {
        await Api.CreateNamespaceAsync("restricted", "restricted");
        await InstallPreviousChartAsync("probe", "restricted", "--set=etcd.endpoints=https://10.90.4.97:2379", NoMonitoring);
        await Api.WaitForPodAsync("restricted", "etcd-probe-exporter");

        await HelmAsync(
            "restricted", "upgrade", "probe", Chart,
            "--values=" + Path.Combine(Repository.Root, "tests/EtcdProbeExporter.IntegrationTests/Deploy/all-values.yaml"));

        await Api.WaitForPodAsync("restricted", "probe-etcd-probe-exporter-journal");
        await HelmAsync("restricted", "rollback", "probe");
        await UninstallAsync("restricted", "probe");
    }

    [ReleasedChartFact]
    public async Task Upgrade_keeps_an_installed_watchdog_unless_a_value_disables_it()
    {
        const string Endpoints = "--set=etcd.endpoints=a:2379,dashboards.enabled=false";
        await Api.CreateNamespaceAsync("watchdog", "restricted");
        await InstallPreviousChartAsync("probe", "watchdog", Endpoints, "--set=prometheusRule.watchdog=true");

        (await UpgradeHasWatchdogAsync("watchdog", Registry, Endpoints)).Should().BeTrue("no value disables it");
        (await UpgradeHasWatchdogAsync("watchdog")).Should().BeTrue("a second upgrade keeps it too");
        (await UpgradeHasWatchdogAsync("watchdog", "--reuse-values")).Should().BeTrue("the values are reused");
        (await UpgradeHasWatchdogAsync("watchdog", Registry, Endpoints, "--set=prometheusRule.watchdog=false")).Should().BeFalse();
    }

    [ReleasedChartFact]
    public async Task Upgrade_adds_a_watchdog_only_if_a_value_enables_it()
    {
        const string Endpoints = "--set=etcd.endpoints=a:2379,dashboards.enabled=false";
        await Api.CreateNamespaceAsync("no-watchdog", "restricted");
        await InstallPreviousChartAsync("probe", "no-watchdog", Endpoints);

        (await UpgradeHasWatchdogAsync("no-watchdog")).Should().BeFalse();
        (await UpgradeHasWatchdogAsync("no-watchdog", "--reuse-values", "--set=prometheusRule.watchdog=true")).Should().BeTrue();
    }

    [KubernetesFact]
    public async Task Release_names_that_are_not_valid_Service_names_can_be_installed()
    {
        string[] releases = ["1st", "etcd.prod", "123"];
        await Api.CreateNamespaceAsync("names", "restricted");

        await Task.WhenAll(releases.Select(
            release => HelmAsync("names", "install", release, Chart, Registry, NoMonitoring, "--set=etcd.endpoints=a:2379")));

        await Api.WaitForAsync("/api/v1/namespaces/names/pods", pods => pods.Count == releases.Length, "every release has a pod");
    }

    /// <summary>The release has the longest name that Helm allows. Helm 4 uses server-side apply.</summary>
    [KubernetesFact]
    public async Task Deployment_upgrades_to_shards_with_one_pod_and_journal_each_and_scales_up()
    {
        var release = new string('a', 53);
        await Api.CreateNamespaceAsync("shards", "restricted");
        await HelmAsync(
            "shards", "install", release, Chart, Registry, NoMonitoring, "--server-side=true", "--set=journal.enabled=true",
            """--set-json=config={"clusters":[{"name":"a","endpoints":"a:2379"},{"name":"b","endpoints":"b:2379"}]}""");
        await Api.WaitForPodAsync("shards", "etcd-probe-exporter");

        foreach (var shards in new[] { 3, 4 })
        {
            await HelmAsync("shards", "upgrade", release, Chart, "--reuse-values", "--server-side=true", $"--set=shards={shards}");

            // No pod ever becomes ready here, so all of them appear only with the Parallel policy.
            var pods = await Api.WaitForAsync(
                "/api/v1/namespaces/shards/pods",
                pods => pods.Count == shards && pods.TrueForAll(pod => pod["spec"]!["subdomain"] is not null),
                $"{shards} shards are the only pods");
            pods[^1]["spec"]!.ToJsonString().Should().Contain($"--total-shards={shards}").And
                .Contain($"\"claimName\":\"journal-{pods[^1]["metadata"]!["name"]}\"");
            var discovery = (await Api.ListAsync("/apis/monitoring.coreos.com/v1alpha1/namespaces/shards/scrapeconfigs")).Single();
            discovery["spec"]!["httpSDConfigs"]!.AsArray().Select(config => $"{config!["url"]}").Should().Equal(
                pods.Select(pod => $"http://{pod["spec"]!["hostname"]}.{pod["spec"]!["subdomain"]}.shards.svc:10379/sd/etcd"));
        }

        await UninstallAsync("shards", release);
    }

    /// <summary>This also proves that Pod Security admission is active in the other tests.</summary>
    [KubernetesFact]
    public async Task Label_from_the_installation_notes_lets_the_DaemonSet_create_pods()
    {
        await Api.CreateNamespaceAsync("baseline", "baseline");

        var notes = await HelmAsync("baseline", "install", "probe", Chart, Registry, NoMonitoring, "--set=etcd.distribution=k3s");

        await Api.WaitForAsync(
            "/api/v1/namespaces/baseline/events",
            events => events.Exists(e => $"{e["message"]}".Contains("violates PodSecurity", StringComparison.Ordinal)),
            "admission rejects the pod");
        var command = notes.Split('\n').Single(line => line.Contains("kubectl label", StringComparison.Ordinal));
        await Api.KubectlAsync(command.Trim().Split(' ')[1..]);
        await Api.WaitForPodAsync("baseline", "/var/lib/rancher/k3s/server/tls/etcd/client.key");
    }

    [KubernetesFact]
    public async Task Every_kustomization_creates_its_pods_and_is_unchanged_when_applied_again()
    {
        await Api.CreateNamespaceAsync("monitoring", "restricted");
        foreach (var (name, namespaceName, podText) in new[]
        {
            ("deployment", "monitoring", "etcd-client"), ("daemonset", "kube-system", "/etc/kubernetes/pki"),
            ("k3s", "kube-system", "/k3s/"),
            ("rke2", "kube-system", "/rke2/"), ("sidecar", "kube-system", null),
        })
        {
            string[] apply = ["apply", "--kustomize", Path.Combine(Repository.Root, "deploy/kubernetes", name)];
            await Api.KubectlAsync(apply);

            var second = await Api.KubectlAsync(apply);

            second.Split('\n', StringSplitOptions.RemoveEmptyEntries).Should().NotBeEmpty().And
                .AllSatisfy(line => line.Should().EndWith(" unchanged", name));
            if (podText is not null)
            {
                await Api.WaitForPodAsync(namespaceName, podText);
            }
        }
    }

    private Task<string> HelmAsync(string namespaceName, params string[] arguments) =>
        Api.HelmAsync([.. arguments, "--namespace", namespaceName]);

    private async Task<bool> UpgradeHasWatchdogAsync(string namespaceName, params string[] arguments)
    {
        await HelmAsync(namespaceName, ["upgrade", "probe", Chart, .. arguments]);
        var rules = await Api.ListAsync($"/apis/monitoring.coreos.com/v1/namespaces/{namespaceName}/prometheusrules");
        return rules.Single().ToJsonString().Contains("\"alert\":\"EtcdProbeWatchdog\"", StringComparison.Ordinal);
    }

    private async Task InstallPreviousChartAsync(string release, string namespaceName, params string[] values)
    {
        var directory = Directory.CreateTempSubdirectory("etcd-probe-chart-");
        try
        {
            var archive = Path.Combine(directory.FullName, "chart.tgz");
            PreviousRelease.WriteChart(archive);
            await HelmAsync(namespaceName, ["install", release, archive, Registry, .. values]);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    private async Task UninstallAsync(string namespaceName, params string[] releases)
    {
        await HelmAsync(namespaceName, ["uninstall", .. releases]);

        (await GetIdentitiesAsync(namespaceName)).Should().BeEmpty();
        await Api.WaitForAsync($"/api/v1/namespaces/{namespaceName}/pods", pods => pods.Count == 0, "the pods are deleted");
    }

    /// <summary>Returns the type, name and UID of the objects that Helm created.</summary>
    private async Task<List<string>> GetIdentitiesAsync(string namespaceName)
    {
        var identities = new List<string>();
        foreach (var (api, types) in new[]
        {
            ("api/v1", "services configmaps"), ("apis/apps/v1", "daemonsets deployments statefulsets"),
            ("apis/monitoring.coreos.com/v1", "prometheusrules servicemonitors"),
            ("apis/monitoring.coreos.com/v1alpha1", "scrapeconfigs alertmanagerconfigs"),
        })
        {
            foreach (var type in types.Split(' '))
            {
                var objects = await Api.ListAsync($"/{api}/namespaces/{namespaceName}/{type}?labelSelector=helm.sh/chart");
                identities.AddRange(objects.Select(o => $"{type}/{o["metadata"]!["name"]}/{o["metadata"]!["uid"]}"));
            }
        }

        return identities;
    }
}
