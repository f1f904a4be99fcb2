namespace EtcdProbeExporter.Tests.Configuration;

public sealed class WarningTests
{
    [Fact]
    public void Password_over_plain_http_causes_a_warning() =>
        TestConfigurationLoader.Load(new Flags { { "--user", "root:hunter2" } }).Warnings.Should().Equal(
            "--user \"root\": the password is sent unencrypted to http://127.0.0.1:2379");

    [Fact]
    public void Tls_options_without_an_https_endpoint_cause_warnings() =>
        TestConfigurationLoader.Load(yaml: "clusters:\n- endpoints: [http://a]\n  tls: {server_name: b, insecure_skip_verify: true}\n")
            .Warnings.Should()
            .Equal(
                "/conf/etcd.yml:3: clusters[0].tls.server_name: has no effect because no endpoint of this cluster uses https",
                "/conf/etcd.yml:3: clusters[0].tls.insecure_skip_verify: has no effect because no endpoint of this cluster uses https");

    [Fact]
    public void Tls_options_with_mixed_schemes_cause_a_warning() =>
        TestConfigurationLoader.Load(new Flags { { "--endpoints", "http://a,https://b" }, { "--cacert", "/pki/ca" } }).Warnings.Should()
            .Equal(
            "--cacert: does not apply to the endpoint http://a:2379, which is probed without TLS");

    [Fact]
    public void Password_without_a_user_is_ignored_with_a_warning() =>
        TestConfigurationLoader.Load(variables: new() { ["ETCDCTL_PASSWORD"] = "hunter2" }).Warnings.Should().Equal(
            "ETCDCTL_PASSWORD: has no effect without --user or ETCDCTL_USER");
}
