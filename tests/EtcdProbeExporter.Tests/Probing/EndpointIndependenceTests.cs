using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Hosting;

namespace EtcdProbeExporter.Tests.Probing;

/// <summary>Runs the probes of a cluster on their schedules, on a fake clock.</summary>
public sealed class EndpointIndependenceTests
{
    private readonly ManualTimeProvider _time = new();
    private readonly RecordingObserver _observer = new();

    /// <summary>The test and the probes take turns on one scheduler, so the clock never advances while a probe is completing.</summary>
    [Fact]
    public Task Hung_member_makes_no_other_endpoint_skip_a_probe() => Task.Factory.StartNew(
        RunAsync, CancellationToken.None, TaskCreationOptions.None, new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler).Unwrap();

    private async Task RunAsync()
    {
        await using var hung = await FakeEtcdMember.StartAsync(1);
        await using var healthy = await FakeEtcdMember.StartAsync(2);
        hung.IsReadBlocked = _ => true;
        var configuration = ClusterConfiguration.Default with
        {
            Endpoints = [hung.Address, healthy.Address],
            Probe = new() { Interval = TimeSpan.FromSeconds(1), Timeout = TimeSpan.FromSeconds(10) },
        };
        using var prober = new ClusterProber(TestDependencies.CreateClusterContext(configuration, _time), _observer, optionalProbes: []);
        using var stop = new CancellationTokenSource();
        var probing = prober.RunAsync(stop.Token);

        // The warm-up uses real connections, so either endpoint may begin its schedule later. It reports no events, so the clock also
        // waits for the connection. One that seems idle for two timeouts is replaced, which fails the probe in flight.
        var connection = prober.Endpoints.Single(endpoint => endpoint.Endpoint.Address == healthy.Address).Endpoint.Connection;
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (GetEvents<ProbeEvent.Skipped>(hung).Count < 10 || GetResultsSinceFirstSuccess(healthy).Count < 50)
        {
            deadline.Token.ThrowIfCancellationRequested();
            _time.Advance(TimeSpan.FromMilliseconds(100));
            await Task.Yield();
            await Condition.EventuallyAsync(
                () => connection.Current.Connection.IdleSince is null
                    && GetEvents<ProbeEvent.Started>(healthy).Count == GetEvents<ProbeEvent.Finished>(healthy).Count,
                "the healthy member has responded");
        }

        GetEvents<ProbeEvent.Skipped>(healthy).Should().BeEmpty();
        GetResultsSinceFirstSuccess(healthy).Should().OnlyContain(result => result.Succeeded);
        await stop.CancelAsync();
        await probing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // The probes end only by cancellation.
    }

    private List<ProbeResult> GetResultsSinceFirstSuccess(FakeEtcdMember member) =>
        [.. GetEvents<ProbeEvent.Finished>(member).Select(e => e.Result).SkipWhile(result => !result.Succeeded)];

    private List<T> GetEvents<T>(FakeEtcdMember member) =>
        [.. _observer.Events.Where(e => e.Endpoint == member.Address).Select(e => e.Event).OfType<T>()];
}
