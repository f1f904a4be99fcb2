using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Probing;

/// <summary>Tests the lease that the exporter holds through each endpoint, against real members.</summary>
public sealed class LeaseTests
{
    /// <summary>A follower forwards lease renewals to the leader over HTTP, whereas writes use the raft streams.</summary>
    [RootFact("ip", "nft")]
    public async Task Followers_that_cannot_forward_renewals_are_healthy_but_report_not_renewed()
    {
        await using var etcd = await EtcdCluster.StartAsync(usesNamespaces: true);
        var leader = await etcd.WaitForLeaderAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, "2s");
        string? GetLeaseProblem(Scrape scrape, EtcdMember member) => scrape.Text.Samples("etcd_probe_endpoint_lease_info")
            .SingleOrDefault(s => s.Has(("etcd_endpoint", member.Endpoint)))?.Labels["trouble"];

        await exporter.EventuallyAsync(
            s => s.Text.Samples("etcd_probe_success").Count(o => o.Has(("operation", "lease")) && o.Value == 1) == 3, "leases are renewed");

        await NamespaceNetwork.DropAsync(leader.Namespace!, "peer0", ["in"], NamespaceNetwork.LeaseRenewalMatch);
        await exporter.EventuallyAsync(
            s => etcd.Members.All(m => GetLeaseProblem(s, m) == (m == leader ? null : "not_renewed") && s.State(m) == "healthy"),
            "only the leader renews leases, and all members are healthy");

        // Ticks that are skipped behind the first hanging keep-alive can reveal the problem before that keep-alive times out.
        var findings = await Condition.EventuallyAsync(
            exporter.GetFindingsAsync,
            all => all.Count(f => f.Contains("keep-alives fail (timeout after 2", StringComparison.Ordinal)) == 2,
            TimeSpan.FromSeconds(30),
            "the keep-alives through both followers time out");
        findings.Where(f => f.StartsWith("critical EtcdLeaseFailing: ", StringComparison.Ordinal)).Should().HaveCount(2)
            .And.OnlyContain(f => f.Contains(" is not renewing leases, although it accepts writes: ", StringComparison.Ordinal));

        await NamespaceNetwork.RestoreAsync(leader.Namespace!);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => GetLeaseProblem(s, m) is null), "leases are renewed again");
    }

    [EtcdFact]
    [Trait("Run", "quick")]
    [Trait("Run", "each-release")]
    public async Task Revoked_leases_are_reported_as_ended_early_and_replaced()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout);
        var leases = await Condition.EventuallyAsync(
            () => ListLeasesAsync(etcd),
            l => l.Count == 6,
            TimeSpan.FromSeconds(60),
            "each endpoint has one renewed lease and one that is left to expire");

        foreach (var lease in leases)
        {
            await etcd.EtcdctlAsync(["lease", "revoke", lease]);
        }

        await exporter.EventuallyAsync(
            s => s.Text.Samples("etcd_probe_endpoint_lease_info").Select(i => i.Labels["trouble"])
                .SequenceEqual(Enumerable.Repeat("ended_early", 3)),
            "the revoked leases are reported as ended_early");
        (await exporter.GetFindingsAsync()).Where(f => f.StartsWith("warning EtcdLeaseFailing: ", StringComparison.Ordinal)).Should()
            .HaveCount(3);
        await Condition.EventuallyAsync(() => ListLeasesAsync(etcd), l => l.Count == 3, TimeSpan.FromSeconds(60), "new leases are granted");
    }

    internal static async Task<IReadOnlyList<string>> ListLeasesAsync(EtcdCluster etcd) =>
        [.. (await etcd.EtcdctlAsync(["lease", "list"])).Split('\n', StringSplitOptions.RemoveEmptyEntries).Skip(1)];
}
