using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Alerting;

/// <summary>Follows the manual on a Prometheus server that already scrapes etcd.</summary>
public sealed class ExistingScrapeJobTests : IDisposable
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(90);

    private readonly DirectoryInfo _rules = Directory.CreateTempSubdirectory("etcd-probe-rules-");

    public void Dispose() => _rules.Delete(recursive: true);

    [EtcdFact("prometheus")]
    public async Task Each_member_counts_once_and_the_queries_of_the_manual_return_data()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, "9s");
        var documented = Manual.ReadBlock("docs/install.md", "scrape_configs:")
            .Split("  - job_name: kv-members")[0] // The manual says to omit this job.
            .Replace("\"localhost:9093\"", "", StringComparison.Ordinal) // The test must not page through this machine's Alertmanager.
            .Replace("exporter:10379", $"127.0.0.1:{exporter.Port}", StringComparison.Ordinal)
            .Replace("15s", "1s", StringComparison.Ordinal)
            .Replace("etcd/*.rules.yml", $"'{AcceleratedRules.Write(_rules.FullName)}'", StringComparison.Ordinal);
        await using var prometheus = await PrometheusProcess.StartAsync($$"""
            {{documented}}
              - job_name: etcd
                scrape_interval: 1s
                static_configs: [{ targets: ['{{string.Join("', '", etcd.Members.Select(m => m.Endpoint))}}'] }]
            """);
        await Condition.EventuallyAsync(
            () => prometheus.QueryAsync("count_over_time(etcd_server_has_leader[1m]) > 5 and on () etcd_probe_cluster_writable"),
            members => members.Count >= 3,
            WaitTimeout,
            "Prometheus scrapes the members and the exporter");
        await AssertQueryAsync(prometheus, "duration_seconds_bucket{", "> 0", series: 3);
        await AssertQueryAsync(prometheus, "leader_info", "== 1", series: 1);
        await AssertQueryAsync(prometheus, "term_changes", ">= 0", series: 1);
        await AssertQueryAsync(prometheus, "split_brain", "== 1", series: 1);

        (await prometheus.QueryAsync("last_over_time(etcd_server_has_leader[5m])")).Should().HaveCount(3);
        (await prometheus.QueryAsync("last_over_time(ALERTS{alertname='EtcdProbeWatchdog'}[5m])")).Should().NotBeEmpty();
    }

    private static async Task AssertQueryAsync(PrometheusProcess prometheus, string metric, string comparison, int series)
    {
        var query = $"({Manual.ReadBlock("docs/prometheus.md", metric)}) {comparison}";
        await Condition.EventuallyAsync(
            () => prometheus.QueryAsync(query), values => values.Count == series, WaitTimeout, $"{query} returns {series} series");
    }
}
