using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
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
}
