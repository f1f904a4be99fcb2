using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Degradation;

/// <summary>Tests that a heavily loaded cluster is at worst reported as slow, and that its states do not flap.</summary>
[Collection(ExclusiveTests.Name)]
public sealed class LoadTests(ITestOutputHelper output)
{
    private static readonly TimeSpan LoadDuration = TimeSpan.FromSeconds(30);

    [EtcdFact]
    public async Task States_do_not_flap_under_load_from_200_clients()
    {
        await using var etcd = await EtcdCluster.StartAsync(arguments: BulkKeys.EtcdArguments);
        await BulkKeys.PutAsync(await etcd.WaitForLeaderAsync(), 10_000);

        // On two CPUs, a write can take five seconds under this load. A write that exceeds the timeout would count as stalled.
        await using var exporter = await ExporterProcess.StartAsync(etcd, "10s");
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");
        await using var recorder = ScrapeRecorder.Start(exporter);
        var states = etcd.Members.ToDictionary(m => m.Endpoint, _ => new List<string>());

        await using (var load = LoadGenerator.Start(etcd, 200))
        {
            await Condition.ThroughoutAsync(LoadDuration, async () =>
            {
                var scrape = await exporter.ScrapeAsync();
                foreach (var (endpoint, seen) in states)
                {
                    // Members that are starved of CPU hold elections. The no_leader state is correct then, so it is ignored.
                    if (scrape.State(endpoint) is not "no_leader" and var state && (seen.Count == 0 || seen[^1] != state))
                    {
                        seen.Add(state);
                    }
                }
            });
            output.WriteLine($"{load.SuccessCount} calls served");
            load.SuccessCount.Should().BePositive();
        }

        foreach (var (endpoint, seen) in states)
        {
            output.WriteLine($"{endpoint}: {string.Join(" ", seen)}");
            seen.Count.Should().BeLessThanOrEqualTo(3, "the state changes at most twice");
            seen.Should().BeSubsetOf(["healthy", "slow"]);
        }

        recorder.SplitBrainStates.Should().BeSubsetOf(["none", "stale_leader"]);
        var after = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy again");
        after.Violations.Should().Be(0);
    }
}
