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
        using var first = CreateMonitor(null, member.Address);
        var originalId = member.ClusterId;
        await new ClusterCheck(first).RunAsync(_ => { }, _stop.Token);
        using var second = CreateMonitor(first, member.Address);
        using var third = CreateMonitor(second, member.Address);

        // The first monitor still probes and evaluates while the others are on standby.
        member.ClusterId++;
        await first.Prober.RefreshStatusAsync(TimeSpan.FromMinutes(1), _stop.Token);
        first.Evaluate();
        third.TakeOver();

        third.Evaluate().PreviousClusterId.Should().Be(originalId);
    }

    [Theory]
    [InlineData("stray,main", true)]
    [InlineData("main", true)]
    [InlineData("renamed,new", true)]
    [InlineData("stray", false)]
    [InlineData("new", false)]
    public async Task History_is_kept_only_if_the_addresses_are_unchanged_or_one_last_reported_the_ID(string endpoints, bool isKept)
    {
        await using var main = await FakeEtcdMember.StartAsync(1);
        await using var stray = await FakeEtcdMember.StartAsync(2);
        using var first = CreateMonitor(null, stray.Address, main.Address);
        await first.Prober.RefreshStatusAsync(TimeSpan.FromMinutes(1), _stop.Token);
        stray.ClusterId++;
        await first.Prober.RefreshStatusAsync(TimeSpan.FromMinutes(1), _stop.Token);
        var addresses = endpoints.Split(',').Select(name => name switch
        {
            "main" => main.Address,
            "renamed" => main.Address with { Name = name },
            "stray" => stray.Address,
            _ => UnreachableEndpoint,
        });

        using var second = CreateMonitor(first, [.. addresses]);

        second.Cluster.Identity.Id.Should().Be(isKept ? main.ClusterId : null);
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

    private static ClusterMonitor CreateMonitor(ClusterMonitor? previous, params EndpointAddress[] endpoints)
    {
        var context = TestDependencies.CreateClusterContext(ClusterConfiguration.Default with { Endpoints = endpoints });
        return new ClusterMonitor(context, FeatureProbes.All, previous: previous);
    }
}
