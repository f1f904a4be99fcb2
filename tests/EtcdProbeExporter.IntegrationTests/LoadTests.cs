using EtcdProbeExporter.Harness;
using Xunit.Abstractions;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>Tests that a heavily loaded cluster is at worst reported as slow, and that its states do not flap.</summary>
[Trait("NeedsEtcd", "no")] // One etcd release is enough.
[Collection(WholeMachine.Name)]
public sealed class LoadTests(ITestOutputHelper output)
{
    private static readonly TimeSpan Span = TimeSpan.FromSeconds(30);

    [EtcdFact]
    public async Task Two_hundred_clients_make_nothing_flap()
    {
        await using var etcd = await EtcdCluster.StartAsync(arguments: BulkKeys.Arguments);
        await BulkKeys.PutAsync(await etcd.LeaderAsync(), 10_000);

        // On two CPUs, a write can take five seconds under this load. A write that exceeds the timeout would count as stalled.
        await using var exporter = await ExporterProcess.StartAsync(etcd, "10s");
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy", 60);
        await using var witnessed = Witnessed.Start(exporter);
        var states = etcd.Members.ToDictionary(m => m.Endpoint, _ => new List<string>());

        await using (var load = Load.Start(etcd, 200))
        {
            await Condition.ThroughoutAsync(Span, async () =>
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
            output.WriteLine($"{load.Served} calls served");
            load.Served.Should().BePositive();
        }

        foreach (var (endpoint, seen) in states)
        {
            output.WriteLine($"{endpoint}: {string.Join(" ", seen)}");
            seen.Count.Should().BeLessThanOrEqualTo(3, "the state changes at most twice");
            seen.Should().BeSubsetOf(["healthy", "slow"]);
        }

        witnessed.Verdicts.Should().BeSubsetOf(["none", "stale_leader"]);
        var after = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy again", 60);
        after.Violations.Should().Be(0);
    }
}
