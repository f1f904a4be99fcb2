using System.Globalization;
using System.Text.Json;
using EtcdProbeExporter.Floor;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Tests.Metrics;
using static System.FormattableString;

namespace EtcdProbeExporter.Benchmarks;

/// <summary>
/// Runs exporter builds, a Go prober and the baselines in turn against the same cluster. It compares request latency, scheduler lag, CPU
/// time per probe interval and per scrape, and memory. Absolute numbers depend on the machine, so compare the ratios. eng/benchmark.sh
/// documents the environment variables.
/// </summary>
internal sealed class Comparison(Fleet fleet, TimeSpan interval)
{
    private const int Scrapes = 30;
    private const string Peer = "peer";
    private const string Durations = "etcd_probe_duration_seconds";

    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Span = TimeSpan.FromSeconds(NumberIn("BENCHMARK_SECONDS", 20));
    private static readonly int Turns = NumberIn("BENCHMARK_TURNS", 3);
    private static readonly int Members = NumberIn("BENCHMARK_MEMBERS", 0);
    private static readonly int Silent = NumberIn("BENCHMARK_SILENT", 0);

    private static readonly string[] Flags =
        (Environment.GetEnvironmentVariable("BENCHMARK_FLAGS") ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private string _scraped = ""; // The baselines serve the same series as the last exporter.

    private double RoundsPerSecond => fleet.Endpoints.Count / interval.TotalSeconds;

    private int Series => _scraped.Split('\n').Count(line => line is [not '#', ..]);

    public async Task RunAsync(IReadOnlyList<string> exporters, string? peer, string? floor)
    {
        var measured = new List<(string Who, Figures Figures)>();
        for (var turn = 0; turn < Turns; turn++)
        {
            foreach (var exporter in exporters)
            {
                var name = Directory.GetParent(exporter)!.Name;
                Add(name, await MeasureAsync(exporter));
                if (Silent > 0)
                {
                    await fleet.SilenceAsync(Silent);
                    Add($"{name}, {Silent} endpoints unresponsive", await MeasureAsync(exporter));
                    await Fleet.HearAsync();
                }
            }

            if (Members > 0)
            {
                continue; // The Go prober and the baselines support only one cluster.
            }

            using var measuring = new CancellationTokenSource();
            var events = BareClient.MakeEventsAsync(fleet.Endpoints[0], interval, measuring.Token);
            if (peer is not null)
            {
                Add(Peer, await MeasurePeerAsync(peer));
            }

            if (floor is not null)
            {
                Add("libraries only", await MeasurePackagesAsync(floor));
                Add(".NET only", await MeasureFrameworkAsync(floor));
            }

            await measuring.CancelAsync();
            await events;
        }

        Console.WriteLine($"{fleet.Endpoints.Count} endpoints, interval {Duration(interval)}; median of {Turns} runs");
        Console.WriteLine(string.Join('\n', Figures.Table(measured.ToLookup(m => m.Who, m => m.Figures), Peer)));

        void Add(string who, Figures figures)
        {
            measured.Add((who, figures));
            Console.Error.WriteLine($"{who}: {figures}");
        }
    }

    private async Task<Figures> MeasureAsync(string program)
    {
        var port = Ports.Next();
        var timeout = TimeSpan.FromSeconds(Math.Min(5, interval.TotalSeconds * 10)); // The timeout is at most ten intervals.
        await using var file = new ConfigurationFile(Members == 0 ? "" : ClustersOf(fleet.Endpoints));
        await using var process = RunningProcess.Start(program,
        [
            Members == 0 ? $"--endpoints={string.Join(',', fleet.Endpoints)}" : $"--config.file={file.Path}",
            "--probe.interval", Duration(interval), "--probe.timeout", Duration(timeout),
            "--log.level", "error", "--web.listen-address", Invariant($"127.0.0.1:{port}"), .. Flags,
        ]);
        using var exporter = new ScrapedProcess(process.Id, port);
        await exporter.ReadyAsync();
        await Task.Delay(WarmUp);
        var fresh = exporter.Memory;
        await exporter.ScrapeAsync(ScrapedProcess.Text, Scrapes);
        var scraped = exporter.Memory;

        // Like the Go prober, the exporter gets no requests during the measurement. The first protobuf scrape takes longer than later ones,
        // so scrape twice.
        var first = await exporter.ScrapeAsync(ScrapedProcess.Protobuf, times: 2);
        var before = exporter.Cpu;
        await Task.Delay(Span);
        var busy = (exporter.Cpu - before) / Span;
        var second = await exporter.ScrapeAsync(ScrapedProcess.Protobuf);

        var counted = new Increase(ScrapedProcess.Unpack(first), ScrapedProcess.Unpack(second));
        _scraped = await exporter.ReadAsync();
        return new Figures(
            1000 * busy / RoundsPerSecond,
            fresh,
            counted.Quantile(0.5, Durations, "put"),
            counted.Quantile(0.99, Durations, "put"),
            counted.Quantile(0.5, Durations, "get"),
            counted.Quantile(0.99, Durations, "get"),
            counted.Quantile(0.99, "etcd_probe_exporter_scheduler_lag_seconds"))
        {
            StatusP50 = counted.Quantile(0.5, Durations, "status"),
            ClusterPutP50 = counted.Quantile(0.5, "etcd_probe_cluster_duration_seconds", "put"),
            Skipped = counted.Of("etcd_probe_skipped_total"),
            MemoryAfterScrapes = scraped,
            CpuOfText = await exporter.CostAsync(ScrapedProcess.Text, Series, busy),
            CpuOfProtobuf = await exporter.CostAsync(ScrapedProcess.Protobuf, Series, busy),
        };
    }

    private async Task<Figures> MeasurePeerAsync(string peer)
    {
        using var json = JsonDocument.Parse(await RunningProcess.RunAsync(peer,
        [
            "-eps", string.Join(',', fleet.Endpoints), "-i", Duration(interval), "-w", Duration(WarmUp), "-d", Duration(Span),
            "-ops", "put,get,get_local,status,members", "-watch",
        ]));
        return new Figures(
            Thousands("us_per_round"),
            Thousands("rss_kb"),
            Thousands("put", "call_p50"),
            Thousands("put", "call_p99"),
            Thousands("get", "call_p50"),
            Thousands("get", "call_p99"),
            Thousands("put", "lag_p99"))
        {
            StatusP50 = Thousands("status", "call_p50"),
        };

        double Thousands(params string[] path) => path.Aggregate(json.RootElement, (at, name) => at.GetProperty(name)).GetDouble() / 1000;
    }

    private async Task<Figures> MeasurePackagesAsync(string floor)
    {
        var port = Ports.Next();
        await using var series = new ConfigurationFile(string.Join('\n', ExpositionText.Parse(_scraped).Families.SelectMany(LinesOf)));
        await using var process = RunningProcess.Start(floor, [.. Calls("packaged"), "keep", series.Path, Invariant($"{port}")]);
        var figures = FiguresOf(await Condition.EventuallyAsync(
            () => Task.FromResult(process.Output), output => output.EndsWith('\n'), Span * 6, "the baseline prints its measurements"));
        using var packages = new ScrapedProcess(process.Id, port);
        await packages.ScrapeAsync(ScrapedProcess.Text, Scrapes);
        return figures with
        {
            MemoryAfterScrapes = packages.Memory,
            CpuOfText = await packages.CostAsync(ScrapedProcess.Text, Series, figures.CpuOfRound * RoundsPerSecond / 1000),
        };
    }

    private async Task<Figures> MeasureFrameworkAsync(string floor)
    {
        var figures = FiguresOf(await RunningProcess.RunAsync(floor, Calls("bare")));
        var port = Ports.Next();
        await using var text = new ConfigurationFile(_scraped);
        await using var process = RunningProcess.Start(floor, ["serve", text.Path, Invariant($"{port}")]);
        using var server = new ScrapedProcess(process.Id, port);
        await server.ReadyAsync();
        return figures with { CpuOfText = await server.CostAsync(ScrapedProcess.Text, Series, busy: 0) };
    }

    private string[] Calls(string client) =>
        [client, string.Join(',', fleet.Endpoints), Invariant($"{interval.TotalSeconds}"), Invariant($"{Span.TotalSeconds}")];

    /// <summary>Parses the output of <see cref="Rounds.RunAsync"/>.</summary>
    private static Figures FiguresOf(string output)
    {
        var all = Array.ConvertAll(output.Split(' '), figure => double.Parse(figure, CultureInfo.InvariantCulture));
        return new Figures(all[0], all[1], all[2], all[3], all[4], all[5], all[6]);
    }

    private static string ClustersOf(IReadOnlyList<string> endpoints) => "clusters:\n" + string.Concat(endpoints.Chunk(Members).Select(
        (members, i) => Invariant($"  - {{ name: c{i}, endpoints: [{string.Join(", ", members)}], probe: {{ key_prefix: /c{i}/ }} }}\n")));

    /// <summary>Formats one line per series. All buckets of a histogram count as one series.</summary>
    private static IEnumerable<string> LinesOf(ExpositionText.Family family) => family.Samples
        .GroupBy(sample => string.Join('|', sample.Labels.Where(label => label.Key != "le").Select(label => label.Value)))
        .Select(series => string.Join(
            '\t',
            family.Type,
            family.Name,
            string.Join('|', series.First().Labels.Keys.Where(name => name != "le")),
            series.Key,
            string.Join('|', series.Select(sample => sample.Labels.GetValueOrDefault("le")).Where(le => le is not (null or "+Inf")))));

    private static string Duration(TimeSpan time) => Invariant($"{time.TotalMilliseconds}ms");

    private static int NumberIn(string variable, int usual) =>
        Environment.GetEnvironmentVariable(variable) is { Length: > 0 } text ? int.Parse(text, CultureInfo.InvariantCulture) : usual;
}
