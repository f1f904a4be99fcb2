using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Monitoring;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Hosting;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Monitoring;

/// <summary>Tests when a CORRUPT alarm causes a hash comparison, and how long the result applies.</summary>
public sealed class HashSchedulingTests : IAsyncLifetime, IDisposable
{
    private readonly ManualTimeProvider _time = new();
    private readonly List<FakeEtcdMember> _members = [];
    private ClusterProber? _prober;

    public async Task InitializeAsync()
    {
        for (ulong id = 1; id <= 3; id++)
        {
            _members.Add(await FakeEtcdMember.StartAsync(id));
        }
    }

    [Fact]
    public async Task Without_an_interval_each_alarm_causes_one_comparison()
    {
        var probe = CreateProbe(TimeSpan.Zero);
        _members[2].Hash = 0xdef;

        EndpointState[] firstAlarm = [EndpointState.Corrupt, EndpointState.Corrupt, EndpointState.Unreachable, EndpointState.Corrupt];
        foreach (var state in firstAlarm)
        {
            (await EvaluateAsync(probe, state))!.DifferingEndpoints.Should().Equal(_members[2].Address.Label);
        }

        _members[0].CountRequests("HashKV").Should().Be(1);
        (await EvaluateAsync(probe, EndpointState.Healthy)).Should().BeNull("no later comparison could clear the mismatch");
        await EvaluateAsync(probe, EndpointState.Corrupt);
        _members[0].CountRequests("HashKV").Should().Be(2);
    }

    [Fact]
    public async Task With_an_interval_a_mismatch_is_rechecked_until_it_is_repaired()
    {
        var probe = CreateProbe(TimeSpan.FromHours(1));
        _members[2].Hash = 0xdef;
        await EvaluateAsync(probe, EndpointState.Corrupt);
        (await EvaluateAsync(probe, EndpointState.Healthy))!.AllMatch.Should().BeFalse();

        _members[2].Hash = _members[0].Hash;

        (await EvaluateAsync(probe, EndpointState.Healthy))!.AllMatch.Should().BeTrue();
        await EvaluateAsync(probe, EndpointState.Healthy);
        _members[0].CountRequests("HashKV").Should().Be(3);
    }

    [Fact]
    public async Task Match_from_before_an_alarm_does_not_apply_to_it()
    {
        var probe = CreateProbe(TimeSpan.FromHours(1));
        await probe.CompareAsync(default);
        probe.Update(CreateState(EndpointState.Healthy))!.AllMatch.Should().BeTrue();

        probe.Update(CreateState(EndpointState.Corrupt)).Should().BeNull();
    }

    [Fact]
    public async Task Mismatch_does_not_apply_to_the_replacement_of_the_member()
    {
        var probe = CreateProbe(TimeSpan.Zero);
        _members[2].Hash = 0xdef;
        (await EvaluateAsync(probe, EndpointState.Corrupt)).Should().NotBeNull();

        probe.Update(CreateState(EndpointState.Corrupt, lastMemberId: 9)).Should().BeNull();
    }

    [Fact]
    public async Task Comparison_waits_for_the_one_in_flight()
    {
        var probe = CreateProbe(TimeSpan.FromHours(1));
        using var gate = new ManualResetEventSlim();
        _members[1].HashGate = gate;
        var first = probe.CompareAsync(default);
        await Condition.EventuallyAsync(() => _members[1].CountRequests("HashKV") == 1, "the second member is scanned");

        var second = probe.CompareAsync(default);
        await _prober!.RefreshStatusAsync(TimeSpan.FromSeconds(5), default); // Gives an overlapping request time to arrive.
        var scans = _members[0].CountRequests("HashKV");
        gate.Set();
        await Task.WhenAll(first, second);

        scans.Should().Be(1);
        _members[0].CountRequests("HashKV").Should().Be(2);
    }

    public void Dispose() => _prober?.Dispose();

    public async Task DisposeAsync()
    {
        foreach (var member in _members)
        {
            await member.DisposeAsync();
        }
    }

    private HashProbe CreateProbe(TimeSpan interval)
    {
        var cluster = new ClusterConfiguration
        {
            Name = "c",
            Endpoints = [.. _members.Select(member => member.Address)],
            Probe = new ProbeConfiguration { HashCheckInterval = interval },
        };
        var context = TestDependencies.CreateClusterContext(cluster, _time);
        _prober = new ClusterProber(context, static (_, _) => { });
        return new HashProbe(context, _prober, () => 40, _ => { });
    }

    /// <summary>Simulates an evaluation, runs a comparison if one is due, and returns the result that the next evaluation gets.</summary>
    private async Task<HashComparisonResult?> EvaluateAsync(HashProbe probe, EndpointState endpointState)
    {
        _time.Advance(HashProbe.RecheckInterval);
        var state = CreateState(endpointState);
        if (probe.TryReserveComparison(state with { HashComparison = probe.Update(state) }))
        {
            await probe.RefreshAsync(default);
        }

        return probe.Update(state);
    }

    /// <param name="lastMemberId">The ID of the member at the third endpoint.</param>
    private ClusterState CreateState(EndpointState endpointState, ulong lastMemberId = 3)
    {
        var state = TestClusters.Healthy();
        ulong[] ids = [1, 2, lastMemberId];
        var endpoints = state.Endpoints.Select((endpoint, i) => endpoint with
        {
            State = endpointState,
            Probes = endpoint.Probes with { Address = _members[i].Address, LastMemberId = ids[i] },
        });
        return state with { Endpoints = [.. endpoints] };
    }
}
