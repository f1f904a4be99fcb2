using System.Diagnostics;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using static System.FormattableString;

namespace EtcdProbeExporter.Benchmarks;

/// <summary>Measures how long the exporter keeps an operator waiting.</summary>
internal static class DelayBenchmark
{
    private const int StopCount = 5;

    /// <summary>Without TLS, etcd 3.5.16 does not wait for open streams, so its stops could not reveal a watch that stays open.</summary>
    private const string StopRelease = "3.6";

    public static async Task RunAsync()
    {
        await CompareLeaderStopsAsync();

        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);
        await (await etcd.GetFollowerAsync()).FreezeAsync();
        var clock = Stopwatch.StartNew();
        await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, "--probe.timeout", "4s"]);
        Console.WriteLine(Invariant($"check with a frozen member, in probe timeouts: {clock.Elapsed / TimeSpan.FromSeconds(4):0.00}"));
    }

    /// <summary>
    /// A member that stops gracefully waits up to seven seconds for open streams, so the exporter has to close its watch. Even without an
    /// exporter, a stop takes from 0.1s to over 1s. Single stops are therefore not comparable, but the slowest of several are.
    /// </summary>
    private static async Task CompareLeaderStopsAsync()
    {
        if (!EtcdRelease.All.Any(release => release.Name == StopRelease))
        {
            Console.WriteLine($"skipping the graceful stops of the leader, because etcd {StopRelease} is not installed");
            Console.WriteLine($"to include them, run ./eng/tools/install-test-tools.sh {StopRelease}");
            return;
        }

        await using var etcd = await EtcdCluster.StartAsync(release: StopRelease, testsElections: true);
        var alone = new List<TimeSpan>();
        var watched = new List<TimeSpan>();
        for (var turn = 0; turn < StopCount; turn++)
        {
            alone.Add(await MeasureLeaderStopAsync(etcd));
            await using var exporter = await ExporterProcess.StartAsync(etcd);
            await exporter.EventuallyAsync(
                s => etcd.Members.All(m => s.Text.Value("etcd_probe_watch_delivery_seconds_count", ("etcd_endpoint", m.Endpoint)) > 1),
                "watch events arrive");
            watched.Add(await MeasureLeaderStopAsync(etcd));
        }

        Console.WriteLine($"graceful stops of the leader without the exporter, in seconds: {FormatSeconds(alone)}");
        Console.WriteLine($"graceful stops of the leader with the exporter, in seconds: {FormatSeconds(watched)}");
        Console.WriteLine(Invariant($"slowest stop, relative to the slowest without the exporter: {watched.Max() / alone.Max():0.00}"));
    }

    private static string FormatSeconds(IEnumerable<TimeSpan> durations) =>
        string.Join(' ', durations.Select(duration => Invariant($"{duration.TotalSeconds:0.00}")));

    private static async Task<TimeSpan> MeasureLeaderStopAsync(EtcdCluster etcd)
    {
        var leader = await etcd.WaitForLeaderAsync();
        var clock = Stopwatch.StartNew();
        await leader.StopAsync();
        var duration = clock.Elapsed;
        leader.Start();
        await etcd.WaitForEtcdctlAsync(["endpoint", "health"], leader); // The next stop needs all three members.
        return duration;
    }
}
