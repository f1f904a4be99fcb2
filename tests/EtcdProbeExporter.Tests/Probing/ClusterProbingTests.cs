using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Results;

namespace EtcdProbeExporter.Tests.Probing;

/// <summary>Tests the cluster probing decisions that need no I/O.</summary>
public sealed class ClusterProbingTests
{
    private static readonly Instant Now = Instant.Origin + TimeSpan.FromHours(1);
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(10);

    [Fact]
    public void Writable_is_null_when_no_put_has_completed()
    {
        IsWritable().Should().BeNull();
        IsWritable(CreatePutSnapshot(null, null)).Should().BeNull();
    }

    [Fact]
    public void Writable_is_true_when_any_put_succeeded_within_the_window()
    {
        IsWritable(CreatePutSnapshot(FailureReason.Timeout, -60), CreatePutSnapshot(null, -9)).Should().BeTrue();
        IsWritable(CreatePutSnapshot(FailureReason.Timeout, -60), CreatePutSnapshot(null, -11)).Should().BeFalse();
        IsWritable(CreatePutSnapshot(FailureReason.Connect, null)).Should().BeFalse();
        IsWritable(CreatePutSnapshot(FailureReason.Timeout, -5)).Should().BeTrue("the last acknowledged put is still within the window");
    }

    [Fact]
    public void Writable_is_null_when_puts_are_not_attempted()
    {
        IsWritable(CreatePutSnapshot(null, -60)).Should().BeNull("no put has been attempted since the last success");
        ClusterProber.IsWritable([CreatePutSnapshot(FailureReason.Connect, -60), CreatePutSnapshot(null, -60)], Now - Window,
            [null, SkipReason.QuotaGuard]).Should()
            .BeNull("under the quota guard, only puts to members that are down fail");
        ClusterProber.IsWritable([CreatePutSnapshot(FailureReason.Connect, -60), CreatePutSnapshot(null, -6)], Now - Window,
            [null, SkipReason.QuotaGuard]).Should()
            .BeTrue();
    }

    [Fact]
    public void Writable_is_false_during_an_alarm_without_a_recent_success()
    {
        ClusterProber.IsWritable([CreatePutSnapshot(null, -11)], Now - Window, [null, SkipReason.Alarm]).Should()
            .BeFalse("every member rejects every write");
        ClusterProber.IsWritable([CreatePutSnapshot(null, -9)], Now - Window, [SkipReason.Alarm]).Should().BeTrue();
        ClusterProber.IsWritable([CreatePutSnapshot(null, -11)], Now - Window, [SkipReason.Alarm, SkipReason.QuotaGuard]).Should()
            .BeFalse();
        ClusterProber.IsWritable([CreatePutSnapshot(null, null)], Now - Window, [SkipReason.Alarm]).Should().BeNull("no put has completed");
        ClusterProber.IsWritable([], Now - Window, [SkipReason.Alarm]).Should().BeNull("writes are disabled");
    }

    [Fact]
    public void Writable_stays_false_during_an_alarm_after_the_last_result_is_dropped() =>
        ClusterProber.IsWritable([CreatePutSnapshot(null, -60) with { Last = null }], Now - Window, [SkipReason.Alarm]).Should().BeFalse();

    [Fact]
    public void Writable_is_null_if_the_only_success_has_expired() =>
        IsWritable(CreatePutSnapshot(null, -1) with { Last = null, IsOverdue = true }).Should().BeNull();

    [Theory]
    [InlineData(1)]
    [InlineData(-1)]
    public void Writable_is_unaffected_by_wall_clock_changes(int days)
    {
        var time = new SteppingWallClock(TimeProvider.System);
        var pauses = new PauseDetector(time);
        var state = new OperationState(ProbeOperation.Put, DelegateObserver.None, new ResultExpiry(Window, time, pauses), time, pauses);
        state.End(new ProbeResult(), time.Now(), time.Now());

        time.Step = TimeSpan.FromDays(days);

        ClusterProber.IsWritable([state.GetSnapshot()], pauses.GetUnpausedTime() - Window, [null]).Should().BeTrue();
    }

    [Theory]
    [InlineData(FailureReason.NoSpace, FailureReason.Timeout, FailureReason.NoSpace, FailureReason.Connect)]
    [InlineData(FailureReason.Timeout, FailureReason.Connect, FailureReason.Timeout, FailureReason.Dns)]
    [InlineData(FailureReason.Connect, FailureReason.Connect, FailureReason.Tls)]
    internal void Most_informative_failure_is_selected(FailureReason expected, params FailureReason[] failures)
    {
        ClusterProbe.SelectMostInformativeFailure([.. failures.Select(f => ProbeResult.Failed(f, ""))]).Failure.Should().Be(expected);
    }

    /// <summary>
    /// Creates a put snapshot with the given failure and last success, in seconds relative to now. If both are null, it has no result.
    /// </summary>
    private static OperationSnapshot CreatePutSnapshot(FailureReason? failure, double? lastSuccess)
    {
        ProbeResult? last = failure is null && lastSuccess is null
            ? null
            : new ProbeResult
            {
                Operation = ProbeOperation.Put,
                EndedAtUtc = default,
                Duration = TimeSpan.Zero,
                Failure = failure,
                Detail = "",
            };
        return new OperationSnapshot(ProbeOperation.Put, last, null, TimeSpan.Zero)
        {
            LastSuccessAt = lastSuccess is { } s ? Now + TimeSpan.FromSeconds(s) : null,
        };
    }

    private static bool? IsWritable(params OperationSnapshot[] puts) => ClusterProber.IsWritable(puts, Now - Window, [null]);
}
