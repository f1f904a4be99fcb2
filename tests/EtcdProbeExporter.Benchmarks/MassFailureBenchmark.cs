using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using static System.FormattableString;

namespace EtcdProbeExporter.Benchmarks;

/// <summary>
/// Measures an exporter with default settings while one member of every cluster is frozen, relative to the same process while the fleet is
/// healthy. All configured clusters are served by the same three members, so one SIGSTOP affects them all at the same instant.
/// </summary>
internal sealed class MassFailureBenchmark(BenchmarkCluster fleet)
{
    private const string StateMetric = "etcd_probe_endpoint_state";

    /// <summary>eng/benchmark.sh pins this process, and therefore etcd, to the other CPUs.</summary>
    private const string ExporterCpu = "0";

    private static readonly TimeSpan WarmUpDuration = TimeSpan.FromSeconds(10);

    /// <summary>The time between two scrapes. The fleet is healthy for one such period and frozen for two.</summary>
    private static readonly TimeSpan ScrapeInterval = TimeSpan.FromSeconds(30);

    private static readonly string[] Columns =
    [
        "exporter", "skipped as paused, %", "frozen members reported at 30s", "with a cause at 30s", "with a cause at 60s",
        "healthy members with a problem", "healthy put p50, ms", "CPU, millicores", "memory, MB", "stopped for GC, %",
    ];

    public async Task RunAsync(IReadOnlyList<string> exporters)
    {
        Console.WriteLine($"{fleet.Endpoints.Count / 3} clusters; healthy fleet → one member of each cluster frozen (ratio)");
        Console.WriteLine($"| {string.Join(" | ", Columns)} |\n|{string.Concat(Columns.Select(_ => "---|"))}");
        for (var run = 0; run < BenchmarkSettings.RunCount; run++)
        {
            foreach (var exporter in exporters)
            {
                Console.WriteLine($"| {Directory.GetParent(exporter)!.Name} | {string.Join(" | ", await MeasureAsync(exporter))} |");
            }
        }
    }

    private async Task<string[]> MeasureAsync(string binary)
    {
        var port = Ports.Next();
        await using var file = new ConfigurationFile(fleet.FormatConfiguration(membersPerCluster: 3));
        await using var process = RunningProcess.Start("taskset",
        [
            "--cpu-list", ExporterCpu, binary,
            $"--config.file={file.Path}", "--log.level", "error", "--web.listen-address", Invariant($"127.0.0.1:{port}"),
            .. BenchmarkSettings.ExtraFlags,
        ]);
        using var exporter = new ScrapedProcess(process.Id, port);
        await exporter.WaitUntilReadyAsync();
        await exporter.ScrapeAsync(ScrapedProcess.ProtobufFormat, times: 2);
        await Task.Delay(WarmUpDuration);
        var start = await exporter.ScrapeAsync(ScrapedProcess.ProtobufFormat);
        var startedAt = TimeProvider.System.GetUtcNow();
        var healthy = await MeasurePeriodAsync();

        var follower = await fleet.FindFollowerAsync();
        var frozenEndpoints = fleet.GetEndpoints(follower).ToHashSet();
        await fleet.SignalAsync(follower, "STOP");
        Period first, second;
        try
        {
            (first, second) = (await MeasurePeriodAsync(), await MeasurePeriodAsync());
        }
        finally
        {
            await fleet.SignalAsync(follower, "CONT");
        }

        var (before, early, total) = (Compare(start, healthy), Compare(healthy.Scrape, first), Compare(healthy.Scrape, second));
        var skipped = total.GetIncrease("etcd_probe_skipped_total", ("reason", "paused"));
        var ticks = total.GetIncrease("etcd_probe_skipped_total") + total.GetIncrease("etcd_probe_attempts_total");
        return
        [
            Invariant($"{100 * skipped / ticks:0.00}"),
            Invariant($"{GetUnhealthyEndpoints(early).Count(frozenEndpoints.Contains)}"),
            CountCauses(early),
            CountCauses(total),
            Invariant($"{GetUnhealthyEndpoints(early).Union(GetUnhealthyEndpoints(total)).Except(frozenEndpoints).Count()}"),
            FormatChange(GetPutMedian(before), GetPutMedian(total)),
            FormatChange(1000 * healthy.Cores, 1000 * (first.Cores + second.Cores) / 2),
            FormatChange(healthy.Memory, Math.Max(first.Memory, second.Memory)),
            FormatChange(GetGcPercentage(before, healthy.EndedAt - startedAt), GetGcPercentage(total, second.EndedAt - healthy.EndedAt)),
        ];

        async Task<Period> MeasurePeriodAsync() => new(
            (await ProcessUsage.MeasureAsync(process.Id, ScrapeInterval)).Cores,
            await exporter.ScrapeAsync(ScrapedProcess.ProtobufFormat),
            exporter.Memory,
            TimeProvider.System.GetUtcNow());

        string CountCauses(ScrapeDelta delta) => string.Join(", ", delta.GetActiveSeries("etcd_probe_endpoint_cause_info")
            .Where(labels => frozenEndpoints.Contains(labels["etcd_endpoint"]))
            .CountBy(labels => labels["cause"]).Select(cause => Invariant($"{cause.Value} {cause.Key}")));
    }

    private static ScrapeDelta Compare(byte[] start, Period end) =>
        new(ScrapedProcess.Decompress(start), ScrapedProcess.Decompress(end.Scrape));

    private static IEnumerable<string> GetUnhealthyEndpoints(ScrapeDelta delta) =>
        delta.GetActiveSeries(StateMetric).Where(labels => labels["state"] is not ("healthy" or "unknown"))
            .Select(labels => labels["etcd_endpoint"]);

    private static double GetPutMedian(ScrapeDelta delta) => delta.GetQuantile(0.5, "etcd_probe_duration_seconds", "put");

    private static double GetGcPercentage(ScrapeDelta delta, TimeSpan duration) =>
        100 * delta.GetIncrease("dotnet_gc_pause_seconds_total") / duration.TotalSeconds;

    private static string FormatChange(double healthy, double frozen) =>
        Invariant($"{healthy:0.0} → {frozen:0.0} ({frozen / healthy:0.00})");

    /// <summary>The CPU usage between two scrapes, the second scrape, and the memory after it.</summary>
    private sealed record Period(double Cores, byte[] Scrape, double Memory, DateTimeOffset EndedAt);
}
