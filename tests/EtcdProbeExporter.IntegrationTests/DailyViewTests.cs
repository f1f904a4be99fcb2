using System.Globalization;
using System.Text.Json;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>Tests the status that an operator checks routinely, and the note shown when it does not cover every member.</summary>
public sealed class DailyViewTests
{
    /// <summary>Compares the exporter's output with that of <c>etcdctl endpoint status</c>.</summary>
    [EtcdFact]
    [Trait("Run", "quick")]
    public async Task Every_endpoint_is_shown_with_the_facts_that_etcdctl_has()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");
        var leader = await etcd.LeaderAsync();

        var before = await StatusesAsync(etcd);
        var first = await exporter.ScrapeAsync();
        var scrape = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.Attempts(m, "status") >= first.Attempts(m, "status") + 2), "every status is newer than etcdctl's");
        using var page = JsonDocument.Parse(await (await exporter.GetAsync("/api/v1/status")).Content.ReadAsStringAsync());
        var (code, table, _) = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints]);
        var after = await StatusesAsync(etcd);

        code.Should().Be(0, table);
        var shown = page.RootElement.GetProperty("clusters")[0].GetProperty("endpoints").EnumerateArray()
            .ToDictionary(e => e.GetProperty("endpoint").GetString()!);
        foreach (var member in etcd.Members)
        {
            var (was, now) = (before[member.Endpoint], after[member.Endpoint]);
            var endpoint = shown[member.Endpoint];
            var version = now.GetProperty("version").GetString()!;
            var id = now.GetProperty("header").GetProperty("member_id").GetUInt64().ToString("x", CultureInfo.InvariantCulture);
            scrape.Text.Value(
                "etcd_probe_member_info", ("etcd_endpoint", member.Endpoint), ("member_id", id), ("member_name", member.Name),
                ("version", version)).Should().Be(1);
            (endpoint.GetProperty("member_id").GetString(), endpoint.GetProperty("version").GetString()).Should().Be((id, version));
            endpoint.GetProperty("errors").GetArrayLength().Should().Be(0);
            foreach (var (fact, metric, json) in new[]
            {
                ("dbSize", "db_size_bytes", "db_size_bytes"), ("raftTerm", "raft_term", "raft_term"),
                ("raftIndex", "raft_index", "raft_index"), ("raftAppliedIndex", "raft_applied_index", "raft_applied_index"),
            })
            {
                var (least, most) = (was.GetProperty(fact).GetDouble(), now.GetProperty(fact).GetDouble());
                scrape.Text.Value($"etcd_probe_member_{metric}", ("etcd_endpoint", member.Endpoint)).Should().BeInRange(least, most, fact);
                endpoint.GetProperty(json).GetDouble().Should().BeInRange(least, most, fact);
            }

            var leads = member == leader;
            scrape.Text.Value("etcd_probe_member_is_leader", ("etcd_endpoint", member.Endpoint)).Should().Be(leads ? 1 : 0);
            scrape.Text.Value("etcd_probe_member_is_learner", ("etcd_endpoint", member.Endpoint)).Should().Be(0);
            endpoint.GetProperty("is_leader").GetBoolean().Should().Be(leads);
            endpoint.GetProperty("is_learner").GetBoolean().Should().BeFalse();
            var rows = table.Split('\n').Where(l => l.StartsWith(member.Endpoint, StringComparison.Ordinal))
                .Select(l => l[member.Endpoint.Length..]).ToList();
            rows[0].Should().MatchRegex($" {member.Name} +healthy +[0-9]");
            string.Concat(rows.Skip(1)).Should().MatchRegex( // etcd 3.6+ adds the quota, and the storage version if it lags.
                $" {id} +{version}(, storage [0-9.]+)? +[0-9.]+ [kM]B( of [0-9.]+ GB)? "
                    + $"+{(leads ? "true" : "false")} +false( +[0-9]+){{3}}");
        }

        (await Story.AllAsync(exporter)).Where(s => s.Cause.State != "slow").Should().BeEmpty("there was no fault");
    }

    /// <summary>The cluster has three members, but only two are probed.</summary>
    [EtcdFact]
    public async Task A_member_that_nobody_probes_is_named()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var forgotten = etcd.Members[2];
        var two = string.Join(',', etcd.Members.Take(2).Select(m => m.Endpoint));
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", two, "--probe.interval", "1s", "--probe.timeout", "3s"]);

        var scrape = await exporter.EventuallyAsync(
            s => s.Cluster("member_mismatch", ("kind", "not_probed")) == 1 && s.Cluster("members_healthy") == 2,
            "one member is not probed");
        var findings = await exporter.FindingsAsync();
        var (_, table, _) = await ExporterProcess.RunAsync(["check", "--endpoints", two]);

        (scrape.Cluster("members", ("role", "voter")), scrape.Cluster("quorum_size")).Should().Be((3, 2));
        findings.Should().ContainSingle(f => !f.Contains("known data loss", StringComparison.Ordinal)).Which.Should()
            .StartWith("info EtcdMemberListMismatch: members that are in the member list but are not probed: ")
            .And.Contain(forgotten.Name);
        table.Should().Contain($"members that are in the member list but are not probed: {forgotten.Name}");
        (await Story.AllAsync(exporter)).Where(s => s.Cause.State != "slow").Should().BeEmpty("an unprobed member is not an incident");
    }

    private static async Task<IReadOnlyDictionary<string, JsonElement>> StatusesAsync(EtcdCluster etcd)
    {
        using var told = JsonDocument.Parse(await etcd.EtcdctlAsync(["endpoint", "status", "-w", "json"]));
        return told.RootElement.EnumerateArray().ToDictionary(
            e => e.GetProperty("Endpoint").GetString()!, e => e.GetProperty("Status").Clone());
    }
}
