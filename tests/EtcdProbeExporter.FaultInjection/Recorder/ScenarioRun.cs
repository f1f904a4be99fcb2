using System.Collections.Concurrent;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.Harness.Load;

namespace EtcdProbeExporter.FaultInjection.Recorder;

/// <summary>Runs one scenario in real time, with a real cluster and several exporters, and records every scrape.</summary>
internal sealed class ScenarioRun : IAsyncDisposable
{
    /// <summary>
    /// The exporters of every scenario, with the flags that differ from the defaults. There is also one that probes only each member, and
    /// one that cannot read the members' metrics. A replay selects some of them.
    /// </summary>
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
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("etcd-probe-recorder-");
    private readonly TestCertificates _authority = new();
    private IReadOnlyList<(string Name, string Endpoint)> _members = [];

    public EtcdCluster Etcd { get; private set; } = null!;

    /// <summary>A follower at the start, or the only member, for clusters that can no longer be queried without a user.</summary>
    public EtcdMember Follower { get; private set; } = null!;

    /// <summary>The network paths of the exporter named <c>relayed</c>, one per member.</summary>
    public IReadOnlyList<TcpRelay> Relays { get; private set; } = [];

    public SmallDisk? Disk { get; private set; }

    public LoopDisk? LoopDisk { get; private set; }

    public static async Task<Recording> RecordAsync(Scenario scenario)
    {
        await using var run = new ScenarioRun();
        await run.StartEtcdAsync(scenario);
        await run.StartExportersAsync(scenario);
        if (scenario.IsBusy)
        {
            run.Own(new WriteLoad(run.Etcd.Members, clients: 6, valueBytes: 256, interval: TimeSpan.FromMilliseconds(190)));
        }

        var duration = Recording.FaultAt + scenario.Duration;
        var metrics = scenario.IsForDashboards ? ScrapeTarget.DashboardMetrics : ScrapeTarget.RuleMetrics;
        var scrapes = Task.WhenAll(run.CreateTargets().Select(target => target.RecordAsync(duration, metrics)));
        var clients = Task.WhenAll(
            run._members.Where(_ => scenario.HasClients).Select(member => WriteUntilAsync(member.Endpoint, scrapes)));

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

        _authority.Dispose();
        _directory.Delete(recursive: true);
    }

    private static async Task WriteUntilAsync(string endpoint, Task end)
    {
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(5) };
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(2));
        while (await Task.WhenAny(end, timer.WaitForNextTickAsync().AsTask()) != end)
        {
            try
            {
                using var body = new StringContent("""{"key":"Y2xpZW50","value":"dmFsdWU="}""");
                using var response = await http.PostAsync(new Uri($"http://{endpoint}/v3/kv/put"), body);
            }
            catch (Exception e) when (e is HttpRequestException or OperationCanceledException)
            {
                // The fault makes writes fail, and a real client would try again.
            }
        }
    }

    private async Task StartEtcdAsync(Scenario scenario)
    {
        string[] arguments = [.. scenario.EtcdArguments, .. scenario.HasExpiringCertificates ? CreateExpiringPeerArguments() : []];
        Etcd = Own(await EtcdCluster.StartAsync(
            scenario.Members, arguments, release: scenario.IsStatusDenied ? EtcdRelease.RootOnlyStatus : null,
            usesNamespaces: scenario.UsesNamespaces, testsElections: true, hasSimulatedDisks: scenario.IsBusy));
        if (scenario.HasLoopDisk)
        {
            LoopDisk = Own(await LoopDisk.MountAsync(Etcd));
        }

        if (scenario.IsForDashboards)
        {
            await Etcd.MoveLeaderAsync(Etcd.Members[0]);
        }

        Follower = scenario.Members == 1 ? Etcd.Members[0] : await Etcd.GetFollowerAsync();
        _members = [.. Etcd.Members.Select(member => (member.Name, member.Endpoint))];
        foreach (var command in scenario.HasAuthentication || scenario.IsStatusDenied ? ProbeUser.SetupCommands : [])
        {
            await Etcd.EtcdctlAsync(command);
        }
    }

    private string[] CreateExpiringPeerArguments()
    {
        var peer = _authority.Sign("peer", notAfter: DateTimeOffset.UtcNow.AddHours(20));
        return ["--peer-cert-file", peer.CertFile, "--peer-key-file", peer.KeyFile, "--peer-trusted-ca-file", _authority.CaFile];
    }

    private async Task StartExportersAsync(Scenario scenario)
    {
        if (scenario.HasSmallDisk)
        {
            Disk = Own(await SmallDisk.MountAsync(_directory.CreateSubdirectory("disk").FullName, megabytes: 256));
        }

        var starts = Exporters.Take(scenario.IsForDashboards ? 1 : Exporters.Length)
            .Select(e => StartAsync(e.Name, _members.Select(member => member.Endpoint), e.Flags)).ToList();
        starts.AddRange(_members.Select(member => StartAsync($"sidecar-{member.Name}", [member.Endpoint], [])));
        if (!scenario.IsForDashboards)
        {
            starts.Add(StartAsync("no-metrics", _members.Select(member => member.Endpoint), [], WriteConfigWithoutMetrics()));
        }

        if (scenario.HasRelayedExporter)
        {
            Relays = [.. Etcd.Members.Select(member => Own(new TcpRelay(RelayMode.Forward, member.ClientPort)))];
            starts.Add(StartAsync("relayed", Relays.Select(relay => relay.Endpoint), []));
        }

        _exporters.AddRange(await Task.WhenAll(starts));

        async Task<(string, ExporterProcess)> StartAsync(
            string name, IEnumerable<string> endpoints, IReadOnlyList<string> flags, string? configFile = null)
        {
            string[] user = scenario.IsStatusDenied || scenario.HasAuthentication ? ["--user", ProbeUser.Credentials] : [];
            string[] config = configFile is null ? [] : ["--config.file", configFile];
            string[] disk = Disk is null ? [] : ["--disk.path", Disk.MountPoint];
            flags = flags.Count > 0 ? flags : scenario.ExporterArguments;
            string[] arguments = ["--endpoints", string.Join(',', endpoints), .. user, .. config, .. disk, .. flags];
            return (name, Own(await ExporterProcess.StartAsync(arguments)));
        }
    }

    /// <summary>Writes a configuration whose metrics URL does not exist, as on k3s with its default settings.</summary>
    private string WriteConfigWithoutMetrics()
    {
        var file = Path.Combine(_directory.FullName, "no-metrics.yml");
        var endpoints = _members.Select(member => $"{{ url: '{member.Endpoint}', metrics_url: 'http://{member.Endpoint}/missing' }}");
        File.WriteAllText(file, $"clusters: [{{ name: default, endpoints: [{string.Join(", ", endpoints)}] }}]");
        return file;
    }

    /// <summary>Returns the targets with the labels of the scrape configuration in the README.</summary>
    private IEnumerable<ScrapeTarget> CreateTargets() =>
    [
        .. _exporters.Select((exporter, i) => new ScrapeTarget(
            exporter.Name, $"127.0.0.1:{exporter.Process.Port}", i, ScrapeLog.FormatExporterLabels(exporter.Name))),
        .. _members.Select((member, i) => new ScrapeTarget(
            RecordedSeries.MemberTarget, member.Endpoint, i, ScrapeLog.FormatMemberLabels(member.Endpoint, member.Name))),
    ];

    /// <summary>Replaces the random loopback ports with one host name per member.</summary>
    private string Normalize(string series) => _members
        .Concat(Relays.Zip(_members, (relay, member) => (member.Name, relay.Endpoint)))
        .Aggregate(series, (text, address) => text.Replace(address.Endpoint, $"{address.Name}:2379", StringComparison.Ordinal));
}
