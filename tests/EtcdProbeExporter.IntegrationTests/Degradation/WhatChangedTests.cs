using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;
using EtcdProbeExporter.MemberMetrics;

namespace EtcdProbeExporter.IntegrationTests.Degradation;

/// <summary>Tests the signals against real members.</summary>
public sealed class WhatChangedTests
{
    /// <summary>etcd creates many series only when the event first happens.</summary>
    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Leader_reports_the_series_of_every_signal()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var leader = await etcd.WaitForLeaderAsync();
        string[][] commands = [["put", "a", "b"], ["del", "a"], ["get", "a"], ["lock", "a", "true"], ["compact", "2"]];
        foreach (var command in commands)
        {
            await etcd.EtcdctlAsync(command, leader.Endpoint);
        }

        using var http = new HttpClient { BaseAddress = new Uri($"http://{leader.Endpoint}") };
        foreach (var (path, name) in new[] { ("/v3/election/campaign", "ZQ=="), ("/v3/lock/lock", "bA==") })
        {
            using var body = new StringContent($$"""{"name":"{{name}}"}""");
            using var response = await http.PostAsync(new Uri(path, UriKind.Relative), body);
            response.EnsureSuccessStatusCode();
        }

        await (await etcd.GetFollowerAsync()).KillAsync();

        await Condition.EventuallyAsync(
            async () =>
            {
                var metrics = await http.GetStringAsync(new Uri("/metrics", UriKind.Relative));
                return string.Join(' ', Signals.Series.Where(s => IsInRelease(s) && !metrics.Contains($"\n{s}", StringComparison.Ordinal)));
            },
            missing => missing.Length == 0,
            TimeSpan.FromSeconds(60),
            "no series is missing");

        static bool IsInRelease(string series) => !EtcdRelease.IsOlderThan(
            series.Contains("RangeStream", StringComparison.Ordinal) ? "3.7"
            : series.StartsWith("etcd_server_range_duration", StringComparison.Ordinal) ? "3.6"
            : series.StartsWith("etcd_server_apply_duration", StringComparison.Ordinal) ? "3.5"
            : "3.4");
    }

    [EtcdFact]
    public async Task Status_shows_the_writes_that_preceded_a_failure()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var leader = await etcd.WaitForLeaderAsync();
        await using var exporter = await ExporterProcess.StartAsync(["--endpoints", etcd.Endpoints, "--probe.interval", "500ms"]);
        await WaitForAsync(
            cluster => cluster["endpoints"]!.AsArray().All(endpoint => (double?)endpoint!["member_metrics"]?["window_seconds"] > 0),
            "every member has two samples");

        await BulkKeys.PutLargeAsync(leader, count: 10);
        await (await etcd.GetFollowerAsync()).KillAsync();

        await WaitForAsync(
            cluster => cluster["what_changed"]?["changes"]!.AsArray() is [var first, ..]
                && $"{first!["signal"]} {first["members"]![0]}" == $"bytes from clients {leader.Name}",
            "the first change is the bytes that the leader received");

        Task WaitForAsync(Func<JsonNode, bool> condition, string description) => Condition.EventuallyAsync(
            async () =>
            {
                using var status = await exporter.GetAsync("/api/v1/status");
                return JsonNode.Parse(await status.Content.ReadAsStringAsync())!["clusters"]![0]!;
            },
            condition,
            Condition.Deadline,
            description);
    }
}
