using System.Text;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Views;

namespace EtcdProbeExporter.Tests.Probes;

/// <summary>Tests that time lost to the exporter's own CPU limit is not reported as etcd latency.</summary>
public sealed class CpuThrottlingTests
{
    private readonly ManualTime _time = new();
    private TimeSpan? _counter = TimeSpan.Zero;

    public CpuThrottlingTests() => Pauses.Of(_time).Throttling.Read = () => _counter;

    [Theory]
    [InlineData("usage_usec 910\nuser_usec 700\nnr_periods 20\nnr_throttled 3\nthrottled_usec 270500\nnr_bursts 0\n", 270.5)]
    [InlineData("nr_periods 20\nnr_throttled 3\nthrottled_time 270500999\n", 270.5)]
    [InlineData("nr_periods 0\nnr_throttled 0\nthrottled_time 0\n", 0.0)]
    [InlineData("usage_usec 910\nuser_usec 700\nsystem_usec 210\n", null)]
    [InlineData("throttled_usec ", null)]
    [InlineData("throttled_usec -5\n", null)]
    [InlineData("throttled_usec many\n", null)]
    [InlineData("", null)]
    public void The_counter_is_read_in_both_versions_of_control_groups(string stat, double? milliseconds) =>
        (CpuStat.Parse(Encoding.ASCII.GetBytes(stat))?.TotalMilliseconds).Should().Be(milliseconds);

    [Theory]
    [InlineData("0::/\n", "/sys/fs/cgroup/cpu.stat")]
    [InlineData("0::/system.slice/e.service\n", "/sys/fs/cgroup/system.slice/e.service/cpu.stat /sys/fs/cgroup/cpu.stat")]
    [InlineData(
        "5:memory:/docker/1\n4:cpu,cpuacct:/docker/1\n",
        "/sys/fs/cgroup/cpu,cpuacct/docker/1/cpu.stat /sys/fs/cgroup/cpu,cpuacct/cpu.stat")]
    [InlineData("3:cpuset:/\n", "")]
    [InlineData("nonsense\n::\n", "/sys/fs/cgroup/cpu.stat")]
    [InlineData("", "")]
    public void The_file_is_that_of_the_own_group(string groups, string files) =>
        string.Join(' ', CpuStat.Files(groups)).Should().Be(files);

    [Fact]
    public async Task A_success_that_was_held_up_by_the_limit_counts_and_its_duration_does_not()
    {
        var events = new List<ProbeEvent>();
        var throttled = TimeSpan.Zero;
        var probe = new Probe(
            new OperationState(ProbeOperation.Put, events.Add, _time),
            new SlotPace(TimeSpan.FromSeconds(1), 0),
            TestParts.Part(TestParts.Errors()),
            _time)
        {
            Call = (_, _) =>
            {
                var sent = _time.Now();
                _time.Advance(TimeSpan.FromMilliseconds(90));
                _counter += throttled;
                return Task.FromResult(new ProbeResult { Sent = sent, Duration = _time.Now() - sent });
            },
        };

        await probe.ProbeNowAsync(0, CancellationToken.None);
        throttled = TimeSpan.FromMilliseconds(80);
        await probe.ProbeNowAsync(1, CancellationToken.None);
        throttled = TimeSpan.Zero;
        await probe.ProbeNowAsync(2, CancellationToken.None);

        var counted = events.OfType<ProbeEvent.Finished>();
        counted.Select(e => (ProbeCounts.Attempts(e).Count(), ProbeCounts.Failures(e).Count(), ProbeCounts.Durations(e).Count()))
            .Should().Equal((1, 0, 1), (1, 0, 0), (1, 0, 1));
        probe.State.Last!.Value.Succeeded.Should().BeTrue();
    }

    [Fact]
    public void A_limit_that_is_too_low_is_told_once_it_has_held_up_for_a_while()
    {
        var pauses = Pauses.Of(_time);
        for (var second = 0; second < 600; second++)
        {
            pauses.Throttling.Look();
            (pauses.Throttling.Share() > 0).Should().Be(second is >= 60 and < 500, $"at second {second}");
            _time.Advance(TimeSpan.FromSeconds(1));
            _counter += TimeSpan.FromSeconds(second < 200 ? 0.25 : 0);
        }

        pauses.Throttling.Look().Should().Be(TimeSpan.FromSeconds(50));
        pauses.Throttling.Touched(_time.Now() - TimeSpan.FromTicks(1), _time.Now()).Should().BeFalse("throttling ended long ago");
    }

    [Fact]
    public void It_is_told_in_words_and_wakes_nobody()
    {
        var status = Diagnosis.Of(Reported.Healthy() with { ThrottledShare = 0.234 });

        status.IsHealthy.Should().BeTrue();
        status.Findings.Should().ContainSingle().Which.Text.Should()
            .StartWith("the exporter's CPU limit is too low: the exporter was throttled for 23% of the last few minutes.");
        Diagnosis.Of(Reported.Healthy() with { ThrottledShare = 0.002 }).Findings.Should().BeEmpty();
    }
}
