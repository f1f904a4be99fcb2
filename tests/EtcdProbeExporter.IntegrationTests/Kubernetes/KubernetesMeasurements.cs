using System.Diagnostics;
using System.Text;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Kubernetes;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Kubernetes;

/// <summary>
/// Produces the figures in docs/performance.md. To run:
/// <c>MEASURE=1 dotnet test tests/EtcdProbeExporter.IntegrationTests --filter Run=measure --logger "console;verbosity=detailed"</c>
/// </summary>
[Collection(ExclusiveTests.Name)]
[Trait("Run", "measure")]
public sealed class KubernetesMeasurements(ITestOutputHelper output)
{
    private static readonly TimeSpan SlowFsync = TimeSpan.FromSeconds(1.2);
    private static readonly TimeSpan SampleInterval = TimeSpan.FromSeconds(1);

    /// <summary>The timeout of kubeadm's liveness and readiness probes.</summary>
    private static readonly TimeSpan CheckTimeout = TimeSpan.FromSeconds(15);

    /// <summary>Injects a fault into a follower and samples every health check of its node. The alert rules are not accelerated.</summary>
    [MeasurementTheory]
    [InlineData("hung")]
    [InlineData("slow")]
    [InlineData("nospace")]
    public async Task Health_checks_under_a_fault(string fault)
    {
        await using var cluster = await KubeadmCluster.StartAsync(("quota-backend-bytes", "25165824"));
        var chart = await RenderedChart.RenderAsync();
        var servers = await cluster.StartOnEachNodeAsync(node => node.StartApiServerAsync());
        var kubelets = servers.Zip(cluster.Nodes, (server, node) => cluster.Add(new LeaseRenewer(server, node.Name))).ToList();
        var pods = await cluster.StartOnEachNodeAsync(node => ExporterPod.StartAsync(chart, node));
        var stack = await OperatorStack.StartAsync(cluster, pods, new OperatorConfiguration(chart, speedup: 1));
        var index = await cluster.WaitForLeaderAsync() == cluster.Nodes[2] ? 1 : 2;
        var checks = CreateChecks(cluster.Nodes[index], servers[index], pods[index]);
        checks["critical alert"] = async () => (await stack.GetCriticalAlertsAsync()).Count == 0;
        foreach (var (name, check) in checks)
        {
            await Condition.EventuallyAsync(check, TimeSpan.FromSeconds(60), $"{name} passes before the fault");
        }

        using var watch = await servers[index].Http.GetAsync(
            new Uri($"{LeaseRenewer.LeasesPath}?watch=true", UriKind.Relative), HttpCompletionOption.ResponseHeadersRead);
        var faultAt = await InjectAsync(fault, cluster, cluster.Nodes[index], servers[0]);
        var duration = TimeSpan.FromSeconds(110);
        var watchResult = ReadWatchAsync(watch, duration);
        var results = await Task.WhenAll(checks.Select(async c => $"{c.Key}: {await SampleAsync(c.Value, faultAt, duration)}"));

        Array.ForEach(results, output.WriteLine);
        output.WriteLine($"Lease renewals: {Describe(kubelets[index].GetRenewalsSince(faultAt), faultAt)}");
        output.WriteLine($"open watch: {await watchResult}");
        output.WriteLine($"critical alerts at the end: {string.Join(' ', await stack.GetCriticalAlertsAsync())}");
        output.WriteLine($"exporter's state at the end: {(await pods[index].ScrapeAsync()).State(cluster.Nodes[index].Etcd)}");
    }

    /// <summary>Measures the probes' effect on the API server of a slow follower, at the write rate of an idle control plane.</summary>
    [MeasurementTheory]
    [InlineData(100, false)]
    [InlineData(100, true)]
    [InlineData(400, false)]
    [InlineData(400, true)]
    [InlineData(1200, false)]
    [InlineData(1200, true)]
    public async Task Probe_load_on_a_slow_disk(int fsyncMilliseconds, bool withDaemonSet)
    {
        await using var cluster = await KubeadmCluster.StartAsync();
        var chart = await RenderedChart.RenderAsync();
        var leader = await cluster.WaitForLeaderAsync();
        var (slow, healthy) = (cluster.Nodes.First(node => node != leader), cluster.Nodes.Last(node => node != leader));
        var server = cluster.Add(await slow.StartApiServerAsync());
        var kubelet = cluster.Add(new LeaseRenewer(server, slow.Name));
        if (withDaemonSet)
        {
            await cluster.StartOnEachNodeAsync(node => ExporterPod.StartAsync(chart, node));
        }

        cluster.Add(await slow.Etcd.DelayFdatasyncAsync(TimeSpan.FromMilliseconds(fsyncMilliseconds)));
        var duration = TimeSpan.FromSeconds(60);
        var startedAt = Stopwatch.GetTimestamp();
        var entriesBefore = await CountEntriesAsync();
        var readiness = SampleAsync(() => server.RespondsAsync("/readyz", CheckTimeout), startedAt, duration);
        await WriteLikeControlPlaneAsync(leader, duration);
        var rate = (await CountEntriesAsync() - entriesBefore) / Stopwatch.GetElapsedTime(startedAt).TotalSeconds;
        var ready = await readiness;
        var renewals = Describe(kubelet.GetRenewalsSince(startedAt), startedAt);
        output.WriteLine(FormattableString.Invariant($"{rate:0.00} entries/s; /readyz: {ready}; Lease: {renewals}"));

        Task<double?> CountEntriesAsync() => healthy.TryGetEtcdMetricAsync("etcd_server_proposals_committed_total");
    }

    /// <summary>An idle kubeadm cluster of three commits 2.5 proposals a second. One API server and one kubelet send 0.2.</summary>
    private static async Task WriteLikeControlPlaneAsync(KubeadmNode node, TimeSpan duration)
    {
        const double WritesPerSecond = 2.3;
        var random = new Random(1);
        var writes = Enumerable.Range(0, (int)(duration.TotalSeconds * WritesPerSecond)).Select(async _ =>
        {
            await Task.Delay(duration * random.NextDouble());
            return await node.TryEtcdctlAsync("put", "/load", "value");
        });
        (await Task.WhenAll(writes)).Should().NotContain(false, "the leader and one follower are fast");
    }

    private static Dictionary<string, Func<Task<bool>>> CreateChecks(KubeadmNode node, KubeApiServer server, ExporterPod pod)
    {
        var checks = new Dictionary<string, Func<Task<bool>>>
        {
            ["API server /readyz"] = () => server.RespondsAsync("/readyz", CheckTimeout),
            ["etcdctl endpoint health"] = () => node.TryEtcdctlAsync("endpoint", "health"),
            ["exporter reports the member"] = async () =>
                !(await pod.ScrapeAsync()).Text.Samples("etcd_probe_endpoint_cause_info")
                    .Any(sample => sample.Has(("etcd_endpoint", node.Etcd.Endpoint))),
        };
        foreach (var path in (string[])["/health", "/readyz", "/livez", "/health?serializable=true"])
        {
            checks[$"etcd {path}"] = async () => await PlainHttp.TryGetAsync(node.EtcdMetricsUrl + path, CheckTimeout) is not null;
        }

        return checks;
    }

    /// <summary>Injects the fault, which lasts until the cluster is disposed, and returns the timestamp at which it began.</summary>
    private static async Task<long> InjectAsync(string fault, KubeadmCluster cluster, KubeadmNode node, KubeApiServer server)
    {
        if (fault != "nospace")
        {
            cluster.Add(await node.Etcd.DelayFdatasyncAsync(fault == "slow" ? SlowFsync : TimeSpan.FromMinutes(10)));
            return Stopwatch.GetTimestamp();
        }

        var configMap = new JsonObject
        {
            ["metadata"] = new JsonObject { ["generateName"] = "filler-" },
            ["data"] = new JsonObject { ["value"] = new string('x', 500_000) },
        }.ToJsonString();
        await Condition.EventuallyAsync(
            async () =>
            {
                using var body = new StringContent(configMap, Encoding.UTF8, "application/json");
                using var response = await server.Http.PostAsync(new Uri("/api/v1/namespaces/default/configmaps", UriKind.Relative), body);
                return !response.IsSuccessStatusCode
                    && (await response.Content.ReadAsStringAsync()).Contains("database space exceeded", StringComparison.Ordinal);
            },
            TimeSpan.FromSeconds(60),
            "the quota is exceeded");
        return Stopwatch.GetTimestamp();
    }

    /// <summary>Starts a check every second without waiting for the previous one, so that slow checks are not undersampled.</summary>
    private static async Task<string> SampleAsync(Func<Task<bool>> check, long faultAt, TimeSpan duration)
    {
        var samples = new List<Task<TimeSpan?>>();
        using var timer = new PeriodicTimer(SampleInterval);
        do
        {
            samples.Add(GetFailureTimeAsync());
        }
        while (await timer.WaitForNextTickAsync() && Stopwatch.GetElapsedTime(faultAt) < duration);

        return DescribeFailures(await Task.WhenAll(samples));

        async Task<TimeSpan?> GetFailureTimeAsync() => await check() ? null : Stopwatch.GetElapsedTime(faultAt);
    }

    private static string Describe(IReadOnlyList<LeaseRenewer.Renewal> renewals, long faultAt)
    {
        var failures = renewals.Select(r => r.Succeeded ? (TimeSpan?)null : Stopwatch.GetElapsedTime(faultAt, r.StartedAt) + r.Duration);
        var median = renewals.Select(r => r.Duration.TotalSeconds).Order().ElementAt(renewals.Count / 2);
        return FormattableString.Invariant($"{DescribeFailures([.. failures])}, median duration {median:0.0} s");
    }

    /// <param name="samples">For each sample, when it failed, or null if it passed.</param>
    private static string DescribeFailures(TimeSpan?[] samples) => $"{samples.Count(s => s is not null)} of {samples.Length} failed"
        + (samples.Min() is { } first ? FormattableString.Invariant($", first after {first.TotalSeconds:0} s") : "");

    private static async Task<string> ReadWatchAsync(HttpResponseMessage watch, TimeSpan duration)
    {
        var (startedAt, lastEventAfter) = (Stopwatch.GetTimestamp(), TimeSpan.Zero);
        using var cancellation = new CancellationTokenSource(duration);
        using var reader = new StreamReader(await watch.Content.ReadAsStreamAsync());
        try
        {
            while (await reader.ReadLineAsync(cancellation.Token) is { } line && (string?)JsonNode.Parse(line)!["type"] != "ERROR")
            {
                lastEventAfter = Stopwatch.GetElapsedTime(startedAt);
            }

            return FormattableString.Invariant($"ended after {Stopwatch.GetElapsedTime(startedAt).TotalSeconds:0} s");
        }
        catch (OperationCanceledException)
        {
            return FormattableString.Invariant($"still open, last event after {lastEventAfter.TotalSeconds:0} s");
        }
    }
}
