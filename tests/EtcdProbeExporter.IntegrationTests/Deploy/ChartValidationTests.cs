using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>A mistake in the values must fail <c>helm install</c>, instead of being ignored or crashing the next pod that starts.</summary>
public sealed class ChartValidationTests
{
    private const string Deployment = "etcd: { endpoints: [a:2379] }\n";
    private const string DaemonSet = "etcd: { distribution: kubeadm }\n";

    [HelmFact]
    public void Chart_and_exporter_reject_the_same_probe_settings() => new[]
    {
        "intervall: 2s", "interval: 2", "interval: 2 s", "interval: 50ms", "interval: 200ms", "timeout: 0s", "timeout: 1m", "write: yes",
        "watch: maybe", "value_size: 53", "value_size: 64.5", "hash_check_interval: 30s", "key_prefix: /registry/a", "key_prefix: /",
        "key_prefix: /kubernetes.io/a", "key_prefix: /openshift.io", "election_timeout: 1m",
    }.Should().AllSatisfy(probe =>
    {
        TestConfigurationLoader.Load(yaml: $"clusters: [{{ endpoints: a:1, probe: {{ {probe} }} }}]").IsValid.Should().BeFalse(probe);
        Helm.Render($"etcd: {{ distribution: kubeadm, probe: {{ {probe} }} }}").Errors.Should().Contain("probe", probe);
    });

    [HelmFact]
    public void Chart_and_exporter_reject_the_same_configuration_files() => new[]
    {
        "cluster: []", "journal: { file: /j }", "clusters: [{ name: a }]", "clusters: [{ endpoints: [] }]",
        "clusters: [{ endpoints: a:1 }, { endpoints: b:1 }]", "clusters: [{ endpoints: [{ name: a }] }]",
        "clusters: [{ endpoints: 'htps://a:1' }]", "clusters: [{ endpoints: a:1, tls: { ca: /pki/a } }]",
        "clusters: [{ endpoints: a:1, tls: { cert_file: /pki/a } }]", "clusters: [{ endpoints: a:1, auth: { username: a } }]",
        "clusters: [{ endpoints: a:1, backups: /backup/ }]", "clusters: [{ endpoints: a:1, metrics_url: 'http://a:2381' }]",
        "clusters: [{ endpoints: a:1, probe: { interval: 2d } }]", "clusters: [{ endpoints: a:1 }], journal: { max_size: 64Mi }",
    }.Should().AllSatisfy(config =>
    {
        TestConfigurationLoader.Load(yaml: $"{{ {config} }}").IsValid.Should().BeFalse(config);
        Helm.Render($"config: {{ {config} }}").Errors.Should().Contain("config", config);
    });

    [HelmFact]
    public void Chart_accepts_every_form_that_the_exporter_accepts()
    {
        const string Config = """
            config:
              clusters:
                - name: 1
                  endpoints: [a:1, "m=https://b:1", { url: "https://c:1", name: c, metrics_url: "http://c:2381" }]
                  backups: [/backup/*.db]
                  tls: { ca_file: /pki/ca, cert_file: /pki/crt, key_file: /pki/key, server_name: etcd, insecure_skip_verify: "false" }
                  auth: { username: prober, password_file: /secret/password }
                  probe: { interval: 100ms, timeout: 1s, write: Commit, value_size: "65536", hash_check_interval: 0, key_prefix: /reg/ }
                - endpoints: a:2,b:2
                  backups: /backup/*.db
                  metrics_url: "http://{host}:2381"
                  probe:
                - { name: srv, discovery_srv: etcd.example.com }
              journal: { file: /journal/journal, max_size: 1GiB }
              disk: { interval: 1h }
            """;

        var rendered = $"{Helm.TemplateValues(Config).Select(o => o["data"]?["clusters.yml"]).Single(file => file is not null)}";

        TestConfigurationLoader.Load(yaml: rendered).Errors.Select(error => error.ToString()).Should().BeEmpty();
    }

    [HelmFact]
    public void Flags_can_complete_the_configuration_file() => Helm.Render("""
        config: { clusters: [{ probe: { interval: 200ms }, auth: { username: prober } }] }
        extraArgs: [--endpoints, a:1, --probe.timeout=1s]
        extraEnv: [{ name: ETCDCTL_PASSWORD, value: secret }]
        """).Errors.Should().BeEmpty();

    [HelmFact]
    public void Values_that_cannot_work_together_are_rejected() => new (string Values, string Error)[]
    {
        (DaemonSet + "config: { clusters: [{ name: a }, { name: b }] }", "probes one cluster"),
        ("etcd: { name: east }\nconfig: { clusters: [{ endpoints: a:1 }] }", "etcd.name has no effect when config is set"),
        ("etcd: { probe: { interval: 9s } }\nconfig: { clusters: [{ endpoints: a:1 }] }", "etcd.probe has no effect"),
        ("etcd: { distribution: k3s, endpoints: [a:1] }", "etcd.endpoints has no effect"),
        ("etcd: { distribution: kubeadm-sidecar, name: east }", "Configure the sidecar on the nodes"),
        (DaemonSet + "extraArgs: [--probe.intervall=2s]", "--probe.intervall is not a flag"),
        (DaemonSet + "image: { pullPolicy: Always }", "requires image.registry"),
        (DaemonSet + "prometheusRule: { settings: { labels.namespace: other } }", "must equal alertmanagerConfig.namespace"),
        (DaemonSet + "serviceMonitor: { scrapeTimeout: 20s }", "must not exceed"),
        (DaemonSet + "web: { config: { tls_server_config: { client_auth_type: RequireAnyClientCert } } }", "needs cert and keySecret"),
        (Deployment + "journal: { enabled: true }\nreplicas: 2", "requires replicas=1"),
        (Deployment + "backups: { volume: { emptyDir: {} } }", "requires backups.patterns"),
    }.Should().AllSatisfy(mistake => Helm.Render(mistake.Values).Errors.Should().Contain(mistake.Error));
}
