using System.Diagnostics;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.TestSupport.Hostile;
using static System.FormattableString;

namespace EtcdProbeExporter.Benchmarks;

/// <summary>Measures how much each misbehaving server slows down the calls to a healthy member in the same process.</summary>
internal sealed class HostileServerBenchmark(BenchmarkCluster cluster)
{
    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);

    public async Task RunAsync()
    {
        // Tiered compilation goes on for many seconds, and its CPU time would otherwise count in the baseline and the first rows.
        var servers = FrameFloods.All.Concat(BrokenServers.All).ToList();
        foreach (var server in servers)
        {
            await MeasureAsync(server);
        }

        var alone = await MeasureAsync(null);
        Console.WriteLine("| server | healthy p50, relative | healthy max, relative | added CPU, cores | slowest call, in timeouts |");
        Console.WriteLine("|---|---:|---:|---:|---:|");
        foreach (var server in servers)
        {
            var (median, max, cores, slowest) = await MeasureAsync(server);
            Console.WriteLine(Invariant(
                $"| {server.Name} | {median / alone.Median:0.0} | {max / alone.Max:0.0} | {cores - alone.Cores:0.00} | {slowest:0.00} |"));
        }
    }

    private async Task<(TimeSpan Median, TimeSpan Max, double Cores, double SlowestHostile)> MeasureAsync(HostileServer? hostile)
    {
        using var server = hostile is null ? null : new RawServer(hostile.Script, hostile.Scheme);
        var tls = TlsCredentials.Create(new TlsMaterial { InsecureSkipVerify = true }).Credentials;
        var loads = Enumerable.Range(0, server is null ? 0 : 3)
            .Select(_ => new ProbeTrafficGenerator(server!.Address, tls, TimeSpan.FromMilliseconds(50), Timeout)).ToList();
        using var healthy = new ProbeTrafficGenerator(new($"http://{cluster.Endpoints[0]}"), null, TimeSpan.FromMilliseconds(20), Timeout);
        using var stop = new CancellationTokenSource(Duration);
        var (clock, cpuBefore) = (Stopwatch.StartNew(), Environment.CpuUsage.TotalTime);
        await Task.WhenAll(loads.Append(healthy).Select(load => load.RunAsync(stop.Token)));
        var (cpu, elapsed) = (Environment.CpuUsage.TotalTime - cpuBefore, clock.Elapsed);
        loads.ForEach(load => load.Dispose());
        server?.Dispose(); // Its threads report their CPU time when they end.

        var latencies = healthy.Results.Select(result => result.Duration).Order().ToList();
        var slowest = loads.SelectMany(load => load.Results).Select(result => result.Duration).DefaultIfEmpty().Max();
        return (latencies[latencies.Count / 2], latencies[^1], (cpu - (server?.CpuTime ?? TimeSpan.Zero)) / elapsed, slowest / Timeout);
    }
}
