using System.Text;
using System.Text.Json.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>Checks the values that change the exporter's pod: certificates, users, volumes and TLS for its own port.</summary>
public sealed class ChartPodTests
{
    private const string DaemonSet = "etcd: { distribution: kubeadm }\n";

    [HelmFact]
    public void Talos_pods_read_the_client_certificate_as_its_owner()
    {
        var pod = GetPod(Helm.TemplateValues("etcd: { distribution: talos }"));
        var withJournal = GetPod(Helm.TemplateValues("etcd: { distribution: talos }\njournal: { enabled: true }"));

        pod.GetHostMounts().Should().BeEquivalentTo(
            new[] { "ca.crt", "admin.crt", "admin.key" }.Select(file => ($"/system/secrets/etcd/{file}", $"/system/secrets/etcd/{file}")));
        $"{pod.ExporterContainer()["securityContext"]!["runAsUser"]}".Should().Be("60");
        $"{withJournal.ExporterContainer()["securityContext"]!["runAsUser"]}".Should().Be("0");
        withJournal.ExporterContainer()["securityContext"]!["capabilities"]!.ToJsonString().Should()
            .Be("""{"add":["DAC_READ_SEARCH"],"drop":["ALL"]}""");
    }

    [HelmFact]
    public void DaemonSet_runs_as_root_unless_the_values_choose_a_user() => new[]
    {
        "securityContext: { readOnlyRootFilesystem: true }", "securityContext: { runAsUser: 7 }", "securityContext: { runAsNonRoot: true }",
        "securityContext: { readOnlyRootFilesystem: true }\npodSecurityContext: { runAsUser: 7 }",
    }.Select(values => $"{GetPod(Helm.TemplateValues(DaemonSet + values)).ExporterContainer()["securityContext"]!["runAsUser"]}").Should()
        .Equal("0", "7", "", "");

    [HelmFact]
    public void Image_without_a_registry_is_never_pulled() =>
        new[] { "", "image: { registry: registry.example.com }", "image: { repository: team/exporter }" }
            .Select(values => $"{GetPod(Helm.TemplateValues(DaemonSet + values)).ExporterContainer()["imagePullPolicy"]}").Should()
            .Equal("Never", "", "");

    [HelmFact]
    public void Journal_backups_disk_and_password_are_mounted_where_the_configuration_expects_them()
    {
        var objects = Helm.TemplateValues("""
            etcd: { endpoints: [a:1], auth: { username: prober, existingSecret: password } }
            journal: { enabled: true, maxSize: 8MiB }
            backups: { volume: { persistentVolumeClaim: { claimName: backups } }, patterns: [/backup/*.db] }
            disk: { volume: { emptyDir: {} } }
            """);
        var pod = GetPod(objects);
        var result = TestConfigurationLoader.Load(
            yaml: $"{objects.Select(o => o["data"]?["clusters.yml"]).Single(file => file is not null)}",
            files: new() { ["/auth/password"] = "secret" });

        (result.SingleCluster().Backups.Single(), result.Configuration!.Journal.File, result.Configuration.Disk.Path).Should()
            .Be(("/backup/*.db", "/journal/journal", "/disk"));
        pod.ExporterContainer()["volumeMounts"].Items().Select(mount => $"{mount["mountPath"]} {mount["readOnly"] is null}").Should()
            .BeEquivalentTo("/config False", "/auth False", "/backup False", "/journal True", "/disk True");
        pod["spec"]!["volumes"].Items().Select(volume => $"{volume["persistentVolumeClaim"]?["claimName"]}").Should()
            .Contain($"{objects.Get("PersistentVolumeClaim")["metadata"]!["name"]}");
        pod["spec"]!["securityContext"]!["fsGroup"].Should().NotBeNull("the image's user must be able to write to a new volume");
    }

    [HelmFact]
    public void Web_TLS_applies_to_the_exporter_the_kubelet_and_both_Prometheus_jobs()
    {
        var objects = Helm.TemplateValues(DaemonSet + "web: { tlsSecret: web }\nservice: { port: 443 }\nfullnameOverride: probe");
        var container = GetPod(objects).ExporterContainer();
        var (endpoint, members) = (objects.Get("ServiceMonitor")["spec"]!["endpoints"]![0]!, objects.Get("ScrapeConfig")["spec"]!);

        container["args"].Items().Select(argument => $"{argument}").Should().Contain("--web.config.file=/web-config/web.yml");
        container["volumeMounts"].Items().Select(mount => $"{mount["mountPath"]}").Should().Contain(["/web-config", "/web-tls"]);
        TestConfigurationLoader.Load(new Flags { { "--web.config.file", "/web-config/web.yml" } }, files: new()
        {
            ["/web-config/web.yml"] = Encoding.UTF8.GetString(Convert.FromBase64String($"{objects.Get("Secret")["data"]!["web.yml"]}")),
            ["/web-tls/tls.crt"] = TestConfigurationLoader.Pem,
            ["/web-tls/tls.key"] = TestConfigurationLoader.Pem,
        }).Errors.Select(error => error.ToString()).Should().BeEmpty();
        new[] { "livenessProbe", "readinessProbe" }.Select(probe => $"{container[probe]!["httpGet"]!["scheme"]}").Should().AllBe("HTTPS");
        ($"{endpoint["scheme"]}", $"{members["httpSDConfigs"]![0]!["url"]}").Should()
            .Be(("https", "https://probe.monitoring.svc:443/sd/etcd"));
        new[] { endpoint, members, members["httpSDConfigs"]![0]! }.Select(client => client["tlsConfig"]!.ToJsonString()).Should()
            .AllBe("""{"ca":{"secret":{"key":"ca.crt","name":"web"}},"serverName":"probe.monitoring.svc"}""");
    }

    [HelmFact]
    public void Mutual_TLS_replaces_the_HTTP_probes_with_the_healthcheck_subcommand()
    {
        var probe = GetPod(Helm.TemplateValues(DaemonSet + """
            web:
              tlsSecret: web
              config: { tls_server_config: { client_auth_type: RequireAndVerifyClientCert, client_ca_file: /web-tls/ca.crt } }
              scrape: { tlsConfig: { cert: { secret: { name: client, key: tls.crt } }, keySecret: { name: client, key: tls.key } } }
            """)).ExporterContainer()["livenessProbe"]!;

        probe["httpGet"].Should().BeNull();
        probe["exec"]!["command"].Items().Select(word => $"{word}").Should().Equal("/app/etcd-probe-exporter", "healthcheck");
    }

    private static JsonNode GetPod(IReadOnlyList<JsonNode> objects) =>
        objects.Select(o => o["spec"]?["template"]).OfType<JsonNode>().Single();
}
