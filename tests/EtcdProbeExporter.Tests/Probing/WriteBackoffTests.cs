using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Hosting;

namespace EtcdProbeExporter.Tests.Probing;

public sealed class WriteBackoffTests
{
    private static readonly EndpointAddress SlowMember = new("http", "m0", 2379);
    private static readonly EndpointAddress OtherMember = new("http", "m1", 2379);
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly ManualTimeProvider _time = new();
    private WriteBackoff _backoff;

    public WriteBackoffTests() => _backoff = new WriteBackoff(_time);

    private bool IsBackingOff => _backoff.GetSkipReason(CreatePut(0)) == SkipReason.SlowWrites;

    [Theory]
    [InlineData(1.2, 0, 13, true)]
    [InlineData(1.2, 0, 12, false)] // Less than a minute.
    [InlineData(0.9, 0, 30, false)]
    [InlineData(4, 3.5, 13, true)] // Reads are slow too.
    public void Backoff_starts_after_a_minute_of_slow_puts(double seconds, double baselineSeconds, int puts, bool expected)
    {
        RunPuts(puts, seconds, baselineSeconds);

        IsBackingOff.Should().Be(expected);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(0, false)]
    public void Timeouts_start_the_backoff_only_if_the_member_still_applies_writes(int revisionsPerTick, bool expected)
    {
        for (var tick = 0; tick < 13; tick++)
        {
            _time.Advance(Interval);
            Report(SlowMember, CreatePut(5) with { Failure = FailureReason.Timeout });
            Report(SlowMember, CreatePut(5) with { Operation = ProbeOperation.Get, Failure = FailureReason.Timeout });
            var response = new ResponseMetadata(1, 1, tick * revisionsPerTick, 1);
            Report(SlowMember, CreatePut(0) with { Operation = ProbeOperation.GetLocal, Response = response });
        }

        IsBackingOff.Should().Be(expected);
    }

    [Fact]
    public void Recovery_from_a_stall_does_not_start_the_backoff()
    {
        RunPuts(1, seconds: 3);
        for (var i = 0; i < 20; i++)
        {
            _time.Advance(Interval);
            Report(SlowMember, CreatePut(5) with { Failure = FailureReason.Timeout });
        }

        RunPuts(1, seconds: 3);

        IsBackingOff.Should().BeFalse();
    }

    [Fact]
    public void Each_probe_writes_on_the_first_tick_of_every_wall_clock_period()
    {
        RunPuts(13, seconds: 1.2);
        var last = CreatePut(1.2);
        var sentAtSeconds = new List<int>();
        for (var tick = 0; tick < 24; tick++)
        {
            _time.Advance(Interval);
            Report(SlowMember, CreatePut(0) with { Operation = ProbeOperation.Get });
            if (_backoff.GetSkipReason(last) is null)
            {
                sentAtSeconds.Add(_time.GetUtcNow().Second);
                last = CreatePut(1.2) with { SentAt = _time.Now(), EndedAtUtc = _time.GetUtcNow() + last.Duration };
                Report(SlowMember, last);
            }
        }

        sentAtSeconds.Should().Equal(30, 0, 30, 0);
    }

    [Theory]
    [InlineData(ProbeOperation.Get)]
    [InlineData(ProbeOperation.Put)]
    internal void Failure_on_another_endpoint_restores_the_full_rate_until_that_probe_succeeds(ProbeOperation operation)
    {
        RunPuts(13, seconds: 1.2);

        Report(OtherMember, CreatePut(5) with { Operation = operation, Failure = FailureReason.Timeout });
        Report(SlowMember, CreatePut(1.2) with { Operation = operation });
        IsBackingOff.Should().BeFalse();

        Report(OtherMember, CreatePut(0) with { Operation = operation });
        IsBackingOff.Should().BeTrue();
    }

    [Fact]
    public void Timeouts_on_the_slow_member_restore_the_full_rate_once_it_serves_nothing()
    {
        RunPuts(13, seconds: 1.2);
        Report(SlowMember, CreatePut(5) with { Failure = FailureReason.Timeout });
        _time.Advance(Interval * 3);
        Report(SlowMember, CreatePut(3) with { Operation = ProbeOperation.Get });

        _time.Advance(Interval * 3);
        IsBackingOff.Should().BeTrue();

        _time.Advance(Interval);
        IsBackingOff.Should().BeFalse();
    }

    [Fact]
    public void Error_on_the_slow_member_restores_the_full_rate()
    {
        RunPuts(13, seconds: 1.2);

        Report(SlowMember, CreatePut(0) with { Operation = ProbeOperation.Get, Failure = FailureReason.NoLeader });

        IsBackingOff.Should().BeFalse();
    }

    [Fact]
    public void Cluster_probe_timeout_restores_the_full_rate()
    {
        RunPuts(13, seconds: 1.2);

        Report(null, CreatePut(5) with { Operation = ProbeOperation.Get, Failure = FailureReason.Timeout });

        IsBackingOff.Should().BeFalse();
    }

    [Fact]
    public void Put_without_a_successful_result_is_never_skipped()
    {
        RunPuts(13, seconds: 1.2);

        _backoff.GetSkipReason(null).Should().BeNull();
        _backoff.GetSkipReason(CreatePut(0) with { Failure = FailureReason.Timeout }).Should().BeNull();
    }

    [Fact]
    public void Backoff_ends_with_a_fast_put_through_the_slow_member()
    {
        RunPuts(13, seconds: 1.2);

        Report(SlowMember, CreatePut(0) with { Operation = ProbeOperation.Get });
        IsBackingOff.Should().BeTrue("reads are fast while the disk is idle");

        RunPuts(1, seconds: 0.01);
        IsBackingOff.Should().BeFalse();
    }

    [Fact]
    public void Backoff_ends_when_the_slow_member_is_no_longer_written_to()
    {
        RunPuts(13, seconds: 1.2);

        for (var tick = 0; tick < 12; tick++)
        {
            _time.Advance(Interval);
            Report(SlowMember, CreatePut(0) with { Operation = ProbeOperation.Get });
        }

        IsBackingOff.Should().BeFalse();
    }

    [Fact]
    public void Removed_endpoint_neither_blocks_nor_sustains_the_backoff()
    {
        RunPuts(13, seconds: 1.2);
        Report(OtherMember, CreatePut(0) with { Failure = FailureReason.Connect });

        _backoff.OnProbeEvent(OtherMember, new ProbeEvent.ProbingStopped());
        IsBackingOff.Should().BeTrue();

        _backoff.OnProbeEvent(SlowMember, new ProbeEvent.ProbingStopped());
        IsBackingOff.Should().BeFalse();
    }

    [Fact]
    public async Task Backoff_defers_endpoint_and_cluster_puts_until_a_probe_fails()
    {
        await using var member = await FakeEtcdMember.StartAsync(1);
        var configuration = ClusterConfiguration.Default with { Endpoints = [member.Address] };
        using var prober = new ClusterProber(TestDependencies.CreateClusterContext(configuration, _time), static (_, _) => { });
        _backoff = prober.Backoff;
        RunPuts(13, seconds: 1.2);

        var first = await RunRoundAsync();
        var second = await RunRoundAsync();
        _backoff.OnProbeEvent(member.Address, new ProbeEvent.Finished(CreatePut(5) with { Failure = FailureReason.Timeout }));
        var afterFailure = await RunRoundAsync();

        (first, second).Should().Be((2, 0));
        afterFailure.Should().BePositive();
        IsBackingOff.Should().BeTrue("the prober reported the successful put to the backoff");

        async Task<int> RunRoundAsync()
        {
            var before = member.CountRequests("Put");
            await prober.CheckAsync(static _ => { }, CancellationToken.None);
            return member.CountRequests("Put") - before;
        }
    }

    private void RunPuts(int count, double seconds, double baselineSeconds = 0)
    {
        for (var i = 0; i < count; i++)
        {
            _time.Advance(Interval);
            Report(SlowMember, CreatePut(seconds) with { BaselineLatency = TimeSpan.FromSeconds(baselineSeconds) });
            Report(OtherMember, CreatePut(0.01));
        }
    }

    private void Report(EndpointAddress? endpoint, ProbeResult result) => _backoff.OnProbeEvent(endpoint, new ProbeEvent.Finished(result));

    /// <summary>Creates a successful put that ends now.</summary>
    private ProbeResult CreatePut(double seconds) => new()
    {
        Operation = ProbeOperation.Put,
        SentAt = _time.Now() - TimeSpan.FromSeconds(seconds),
        Duration = TimeSpan.FromSeconds(seconds),
        EndedAtUtc = _time.GetUtcNow(),
    };
}
