using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Tests.Probes;

/// <summary>Tests the cluster probing decisions that need no I/O.</summary>
public sealed class ClusterProbingTests
{
    private static readonly TimeSpan Now = TimeSpan.FromHours(1);
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(10);

    [Fact]
    public void Writable_is_unknown_before_any_put_has_ended_and_when_none_is_made()
    {
        Writable().Should().BeNull();
        Writable(Put(null, null)).Should().BeNull();
    }

    [Fact]
    public void Writable_is_what_anybody_acknowledged_within_the_window()
    {
        Writable(Put(FailureReason.Timeout, -60), Put(null, -9)).Should().BeTrue();
        Writable(Put(FailureReason.Timeout, -60), Put(null, -11)).Should().BeFalse();
        Writable(Put(FailureReason.Connect, null)).Should().BeFalse();
        Writable(Put(FailureReason.Timeout, -5)).Should().BeTrue("the last acknowledged put is still within the window");
    }

    [Fact]
    public void Writable_is_unknown_while_nobody_is_asked()
    {
        Writable(Put(null, -60)).Should().BeNull("no put has been attempted since the last success");
        ClusterProber.Writable([Put(FailureReason.Connect, -60), Put(null, -60)], Now - Window, [null, SkipReason.QuotaGuard]).Should()
            .BeNull("under the quota guard, only puts to members that are down fail");
        ClusterProber.Writable([Put(FailureReason.Connect, -60), Put(null, -6)], Now - Window, [null, SkipReason.QuotaGuard]).Should()
            .BeTrue();
    }

    [Fact]
    public void Writable_is_denied_by_an_alarm_under_which_few_puts_are_made()
    {
        ClusterProber.Writable([Put(null, -11)], Now - Window, [null, SkipReason.Alarm]).Should()
            .BeFalse("every member rejects every write");
        ClusterProber.Writable([Put(null, -9)], Now - Window, [SkipReason.Alarm]).Should().BeTrue();
        ClusterProber.Writable([Put(null, -11)], Now - Window, [SkipReason.Alarm, SkipReason.QuotaGuard]).Should().BeFalse();
        ClusterProber.Writable([Put(null, null)], Now - Window, [SkipReason.Alarm]).Should().BeNull("no put has completed");
        ClusterProber.Writable([], Now - Window, [SkipReason.Alarm]).Should().BeNull("writes are disabled");
    }

    [Theory]
    [InlineData(1)]
    [InlineData(-1)]
    public void Writable_does_not_ask_the_wall_clock(int days)
    {
        var time = new SteppedTime();
        var state = new OperationState(ProbeOperation.Put, static _ => { }, time);
        state.End(new ProbeResult(), time.Now(), time.Now());

        time.Step = TimeSpan.FromDays(days);

        ClusterProber.Writable([state.Snapshot()], Pauses.Of(time).AwakeNow() - Window, [null]).Should().BeTrue();
    }

    [Theory]
    [InlineData(FailureReason.NoSpace, FailureReason.Timeout, FailureReason.NoSpace, FailureReason.Connect)]
    [InlineData(FailureReason.Timeout, FailureReason.Connect, FailureReason.Timeout, FailureReason.Dns)]
    [InlineData(FailureReason.Connect, FailureReason.Connect, FailureReason.Tls)]
    internal void Of_several_failures_the_one_that_tells_most_is_kept(FailureReason expected, params FailureReason[] failures)
    {
        FailoverProber.MostTelling([.. failures.Select(f => ProbeResult.Failed(f, ""))]).Failure.Should().Be(expected);
    }

    /// <summary>
    /// Creates a put snapshot with the given failure and last success, in seconds relative to now. If both are null, it has no result.
    /// </summary>
    private static OperationSnapshot Put(FailureReason? failure, double? lastSuccess)
    {
        ProbeResult? last = failure is null && lastSuccess is null
            ? null
            : new ProbeResult
            {
                Operation = ProbeOperation.Put,
                EndedAt = default,
                Duration = TimeSpan.Zero,
                Failure = failure,
                Detail = "",
            };
        return new OperationSnapshot(ProbeOperation.Put, last, null, TimeSpan.Zero)
        {
            LastSuccess = lastSuccess is { } s ? Now + TimeSpan.FromSeconds(s) : null,
        };
    }

    private static bool? Writable(params OperationSnapshot[] puts) => ClusterProber.Writable(puts, Now - Window, [null]);

    /// <summary>A time provider whose wall clock can jump without affecting the monotonic clock.</summary>
    private sealed class SteppedTime : TimeProvider
    {
        public TimeSpan Step { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Step;
    }
}
