using System.Diagnostics;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using static System.FormattableString;

namespace EtcdProbeExporter.Benchmarks;

/// <summary>Measures how long the exporter keeps an operator waiting.</summary>
internal static class DelayBenchmark
{
    public static async Task RunAsync()
    {
        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);

        // A member that stops gracefully waits up to seven seconds for open streams, so the exporter has to close its watch.
        var alone = await MeasureLeaderStopAsync(etcd);
        await using (var exporter = await ExporterProcess.StartAsync(etcd))
        {
            await exporter.EventuallyAsync(
                s => etcd.Members.All(m => s.Text.Value("etcd_probe_watch_delivery_seconds_count", ("etcd_endpoint", m.Endpoint)) > 1),
                "watch events arrive");
            var watched = await MeasureLeaderStopAsync(etcd);
            Console.WriteLine(Invariant($"graceful stop of the leader, relative to one without the exporter: {watched / alone:0.00}"));
        }

        await (await etcd.GetFollowerAsync()).FreezeAsync();
        var clock = Stopwatch.StartNew();
        await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, "--probe.timeout", "4s"]);
        Console.WriteLine(Invariant($"check with a frozen member, in probe timeouts: {clock.Elapsed / TimeSpan.FromSeconds(4):0.00}"));
    }

    private static async Task<TimeSpan> MeasureLeaderStopAsync(EtcdCluster etcd)
    {
        var leader = await etcd.WaitForLeaderAsync();
        var clock = Stopwatch.StartNew();
        await leader.StopAsync();
        var duration = clock.Elapsed;
        leader.Start();
        await etcd.WaitForLeaderAsync();
        return duration;
    }
}
