using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Campaign.Client;
using EtcdProbeExporter.Campaign.Clusters;
using EtcdProbeExporter.Campaign.Exporters;
using EtcdProbeExporter.Campaign.Faults;
using EtcdProbeExporter.Campaign.Truth;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Episodes;

/// <summary>Starts and owns the cluster, the independent client and the exporter of one trial.</summary>
internal sealed partial class Stage : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(90);

    private readonly EpisodePlan _plan;
    private readonly ConfigurationFile _configuration = new("");
    private readonly List<string> _notApplied = [];

    private Stage(EpisodePlan plan, Cluster cluster)
    {
        _plan = plan;
        Clock = new EpisodeClock();
        Lag = new LagMeter(Clock);
        Cluster = cluster;
        var patience = TimeSpan.FromSeconds(Math.Clamp(plan.Timeout.TotalSeconds + 1, 2, 6));
        Client = new IndependentClient(cluster.Identity, Clock, patience);
        Ledger = new Ledger(Clock);
        Scene = new Scene(cluster, Client, Ledger, Clock, plan.Bound);
    }

    public EpisodeClock Clock { get; }

    public LagMeter Lag { get; }

    public Cluster Cluster { get; }

    public IndependentClient Client { get; }

    public Ledger Ledger { get; }

    public Scene Scene { get; }

    /// <summary>The faults that could not be injected, with the reasons.</summary>
    public IReadOnlyList<string> NotApplied => _notApplied;

    public static async Task<Stage> SetAsync(EpisodePlan plan)
    {
        var stage = new Stage(plan, await Cluster.StartAsync(plan.Cluster));
        try
        {
            await stage.SetUpAsync();
            return stage;
        }
        catch
        {
            await stage.DisposeAsync();
            throw;
        }
    }

    /// <summary>Waits until the independent client sees a healthy cluster. The exporter is not consulted.</summary>
    public async Task CalmAsync(string when)
    {
        await Condition.EventuallyAsync(
            () => Task.FromResult(Client.IsCalmFor(TimeSpan.FromSeconds(1.5), TimeSpan.FromSeconds(1))),
            Patience,
            $"the cluster is healthy {when}");
        Ledger.Note($"the independent client reports a healthy cluster {when}");
    }

    /// <summary>
    /// Waits until the exporter reports all endpoints as healthy, because a fault during startup is a different scenario. The trial
    /// proceeds anyway after two detection deadlines.
    /// </summary>
    public async Task WarmAsync()
    {
        var end = Scene.Exporter.Started + (2 * _plan.Bound);
        while (Clock.Now < end
            && !Ledger.Lives.Keys.All(e => Scene.Exporter.Newest?.States.GetValueOrDefault(e) == "healthy"))
        {
            await Task.Delay(100);
        }

        // With a long interval, the exporter evaluates a quiet cluster less often. Wait for that state, because real faults usually occur
        // in it.
        await Task.Delay(TimeSpan.FromSeconds(_plan.Interval > TimeSpan.FromSeconds(1) ? 12 : 2));
    }

    public async Task<Repair> BeginAsync(PlannedFault fault)
    {
        (Scene.Fault, Scene.Preferred, Scene.Random) = (fault.Fault.Name, fault.Preferred, new Random(fault.Seed));
        Ledger.BeginFault(fault.Fault.Name);
        try
        {
            return await fault.Fault.BeginAsync(Scene);
        }
        catch (Exception e) when (Breakdown.IsOfEtcdOrTools(e))
        {
            // etcd rejects some commands during an election.
            _notApplied.Add($"{fault.Fault.Name}: {FolderOfATool().Replace(e.Message.Split('\n')[0], "")}");
            Ledger.Note($"{fault.Fault.Name} was not applied: {e.Message}");
            return () => Task.CompletedTask;
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (Scene.Exporter is { } exporter)
        {
            await exporter.DisposeAsync();
        }

        if (Scene.Second is { } second)
        {
            await second.DisposeAsync();
        }

        await Client.DisposeAsync();
        await Cluster.DisposeAsync();
        await Scene.DisposeAsync();
        Lag.Dispose();
        await _configuration.DisposeAsync();
    }

    private async Task SetUpAsync()
    {
        foreach (var fault in _plan.Faults)
        {
            (Scene.Fault, Scene.Preferred, Scene.Random) = (fault.Fault.Name, fault.Preferred, new Random(fault.Seed));
            if (fault.Fault.PrepareAsync is { } prepare)
            {
                await prepare(Scene);
            }
        }

        foreach (var member in Cluster.Members)
        {
            var endpoint = Scene.EndpointOf(member);
            Client.Add(endpoint, Scene.Direct.GetValueOrDefault(endpoint, endpoint));
            Ledger.Lives[endpoint] = (TimeSpan.Zero, TimeSpan.MaxValue);
        }

        Ledger.SetVoters(Cluster.Members.Count);
        _configuration.Write(Yaml());
        Scene.ConfigureExporterAsync = () =>
        {
            _configuration.Write(Yaml());
            return Scene.Exporter.Process.SignalAsync("HUP");
        };
        Scene.StartExporterAsync = () =>
        {
            var port = Ports.Next(); // The port stays the same across restarts, because Prometheus scrapes it.
            return WatchedExporter.StartAsync(
                () => ExporterProcess.StartAsync(["--config.file", _configuration.Path], Scene.Environment, Scene.Hosts, port), Clock);
        };
        Scene.Exporter = await Scene.StartExporterAsync();
    }

    private string Yaml()
    {
        var endpoints = Cluster.Members.Select(m => $"{Cluster.Identity.Scheme}://{Scene.EndpointOf(m)}")
            .Concat(Scene.Others.Select(o => $"http://{o}"));
        var probe = string.Join(", ", _plan.Faults.Select(f => f.Fault.Probe).Where(p => p.Length > 0).Distinct()
            .Prepend(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"interval: {_plan.Interval.TotalMilliseconds}ms, timeout: {_plan.Timeout.TotalMilliseconds}ms")));
        return $$"""
            clusters:
              - name: trial
                endpoints: [{{string.Join(", ", endpoints)}}]
                discover: {{(_plan.Discovers ? "true" : "false")}}
                probe: { {{probe}} }
                {{string.Join("\n    ", Scene.Settings.Select(s => $"{s.Key}: {s.Value}").Append(Cluster.Identity.Yaml))}}
            {{string.Join('\n', Scene.Sections.Select(s => $"{s.Key}: {s.Value}"))}}

            """;
    }

    /// <summary>Matches the directory of an etcd binary, which is machine-specific and is removed from results.</summary>
    [GeneratedRegex(@"/\S*/(?=etcd)")]
    private static partial Regex FolderOfATool();
}
