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

        while (GetEvents<ProbeEvent.Skipped>(hung).Count < 10)
        {
            _time.Advance(TimeSpan.FromMilliseconds(100));
            await Task.Yield();
            await Condition.EventuallyAsync(
                () => GetEvents<ProbeEvent.Started>(healthy).Count == GetEvents<ProbeEvent.Finished>(healthy).Count,
                "the healthy member has responded");
        }

        GetEvents<ProbeEvent.Skipped>(healthy).Should().BeEmpty();
        GetEvents<ProbeEvent.Finished>(healthy).Should().HaveCountGreaterThan(10).And.OnlyContain(e => e.Result.Succeeded);
        await stop.CancelAsync();
        await probing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // The probes end only by cancellation.
    }

    private List<T> GetEvents<T>(FakeEtcdMember member) =>
        [.. _observer.Events.Where(e => e.Endpoint == member.Address).Select(e => e.Event).OfType<T>()];
}
