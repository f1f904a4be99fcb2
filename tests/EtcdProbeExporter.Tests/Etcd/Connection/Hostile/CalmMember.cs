using System.Diagnostics;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;

namespace EtcdProbeExporter.Tests.Etcd.Connection.Hostile;

/// <summary>Disables parallel execution for tests that measure the whole process.</summary>
[CollectionDefinition(nameof(RunsAlone), DisableParallelization = true)]
public sealed class RunsAlone;

/// <summary>Runs a healthy server and measures the baseline latency and resource usage of probing it.</summary>
public sealed class CalmMember : IAsyncLifetime
{
    private static readonly TimeSpan Span = TimeSpan.FromMilliseconds(Thorough.IsRun ? 500 : 250);

    /// <summary>The timeout for calls to the hostile server. It is long enough for a busy machine.</summary>
    internal static readonly TimeSpan HostileTimeout = TimeSpan.FromSeconds(1.2);

    private GrpcTestServer? _server;

    internal Measured Baseline { get; private set; } = new([], default, default, default);

    public int Handles { get; private set; }

    public long Memory { get; private set; }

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

            await GrpcTestServer.AnswerAsync(context, new StatusResponse { Version = "3.5.0" });
        });
        foreach (var peer in BrokenAnswers.All.Where((_, i) => i % 9 == 0).Concat(FrameStorms.All.Where((_, i) => i % 9 == 0)))
        {
            await MeasureAsync(peer); // Warm up the JIT.
        }

        Baseline = (await MeasureAsync(null)).Good;
        Handles = Directory.GetFileSystemEntries("/proc/self/fd").Length;
        Memory = GC.GetTotalMemory(forceFullCollection: true);
    }

    public async Task DisposeAsync() => await _server!.DisposeAsync();

    /// <summary>Probes the healthy server for a fixed time while probing the hostile server, if any, over three connections.</summary>
    internal async Task<Beside> MeasureAsync(HostilePeer? hostile)
    {
        using var peer = hostile is null ? null : new RawPeer(hostile.Script, hostile.Scheme);
        var tls = TlsCredentials.Create(new TlsMaterial { InsecureSkipVerify = true }).Credentials;
        var bad = Enumerable.Range(0, peer is null ? 0 : 3)
            .Select(_ => new ProbeLoad(peer!.Address, tls, TimeSpan.FromMilliseconds(50), HostileTimeout)).ToList();
        using var load = new ProbeLoad(_server!.Address, null, TimeSpan.FromMilliseconds(20), TimeSpan.FromSeconds(5));
        using var stop = new CancellationTokenSource(Span);
        using var process = Process.GetCurrentProcess();
        var (began, used) = (Stopwatch.GetTimestamp(), process.TotalProcessorTime);
        await Task.WhenAll([load.RunAsync(stop.Token), .. bad.Select(o => o.RunAsync(stop.Token))]);
        process.Refresh();
        var (cpu, elapsed) = (process.TotalProcessorTime - used, Stopwatch.GetElapsedTime(began));
        bad.ForEach(b => b.Dispose());
        peer?.Dispose();
        var took = load.Results.Select(r => r.Took).Order().ToList();
        var good = new Measured(
            [.. load.Results.Select(r => r.Failure).OfType<GrpcFailure>()], took[took.Count / 2], took[^1], cpu - (
                peer?.Cpu ?? TimeSpan.Zero));
        return new Beside(good, [.. bad.SelectMany(b => b.Results)], peer?.Accepted ?? 0, (good.Cpu - Baseline.Cpu) / elapsed);
    }

    /// <param name="Failures">The failed calls to the healthy server.</param>
    /// <param name="Median">The median latency.</param>
    /// <param name="Slowest">The maximum latency.</param>
    /// <param name="Cpu">The CPU time of the process, excluding the threads of the hostile server.</param>
    internal sealed record Measured(IReadOnlyList<GrpcFailure> Failures, TimeSpan Median, TimeSpan Slowest, TimeSpan Cpu)
    {
        public override string ToString() => FormattableString.Invariant(
            $"median {Median.TotalMilliseconds:0.0} ms, slowest {Slowest.TotalMilliseconds:0} ms");
    }

    /// <param name="Good">The measurements for the healthy server.</param>
    /// <param name="Hostile">The results of the calls to the hostile server.</param>
    /// <param name="Dialed">The number of connections that the hostile server accepted.</param>
    /// <param name="Cpu">The fraction of one core spent probing the hostile server.</param>
    internal sealed record Beside(Measured Good, IReadOnlyList<(GrpcFailure? Failure, TimeSpan Took)> Hostile, int Dialed, double Cpu);
}
