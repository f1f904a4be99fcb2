using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;

namespace EtcdProbeExporter.Tests.Common.Scheduling;

/// <summary>Tests pause detection when heartbeats are sent only on demand.</summary>
public sealed class PauseDetectorTests
{
    private readonly ManualTimeProvider _time = new();
    private readonly PauseDetector _pauses;
    private readonly Instant _start;
    private long _pendingWorkItems;

    public PauseDetectorTests()
    {
        _pauses = new PauseDetector(_time, () => _pendingWorkItems);
        _pauses.RecordHeartbeat();
        _start = _time.Now();
    }

    private double PausedMs => _pauses.GetPausedDuration(_start, _time.Now()).TotalMilliseconds;

    [Theory]
    [InlineData(900, 0)]
    [InlineData(1000, 0)]
    [InlineData(1500, 600)]
    public void Idle_process_is_paused_only_after_the_next_timer_was_due(int sleptMs, int pausedMs)
    {
        ExpectHeartbeatIn(900);

        _time.Advance(TimeSpan.FromMilliseconds(sleptMs));
        _pauses.RecordHeartbeat();

        PausedMs.Should().Be(pausedMs);
    }

    [Fact]
    public void Rescheduling_after_a_pause_does_not_hide_it()
    {
        _time.Advance(TimeSpan.FromMilliseconds(325));

        ExpectHeartbeatIn(900);

        (PausedMs, _pauses.NeedsHeartbeats).Should().Be((300d, true));
    }

    [Fact]
    public void Sustained_backlog_is_a_pause_and_needs_heartbeats()
    {
        _pendingWorkItems = 1000;
        for (var heartbeat = 0; heartbeat < 9; heartbeat++)
        {
            _time.Advance(PauseDetector.HeartbeatInterval);
            _pauses.RecordHeartbeat();
            ExpectHeartbeatIn(25);
        }

        (PausedMs, _pauses.NeedsHeartbeats).Should().Be((200d, true));
    }

    [Fact]
    public void Timer_thread_is_notified_of_the_first_start_and_the_last_end()
    {
        var demands = new List<bool>();
        PauseDetector pauses = null!;
        pauses = new PauseDetector(_time) { OnHeartbeatDemandChanged = () => demands.Add(pauses.NeedsHeartbeats) };

        pauses.OnProbeStarted();
        pauses.OnProbeStarted();
        pauses.OnProbeEnded();
        pauses.OnProbeEnded();

        demands.Should().Equal(true, false);
    }

    private void ExpectHeartbeatIn(int milliseconds) => _pauses.ExpectHeartbeatAt(_time.Now() + TimeSpan.FromMilliseconds(milliseconds));
}
