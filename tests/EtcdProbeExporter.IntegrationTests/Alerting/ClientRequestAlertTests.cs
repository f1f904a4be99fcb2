using System.Text;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Kubernetes;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Alerting;

/// <summary>Evaluates the alerts about the clients' requests on real etcd, with shorter durations and unchanged rates.</summary>
public sealed class ClientRequestAlertTests : IDisposable
{
    private const int Speedup = 12;
    private const string Firing = """ALERTS{alertname=~"EtcdClientRequests.+",alertstate="firing"}""";

    private static readonly string[] Extensive = ["--metrics", "extensive"];
    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(3);

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("client-request-rules-");

    [EtcdFact("prometheus")]
    [Trait("Run", "each-release")]
    public async Task Refused_logins_open_the_ticket_and_routine_errors_do_not_count()
    {
        await using var etcd = await EtcdCluster.StartAsync(1, ["--bcrypt-cost", "4"]);
        await etcd.EtcdctlAsync(["put", "a", "1"]);
        await etcd.EtcdctlAsync(["put", "a", "2"]);
        await etcd.EtcdctlAsync(["compact", "3"]);
        foreach (var command in ProbeUser.SetupCommands)
        {
            await etcd.EtcdctlAsync(command);
        }

        await using var exporter = await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout, "--user", ProbeUser.Credentials);
        await using var prometheus = await StartPrometheusAsync(etcd, exporter);
        using var client = PlainHttp.CreateClient(etcd.Members[0].ClientPort);

        await Condition.EventuallyAsync(
            async () =>
            {
                await SendRoutineRequestsAsync(client);
                await PostAsync(client, "auth/authenticate", """{"name":"root","password":"changed"}""");
                return await prometheus.QueryAsync(Firing);
            },
            firing => firing.Count > 0,
            Deadline,
            "the ticket opens");

        // The latest scrape can time out on a busy machine.
        (await prometheus.QueryLabelValuesAsync("last_over_time(grpc_server_handled_total[1m]) > 10", "grpc_code")).Should()
            .Contain(["InvalidArgument", "Unauthenticated", "OutOfRange", "NotFound"]);
        (await prometheus.QueryAsync("""sum(last_over_time(grpc_server_handled_total{grpc_method="Watch",grpc_code!="OK"}[1m])) > 10"""))
            .Should().NotBeEmpty();
        (await prometheus.QueryLabelValuesAsync("max_over_time(instance_method:etcd_requests_failed:rate1m[1h]) > 0.5", "grpc_method"))
            .Should().Equal("Authenticate");
    }

    [EtcdFact("prometheus", "strace")]
    public async Task Three_exporters_with_a_short_interval_open_no_ticket_on_a_slow_disk()
    {
        await using var etcd = await EtcdCluster.StartAsync(3, Extensive);
        await using var first = await ExporterProcess.StartAsync(etcd, "1s");
        await using var second = await ExporterProcess.StartAsync(etcd, "1s");
        await using var third = await ExporterProcess.StartAsync(etcd, "5s");
        await using var prometheus = await StartPrometheusAsync(etcd, first, second, third);
        await using var firstDisk = await etcd.Members[0].DelayFdatasyncAsync(TimeSpan.FromSeconds(1.2));
        await using var secondDisk = await etcd.Members[1].DelayFdatasyncAsync(TimeSpan.FromSeconds(1.2));
        await using var thirdDisk = await etcd.Members[2].DelayFdatasyncAsync(TimeSpan.FromSeconds(1.2));

        await Condition.EventuallyAsync(
            () => prometheus.QueryAsync("max(count_over_time((instance_method:etcd_requests_slow:rate1m > 0.5)[1h:1s])) > 55"),
            exceeded => exceeded.Count > 0,
            Deadline,
            "the probes alone have exceeded the rate for longer than the alerts wait");

        (await GetFiredAsync(prometheus)).Should().BeEmpty();
    }

    [KubernetesFact("prometheus")]
    public async Task Kubernetes_and_a_rolling_restart_under_load_open_no_ticket()
    {
        await using var etcd = await EtcdCluster.StartAsync(3, Extensive);
        await using var apiServer = await KubeApiServer.StartAsync(string.Join(',', etcd.Members.Select(m => $"http://{m.Endpoint}")));
        await apiServer.StartControllerManagerAsync();
        await using var kubelet = new LeaseRenewer(apiServer, "node");
        await using var exporter = await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout);
        await using var prometheus = await StartPrometheusAsync(etcd, exporter);
        await using var load = new WriteLoad(etcd.Members, clients: 3, valueBytes: 64, TimeSpan.FromMilliseconds(200));
        await apiServer.KubectlAsync("create", "deployment", "web", "--image=web.invalid/web", "--replicas=20");

        foreach (var member in etcd.Members)
        {
            await member.StopAsync();
            member.Start();
            await etcd.WaitForEtcdctlAsync(["put", "restarted", member.Name], member);
        }

        await apiServer.KubectlAsync("delete", "deployment", "web");
        await Condition.EventuallyAsync(
            () => prometheus.QueryAsync("""time() - process_start_time_seconds{job="members"} > 35"""),
            members => members.Count == etcd.Members.Count,
            Deadline,
            "the cluster has been up for longer than the alert for failures waits");

        (await GetFiredAsync(prometheus)).Should().BeEmpty();
    }

    public void Dispose() => _directory.Delete(recursive: true);

    private static Task<IReadOnlyList<string>> GetFiredAsync(PrometheusProcess prometheus) =>
        prometheus.QueryLabelValuesAsync($"max_over_time({Firing}[1h])", "alertname");

    /// <summary>Renews an invalid token, reads a compacted revision, revokes a missing lease and cancels a watch.</summary>
    private static async Task SendRoutineRequestsAsync(HttpClient client)
    {
        await PostAsync(client, "kv/range", """{"key":"YQ=="}""", token: "expired.1");
        var login = await PostAsync(client, "auth/authenticate", """{"name":"root","password":"root"}""");
        var token = (string)JsonNode.Parse(login)!["token"]!;
        await PostAsync(client, "kv/range", """{"key":"YQ==","revision":2}""", token);
        await PostAsync(client, "lease/revoke", """{"ID":1}""", token);

        using var watch = CreateRequest("watch", """{"create_request":{"key":"YQ=="}}""", token);
        using var created = await client.SendAsync(watch, HttpCompletionOption.ResponseHeadersRead);
        created.EnsureSuccessStatusCode();
    }

    private static async Task<string> PostAsync(HttpClient client, string path, string body, string? token = null)
    {
        using var request = CreateRequest(path, body, token);
        using var response = await client.SendAsync(request);
        return await response.Content.ReadAsStringAsync();
    }

    private static HttpRequestMessage CreateRequest(string path, string body, string? token)
    {
        var request = new HttpRequestMessage(HttpMethod.Post, $"/v3/{path}") { Content = new StringContent(body, Encoding.UTF8) };
        if (token is not null)
        {
            request.Headers.TryAddWithoutValidation("Authorization", token);
        }

        return request;
    }

    /// <summary>Scrapes the members through the first exporter, and waits until the rules have data for each.</summary>
    private async Task<PrometheusProcess> StartPrometheusAsync(EtcdCluster etcd, params ExporterProcess[] exporters)
    {
        var rules = AcceleratedRules.Write(_directory.FullName, factor: Speedup, files: "etcd-server.rules.yml");
        var prometheus = await PrometheusProcess.StartAsync($$"""
            global: { scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s }
            rule_files: ['{{rules}}']
            scrape_configs:
              - job_name: probes
                static_configs: [{ targets: [{{string.Join(", ", exporters.Select(exporter => $"'127.0.0.1:{exporter.Port}'"))}}] }]
              - job_name: members
                http_sd_configs: [{ url: 'http://127.0.0.1:{{exporters[0].Port}}/sd/etcd', refresh_interval: 1s }]
            """);
        try
        {
            await Condition.EventuallyAsync(
                () => prometheus.QueryAsync("""instance_method:etcd_requests_failed:rate1m{grpc_method="Range"}"""),
                members => members.Count == etcd.Members.Count,
                Deadline,
                "the rules have data for every member");
            return prometheus;
        }
        catch
        {
            await prometheus.DisposeAsync();
            throw;
        }
    }
}
