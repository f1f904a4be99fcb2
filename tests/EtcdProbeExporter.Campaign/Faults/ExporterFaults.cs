using System.Globalization;
using System.Net;
using EtcdProbeExporter.Campaign.Clusters;
using EtcdProbeExporter.Campaign.Exporters;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Faults;

/// <summary>Faults that affect the exporter or its surroundings. etcd stays healthy, and the exporter must report it as healthy.</summary>
internal static class ExporterFaults
{
    private const string FakeTime = "/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1";

    public static IReadOnlyList<Fault> All { get; } =
    [
        new("exporter restarted", 2, RestartAsync) { Momentary = true },
        new("exporter paused", 3, PauseAsync) { Momentary = true },
        new("clock stepped", 2, StepAsync) { PrepareAsync = PrepareClockAsync, Tools = [FakeTime], EndsByItself = true },
        new("second exporter", 2, SecondAsync),
        new("disk probe hangs", 2, DiskHangsAsync) { PrepareAsync = PrepareDiskAsync, Alone = true, Tools = ["strace"] },
        new("gRPC proxy as an endpoint", 2, _ => Task.FromResult<Repair>(() => Task.CompletedTask))
        {
            PrepareAsync = PrepareProxyAsync,
            Securities = [Security.Plain],
            Alone = true,
            OnLoopback = true,
        },
    ];

    private static async Task<Repair> RestartAsync(Scene scene)
    {
        await scene.Exporter.RestartAsync();
        return () => Task.CompletedTask;
    }

    private static async Task<Repair> PauseAsync(Scene scene)
    {
        var time = TimeSpan.FromSeconds(2 + (10 * scene.Random.NextDouble()));
        scene.Ledger.Note(FormattableString.Invariant($"paused for {time.TotalSeconds:0.0} s"));
        await scene.Exporter.PauseAsync(time);
        return () => Task.CompletedTask;
    }

    // Fakes the wall clock of the exporter process only. The monotonic clock is unaffected, as with a real clock step.
    private static async Task PrepareClockAsync(Scene scene)
    {
        scene.Clockwork = Path.Combine(scene.Cluster.DataFolder, "clock");
        await File.WriteAllTextAsync(scene.Clockwork, "+0\n");
        scene.Environment["LD_PRELOAD"] = FakeTime;
        scene.Environment["FAKETIME_TIMESTAMP_FILE"] = scene.Clockwork;
        scene.Environment["FAKETIME_NO_CACHE"] = "1";
        scene.Environment["DONT_FAKE_MONOTONIC"] = "1";
    }

    private static async Task<Repair> StepAsync(Scene scene)
    {
        string[] steps = ["+3600", "-3600", "+86400", "-86400", "+30", "-30"];
        // With TLS, only the one-hour steps are used, because certificates have a validity start time.
        var step = steps[scene.Random.Next(scene.Cluster.Identity.Security == Security.Tls ? 2 : steps.Length)];
        scene.Ledger.Note($"clock {step} s");
        await File.WriteAllTextAsync(scene.Clockwork, step + "\n");
        // Confirm the step with the exporter's Date header, which is updated once per second.
        await Condition.EventuallyAsync(
            async () =>
            {
                using var answer = await scene.Exporter.Process.GetAsync("/-/healthy");
                return answer.Headers.Date is { } date ? (date - DateTimeOffset.UtcNow).TotalSeconds : double.NaN;
            },
            ahead => Math.Abs(ahead - int.Parse(step, CultureInfo.InvariantCulture)) < 5,
            TimeSpan.FromSeconds(10),
            $"the exporter's clock is off by {step} s");
        return () => File.WriteAllTextAsync(scene.Clockwork, "+0\n");
    }

    private static async Task<Repair> SecondAsync(Scene scene)
    {
        scene.Second = await scene.StartExporterAsync();
        return () => Task.CompletedTask;
    }

    // Uses a directory next to this binary, because the members' data directories are in memory.
    private static Task PrepareDiskAsync(Scene scene)
    {
        var folder = Directory.CreateDirectory(Path.Combine(AppContext.BaseDirectory, "disks", Guid.NewGuid().ToString("N"))).FullName;
        scene.Sections["disk"] = $$"""{ path: "{{folder}}", interval: 1s }""";
        return Task.CompletedTask;
    }

    private static async Task<Repair> DiskHangsAsync(Scene scene)
    {
        var trace = await DelayedCalls.StartAsync(scene.Exporter.Process.Id, "fdatasync", TimeSpan.FromMinutes(5));
        var end = scene.Leave(new Ailment(Place.Disk, null, () => Task.CompletedTask, () => trace.DisposeAsync().AsTask())
        {
            IsCertain = false, // etcd clients are unaffected.
        });
        return await scene.TroubleAsync(LookReader.DiskHangsAfter + (3 * scene.Bound), [LookReader.DiskHangs], end);
    }

    private static async Task PrepareProxyAsync(Scene scene)
    {
        var address = string.Create(CultureInfo.InvariantCulture, $"{IPAddress.Loopback}:{Ports.Next()}");
        var endpoints = string.Join(',', scene.Cluster.Members.Select(m => m.Endpoint));
        scene.Own(RunningProcess.Start(
            scene.Cluster.Members[0].Release.Etcd,
            ["grpc-proxy", "start", $"--endpoints={endpoints}", $"--listen-addr={address}", $"--advertise-client-url={address}"]));
        scene.Others.Add(address);
        scene.Ledger.Lives[address] = (TimeSpan.Zero, TimeSpan.MaxValue);
        // The proxy has no readiness signal. The exporter takes longer to start.
        await Task.Delay(TimeSpan.FromSeconds(1));
    }
}
