using System.Collections.Concurrent;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Recorder;

/// <summary>Runs one scenario in real time, with a real cluster and several exporters, and records every scrape.</summary>
internal sealed class ScenarioRun : IAsyncDisposable
{
    /// <summary>The exporters of every scenario, with the flags that differ from the defaults. A replay selects some of them.</summary>
    private static readonly (string Name, string[] Flags)[] Exporters =
    [
        ("first", []),
        ("second", []),
        ("third", []),
        ("slow", ["--probe.interval", "30s", "--probe.timeout", "5m"]),
        ("read-only", ["--write", "none"]),
    ];

    private readonly ConcurrentStack<IAsyncDisposable> _resources = new();
    private readonly List<(string Name, ExporterProcess Process)> _exporters = [];

    private ScenarioRun(EtcdCluster etcd) => Etcd = Own(etcd);

    public EtcdCluster Etcd { get; }

    /// <summary>The network paths of the exporter named <c>relayed</c>, one per member.</summary>
    public IReadOnlyList<TcpRelay> Relays { get; private set; } = [];

    public static async Task<Recording> RecordAsync(Scenario scenario)
    {
        await using var run = new ScenarioRun(await EtcdCluster.StartAsync(scenario.Members, scenario.EtcdArguments));
        await run.StartExportersAsync(scenario);
        var duration = Recording.FaultAt + scenario.Duration;
        var scrapes = Task.WhenAll(run.CreateTargets().Select(target => target.RecordAsync(duration)));
        var clients = Task.WhenAll(run.Etcd.Members.Where(_ => scenario.HasClients).Select(member => WriteUntilAsync(member, scrapes)));

        await Task.Delay(Recording.FaultAt);
        await scenario.InjectAsync(run);
        await clients;
        return new([.. (await scrapes).SelectMany(series => series).Select(series => series with { Name = run.Normalize(series.Name) })]);
    }

    /// <summary>Keeps a resource or a fault until the end of the run.</summary>
    public T Own<T>(T resource)
        where T : IAsyncDisposable
    {
        _resources.Push(resource);
        return resource;
    }

    public async Task DelayFdatasyncAsync(EtcdMember member, TimeSpan delay) => Own(await member.DelayFdatasyncAsync(delay));

    public async Task RestartFirstExporterAsync(TimeSpan downtime)
    {
        var exporter = _exporters[0].Process;
        await exporter.StopAsync();
        await Task.Delay(downtime);
        Own(await ExporterProcess.StartAsync(["--endpoints", Etcd.Endpoints], listenPort: exporter.Port));
    }

    public async ValueTask DisposeAsync()
    {
        while (_resources.TryPop(out var resource))
        {
            await resource.DisposeAsync();
        }
    }

    private static async Task WriteUntilAsync(EtcdMember member, Task end)
    {
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(5) };
        while (await Task.WhenAny(end, Task.Delay(TimeSpan.FromSeconds(2))) != end)
        {
            try
            {
                using var body = new StringContent("""{"key":"Y2xpZW50","value":"dmFsdWU="}""");
                using var response = await http.PostAsync(new Uri($"http://{member.Endpoint}/v3/kv/put"), body);
            }
            catch (Exception e) when (e is HttpRequestException or OperationCanceledException)
            {
                // The fault makes writes fail, and a real client would try again.
            }
        }
    }

    private async Task StartExportersAsync(Scenario scenario)
    {
        foreach (var (name, flags) in Exporters)
        {
            _exporters.Add((name, Own(await ExporterProcess.StartAsync(["--endpoints", Etcd.Endpoints, .. flags]))));
        }

        if (scenario.HasRelayedExporter)
        {
            Relays = [.. Etcd.Members.Select(member => Own(new TcpRelay(RelayMode.Forward, member.ClientPort)))];
            var endpoints = string.Join(',', Relays.Select(relay => relay.Endpoint));
            _exporters.Add(("relayed", Own(await ExporterProcess.StartAsync(["--endpoints", endpoints]))));
        }
    }

    /// <summary>Returns the targets with the labels of the scrape configuration in the README.</summary>
    private IEnumerable<ScrapeTarget> CreateTargets() =>
    [
        .. _exporters.Select((exporter, i) => new ScrapeTarget(
            exporter.Name, $"127.0.0.1:{exporter.Process.Port}", i, $"job=\"kv-probe\",instance=\"{exporter.Name}:10379\"")),
        .. Etcd.Members.Select((member, i) => new ScrapeTarget(
            RecordedSeries.MemberTarget,
            member.Endpoint,
            i,
            $"job=\"kv-members\",instance=\"{member.Endpoint}\",etcd_cluster=\"default\",etcd_endpoint=\"{member.Endpoint}\","
                + $"etcd_member=\"{member.Name}\"")),
    ];

    /// <summary>Replaces the random loopback ports with one host name per member.</summary>
    private string Normalize(string series) => Etcd.Members.Select(member => (member.Endpoint, member.Name))
        .Concat(Relays.Zip(Etcd.Members, (relay, member) => (relay.Endpoint, member.Name)))
        .Aggregate(series, (text, address) => text.Replace(address.Endpoint, $"{address.Name}:2379", StringComparison.Ordinal));
}
