using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Monitoring;

namespace EtcdProbeExporter.Tests.Monitoring;

/// <summary>Tests which evaluations are skipped after an exporter pause.</summary>
public sealed class PauseGateTests
{
    private readonly ManualTimeProvider _time = new();

    [Theory]
    [InlineData(300, false)]
    [InlineData(301, true)]
    public void Timeout_during_a_thread_pool_backlog_is_not_attributed_to_etcd(int queuedTasks, bool isDiscarded)
    {
        var pendingWorkItems = 0;
        var pauses = new PauseDetector(_time, () => pendingWorkItems);
        var startedAt = _time.Now();
        pauses.RecordHeartbeat();
        pendingWorkItems = queuedTasks;
        for (var beat = 0; beat < 40; beat++)
        {
            _time.Advance(PauseDetector.HeartbeatInterval);
            pauses.RecordHeartbeat();
        }

        pauses.InvalidatesCall(startedAt, _time.Now(), timedOut: true).Should().Be(isDiscarded);
    }

    // Each word describes the second before an evaluation: no pause, a pause, or a pause that the heartbeat has not detected yet.
    [Theory]
    [InlineData("none none none", "runs runs runs")]
    [InlineData("none pause none", "runs skips runs")]
    [InlineData("none undetected none", "runs skips runs")]
    [InlineData("pause none none", "skips runs runs")]
    [InlineData("none pause pause pause pause", "runs skips runs skips runs")]
    [InlineData("pause none pause", "skips runs skips")]
    public void Pause_skips_one_evaluation_but_never_two_in_a_row(string seconds, string expected)
    {
        var pauses = new PauseDetector(_time);
        pauses.RecordHeartbeat();
        var gate = new PauseGate(_time, pauses);

        string.Join(' ', seconds.Split(' ').Select(SimulateSecond)).Should().Be(expected);

        string SimulateSecond(string second)
        {
            for (var beat = 0; beat < 40; beat++)
            {
                _time.Advance(PauseDetector.HeartbeatInterval);
                if (second == "none")
                {
                    pauses.RecordHeartbeat();
                }
            }

            if (second == "pause")
            {
                pauses.RecordHeartbeat();
            }

            return gate.ShouldSkipEvaluation() ? "skips" : "runs";
        }
    }
}
