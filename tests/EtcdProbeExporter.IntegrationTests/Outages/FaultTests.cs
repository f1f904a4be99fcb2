using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Outages;

/// <summary>
/// Injects faults into real members and checks what the exporter reports before, during and after each one. The exporter must recover
/// without a restart and without dropping a series. OutageReplayTests checks what must not happen meanwhile, on a fake clock.
/// </summary>
public sealed class FaultTests
{
    [EtcdFact]
    [Trait("Run", "quick")]
    public async Task Frozen_follower_is_unresponsive_while_the_other_endpoints_are_probed()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        var frozen = await etcd.GetFollowerAsync();
        var before = await WaitUntilHealthyAsync(exporter, etcd);

        await frozen.FreezeAsync();
        await exporter.EventuallyAsync(s => s.InFlight(frozen, "put") > 1, "a put has been in flight for over a second");
        var during = await exporter.EventuallyAsync(
            s => s.State(frozen) == "unresponsive" && s.ClusterMetric("failure_tolerance") == 0 && s.ClusterMetric("incident_open") == 1
                && new[] { "put", "get", "get_local", "status", "watch" }.All(
                    o => s.Failures(frozen, o, "timeout") > before.Failures(frozen, o, "timeout")),
            "every operation has timed out");
        during.Text.Value("etcd_probe_member_raft_term", ("etcd_endpoint", frozen.Endpoint)).Should().BeNull("its term is unknown");
        await WaitUntilOthersServeAsync(exporter, etcd, frozen);
        await IncidentQueries.WaitForCauseAsync(exporter, frozen, "unresponsive", "is unresponsive (its process is likely paused or hung)");

        await frozen.ThawAsync();
        await WaitUntilRecoveredAsync(exporter, etcd, before);
        await exporter.EventuallyAsync(s => s.Success(frozen, "watch") == 1, "watch events arrive again");
    }

    [EtcdFact]
    public async Task Frozen_leader_is_replaced_without_a_split_brain_report()
    {
        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        var frozen = await etcd.WaitForLeaderAsync();
        var before = await WaitUntilHealthyAsync(exporter, etcd);

        await frozen.FreezeAsync();
        var during = await exporter.EventuallyAsync(s =>
                s.State(frozen) == "unresponsive" && s.ClusterMetric("leader_changes_total") >= 1
                && s.ClusterMetric("has_leader") == 1, "another member is the leader");

        during.SplitBrain.Should().Be("none");
        during.ClusterMetric("leaders_claimed").Should().Be(1);
        during.ClusterMetric("term_changes_total").Should().BePositive();
        during.Text.Samples("etcd_probe_cluster_leader_info").Should().ContainSingle().Which.Labels["leader_endpoint"].Should()
            .NotBe(frozen.Endpoint);
        var incident = await IncidentQueries.WaitForCauseAsync(exporter, frozen, "unresponsive", "is unresponsive");
        incident.Timeline.Should()
            .Contain(e => e.Before == frozen.Name && e.Text.Contains(" is the leader", StringComparison.Ordinal));

        await frozen.ThawAsync();
        var after = await WaitUntilRecoveredAsync(exporter, etcd, before);
        after.SplitBrain.Should().Be("none");
    }

    [EtcdFact]
    public async Task Killed_member_is_unreachable_and_recovers()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        var killed = await etcd.GetFollowerAsync();
        var before = await WaitUntilHealthyAsync(exporter, etcd);

        await killed.KillAsync();
        var during = await exporter.EventuallyAsync(s => s.State(killed) == "unreachable", "the endpoint is unreachable");
        var later = await exporter.EventuallyAsync(
            s => s.Failures(killed, "put", "connect") >= during.Failures(killed, "put", "connect") + 3
                && s.ClusterMetric("failure_tolerance") == 0,
            "three more puts were refused, and no further failure is tolerated");
        later.ClusterMetric("member_mismatch", ("kind", "not_probed")).Should().Be(0, "a member that is down is still probed");
        await WaitUntilOthersServeAsync(exporter, etcd, killed);
        await IncidentQueries.WaitForCauseAsync(exporter, killed, "unreachable", "is down");

        killed.Start();
        await WaitUntilRecoveredAsync(exporter, etcd, before);
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Last_surviving_member_serves_only_serializable_reads_and_status()
    {
        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        var survivor = etcd.Members[0];
        var before = await WaitUntilHealthyAsync(exporter, etcd);

        await etcd.Members[1].KillAsync();
        await exporter.EventuallyAsync(s => s.State(etcd.Members[1]) == "unreachable", "the first killed member is unreachable");
        await etcd.Members[2].KillAsync();
        var during = await exporter.EventuallyAsync(
            s => s.State(survivor) == "no_leader" && s.Success(survivor, "put") == 0 && s.Success(survivor, "get") == 0
                && s.ClusterMetric("success", ("operation", "put")) == 0 && s.ClusterMetric("success", ("operation", "get")) == 0
                    && s.ClusterMetric("writable") == 0,
            "linearizable operations fail");

        during.Success(survivor, "get_local").Should().Be(1);
        during.Success(survivor, "status").Should().Be(1);
        during.Text.Value("etcd_probe_member_has_leader", ("etcd_endpoint", survivor.Endpoint)).Should().Be(0);
        during.ClusterMetric("has_leader").Should().Be(0);
        during.Text.Samples("etcd_probe_cluster_leader_info").Should().BeEmpty();
        during.ClusterMetric("failure_tolerance").Should().Be(-1, "one returning member is enough");
        (during.ClusterMetric("members_answering"), during.ClusterMetric("members_healthy")).Should().Be((1, 0));
        await exporter.EventuallyAsync(
            s => s.ClusterMetric("leaderless_seconds_total") > during.ClusterMetric("leaderless_seconds_total"),
            "leaderless time increases");
        var incident =
            await IncidentQueries.WaitForCauseAsync(exporter, etcd.Members[1], "unreachable", "is down, and m2 has the same problem");
        incident.Cost.NotWritableSeconds.Should().BePositive();
        incident.Faults.Select(f => f.Alert).Should().Contain(["EtcdQuorumLost", "EtcdClusterWritesFailing"]);

        etcd.Members[1].Start();
        etcd.Members[2].Start();
        await WaitUntilRecoveredAsync(exporter, etcd, before);
    }

    [EtcdFact("strace")]
    [Trait("Run", "quick")]
    [Trait("Run", "each-release")]
    public async Task Leader_with_stalled_WAL_is_a_stale_leader()
    {
        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        var before = await WaitUntilHealthyAsync(exporter, etcd);
        var stalled = await etcd.WaitForLeaderAsync();

        await using (await stalled.DelayWalFsyncAsync(TimeSpan.FromMinutes(5)))
        {
            await using var recorder = ScrapeRecorder.Start(exporter);
            await exporter.EventuallyAsync(
                s => s.State(stalled) == "write_stalled" && s.ClusterMetric("leader_changes_total") >= 1
                    && s.ClusterMetric("success", ("operation", "put")) == 1 && s.ClusterMetric("writable") == 1
                    && etcd.Members.Where(m => m != stalled).All(m => s.State(m) == "healthy") && s.ClusterMetric("failure_tolerance") == 0
                    && s.Text.Samples("etcd_probe_cluster_leader_info").ToList() is [var leader]
                    && leader.Labels["leader_endpoint"] != stalled.Endpoint,
                "the other members have a new leader");
            var incident = await IncidentQueries.WaitForCauseAsync(exporter, stalled, "write_stalled", "cannot write its WAL to disk");
            incident.Cause.Stall.Should().Be("log");
            await exporter.EventuallyAsync(
                s => s.SplitBrain == "stale_leader" && s.ClusterMetric("leaders_claimed") == 2
                    && s.ClusterMetric("leaders_claimed_in_max_term") == 1 && s.ClusterMetric("term_spread") >= 1
                    && s.ClusterMetric("term_changes_total") >= 1,
                "the old leader still claims leadership in an earlier term");
            await exporter.WaitForLogAsync($"stale leader: {stalled.Name} ({stalled.Endpoint}) at term");
            await Condition.EventuallyAsync(
                () => IncidentQueries.GetLatestAsync(exporter),
                i => i!.Sentence.Contains($"Writes through {stalled.Name} have failed for ", StringComparison.Ordinal),
                Condition.Deadline,
                "the headline reports failed writes through the stalled member");

            var puts = (await exporter.ScrapeAsync()).ClusterAttempts("put");
            await exporter.EventuallyAsync(s => s.ClusterAttempts("put") >= puts + 5, "the stall has lasted for five more probes");
            recorder.SplitBrainStates.Should().NotBeEmpty().And.BeSubsetOf(["none", "stale_leader"]);
            recorder.GetStates(stalled).Should().BeSubsetOf(["healthy", "slow", "write_stalled"]);
        }

        var after = await WaitUntilRecoveredAsync(exporter, etcd, before);
        after.Violations.Should().Be(0);
    }

    private static async Task WaitUntilOthersServeAsync(ExporterProcess exporter, EtcdCluster etcd, EtcdMember faulty)
    {
        var start = await exporter.ScrapeAsync();
        await exporter.EventuallyAsync(
            s => etcd.Members.Except([faulty]).All(m => s.State(m) == "healthy" && s.Attempts(m, "put") >= start.Attempts(m, "put") + 3)
                && s.ClusterMetric("success", ("operation", "put")) == 1 && s.ClusterMetric("success", ("operation", "get")) == 1,
            "the other members and the cluster probe keep serving requests");
    }

    private static Task<Scrape> WaitUntilHealthyAsync(ExporterProcess exporter, EtcdCluster etcd) => exporter.EventuallyAsync(s =>
            etcd.Members.All(m => s.State(m) == "healthy") && s.ClusterMetric("writable") == 1
            && s.ClusterMetric("failure_tolerance") == (etcd.Members.Count - 1) / 2
            && s.ClusterMetric("success", ("operation", "get")) == 1,
        "the cluster is healthy");

    /// <summary>Waits until the cluster is healthy and every stable series from before the fault is present again.</summary>
    private static async Task<Scrape> WaitUntilRecoveredAsync(ExporterProcess exporter, EtcdCluster etcd, Scrape before)
    {
        await WaitUntilHealthyAsync(exporter, etcd);

        // Member series come from the status probe, which may be the last probe to recover. Three metrics are excluded because their labels
        // may change: the leader, the storage version, which a new member of etcd 3.6 or later raises a few seconds after it starts, and
        // the targets, which count as working only after a minute without a failure.
        string[] changing = ["leader_info", "storage_info", "target_success"];

        // These exist only during a problem. On a busy machine, the first scrape can catch a put that has been running for over 500 ms.
        string[] transient = ["cause_info", "cluster_diagnosis_", "incident_info"];
        string[] excluded = [.. changing, .. transient];
        var stableSeries = before.Series.Where(s => !excluded.Any(name => s.Contains(name, StringComparison.Ordinal))).ToList();
        await Condition.EventuallyAsync(FindMissingSeriesAsync, missing => missing.Count == 0, Condition.Deadline, "no series is missing");
        return await exporter.ScrapeAsync();

        async Task<List<string>> FindMissingSeriesAsync()
        {
            var scrape = await exporter.ScrapeAsync();
            return [.. stableSeries.Except(scrape.Series)];
        }
    }
}
