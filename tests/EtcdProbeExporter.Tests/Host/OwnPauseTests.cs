using EtcdProbeExporter.Common;
using EtcdProbeExporter.Host;

namespace EtcdProbeExporter.Tests.Host;

/// <summary>Tests which evaluations are skipped after an exporter pause.</summary>
public sealed class OwnPauseTests
{
    private readonly ManualTime _time = new();

    [Theory]
    [InlineData(300, false)]
    [InlineData(301, true)]
    public void A_timeout_behind_hundreds_of_our_own_tasks_is_not_told_of_etcd(int waiting, bool isOurs)
    {
        var (pauses, began) = (Pauses.Of(_time), _time.Now());
        pauses.Beat();
        pauses.WaitingTasks = () => waiting;
        for (var beat = 0; beat < 40; beat++)
        {
            _time.Advance(Pauses.BeatEvery);
            pauses.Beat();
        }

        pauses.Spoils(began, _time.Now(), timedOut: true).Should().Be(isOurs);
    }

    // Each word describes the second before an evaluation: no pause, a pause, or a pause that the heartbeat has not detected yet.
    [Theory]
    [InlineData("none none none", "runs runs runs")]
    [InlineData("none pause none", "runs skips runs")]
    [InlineData("none undetected none", "runs skips runs")]
    [InlineData("pause none none", "skips runs runs")]
    [InlineData("none pause pause pause pause", "runs skips runs skips runs")]
    [InlineData("pause none pause", "skips runs skips")]
    public void After_a_pause_one_round_waits_and_never_two(string seconds, string rounds)
    {
        var pauses = Pauses.Of(_time);
        pauses.Beat();
        var pause = new OwnPause(_time);

        string.Join(' ', seconds.Split(' ').Select(Round)).Should().Be(rounds);

        string Round(string second)
        {
            for (var beat = 0; beat < 40; beat++)
            {
                _time.Advance(Pauses.BeatEvery);
                if (second == "none")
                {
                    pauses.Beat();
                }
            }

            if (second == "pause")
            {
                pauses.Beat();
            }

            return pause.WaitsForTheNext() ? "skips" : "runs";
        }
    }
}
