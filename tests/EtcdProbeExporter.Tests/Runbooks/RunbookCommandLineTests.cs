using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Runbooks;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Runbooks;

/// <summary>Tests the runbook command that <c>check</c> prints.</summary>
public sealed class RunbookCommandLineTests
{
    private static readonly ClusterConfiguration Cluster = new() { Name = "prod", Endpoints = [] };

    [Fact]
    public void Command_includes_all_endpoints_and_the_affected_endpoint() =>
        BuildCommandLine("m1:2379", Cluster).Should().Be(
            "etcd-probe-exporter runbook EtcdDiskStalled --endpoints m1:2379,m2:2379,m3:2379 --endpoint m1:2379");

    [Fact]
    public void Command_includes_tls_paths_and_user_but_no_password()
    {
        var secured = Cluster with
        {
            Tls = new TlsConfiguration { CaFile = "my ca.crt", CertFile = "c.crt", KeyFile = "c.key", InsecureSkipVerify = true },
            Auth = new AuthConfiguration { Username = "root", Password = "secret" },
        };

        BuildCommandLine(null, secured).Should().Be(
            "etcd-probe-exporter runbook EtcdDiskStalled --endpoints http://m1:2379,http://m2:2379,http://m3:2379 --cacert 'my ca.crt' "
                + "--cert c.crt --key c.key --user root --insecure-skip-tls-verify");
    }

    private static string BuildCommandLine(string? endpoint, ClusterConfiguration cluster) =>
        RunbookCommandLine.Build(
            new Finding(Severity.Critical, endpoint, "", AlertCatalog.DiskStalled), TestClusters.HungLeader(), cluster);
}
