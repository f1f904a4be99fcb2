using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Outages;

/// <summary>A frozen process and a stalled WAL look alike at first. Neither may ever be classified as the other.</summary>
public sealed class FrozenMemberTests
{
    [EtcdFact]
    public async Task Frozen_process_is_never_classified_as_write_stalled()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        var frozen = await etcd.GetFollowerAsync();
        await WaitUntilHealthyAsync(exporter, etcd);

        await frozen.FreezeAsync();

        (await RecordStatesAsync(exporter, frozen, until: "unresponsive")).Should().NotContain("write_stalled");
        await frozen.ThawAsync();
        await WaitUntilHealthyAsync(exporter, etcd);
    }

    [EtcdFact("strace")]
    [Trait("Run", "each-release")]
    public async Task Stalled_WAL_is_never_classified_as_unresponsive()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        var stalled = await etcd.GetFollowerAsync();
        await WaitUntilHealthyAsync(exporter, etcd);

        await using (await stalled.DelayWalFsyncAsync(TimeSpan.FromSeconds(60)))
        {
            (await RecordStatesAsync(exporter, stalled, until: "write_stalled")).Should().NotContain("unresponsive");
        }
    }

    private static Task<Scrape> WaitUntilHealthyAsync(ExporterProcess exporter, EtcdCluster etcd) =>
        exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "the cluster is healthy");

    /// <summary>Returns the states that the member goes through until the given one.</summary>
    private static async Task<HashSet<string>> RecordStatesAsync(ExporterProcess exporter, EtcdMember member, string until)
    {
        var states = new HashSet<string>();
        await exporter.EventuallyAsync(s => states.Add(s.State(member)) && states.Contains(until), $"the member is {until}");
        return states;
    }
}
