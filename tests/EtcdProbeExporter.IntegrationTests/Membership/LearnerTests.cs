using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Membership;

/// <summary>Recent etcd releases count a learner's rejections as failed requests, which fire the etcd mixin's alert.</summary>
public sealed class LearnerTests
{
    [EtcdTheory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait("Run", "each-release")]
    public async Task Learner_gets_only_requests_that_it_serves_and_every_probe_after_its_promotion(bool usesPassword)
    {
        await using var etcd = await EtcdCluster.StartAsync(1, ["--bcrypt-cost", "4"]);
        await using var learner = await etcd.AddLearnerAsync();
        await Condition.EventuallyAsync(
            () => etcd.EtcdctlAsync(["member", "list"]),
            list => list.Contains(learner.Endpoint, StringComparison.Ordinal),
            Condition.Deadline,
            "the learner has published the client URL by which the exporter recognizes it");
        string[] login = usesPassword ? ["--user", "root:root"] : [];
        if (usesPassword)
        {
            await etcd.EtcdctlAsync(["user", "add", "root:root"]);
            await etcd.EtcdctlAsync(["auth", "enable"]);
        }

        await using var exporter = await ExporterProcess.StartAsync(
        [
            "--endpoints", $"{etcd.Endpoints},{learner.Endpoint}", "--probe.interval", "1s", "--probe.timeout", ExporterProcess.LongTimeout,
            .. login,
        ]);
        await exporter.EventuallyAsync(
            s => s.State(learner) == "learner" && s.ClusterMetric("members", ("role", "learner")) == 1, "the learner is known");
        await WaitForIntervalsAsync(2);
        var before = await ReadCountersAsync(learner);

        var waited = await WaitForIntervalsAsync(7); // The member list is polled every five.

        (await ReadCountersAsync(learner)).Should().Equal(before);
        waited.State(learner).Should().Be("learner");
        GetGatewaySuccess(waited).Should().BeNull();
        if (!usesPassword) // A learner rejects logins.
        {
            (waited.Success(learner, "get_local"), waited.Success(learner, "status")).Should().Be((1, 1));
            waited.Text.Value("etcd_probe_member_is_learner", ("etcd_endpoint", learner.Endpoint)).Should().Be(1);
        }

        await learner.KillAsync();
        await exporter.EventuallyAsync(s => s.State(learner) == "unreachable", "the learner is reported as down");
        learner.Start();
        await exporter.EventuallyAsync(s => s.State(learner) == "learner", "the learner is back");

        await etcd.WaitForEtcdctlAsync([.. login, "member", "promote", learner.MemberId!]);
        string[] operations = ["put", "get", "get_local", "status", "watch", "lease"];
        await exporter.EventuallyAsync(
            s => s.State(learner) == "healthy" && operations.All(operation => s.Success(learner, operation) == 1)
                && GetGatewaySuccess(s) == 1,
            "every probe succeeds");

        double? GetGatewaySuccess(Scrape s) => s.Text.Value("etcd_probe_json_gateway_success", ("etcd_endpoint", learner.Endpoint));

        async Task<Scrape> WaitForIntervalsAsync(int count)
        {
            var start = (await exporter.ScrapeAsync()).Attempts(learner, "status");
            return await exporter.EventuallyAsync(s => s.Attempts(learner, "status") >= start + count, "the status probes continue");
        }
    }

    /// <summary>Returns the member's own counts of the requests that a learner rejects.</summary>
    private static async Task<List<string>> ReadCountersAsync(EtcdMember member)
    {
        using var http = PlainHttp.CreateClient(member.ClientPort);
        var counters = (await http.GetStringAsync("/metrics")).Split('\n')
            .Where(line => line.StartsWith("grpc_server_handled_total{", StringComparison.Ordinal)).ToList();
        counters.Should().NotBeEmpty();
        return counters.FindAll(line => !line.Contains("grpc_method=\"Status\"", StringComparison.Ordinal)
            && !line.Contains("grpc_code=\"OK\",grpc_method=\"Range\"", StringComparison.Ordinal)
            && !line.EndsWith(" 0", StringComparison.Ordinal));
    }
}
