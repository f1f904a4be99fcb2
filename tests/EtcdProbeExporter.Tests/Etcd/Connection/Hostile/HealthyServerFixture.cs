using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.TestSupport.Hostile;
using Etcdserverpb;

namespace EtcdProbeExporter.Tests.Etcd.Connection.Hostile;

/// <summary>Disables parallel execution for tests that measure the whole process.</summary>
[CollectionDefinition(nameof(RunsAlone), DisableParallelization = true)]
public sealed class RunsAlone;

/// <summary>Runs a healthy server and records the resources that the process holds after probing it.</summary>
public sealed class HealthyServerFixture : IAsyncLifetime
{
    private static readonly TimeSpan RunDuration = TimeSpan.FromMilliseconds(TestEffort.IsExhaustive ? 500 : 250);

    /// <summary>The timeout for calls to a server that may hang. Calls to other servers must end without a timeout.</summary>
    private static readonly TimeSpan HangTimeout = TimeSpan.FromSeconds(1.2);

    private GrpcTestServer? _server;

    public int BaselineHandles { get; private set; }

    public long BaselineMemory { get; private set; }

    public async ValueTask InitializeAsync()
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
            await ProbeAsync(server); // Warm up the JIT.
        }

        BaselineHandles = OperatingSystem.IsLinux() ? Directory.GetFileSystemEntries("/proc/self/fd").Length : 0;
        BaselineMemory = GC.GetTotalMemory(forceFullCollection: true);
    }

    public async ValueTask DisposeAsync() => await _server!.DisposeAsync();

    /// <summary>Probes the healthy server for a fixed time while probing the hostile server over three connections.</summary>
    internal async Task<ProbeRun> ProbeAsync(HostileServer hostile)
    {
        using var server = new RawServer(hostile.Script, hostile.Scheme);
        var tls = TlsCredentials.Create(new TlsMaterial { InsecureSkipVerify = true }).Credentials;
        var timeout = hostile.AllowedReasons.Contains("timeout") ? HangTimeout : Condition.Deadline;
        var hostileLoads = Enumerable.Range(0, 3)
            .Select(_ => new ProbeTrafficGenerator(server.Address, tls, TimeSpan.FromMilliseconds(50), timeout)).ToList();
        using var healthyLoad = new ProbeTrafficGenerator(_server!.Address, null, TimeSpan.FromMilliseconds(20), Condition.Deadline);
        using var stop = new CancellationTokenSource(RunDuration);
        await Task.WhenAll([healthyLoad.RunAsync(stop.Token), .. hostileLoads.Select(o => o.RunAsync(stop.Token))]);
        hostileLoads.ForEach(load => load.Dispose());
        return new ProbeRun(
            [.. healthyLoad.Results.Select(r => r.Failure).OfType<GrpcFailure>()],
            [.. hostileLoads.SelectMany(load => load.Results)],
            server.AcceptedCount);
    }

    /// <param name="HealthyFailures">The failed calls to the healthy server.</param>
    /// <param name="Hostile">The results of the calls to the hostile server.</param>
    /// <param name="DialCount">The number of connections that the hostile server accepted.</param>
    internal sealed record ProbeRun(
        IReadOnlyList<GrpcFailure> HealthyFailures, IReadOnlyList<(GrpcFailure? Failure, TimeSpan Duration)> Hostile, int DialCount);
}
