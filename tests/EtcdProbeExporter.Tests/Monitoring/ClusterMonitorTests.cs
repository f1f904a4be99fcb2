using System.Collections.Concurrent;
using EtcdProbeExporter.Cli.Check;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Monitoring;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Hosting;

namespace EtcdProbeExporter.Tests.Monitoring;

/// <summary>Tests the monitor with an unreachable endpoint. The integration tests cover real members.</summary>
public sealed class ClusterMonitorTests : IDisposable
{
    private static readonly EndpointAddress UnreachableEndpoint = new("http", "127.0.0.1", 1);

    private readonly RecordingObserver _observer = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly ClusterMonitor _monitor;

    public ClusterMonitorTests()
    {
        var cluster = new ClusterConfiguration
        {
            Name = "c",
            Endpoints = [UnreachableEndpoint],
            Probe = new ProbeConfiguration { Interval = TimeSpan.FromMilliseconds(100), Timeout = TimeSpan.FromSeconds(5) },
        };
        var context = TestDependencies.CreateClusterContext(cluster);
        _monitor = new ClusterMonitor(context, FeatureProbes.All, _observer);
        _monitor.Evaluated += _observer.OnEvaluated;
    }

    [Fact]
    public void Initial_state_is_available_with_unknown_endpoint_health()
    {
        _monitor.Latest.Endpoints.Select(e => (e.Probes.Address, e.State)).Should().Equal((UnreachableEndpoint, EndpointState.Unknown));
        _monitor.IsFirstRoundComplete.Should().BeFalse();
    }

    [Fact]
    public async Task Check_probes_each_endpoint_and_updates_the_latest_state()
    {
        var completed = new ConcurrentQueue<EndpointAddress>();

        var state = await new ClusterCheck(_monitor).RunAsync(completed.Enqueue, _stop.Token);

        completed.Should().Equal(UnreachableEndpoint);
        state.Should().Be(_monitor.Latest with { IsSingleCheck = true });
        state.Endpoints.Single().State.Should().Be(EndpointState.Unreachable);
        _monitor.IsFirstRoundComplete.Should().BeTrue();
        _observer.States.Count.Should()
            .BeGreaterThanOrEqualTo(2, "a check evaluates before and after discovery, and every 250 ms while probing");
        _observer.Events.Select(e => e.Event).OfType<ProbeEvent.Finished>().Should().NotBeEmpty();
        _observer.StartedEndpoints.Should().Equal(UnreachableEndpoint);
    }

    [Fact]
    public async Task Previous_cluster_ID_survives_a_second_reload_before_the_first_round()
    {
        await using var member = await FakeEtcdMember.StartAsync(1);
        var configuration = ClusterConfiguration.Default with { Endpoints = [member.Address] };
        using var first = CreateMonitor();
        using var second = CreateMonitor();
        using var third = CreateMonitor();
        var originalId = member.ClusterId;
        await new ClusterCheck(first).RunAsync(_ => { }, _stop.Token);
        member.ClusterId++;
        await first.Prober.RefreshStatusAsync(TimeSpan.FromMinutes(1), _stop.Token);
        first.Evaluate();

        second.ContinueFrom(first);
        third.ContinueFrom(second);

        third.Evaluate().PreviousClusterId.Should().Be(originalId);

        ClusterMonitor CreateMonitor() => new(TestDependencies.CreateClusterContext(configuration), FeatureProbes.All);
    }

    [Fact]
    public async Task Monitor_evaluates_repeatedly_until_canceled()
    {
        var run = _monitor.RunAsync(_stop.Token);

        await Condition.EventuallyAsync(
            () => _observer.States.Count >= 3 && _monitor.Latest.Endpoints.Single().State == EndpointState.Unreachable, "3 evaluations");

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
