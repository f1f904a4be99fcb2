using System.Text.Json;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Grafana;
using EtcdProbeExporter.IntegrationTests.Support;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Json;

namespace EtcdProbeExporter.IntegrationTests.Web;

/// <summary>Tests the availability that the manual's query, the dashboards and <c>report</c> give.</summary>
public sealed class AvailabilityTests(ITestOutputHelper output)
{
    private const int PhaseWrites = 12;

    private static readonly string Query = Regex.Match(
        File.ReadAllText(Path.Combine(Repository.Root, "docs", "prometheus.md")),
        "(?s)## Availability.*?```promql\n(.*?)\n```").Groups[1].Value;

    [Fact]
    public void Both_dashboards_use_the_query_of_the_manual() => Dashboards.All.SelectMany(dashboard => dashboard.Queries)
        .Where(query => query.Panel == "Availability")
        .Select(query => Regex.Replace(query.Expression, "job=.*?etcd_cluster=~?\"[^\"]*\",?", ""))
        .Select(query => query.Replace("{}", "").Replace("$__range", "30d"))
        .Should().Equal(Query, Query);

    /// <summary>Each series has one sample per minute for 40 minutes. The query runs later, as it does for a past month.</summary>
    [ToolFact("promtool")]
    public Task Query_counts_outages_and_alarms_but_not_the_problems_of_an_exporter()
    {
        (string, string)[] series =
        [
            (Writable("outage", "a"), "1x9 0x9 1x19 stale"), (Writable("outage", "b"), "1x9 0x9 1x19 stale"),
            (Writable("isolated", "a"), "1x9 0x29 stale"), (Writable("isolated", "b"), "1x39 stale"),
            (Writable("replaced", "a"), "0x9 stale"), (Writable("replaced", "b"), "_x10 1x29 stale"),
            (Writable("password", "a"), "1x9 stale _x19 0x9 stale"),
            (Writable("alarm", "a"), "_x10 1x29 stale"),
            ("""etcd_probe_member_alarm{etcd_cluster="alarm",alarm="CORRUPT"}""", "1x9 stale"),
            ("""etcd_probe_cluster_attempts_total{etcd_cluster="alarm",operation="put"}""", "0x39 stale"),
            ("""etcd_probe_member_alarm{etcd_cluster="read-only",alarm="NOSPACE"}""", "1x9 stale"),
        ];
        var query = Query.Replace("[30d:", "[1d:"); // promtool's tests load at most 10,000 samples.
        return PromQlCheck.RunAsync("1m", series, [
            new("availability", $"round(100 * {query})", "23h", Expect(75, 100, 75, 50, 75)),
            new("observed minutes", query.Replace("avg_over_time", "count_over_time"), "23h", Expect(40, 40, 40, 20, 40)),
            new("next period", query, "25h"),
        ]);

        static string Writable(string cluster, string instance) =>
            $$"""etcd_probe_cluster_writable{etcd_cluster="{{cluster}}",instance="{{instance}}"}""";

        static (string, double)[] Expect(params double[] values) =>
            [.. "outage isolated replaced password alarm".Split(' ').Select(name => $$"""{etcd_cluster="{{name}}"}""").Zip(values)];
    }

    [ToolFact("promtool")]
    public Task Query_keeps_the_sites_of_a_shared_store_apart()
    {
        const string East = """{etcd_cluster="default",cluster="east"}""";
        const string West = """{etcd_cluster="default",cluster="west"}""";
        const string North = """{etcd_cluster="default",cluster="north"}""";
        (string, string)[] series =
        [
            ("etcd_probe_cluster_writable" + East, "1x9 stale"),
            ("etcd_probe_cluster_writable" + West, "0x9 stale"),
            ("etcd_probe_member_alarm" + North, "1x9 stale"),
            ("""etcd_probe_cluster_attempts_total{etcd_cluster="default",cluster="north",operation="put"}""", "0x9 stale"),
        ];
        return PromQlCheck.RunAsync("1m", series, [new("sites", Query.Replace("[30d:", "[1d:"), "1h", (East, 1), (West, 0), (North, 0))]);
    }

    /// <summary>The client has its own user, and can write while the exporters' password is wrong.</summary>
    [EtcdFact("prometheus")]
    [Trait("Run", "release")]
    public async Task Query_and_report_agree_with_a_client_through_an_outage_NOSPACE_and_a_wrong_password()
    {
        await using var etcd = await EtcdCluster.StartAsync(1, ["--bcrypt-cost", "4"]);
        var member = etcd.Members[0];
        foreach (var command in ProbeUser.SetupCommands)
        {
            await etcd.EtcdctlAsync(command);
        }

        await using var exporter = await StartExporterAsync();
        await using var second = await StartExporterAsync();
        await using var prometheus = await PrometheusProcess.StartAsync($$"""
            global: { scrape_interval: 1s, scrape_timeout: 1s }
            scrape_configs:
              - job_name: probe
                static_configs: [{ targets: ['127.0.0.1:{{exporter.Port}}', '127.0.0.1:{{second.Port}}'] }]
            """);
        await Condition.EventuallyAsync(
            () => prometheus.QueryAsync("etcd_probe_cluster_writable"), v => v is [1, 1], Condition.Deadline, "both exporters are scraped");
        using var http = new HttpClient { BaseAddress = new Uri($"http://{member.Endpoint}"), Timeout = Condition.Deadline };
        using var everySecond = new PeriodicTimer(TimeSpan.FromSeconds(1));
        var began = DateTimeOffset.UtcNow;
        var acknowledgedAt = began;
        var downSeconds = 0.0;

        await WriteAsync(3);
        await member.KillAsync();
        await WriteAsync(PhaseWrites);
        member.Start();
        await WriteAsync(PhaseWrites);
        (await PostAsRootAsync("maintenance/alarm", new { action = "ACTIVATE", memberID = 1, alarm = "NOSPACE" })).Should().BeTrue();
        var starting = StartExporterAsync();
        await WriteAsync(PhaseWrites);
        await using var late = await starting;
        await WriteAsync(4);
        var lateScrape = await late.ScrapeAsync();
        (await PostAsRootAsync("maintenance/alarm", new { action = "DEACTIVATE", memberID = 1, alarm = "NOSPACE" })).Should().BeTrue();
        await WriteAsync(PhaseWrites);
        (await PostAsRootAsync("auth/user/changepw", new { name = "prober", password = "changed" })).Should().BeTrue();
        var hiddenSince = DateTimeOffset.UtcNow;
        await WriteAsync(2 * PhaseWrites);

        var ended = DateTimeOffset.UtcNow;
        var range = $"[{(int)(ended - began).TotalSeconds}s:1s]";
        var queried = (await prometheus.QueryAsync(Query.Replace("[30d:1m]", range))).Single();
        var summary = await SummarizeAsync(exporter, "--since", $"{began:O}", "--until", $"{ended:O}");
        var measured = 1 - downSeconds / (hiddenSince - began).TotalSeconds;
        output.WriteLine($"client: {measured} ({downSeconds} s); query: {queried}; report: {summary}");
        downSeconds.Should().BeGreaterThan(2 * PhaseWrites);

        // The gauge shows each of the two outages up to five seconds late: the interval, the timeout, an evaluation and a scrape.
        var lag = 2 * 5 / (hiddenSince - began).TotalSeconds;
        queried.Should().BeInRange(measured - 0.12, measured + lag + 0.03);
        (await prometheus.QueryAsync(Query)).Should().ContainSingle("the query also runs with its own range and step");
        summary.Availability.Should().BeApproximately(measured, 0.12);
        summary.NotWritableSeconds.Should().BeApproximately(downSeconds, 8);
        summary.NotObservedSeconds.Should().BeApproximately((ended - hiddenSince).TotalSeconds, 8);
        (await SummarizeAsync(exporter, "--since", "1d")).Complete.Should().BeFalse();
        (await SummarizeAsync(late)).NotWritableSeconds.Should().BeGreaterThan(2, "this exporter started during the alarm");
        lateScrape.Text.Samples("etcd_probe_member_alarm").Should().NotBeEmpty();
        lateScrape.ClusterMetric("attempts_total", ("operation", "put")).Should().NotBeNull("the query needs this series");

        Task<ExporterProcess> StartExporterAsync() => ExporterProcess.StartAsync(etcd, "2s", "--user", ProbeUser.Credentials);

        async Task WriteAsync(int count)
        {
            for (var i = 0; i < count; i++)
            {
                await everySecond.WaitForNextTickAsync();
                if (await PostAsRootAsync("kv/put", new { key = "a2V5", value = "" }))
                {
                    // A write that blocks while the member starts also leaves the client without writes.
                    var now = DateTimeOffset.UtcNow;
                    var gap = (now - acknowledgedAt).TotalSeconds;
                    downSeconds += gap > 3 ? gap - 1 : 0;
                    acknowledgedAt = now;
                }
            }
        }

        async Task<bool> PostAsRootAsync(string path, object body)
        {
            try
            {
                using var login = await http.PostAsJsonAsync("/v3/auth/authenticate", new { name = "root", password = "root" });
                var token = (await login.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>()).GetProperty("token");
                using var request = new HttpRequestMessage(HttpMethod.Post, $"/v3/{path}") { Content = JsonContent.Create(body) };
                request.Headers.TryAddWithoutValidation("Authorization", token.GetString());
                using var response = await http.SendAsync(request);
                return response.IsSuccessStatusCode;
            }
            catch (HttpRequestException)
            {
                return false; // The member is down.
            }
        }
    }

    private static async Task<AvailabilitySummary> SummarizeAsync(ExporterProcess exporter, params string[] flags)
    {
        var report = await ExporterProcess.RunAsync(["report", "--url", $"http://127.0.0.1:{exporter.Port}", "-o", "json", .. flags]);
        report.ExitCode.Should().Be(0, report.Errors);
        return JsonSerializer.Deserialize(report.Output, IncidentJson.Compact.IncidentsDocument)!.Summary!.Single();
    }
}
