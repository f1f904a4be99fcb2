using System.Globalization;
using System.Text.Json;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Probing;

/// <summary>Tests the status that an operator checks routinely.</summary>
public sealed class EndpointStatusTests
{
    /// <summary>Compares the exporter's output with that of <c>etcdctl endpoint status</c>.</summary>
    [EtcdFact]
    [Trait("Run", "quick")]
    [Trait("Run", "each-release")]
    public async Task Metrics_status_API_and_check_match_etcdctl_endpoint_status()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");
        var leader = await etcd.WaitForLeaderAsync();

        var before = await GetEtcdctlStatusesAsync(etcd);
        var first = await exporter.ScrapeAsync();
        var scrape = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.Attempts(m, "status") >= first.Attempts(m, "status") + 2), "every status is newer than etcdctl's");
        using var page = JsonDocument.Parse(await (await exporter.GetAsync("/api/v1/status")).Content.ReadAsStringAsync());
        var (code, table, _) = await ExporterProcess.RunAsync(
            ["check", "--endpoints", etcd.Endpoints, "--probe.timeout", ExporterProcess.LongTimeout, "--fail-on", "critical"]);
        var after = await GetEtcdctlStatusesAsync(etcd);

        code.Should().Be(0, table);
        var reported = page.RootElement.GetProperty("clusters")[0].GetProperty("endpoints").EnumerateArray()
            .ToDictionary(e => e.GetProperty("endpoint").GetString()!);
        foreach (var member in etcd.Members)
        {
            var (statusBefore, statusAfter) = (before[member.Endpoint], after[member.Endpoint]);
            var endpoint = reported[member.Endpoint];
            var version = statusAfter.GetProperty("version").GetString()!;
            var id = statusAfter.GetProperty("header").GetProperty("member_id").GetUInt64().ToString("x", CultureInfo.InvariantCulture);
            scrape.Text.Value(
                "etcd_probe_member_info", ("etcd_endpoint", member.Endpoint), ("member_id", id), ("member_name", member.Name),
                ("version", version)).Should().Be(1);
            (endpoint.GetProperty("member_id").GetString(), endpoint.GetProperty("version").GetString()).Should().Be((id, version));
            endpoint.GetProperty("errors").GetArrayLength().Should().Be(0);
            foreach (var (field, metric, json) in new[]
            {
                ("dbSize", "db_size_bytes", "db_size_bytes"), ("raftTerm", "raft_term", "raft_term"),
                ("raftIndex", "raft_index", "raft_index"), ("raftAppliedIndex", "raft_applied_index", "raft_applied_index"),
            })
            {
                var (min, max) = (statusBefore.GetProperty(field).GetDouble(), statusAfter.GetProperty(field).GetDouble());
                scrape.Text.Value($"etcd_probe_member_{metric}", ("etcd_endpoint", member.Endpoint)).Should().BeInRange(min, max, field);
                endpoint.GetProperty(json).GetDouble().Should().BeInRange(min, max, field);
            }

            var isLeader = member == leader;
            scrape.Text.Value("etcd_probe_member_is_leader", ("etcd_endpoint", member.Endpoint)).Should().Be(isLeader ? 1 : 0);
            scrape.Text.Value("etcd_probe_member_is_learner", ("etcd_endpoint", member.Endpoint)).Should().Be(0);
            endpoint.GetProperty("is_leader").GetBoolean().Should().Be(isLeader);
            endpoint.GetProperty("is_learner").GetBoolean().Should().BeFalse();
            var rows = table.Split('\n').Where(l => l.StartsWith(member.Endpoint, StringComparison.Ordinal))
                .Select(l => l[member.Endpoint.Length..]).ToList();
            rows[0].Should().MatchRegex($" {member.Name} +(healthy|slow) +[0-9]");
            string.Concat(rows.Skip(1)).Should().MatchRegex( // etcd 3.6+ adds the quota, and the storage version if it lags.
                $" {id} +{version}(, storage [0-9.]+)? +[0-9.]+ [kM]B( of [0-9.]+ GB)? "
                    + $"+{(isLeader ? "true" : "false")} +false( +[0-9]+){{3}}");
        }
    }

    private static async Task<IReadOnlyDictionary<string, JsonElement>> GetEtcdctlStatusesAsync(EtcdCluster etcd)
    {
        using var document = JsonDocument.Parse(await etcd.EtcdctlAsync(["endpoint", "status", "-w", "json"]));
        return document.RootElement.EnumerateArray().ToDictionary(
            e => e.GetProperty("Endpoint").GetString()!, e => e.GetProperty("Status").Clone());
    }
}
