using System.Globalization;
using BenchmarkDotNet.Running;
using EtcdProbeExporter.Benchmarks;
using EtcdProbeExporter.Settings;

// "parts" runs the microbenchmarks. "whole" runs the exporter against real etcd, along with the Go prober and the baselines if they are
// specified.
switch (args)
{
    case ["parts", .. var rest]:
        BenchmarkSwitcher.FromAssembly(typeof(ScrapeBenchmarks).Assembly).Run(rest.Length > 0 ? rest : ["--filter", "*"]);
        return 0;
    case ["whole", var endpoints, var interval, .. var exporters]
        when int.TryParse(endpoints, CultureInfo.InvariantCulture, out var count) && count > 0 && exporters.Length > 0
        && PrometheusDuration.Parse(interval) is (var every, null):
        await using (var fleet = await Fleet.StartAsync(count))
        {
            await new Comparison(fleet, every).RunAsync(exporters, PathIn("ETCD_PROBE_PEER"), PathIn("BENCHMARK_FLOOR"));
        }

        return 0;
    default:
        await Console.Error.WriteLineAsync("usage: benchmarks parts [BenchmarkDotNet flags] | whole ENDPOINTS INTERVAL EXPORTER…");
        return 2;
}

static string? PathIn(string variable) => Environment.GetEnvironmentVariable(variable) is { Length: > 0 } path ? path : null;
