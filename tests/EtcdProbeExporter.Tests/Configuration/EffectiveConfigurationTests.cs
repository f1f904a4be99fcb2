using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Tests.Configuration;

public sealed class EffectiveConfigurationTests
{
    [Fact]
    public void Printed_configuration_includes_the_defaults() =>
        EffectiveConfiguration.Format(TestConfigurationLoader.Load().Configuration!).Should().Be("""
            # --config.auto-reload-interval=30s
            # --shard=0
            # --total-shards=1
            # --web.listen-address=:10379
            # --web.systemd-socket=false
            # --web.telemetry-path=/metrics
            # --metrics.native-histograms-only=false
            # --web.route-prefix=/
            # --web.enable-lifecycle=false
            # --log.level=info
            # --log.format=logfmt
            journal:
              max_size: 64MiB
            disk:
              interval: 10s
            clusters:
              - name: default
                endpoints:
                  - http://127.0.0.1:2379
                discover: false
                tls:
                  insecure_skip_verify: false
                probe:
                  interval: 5s
                  timeout: 5s
                  key_prefix: /etcd-probe/
                  write: put
                  watch: true
                  lease: true
                  value_size: 64
                  large_value_every: 10
                  hash_check_interval: 0s
                  election_timeout: 1s

            """);

    [Theory]
    [InlineData("clusters: [{endpoints: [a]}]")]
    [InlineData("clusters: [{discovery_srv: example.com, discovery_srv_name: events}]")]
    [InlineData("clusters: [{name: 'null', endpoints: [a, '[::1]:1']}, {name: \"x: \\\"#\\\\\\t\\u0001\\u2028 é\", endpoints: [b], "
        + "discover: true}]")]
    [InlineData("clusters: [{endpoints: [a], tls: {ca_file: '/pki/c a', cert_file: /pki/c, key_file: rel}, auth: {username: '1', "
        + "password_file: /secret/p}}]")]
    [InlineData("clusters: [{endpoints: ['http://a', 'https://b'], tls: {server_name: s, insecure_skip_verify: true}, probe: {interval: "
        + "1m30s, write: none}}]")]
    [InlineData("clusters: [{endpoints: [a, {url: b, metrics_url: 'http://b:1/m'}], metrics_url: 'http://{host}:2381'}]")]
    [InlineData("clusters: [{endpoints: [a], probe: {timeout: 1ms, key_prefix: ' x', write: commit, watch: false, hash_check_interval: "
        + "1h}}]")]
    public void Printed_configuration_round_trips(string yaml)
    {
        Dictionary<string, string> files = new() { ["/conf/rel"] = TestConfigurationLoader.Pem };
        var configuration = TestConfigurationLoader.Load(yaml: yaml, files: files).Configuration!;

        var reloaded = TestConfigurationLoader.Load(yaml: EffectiveConfiguration.Format(configuration), files: files);

        reloaded.Errors.Should().BeEmpty();
        reloaded.Configuration!.Clusters.Should().Equal(configuration.Clusters);
    }

    [Fact]
    public void Loading_the_redacted_password_placeholder_causes_a_warning()
    {
        var printed =
            EffectiveConfiguration.Format(TestConfigurationLoader.Load(new Flags { { "--user", "root:hunter2" } }).Configuration!);

        var reloaded = TestConfigurationLoader.Load(yaml: printed);

        reloaded.SingleCluster().Auth!.Username.Should().Be("root");
        reloaded.Warnings.Should().Contain(warning => warning.Contains("the placeholder that check-config prints"));
    }
}
