using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Tests.Verdicts;

/// <summary>Two members are sampled at seconds 10, 12 and 14. A put through the first member takes one second.</summary>
public sealed class QuickDisksTests
{
    [Theory]
    [InlineData(11, true)]
    [InlineData(9, false)] // The put predates the first sample.
    [InlineData(12, false)] // An fsync from that time may not have completed.
    public void A_write_waited_for_no_disk_where_it_did_between_readings_without_a_slow_sync(int sent, bool isNoDisk) =>
        Read(last => last).SawWriteWait(Endpoint(sent)).Should().Be(isNoDisk);

    [Fact]
    public void One_slow_sync_of_any_member_may_be_what_it_waited_for() =>
        Read(last => last with { SlowSyncs = 1 }).SawWriteWait(Endpoint(11)).Should().BeFalse();

    [Fact]
    public void A_log_that_stands_still_may_be_in_a_sync_that_is_not_counted_yet() =>
        Read(last => last with { LogSyncs = 12 }).SawWriteWait(Endpoint(11)).Should().BeFalse();

    [Fact]
    public void A_status_that_waits_may_wait_for_a_commit_that_is_not_counted_yet() =>
        Read(last => last).SawWriteWait(Endpoint(11, statusWaits: 2)).Should().BeFalse();

    /// <param name="change">Modifies the last sample of the second member.</param>
    private static QuickDisks Read(Func<MemberReading, MemberReading> change)
    {
        QuickDisks? disks = null;
        for (var second = 10; second <= 14; second += 2)
        {
            var reading = new MemberReading(TimeSpan.FromSeconds(second), false, LogSyncs: second);
            var readings = new Dictionary<string, MemberReading> { ["m1"] = reading, ["m2"] = second == 14 ? change(reading) : reading };
            disks = QuickDisks.After(disks, readings, reading.At);
        }

        return disks!;
    }

    private static EndpointSnapshot Endpoint(int sent, int statusWaits = 0)
    {
        // After a minute of high peer RTT, the whole duration counts as baseline latency.
        var put = new ProbeResult { Sent = TimeSpan.FromSeconds(sent), Duration = TimeSpan.FromSeconds(1), Way = TimeSpan.FromSeconds(1) };
        return Reported.Healthy().Endpoints[0].Probes with
        {
            Operations =
            [
                new(ProbeOperation.Put, put, null, TimeSpan.Zero) { Recent = [put] },
                new(ProbeOperation.Status, new ProbeResult(), null, TimeSpan.FromSeconds(statusWaits)),
            ],
        };
    }
}
