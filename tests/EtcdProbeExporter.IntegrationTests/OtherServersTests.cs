using System.Globalization;
using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>
/// Tests servers that implement the etcd API but are not members. They are detected and probed, but not evaluated as members.
/// </summary>
public sealed class OtherServersTests
{
    private static readonly string[] OfMembers =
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
    public async Task A_gRPC_proxy_is_measured_and_not_judged()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var proxy = GrpcProxy(etcd, out var endpoint);
        await ListensAsync(endpoint);
        await using var exporter = await StartAsync(endpoint);

        var scrape = await AllServedAsync(exporter, endpoint, ["put", "get", "get_local", "status", "watch"]);

        Kind(scrape, endpoint).Should().Be("proxy");
        Judged(scrape).Should().BeEmpty();
        scrape.Cluster("writable").Should().Be(1);
        await SaysAsync(exporter, endpoint, "is a gRPC proxy, not an etcd member");

        exporter.Log.Should().NotContain("level=error").And.NotContain("level=warn");
    }

    [EtcdFact]
    public async Task Beside_members_a_proxy_changes_nothing_that_is_said_of_them()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var proxy = GrpcProxy(etcd, out var endpoint);
        await ListensAsync(endpoint);
        await using var exporter = await StartAsync($"{etcd.Endpoints},{endpoint}");
        await using var witnessed = Witnessed.Start(exporter);

        var scrape = await AllServedAsync(exporter, endpoint, ["put", "get", "get_local", "status"]);

        etcd.Members.Select(m => Kind(scrape, m.Endpoint)).Should().AllBe("member");
        Kind(scrape, endpoint).Should().Be("proxy");
        scrape.Cluster("failure_tolerance").Should().Be(1);
        scrape.Cluster("members_healthy").Should().Be(3);
        scrape.Cluster("member_list_views").Should().Be(1);
        scrape.Text.Samples("etcd_probe_cluster_member_mismatch").Should().OnlyContain(s => s.Value == 0);
        scrape.Violations.Should().Be(0);
        witnessed.Verdicts.Should().BeEquivalentTo(["none"]);
        scrape.Text.Samples("etcd_probe_member_info").Should().HaveCount(3);
    }

    [EtcdFact]
    public async Task A_gateways_answers_count_for_the_member_that_gave_them()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var endpoint = Local(Ports.Next());
        await using var gateway = RunningProcess.Start(
            etcd.Release.Etcd, ["gateway", "start", "--endpoints", etcd.Endpoints, "--listen-addr", endpoint]);
        await ListensAsync(endpoint);
        await using var exporter = await StartAsync($"{etcd.Endpoints},{endpoint}");
        await using var witnessed = Witnessed.Start(exporter);

        var scrape = await exporter.EventuallyAsync(
            s => s.State(endpoint) == "healthy" && Kind(s, endpoint) == "gateway", "the gateway is detected", 40);
        scrape = await AllServedAsync(exporter, endpoint, ["put", "get", "get_local", "status"]);

        scrape.Cluster("failure_tolerance").Should().Be(1);
        scrape.Text.Samples("etcd_probe_cluster_member_mismatch").Should().OnlyContain(s => s.Value == 0);
        scrape.Text.Samples("etcd_probe_member_info").Single(s => s.Has(("etcd_endpoint", endpoint))).Labels["member_name"].Should()
            .BeOneOf("m0", "m1", "m2");
        witnessed.Verdicts.Should().BeEquivalentTo(["none"]);
        await SaysAsync(exporter, endpoint, "is a TCP gateway or load balancer");

        await gateway.SignalAsync("KILL");
        var without = await exporter.EventuallyAsync(s => s.State(endpoint) == "unreachable", "the gateway is unreachable", 40);
        without.Cluster("failure_tolerance").Should().Be(1, "all members are still running");
    }

    [EtcdFact(EtcdRelease.Kine)]
    public Task Kine_is_measured_and_accused_of_nothing() => ThroughKineAsync(async endpoint =>
    {
        await using var exporter = await StartAsync(endpoint);

        var scrape = await AllServedAsync(exporter, endpoint, ["put", "get", "status", "watch"]);

        Kind(scrape, endpoint).Should().Be("compatible");
        Judged(scrape).Should().BeEmpty();
        scrape.Cluster("writable").Should().Be(1);
        await SaysAsync(exporter, endpoint, "is an etcd-compatible server such as kine, not an etcd member");
        exporter.Log.Should().NotContain("level=warn").And.NotContain("level=error");

        var (exitCode, output, errors) = await ExporterProcess.RunAsync(["check", "--endpoints", endpoint]);
        exitCode.Should().Be(0, output + errors);
        output.Should().Contain("healthy").And.Contain("server such as kine").And.NotContain("leader ").And.NotContain("split brain");
    });

    /// <summary>kine supports transactions, but not the no-op transaction that write mode commit sends.</summary>
    [EtcdFact(EtcdRelease.Kine)]
    public Task Where_kine_has_no_write_of_the_configured_kind_nothing_is_said_of_writes() => ThroughKineAsync(async endpoint =>
    {
        await using var file = new ConfigurationFile(
            $"clusters: [{{name: a, endpoints: [{endpoint}], probe: {{interval: 500ms, timeout: 3s, write: commit}}}}]");
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);

        var scrape = await AllServedAsync(exporter, endpoint, ["get", "status"]);

        scrape.Text.Samples("etcd_probe_cluster_writable").Should().BeEmpty();
        Success(scrape, endpoint, "put").Should().BeNull();
        (Attempts(scrape, endpoint, "put"), Failures(scrape, endpoint, "put")).Should().Be((0, 0));
        scrape.ClusterFailures("put").Should().Be(0);
        await SaysAsync(exporter, endpoint, "does not support the transaction used by write mode commit");
        exporter.Log.Should().NotContain("level=warn").And.NotContain("level=error");

        var (exitCode, output, errors) = await ExporterProcess.RunAsync(["check", "--config.file", file.Path]);
        exitCode.Should().Be(0, output + errors);
        output.Should().Contain("healthy").And.Contain("writes not probed");
    });

    private static async Task ThroughKineAsync(Func<string, Task> test)
    {
        var folder = Directory.CreateTempSubdirectory("etcd-probe-kine-");
        try
        {
            var endpoint = Local(Ports.Next());
            await using var kine = RunningProcess.Start(
                EtcdRelease.KineProgram!,
                [
                    "--endpoint", $"sqlite://{folder.FullName}/state.db?_journal=WAL&cache=shared", "--listen-address", endpoint,
                    "--metrics-bind-address", "0",
                ]);
            await Condition.EventuallyAsync(
                () => Task.FromResult(kine.Errors.Contains("available at", StringComparison.Ordinal)),
                TimeSpan.FromSeconds(30),
                "kine is ready");

            await test(endpoint);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static RunningProcess GrpcProxy(EtcdCluster etcd, out string endpoint)
    {
        endpoint = Local(Ports.Next());
        return RunningProcess.Start(
            etcd.Release.Etcd,
            ["grpc-proxy", "start", "--endpoints", etcd.Endpoints, "--listen-addr", endpoint, "--advertise-client-url", endpoint]);
    }

    /// <summary>Waits for the server to listen. The exporter starts faster and would otherwise log connection failures.</summary>
    private static Task ListensAsync(string endpoint) => Condition.EventuallyAsync(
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
        TimeSpan.FromSeconds(20),
        $"the server listens on {endpoint}");

    private static string Local(int port) => string.Create(CultureInfo.InvariantCulture, $"127.0.0.1:{port}");

    private static Task<ExporterProcess> StartAsync(string endpoints) =>
        ExporterProcess.StartAsync(["--endpoints", endpoints, "--probe.interval", "500ms", "--probe.timeout", "3s"]);

    /// <summary>Waits for ten probes of each operation through the endpoint, and asserts that all succeed.</summary>
    private static async Task<Scrape> AllServedAsync(ExporterProcess exporter, string endpoint, string[] operations)
    {
        var before = await exporter.EventuallyAsync(s =>
                s.State(endpoint) == "healthy"
                && operations.All(o =>
                Attempts(s, endpoint, o) >= 1 && Success(s, endpoint, o) == 1),
            "the endpoint is healthy and every operation succeeded", 40);
        var after = await exporter.EventuallyAsync(
            s => operations.All(o => Attempts(s, endpoint, o) >= Attempts(before, endpoint, o) + 10), "ten more probes have run", 40);
        foreach (var operation in operations)
        {
            Success(after, endpoint, operation).Should().Be(1, $"{operation}\n{exporter.Log}");
            Failures(after, endpoint, operation).Should().Be(Failures(before, endpoint, operation), $"{operation}\n{exporter.Log}");
        }

        after.State(endpoint).Should().Be("healthy");
        return after;
    }

    private static double? Success(Scrape scrape, string endpoint, string operation) =>
        scrape.Text.Value("etcd_probe_success", ("etcd_endpoint", endpoint), ("operation", operation));

    private static double Attempts(Scrape scrape, string endpoint, string operation) =>
        scrape.Text.Value("etcd_probe_attempts_total", ("etcd_endpoint", endpoint), ("operation", operation)) ?? double.NaN;

    private static double Failures(Scrape scrape, string endpoint, string operation) => scrape.Text.Samples("etcd_probe_failures_total")
        .Where(s => s.Has(("etcd_endpoint", endpoint), ("operation", operation))).Sum(s => s.Value);

    private static string? Kind(Scrape scrape, string endpoint) =>
        scrape.Text.Samples("etcd_probe_endpoint_info")
            .SingleOrDefault(s => s.Has(("etcd_endpoint", endpoint)) && s.Value == 1)?.Labels["kind"];

    private static IEnumerable<string> Judged(Scrape scrape) => OfMembers.Where(name => scrape.Text.Samples(name).Any());

    /// <summary>Asserts that the text appears in exactly one log line and on the status page.</summary>
    private static async Task SaysAsync(ExporterProcess exporter, string endpoint, string words)
    {
        exporter.Log.Split('\n').Count(l => l.Contains(words, StringComparison.Ordinal) && l.Contains(endpoint, StringComparison.Ordinal))
            .Should().Be(1, exporter.Log);
        using var page = await exporter.GetAsync("/");
        (await page.Content.ReadAsStringAsync()).Should().Contain(words);
    }
}
