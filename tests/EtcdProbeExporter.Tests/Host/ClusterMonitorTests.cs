using System.Collections.Concurrent;
using EtcdProbeExporter.Host;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Tests.Host;

/// <summary>Tests the monitor with an unreachable endpoint. The integration tests cover real members.</summary>
public sealed class ClusterMonitorTests : IDisposable
{
    private static readonly EndpointAddress Nobody = new("http", "127.0.0.1", 1);

    private readonly RecordingObserver _observer = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly ClusterMonitor _monitor;

    public ClusterMonitorTests()
    {
        var cluster = new ClusterConfiguration
        {
            Name = "c",
            Endpoints = [Nobody],
            Probe = new ProbeConfiguration { Interval = TimeSpan.FromMilliseconds(100), Timeout = TimeSpan.FromSeconds(5) },
        };
        var context = TestParts.Context(cluster);
        _monitor = new ClusterMonitor(context, _observer.Complete, _observer.Happened);
    }

    [Fact]
    public void There_is_a_report_from_the_first_moment_and_it_knows_nothing()
    {
        _monitor.Newest.Endpoints.Select(e => (e.Probes.Address, e.State)).Should().Equal((Nobody, EndpointState.Unknown));
        _monitor.RoundDone.Should().BeFalse();
    }

    [Fact]
    public async Task A_check_asks_everybody_once_and_its_report_is_the_newest()
    {
        var ended = new ConcurrentQueue<EndpointAddress>();

        var report = await _monitor.CheckAsync(ended.Enqueue, _stop.Token);

        ended.Should().Equal(Nobody);
        report.Should().BeSameAs(_monitor.Newest);
        report.Endpoints.Single().State.Should().Be(EndpointState.Unreachable);
        _monitor.RoundDone.Should().BeTrue();
        _observer.Rounds.Count.Should()
            .BeGreaterThanOrEqualTo(2, "a check evaluates before and after discovery, and every 250 ms while probing");
        _observer.Events.Select(e => e.Happened).OfType<ProbeEvent.Finished>().Should().NotBeEmpty();
        _observer.EndpointsOpened.Should().Equal(Nobody);
    }

    [Fact]
    public async Task It_probes_and_judges_round_after_round_until_it_is_cancelled()
    {
        var run = _monitor.RunAsync(_stop.Token);

        await Condition.EventuallyAsync(
            () => _observer.Rounds.Count >= 3 && _monitor.Newest.Endpoints.Single().State == EndpointState.Unreachable, "3 evaluations");

        await _stop.CancelAsync();
        await Condition.EventuallyAsync(() => run.IsCompleted, "the monitor stops");
    }

    public void Dispose()
    {
        _stop.Cancel();
        _monitor.Dispose();
        _stop.Dispose();
    }
}
