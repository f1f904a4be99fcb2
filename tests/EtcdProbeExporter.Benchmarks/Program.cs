using System.Globalization;
using BenchmarkDotNet.Running;
using EtcdProbeExporter.Benchmarks;
using EtcdProbeExporter.Configuration;

// "parts" runs the microbenchmarks. "whole" runs the exporter against real etcd, along with the Go prober and the baselines if they are
// specified.
switch (args)
{
    case ["parts", .. var rest]:
        BenchmarkSwitcher.FromAssembly(typeof(ScrapeBenchmarks).Assembly).Run(rest.Length > 0 ? rest : ["--filter", "*"]);
        return 0;
    case ["whole", var endpoints, var interval, .. var exporters]
        when int.TryParse(endpoints, CultureInfo.InvariantCulture, out var count) && count > 0 && exporters.Length > 0
        && PrometheusDuration.Parse(interval) is (var probeInterval, null):
        await using (var fleet = await BenchmarkCluster.StartAsync(count))
        {
            await new ComparisonBenchmark(fleet, probeInterval)
                .RunAsync(exporters, GetPathVariable("ETCD_PROBE_PEER"), GetPathVariable("BENCHMARK_BASELINE"));
        }

        return 0;
    default:
        await Console.Error.WriteLineAsync("usage: benchmarks parts [BenchmarkDotNet flags] | whole ENDPOINTS INTERVAL EXPORTER…");
        return 2;
}

static string? GetPathVariable(string variable) => Environment.GetEnvironmentVariable(variable) is { Length: > 0 } path ? path : null;
