using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Views;

namespace EtcdProbeExporter.Tests.Views;

/// <summary>Tests the runbook command that <c>check</c> prints.</summary>
public sealed class RunbookLineTests
{
    private static readonly ClusterConfiguration Cluster = new() { Name = "prod", Endpoints = [] };

    [Fact]
    public void It_has_the_endpoints_and_the_one_that_is_concerned() =>
        Line("m1:2379", Cluster).Should().Be(
            "etcd-probe-exporter runbook EtcdDiskStalled --endpoints m1:2379,m2:2379,m3:2379 --endpoint m1:2379");

    [Fact]
    public void It_has_paths_of_credentials_and_no_password()
    {
        var secured = Cluster with
        {
            Tls = new TlsConfiguration { CaFile = "my ca.crt", CertFile = "c.crt", KeyFile = "c.key", InsecureSkipVerify = true },
            Auth = new AuthConfiguration { Username = "root", Password = "secret" },
        };

        Line(null, secured).Should().Be(
            "etcd-probe-exporter runbook EtcdDiskStalled --endpoints http://m1:2379,http://m2:2379,http://m3:2379 --cacert 'my ca.crt' "
                + "--cert c.crt --key c.key --user root --insecure-skip-tls-verify");
    }

    private static string Line(string? endpoint, ClusterConfiguration cluster) =>
        RunbookLine.Of(new Finding(Severity.Critical, endpoint, "", "EtcdDiskStalled"), Reported.HungLeader(), cluster);
}
