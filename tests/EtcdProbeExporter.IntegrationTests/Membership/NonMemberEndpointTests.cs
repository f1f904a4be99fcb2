using System.Globalization;
using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Membership;

/// <summary>
/// Tests servers that implement the etcd API but are not members. They are detected and probed, but not evaluated as members.
/// </summary>
public sealed class NonMemberEndpointTests
{
    private static readonly string[] MemberOnlyMetrics =
    [
        "etcd_probe_cluster_leader_info", "etcd_probe_cluster_has_leader", "etcd_probe_cluster_leaders_claimed",
        "etcd_probe_cluster_leader_changes_total",
        "etcd_probe_cluster_raft_term", "etcd_probe_cluster_split_brain", "etcd_probe_cluster_members",
        "etcd_probe_cluster_members_healthy",
        "etcd_probe_cluster_failure_tolerance", "etcd_probe_cluster_quorum_size", "etcd_probe_cluster_member_mismatch",
        "etcd_probe_consistency_violations_total",
        "etcd_probe_member_info", "etcd_probe_member_raft_term", "etcd_probe_member_is_leader", "etcd_probe_member_term_changes_total",
    ];

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Grpc_proxy_is_probed_without_member_metrics()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var proxy = StartGrpcProxy(etcd, out var endpoint);
        await WaitUntilListeningAsync(endpoint);
        await using var exporter = await StartAsync(endpoint);

        var scrape = await AssertProbesSucceedAsync(exporter, endpoint, ["put", "get", "get_local", "status", "watch"]);

        GetKind(scrape, endpoint).Should().Be("proxy");
        FindMemberOnlyMetrics(scrape).Should().BeEmpty();
        scrape.ClusterMetric("writable").Should().Be(1);
        await AssertLoggedAndShownAsync(exporter, endpoint, "is a gRPC proxy, not an etcd member");

        exporter.Log.Should().NotContain("level=error").And.NotContain("level=warn");
    }

    [EtcdFact]
    public async Task Grpc_proxy_alongside_members_does_not_affect_cluster_metrics()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var proxy = StartGrpcProxy(etcd, out var endpoint);
        await WaitUntilListeningAsync(endpoint);
        await using var exporter = await StartAsync($"{etcd.Endpoints},{endpoint}");
        await using var recorder = ScrapeRecorder.Start(exporter);

        var scrape = await AssertProbesSucceedAsync(exporter, endpoint, ["put", "get", "get_local", "status"]);

        etcd.Members.Select(m => GetKind(scrape, m.Endpoint)).Should().AllBe("member");
        GetKind(scrape, endpoint).Should().Be("proxy");
        scrape.ClusterMetric("failure_tolerance").Should().Be(1);
        scrape.ClusterMetric("member_list_views").Should().Be(1);
        scrape.Text.Samples("etcd_probe_cluster_member_mismatch").Should().OnlyContain(s => s.Value == 0);
        scrape.Violations.Should().Be(0);
        recorder.SplitBrainStates.Should().BeEquivalentTo(["none"]);
        scrape.Text.Samples("etcd_probe_member_info").Should().HaveCount(3);
        await exporter.EventuallyAsync(
            s => s.State(endpoint) == "healthy" && etcd.Members.All(m => s.State(m) == "healthy")
                && s.ClusterMetric("members_healthy") == 3,
            "the healthy proxy does not count as a member");
    }

    [EtcdFact]
    public async Task Gateway_responses_are_attributed_to_the_connected_member()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var endpoint = FormatLoopbackAddress(Ports.Next());
        await using var gateway = RunningProcess.Start(
            etcd.Release.Etcd, ["gateway", "start", "--endpoints", etcd.Endpoints, "--listen-addr", endpoint]);
        await WaitUntilListeningAsync(endpoint);
        await using var exporter = await StartAsync($"{etcd.Endpoints},{endpoint}");
        await using var recorder = ScrapeRecorder.Start(exporter);

        var scrape = await exporter.EventuallyAsync(
            s => s.State(endpoint) == "healthy" && GetKind(s, endpoint) == "gateway", "the gateway is detected");
        scrape = await AssertProbesSucceedAsync(exporter, endpoint, ["put", "get", "get_local", "status"]);

        scrape.ClusterMetric("failure_tolerance").Should().Be(1);
        scrape.Text.Samples("etcd_probe_cluster_member_mismatch").Should().OnlyContain(s => s.Value == 0);
        scrape.Text.Samples("etcd_probe_member_info").Single(s => s.Has(("etcd_endpoint", endpoint))).Labels["member_name"].Should()
            .BeOneOf("m0", "m1", "m2");
        recorder.SplitBrainStates.Should().BeEquivalentTo(["none"]);
        await AssertLoggedAndShownAsync(exporter, endpoint, "is a TCP gateway or load balancer");

        await gateway.SignalAsync("KILL");
        var withoutGateway = await exporter.EventuallyAsync(s => s.State(endpoint) == "unreachable", "the gateway is unreachable");
        withoutGateway.ClusterMetric("failure_tolerance").Should().Be(1, "all members are still running");
    }

    [ToolFact(EtcdRelease.Kine)]
    public Task Kine_is_probed_without_member_metrics_or_warnings() => WithKineAsync(async endpoint =>
    {
        await using var exporter = await StartAsync(endpoint);

        var scrape = await AssertProbesSucceedAsync(exporter, endpoint, ["put", "get", "status", "watch"]);

        GetKind(scrape, endpoint).Should().Be("compatible");
        FindMemberOnlyMetrics(scrape).Should().BeEmpty();
        scrape.ClusterMetric("writable").Should().Be(1);
        await AssertLoggedAndShownAsync(exporter, endpoint, "is an etcd-compatible server such as kine, not an etcd member");
        exporter.Log.Should().NotContain("level=warn").And.NotContain("level=error");

        await using var values = ConfigurationFile.CreateHighThresholds();
        var (exitCode, output, errors) = await ExporterProcess.RunAsync(["check", "--endpoints", endpoint, "--rules.values", values.Path]);
        exitCode.Should().Be(0, output + errors);
        output.Should().Contain("healthy").And.Contain("server such as kine").And.NotContain("leader ").And.NotContain("split brain");
    });

    /// <summary>kine supports transactions, but not the no-op transaction that write mode commit sends.</summary>
    [ToolFact(EtcdRelease.Kine)]
    public Task Kine_in_write_mode_commit_reports_writes_as_not_probed() => WithKineAsync(async endpoint =>
    {
        await using var file = new ConfigurationFile(
            $"clusters: [{{name: a, endpoints: [{endpoint}], probe: {{interval: 500ms, timeout: 3s, write: commit}}}}]");
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);

        var scrape = await AssertProbesSucceedAsync(exporter, endpoint, ["get", "status"]);

        scrape.Text.Samples("etcd_probe_cluster_writable").Should().BeEmpty();
        GetSuccess(scrape, endpoint, "put").Should().BeNull();
        (CountAttempts(scrape, endpoint, "put"), CountFailures(scrape, endpoint, "put")).Should().Be((0, 0));
        scrape.ClusterFailures("put").Should().Be(0);
        await AssertLoggedAndShownAsync(exporter, endpoint, "does not support the transaction used by write mode commit");
        exporter.Log.Should().NotContain("level=warn").And.NotContain("level=error");

        var (exitCode, output, errors) = await ExporterProcess.RunAsync(["check", "--config.file", file.Path]);
        exitCode.Should().Be(0, output + errors);
        output.Should().Contain("healthy").And.Contain("writes not probed");
    });

    private static async Task WithKineAsync(Func<string, Task> test)
    {
        var directory = Directory.CreateTempSubdirectory("etcd-probe-kine-");
        try
        {
            var endpoint = FormatLoopbackAddress(Ports.Next());
            await using var kine = RunningProcess.Start(
                EtcdRelease.KinePath!,
                [
                    "--endpoint", $"sqlite://{directory.FullName}/state.db?_journal=WAL&cache=shared", "--listen-address", endpoint,
                    "--metrics-bind-address", "0",
                ]);
            await Condition.EventuallyAsync(
                () => Task.FromResult(kine.Errors.Contains("available at", StringComparison.Ordinal)),
                TimeSpan.FromSeconds(60),
                "kine is ready");

            await test(endpoint);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    internal static RunningProcess StartGrpcProxy(EtcdCluster etcd, out string endpoint)
    {
        endpoint = FormatLoopbackAddress(Ports.Next());
        return RunningProcess.Start(
            etcd.Release.Etcd,
            ["grpc-proxy", "start", "--endpoints", etcd.Endpoints, "--listen-addr", endpoint, "--advertise-client-url", endpoint]);
    }

    /// <summary>Waits for the server to listen. The exporter starts faster and would otherwise log connection failures.</summary>
    internal static Task WaitUntilListeningAsync(string endpoint) => Condition.EventuallyAsync(
        async () =>
        {
            using var client = new TcpClient();
            try
            {
                await client.ConnectAsync(IPEndPoint.Parse(endpoint));
                return true;
            }
            catch (SocketException)
            {
                return false;
            }
        },
        TimeSpan.FromSeconds(60),
        $"the server listens on {endpoint}");

    private static string FormatLoopbackAddress(int port) => string.Create(CultureInfo.InvariantCulture, $"127.0.0.1:{port}");

    private static Task<ExporterProcess> StartAsync(string endpoints) =>
        ExporterProcess.StartAsync(["--endpoints", endpoints, "--probe.interval", "500ms", "--probe.timeout", "5s"]);

    /// <summary>Waits for ten probes of each operation through the endpoint, and asserts that all succeed.</summary>
    private static async Task<Scrape> AssertProbesSucceedAsync(ExporterProcess exporter, string endpoint, string[] operations)
    {
        var before = await exporter.EventuallyAsync(s =>
                s.State(endpoint) == "healthy"
                && operations.All(o =>
                CountAttempts(s, endpoint, o) >= 1 && GetSuccess(s, endpoint, o) == 1),
            "the endpoint is healthy and every operation succeeded");
        var after = await exporter.EventuallyAsync(
            s => s.State(endpoint) == "healthy"
                && operations.All(o => CountAttempts(s, endpoint, o) >= CountAttempts(before, endpoint, o) + 10),
            "ten more probes have run, and the endpoint is healthy");
        foreach (var operation in operations)
        {
            GetSuccess(after, endpoint, operation).Should().Be(1, $"{operation}\n{exporter.Log}");
            CountFailures(after, endpoint, operation).Should()
                .Be(CountFailures(before, endpoint, operation), $"{operation}\n{exporter.Log}");
        }

        return after;
    }

    private static double? GetSuccess(Scrape scrape, string endpoint, string operation) =>
        scrape.Text.Value("etcd_probe_success", ("etcd_endpoint", endpoint), ("operation", operation));

    private static double CountAttempts(Scrape scrape, string endpoint, string operation) =>
        scrape.Text.Value("etcd_probe_attempts_total", ("etcd_endpoint", endpoint), ("operation", operation)) ?? double.NaN;

    private static double CountFailures(Scrape scrape, string endpoint, string operation) =>
        scrape.Text.Samples("etcd_probe_failures_total")
        .Where(s => s.Has(("etcd_endpoint", endpoint), ("operation", operation))).Sum(s => s.Value);

    private static string? GetKind(Scrape scrape, string endpoint) =>
        scrape.Text.Samples("etcd_probe_endpoint_info")
            .SingleOrDefault(s => s.Has(("etcd_endpoint", endpoint)) && s.Value == 1)?.Labels["kind"];

    private static IEnumerable<string> FindMemberOnlyMetrics(Scrape scrape) =>
        MemberOnlyMetrics.Where(name => scrape.Text.Samples(name).Any());

    /// <summary>Asserts that the text appears in exactly one log line and on the status page.</summary>
    private static async Task AssertLoggedAndShownAsync(ExporterProcess exporter, string endpoint, string text)
    {
        exporter.Log.Split('\n').Count(l => l.Contains(text, StringComparison.Ordinal) && l.Contains(endpoint, StringComparison.Ordinal))
            .Should().Be(1, exporter.Log);
        using var page = await exporter.GetAsync("/");
        (await page.Content.ReadAsStringAsync()).Should().Contain(text);
    }
}
