using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Membership;

/// <summary>
/// Tests rolling upgrades and a downgrade of a probed cluster. The exporter must not report a consistency violation or split brain.
/// </summary>
public sealed class UpgradeTests
{
    // etcd 3.7 cannot read WAL entries written by 3.5, so a snapshot must be taken in between. This flag triggers one every 20 entries.
    private static readonly string[] FrequentSnapshotFlags = ["--snapshot-count=20"];

    [ToolFact("3.5", "3.6", "3.7")]
    public async Task Upgrade_from_3_5_to_3_7_and_downgrade_to_3_6_cause_no_false_reports()
    {
        await using var etcd = await EtcdCluster.StartAsync(arguments: FrequentSnapshotFlags, release: "3.5", testsElections: true);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await WaitUntilHealthyAsync(exporter, etcd, "3.5", null);
        await using var recorder = ScrapeRecorder.Start(exporter);

        await RollingRestartAsync(exporter, etcd, "3.6");
        await WaitUntilHealthyAsync(exporter, etcd, "3.6", "3.6");
        await WaitForSnapshotAsync(exporter, etcd);
        await RollingRestartAsync(exporter, etcd, "3.7");
        await WaitUntilHealthyAsync(exporter, etcd, "3.7", "3.7");

        await RunningProcess.RunAsync(EtcdRelease.Get("3.7").Etcdctl, ["--endpoints", etcd.Endpoints, "downgrade", "enable", "3.6"]);
        await exporter.EventuallyAsync(s =>
                s.Text.Samples("etcd_probe_member_downgrade_info")
                .Count(d => d.Labels["target_version"].StartsWith("3.6", StringComparison.Ordinal)) == 3,
            "every member reports the downgrade");
        using var page = await exporter.GetAsync("/");
        (await page.Content.ReadAsStringAsync()).Should().Contain("a downgrade to etcd 3.6.0 is in progress");
        await WaitUntilHealthyAsync(exporter, etcd, "3.7", "3.6");
        await RollingRestartAsync(exporter, etcd, "3.6");
        var after = await WaitUntilHealthyAsync(exporter, etcd, "3.6", "3.6");
        await exporter.EventuallyAsync(s => !s.Text.Samples("etcd_probe_member_downgrade_info").Any(), "the downgrade is done");

        after.Violations.Should().Be(0, exporter.Log);
        after.Text.Samples("etcd_probe_member_db_quota_bytes").Should().HaveCount(3).And.OnlyContain(s => s.Value > 0);
        recorder.SplitBrainStates.Should().BeSubsetOf(["none", "stale_leader"]);
    }

    /// <summary>Restarts the members on the given release one at a time, waiting for all to be healthy after each.</summary>
    private static async Task RollingRestartAsync(ExporterProcess exporter, EtcdCluster etcd, string release)
    {
        foreach (var member in etcd.Members)
        {
            await member.StopAsync();
            member.Release = EtcdRelease.Get(release);
            member.Start();
            await exporter.EventuallyAsync(
                s => GetVersion(s, member).StartsWith(release, StringComparison.Ordinal) && etcd.Members.All(m => s.State(m) == "healthy"),
                $"{member.Name} is back on {release}");
        }
    }

    private static async Task WaitForSnapshotAsync(ExporterProcess exporter, EtcdCluster etcd)
    {
        var before = await exporter.ScrapeAsync();
        await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.Text.Value("etcd_probe_member_raft_index", ("etcd_endpoint", m.Endpoint))
                > before.Text.Value("etcd_probe_member_raft_index", ("etcd_endpoint", m.Endpoint)) + 60),
            "enough entries are committed to trigger a snapshot",
            120);
    }

    /// <summary>
    /// Waits until all members are healthy and have the given release and storage version. A null storage version means that none is
    /// reported.
    /// </summary>
    private static Task<Scrape> WaitUntilHealthyAsync(ExporterProcess exporter, EtcdCluster etcd, string release, string? storage) =>
        exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "healthy" && GetVersion(s, m).StartsWith(release, StringComparison.Ordinal))
                && s.ClusterMetric("failure_tolerance") == 1
                && (storage is null ? !s.Text.Samples("etcd_probe_member_storage_info").Any()
                    : s.Text.Samples("etcd_probe_member_storage_info")
                        .Count(i => i.Labels["storage_version"].StartsWith(storage, StringComparison.Ordinal)) == 3),
            $"all members run {release} with storage version {storage}");

    private static string GetVersion(Scrape scrape, EtcdMember member) =>
        scrape.Text.Samples("etcd_probe_member_info").FirstOrDefault(s => s.Has(("etcd_endpoint", member.Endpoint)))?.Labels["version"]
            ?? "";
}
