using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Reports;
using static EtcdProbeExporter.Tests.Etcd.Sampling.TestMemberMetrics;

namespace EtcdProbeExporter.Tests.Health;

/// <summary>Two members are sampled at seconds 10, 12 and 14. A put through the first member takes one second.</summary>
public sealed class HealthyFsyncWindowTests
{
    [Theory]
    [InlineData(11, true)]
    [InlineData(9, false)] // The put predates the first sample.
    [InlineData(12, false)] // An fsync from that time may not have completed.
    public void Disk_is_ruled_out_for_a_slow_put_between_samples_without_slow_fsyncs(int sent, bool isDiskRuledOut) =>
        CreateWindow((0.001, 14))!.ContainsSlowPut(Endpoint(sent)).Should().Be(isDiskRuledOut);

    [Fact]
    public void Disk_is_not_ruled_out_after_a_slow_fsync_on_any_member() =>
        CreateWindow((0.001, 13), (0.1, 1)).Should().BeNull();

    [Fact]
    public void Disk_is_not_ruled_out_when_a_wal_stops_advancing() => CreateWindow((0.001, 12)).Should().BeNull();

    [Fact]
    public void Disk_is_not_ruled_out_while_status_is_blocked() =>
        CreateWindow((0.001, 14))!.ContainsSlowPut(Endpoint(11, statusInFlight: 2)).Should().BeFalse();

    /// <param name="lastFsyncs">The fsyncs in the last sample of the second member.</param>
    private static HealthyFsyncWindow? CreateWindow(params (double Seconds, int Count)[] lastFsyncs)
    {
        var earlier = History(Sample(10, (0.001, 10)), Sample(12, (0.001, 12)));
        return HealthyFsyncWindow.From([earlier.Add(Sample(14, (0.001, 14))), earlier.Add(Sample(14, lastFsyncs))]);
    }

    private static EndpointSnapshot Endpoint(int sent, int statusInFlight = 0)
    {
        // After a minute of high peer RTT, the whole duration counts as baseline latency.
        var put = new ProbeResult
        {
            SentAt = At(sent),
            Duration = TimeSpan.FromSeconds(1),
            BaselineLatency = TimeSpan.FromSeconds(1),
        };
        return TestClusters.Healthy().Endpoints[0].Probes with
        {
            Operations =
            [
                new(ProbeOperation.Put, put, null, TimeSpan.Zero) { RecentResults = [put] },
                new(ProbeOperation.Status, new ProbeResult(), null, TimeSpan.FromSeconds(statusInFlight)),
            ],
        };
    }
}
