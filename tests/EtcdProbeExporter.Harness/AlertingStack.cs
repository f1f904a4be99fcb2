using System.Diagnostics;

namespace EtcdProbeExporter.Harness;

/// <summary>
/// Runs a complete alerting pipeline: three etcd members, the exporter, Prometheus with accelerated versions of the shipped rules,
/// Alertmanager with the shipped configuration, and a webhook receiver. The stack is ready once the watchdog alert reaches the receiver.
/// </summary>
internal sealed class AlertingStack : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly List<IAsyncDisposable> _parts = [];
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("etcd-probe-alerting-");
    private readonly Report _output;

    private AlertingStack(EtcdCluster etcd, Report output)
    {
        Etcd = etcd;
        _output = output;
        _parts.Add(etcd);
    }

    /// <summary>Writes a measurement to the test output.</summary>
    public delegate void Report(string line);

    public EtcdCluster Etcd { get; }

    public WebhookReceiver Receiver { get; private set; } = null!;

    public PrometheusProcess Prometheus { get; private set; } = null!;

    /// <param name="output">Receives the measured times.</param>
    /// <param name="timeout">The probe timeout of the exporter.</param>
    /// <param name="etcdArguments">Additional arguments for every member.</param>
    public static async Task<AlertingStack> StartAsync(Report output, string timeout, params string[] etcdArguments) =>
        await StartAsync(await EtcdCluster.StartAsync(arguments: etcdArguments), output, new AlertingOptions { Timeout = timeout });

    /// <param name="etcd">The cluster to monitor. It is disposed with the stack.</param>
    /// <param name="output">Receives the measured times.</param>
    /// <param name="options">The settings that differ from the defaults.</param>
    public static async Task<AlertingStack> StartAsync(EtcdCluster etcd, Report output, AlertingOptions options)
    {
        var stack = new AlertingStack(etcd, output);
        try
        {
            await stack.StartAsync(options);
            return stack;
        }
        catch
        {
            await stack.DisposeAsync();
            throw;
        }
    }

    /// <summary>
    /// Waits until all of the given alerts are firing at the receiver, and reports how long after the fault each one arrived.
    /// </summary>
    public async Task ArriveAsync(string receiver, long fault, params string[] alerts)
    {
        await Condition.EventuallyAsync(
            () => Task.FromResult(string.Join(' ', Receiver.Firing(receiver).Select(d => d.Name).Distinct())),
            firing => alerts.All(firing.Split(' ').Contains),
            Patience,
            $"{string.Join(", ", alerts)} arrive at {receiver}");
        foreach (var alert in alerts)
        {
            var first = Receiver.All.First(d => d.Receiver == receiver && d.Name == alert && d.At > fault);
            _output(
                FormattableString.Invariant(
                    $"{receiver}: {alert} {Stopwatch.GetElapsedTime(fault, first.At).TotalSeconds:0.0} s after the fault"));
        }
    }

    /// <summary>Waits until no alert other than the watchdog is firing.</summary>
    public async Task ResolveAsync(long repair)
    {
        await Condition.EventuallyAsync(
            () => Task.FromResult(string.Join(' ', Receiver.Firing("pager").Concat(Receiver.Firing("tickets")).Select(d => d.Name))),
            firing => firing.Length == 0,
            TimeSpan.FromSeconds(120),
            "all alerts are resolved");
        _output(FormattableString.Invariant($"all resolved {Stopwatch.GetElapsedTime(repair).TotalSeconds:0.0} s after the repair"));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var part in Enumerable.Reverse(_parts))
        {
            await part.DisposeAsync();
        }

        _folder.Delete(recursive: true);
    }

    private async Task StartAsync(AlertingOptions options)
    {
        var endpoints = string.Join(',', options.Learners.Select(m => m.Endpoint).Prepend(Etcd.Endpoints));
        var exporter = Add(await ExporterProcess.StartAsync(
            ["--endpoints", endpoints, "--probe.interval", "1s", "--probe.timeout", options.Timeout]));
        Receiver = Add(await WebhookReceiver.StartAsync());
        var configuration = Path.Combine(_folder.FullName, "alertmanager.yml");
        await File.WriteAllTextAsync(configuration, ShortenedRules.Alertmanager(Receiver.Url));
        var port = Ports.Next();
        Add(RunningProcess.Start(
            Tools.Find("prometheus-alertmanager")!,
            [
                "--config.file", configuration, "--storage.path", Path.Combine(_folder.FullName, "alertmanager"),
                "--web.listen-address", $"127.0.0.1:{port}", "--cluster.listen-address", "",
            ]));
        var rules = ShortenedRules.Write(_folder.FullName, options.Least, options.Factor);
        var prometheus = $$"""
            global: { scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s }
            rule_files: ['{{rules}}']
            alerting: { alertmanagers: [{ static_configs: [{ targets: ['127.0.0.1:{{port}}'] }] }] }
            scrape_configs:
              - job_name: any
                static_configs: [{ targets: ['127.0.0.1:{{exporter.Port}}'] }]
              - job_name: etcd
                http_sd_configs: [{ url: 'http://127.0.0.1:{{exporter.Port}}/sd/etcd', refresh_interval: 1s }]
            """;
        Prometheus = Add(options.OnVictoriaMetrics
            ? await PrometheusProcess.StartVictoriaMetricsAsync(prometheus, rules, $"http://127.0.0.1:{port}")
            : await PrometheusProcess.StartAsync(prometheus));
        await Condition.EventuallyAsync(
            () => Task.FromResult(Receiver.EverAt("watchdog")),
            names => names.Contains("EtcdProbeWatchdog"),
            Patience,
            "the watchdog alert is delivered");
        await Condition.EventuallyAsync(
            () => Prometheus.QueryAsync("count_over_time(etcd_disk_wal_fsync_duration_seconds_count[20s]) > 12"),
            members => members.Count == Etcd.Members.Count + options.Learners.Count,
            Patience,
            "every member has enough samples for the rules to evaluate");
    }

    private T Add<T>(T part)
        where T : IAsyncDisposable
    {
        _parts.Add(part);
        return part;
    }
}

internal sealed record AlertingOptions
{
    /// <summary>The probe timeout of the exporter.</summary>
    public string Timeout { get; init; } = "3s";

    /// <summary>Whether to run VictoriaMetrics and vmalert instead of Prometheus.</summary>
    public bool OnVictoriaMetrics { get; init; }

    /// <summary>The factor by which the durations in the shipped rules are divided.</summary>
    public int Factor { get; init; } = ShortenedRules.Factor;

    /// <summary>The minimum <c>for:</c> duration. See <see cref="ShortenedRules.Write"/>.</summary>
    public TimeSpan Least { get; init; }

    /// <summary>The learners to probe in addition to the voting members.</summary>
    public IReadOnlyList<EtcdMember> Learners { get; init; } = [];
}
