using System.Diagnostics;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;

namespace EtcdProbeExporter.Tests.Etcd.Connection.Hostile;

/// <summary>Disables parallel execution for tests that measure the whole process.</summary>
[CollectionDefinition(nameof(RunsAlone), DisableParallelization = true)]
public sealed class RunsAlone;

/// <summary>Runs a healthy server and measures the baseline latency and resource usage of probing it.</summary>
public sealed class HealthyServerFixture : IAsyncLifetime
{
    private static readonly TimeSpan MeasurementDuration = TimeSpan.FromMilliseconds(TestEffort.IsFullRun ? 500 : 250);

    /// <summary>The timeout for calls to the hostile server. It is long enough for a busy machine.</summary>
    internal static readonly TimeSpan HostileTimeout = TimeSpan.FromSeconds(1.2);

    private GrpcTestServer? _server;

    internal Measurement Baseline { get; private set; } = new([], default, default, default);

    public int BaselineHandles { get; private set; }

    public long BaselineMemory { get; private set; }

    public async Task InitializeAsync()
    {
        _server = await GrpcTestServer.StartAsync(async context =>
        {
            if (context.Request.Path.Value!.EndsWith("/Watch", StringComparison.Ordinal))
            {
                context.Response.ContentType = "application/grpc";
                await context.Response.StartAsync();
                await context.Response.Body.FlushAsync();
                await Task.Delay(Timeout.Infinite, context.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                return;
            }

            await GrpcTestServer.RespondAsync(context, new StatusResponse { Version = "3.5.0" });
        });
        foreach (var server in BrokenServers.All.Where((_, i) => i % 9 == 0).Concat(FrameFloods.All.Where((_, i) => i % 9 == 0)))
        {
            await MeasureAsync(server); // Warm up the JIT.
        }

        Baseline = (await MeasureAsync(null)).Healthy;
        BaselineHandles = Directory.GetFileSystemEntries("/proc/self/fd").Length;
        BaselineMemory = GC.GetTotalMemory(forceFullCollection: true);
    }

    public async Task DisposeAsync() => await _server!.DisposeAsync();

    /// <summary>Probes the healthy server for a fixed time while probing the hostile server, if any, over three connections.</summary>
    internal async Task<ConcurrentMeasurement> MeasureAsync(HostileServer? hostile)
    {
        using var server = hostile is null ? null : new RawServer(hostile.Script, hostile.Scheme);
        var tls = TlsCredentials.Create(new TlsMaterial { InsecureSkipVerify = true }).Credentials;
        var hostileLoads = Enumerable.Range(0, server is null ? 0 : 3)
            .Select(_ => new ProbeTrafficGenerator(server!.Address, tls, TimeSpan.FromMilliseconds(50), HostileTimeout)).ToList();
        using var healthyLoad = new ProbeTrafficGenerator(_server!.Address, null, TimeSpan.FromMilliseconds(20), TimeSpan.FromSeconds(5));
        using var stop = new CancellationTokenSource(MeasurementDuration);
        using var process = Process.GetCurrentProcess();
        var (startedAt, cpuBefore) = (Stopwatch.GetTimestamp(), process.TotalProcessorTime);
        await Task.WhenAll([healthyLoad.RunAsync(stop.Token), .. hostileLoads.Select(o => o.RunAsync(stop.Token))]);
        process.Refresh();
        var (cpu, elapsed) = (process.TotalProcessorTime - cpuBefore, Stopwatch.GetElapsedTime(startedAt));
        hostileLoads.ForEach(b => b.Dispose());
        server?.Dispose();
        var latencies = healthyLoad.Results.Select(r => r.Duration).Order().ToList();
        var healthy = new Measurement(
            [.. healthyLoad.Results.Select(r => r.Failure).OfType<GrpcFailure>()], latencies[latencies.Count / 2], latencies[^1], cpu - (
                server?.CpuTime ?? TimeSpan.Zero));
        return new ConcurrentMeasurement(
            healthy, [.. hostileLoads.SelectMany(b => b.Results)], server?.AcceptedCount ?? 0, (healthy.Cpu - Baseline.Cpu) / elapsed);
    }

    /// <param name="Failures">The failed calls to the healthy server.</param>
    /// <param name="Median">The median latency.</param>
    /// <param name="Slowest">The maximum latency.</param>
    /// <param name="Cpu">The CPU time of the process, excluding the threads of the hostile server.</param>
    internal sealed record Measurement(IReadOnlyList<GrpcFailure> Failures, TimeSpan Median, TimeSpan Slowest, TimeSpan Cpu)
    {
        public override string ToString() => FormattableString.Invariant(
            $"median {Median.TotalMilliseconds:0.0} ms, slowest {Slowest.TotalMilliseconds:0} ms");
    }

    /// <param name="Healthy">The measurements for the healthy server.</param>
    /// <param name="Hostile">The results of the calls to the hostile server.</param>
    /// <param name="DialCount">The number of connections that the hostile server accepted.</param>
    /// <param name="CpuFraction">The fraction of one core spent probing the hostile server.</param>
    internal sealed record ConcurrentMeasurement(
        Measurement Healthy, IReadOnlyList<(GrpcFailure? Failure, TimeSpan Duration)> Hostile, int DialCount, double CpuFraction);
}
