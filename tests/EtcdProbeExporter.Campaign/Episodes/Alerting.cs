using EtcdProbeExporter.Campaign.Clusters;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Episodes;

/// <summary>
/// Runs a real Prometheus and Alertmanager with the shipped rules and configuration. <see cref="ShortenedRules"/> shortens their durations.
/// </summary>
internal sealed class Alerting : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("etcd-probe-faults-alerting-");
    private readonly List<IAsyncDisposable> _parts = [];
    private WebhookReceiver _receiver = null!;

    /// <summary>The names of all alerts that were delivered as pages.</summary>
    public IReadOnlyList<string> Pages => _receiver.EverAt("pager");

    public IReadOnlyList<string> Tickets => _receiver.EverAt("tickets");

    /// <summary>Starts both servers and waits until the watchdog alert is delivered.</summary>
    /// <param name="exporter">The exporter's port.</param>
    /// <param name="plan">The trial plan. The members' own metrics are not scraped if the cluster uses TLS.</param>
    public static async Task<Alerting> StartAsync(int exporter, EpisodePlan plan)
    {
        var alerting = new Alerting();
        try
        {
            await alerting.BeginAsync(exporter, plan);
            return alerting;
        }
        catch
        {
            await alerting.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var part in Enumerable.Reverse(_parts))
        {
            await part.DisposeAsync();
        }

        _folder.Delete(recursive: true);
    }

    private async Task BeginAsync(int exporter, EpisodePlan plan)
    {
        _receiver = Add(await WebhookReceiver.StartAsync());
        var configuration = Path.Combine(_folder.FullName, "alertmanager.yml");
        await File.WriteAllTextAsync(configuration, ShortenedRules.Alertmanager(_receiver.Url));
        var port = Ports.Next();
        Add(RunningProcess.Start(
            Tools.Find("prometheus-alertmanager")!,
            [
                "--config.file", configuration, "--storage.path", Path.Combine(_folder.FullName, "alertmanager"),
                "--web.listen-address", $"127.0.0.1:{port}", "--cluster.listen-address", "",
            ]));
        var members = plan.Cluster.Security == Security.Tls ? "" : $$"""

              - job_name: etcd
                http_sd_configs: [{ url: 'http://127.0.0.1:{{exporter}}/sd/etcd', refresh_interval: 1s }]
            """;
        var again = !plan.Cluster.Habits.HasFlag(SiteHabits.ScrapedTwice) ? "" : $$"""

              - job_name: again
                static_configs: [{ targets: ['127.0.0.1:{{exporter}}'], labels: { replica: b } }]
            """;
        Add(await PrometheusProcess.StartAsync($$"""
            global: { scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s }
            rule_files: ['{{ShortenedRules.Write(_folder.FullName, plan.Bound)}}']
            alerting: { alertmanagers: [{ static_configs: [{ targets: ['127.0.0.1:{{port}}'] }] }] }
            scrape_configs:
              - job_name: any
                static_configs: [{ targets: ['127.0.0.1:{{exporter}}'] }]{{again}}{{members}}
            """));
        await Condition.EventuallyAsync(
            () => Task.FromResult(_receiver.EverAt("watchdog")),
            names => names.Contains("EtcdProbeWatchdog"),
            TimeSpan.FromSeconds(60),
            "the watchdog alert is delivered");
    }

    private T Add<T>(T part)
        where T : IAsyncDisposable
    {
        _parts.Add(part);
        return part;
    }
}
