using System.Globalization;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Probing;

/// <summary>Breaks the JSON gateway of real members in each known way, while gRPC keeps working.</summary>
public sealed class JsonGatewayTests
{
    private const string Ticket = "warning EtcdJsonGatewayFailing: ";
    private const string Page = "critical EtcdJsonGatewayFailing: ";
    private const string Notice = "info EtcdJsonGatewayFailing: ";

    private static readonly string[] Disabled = ["--enable-grpc-gateway=false"];

    [EtcdFact]
    public async Task Rollout_that_disables_the_gateway_stops_the_check_and_becomes_critical_with_the_last_member()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => GetSuccess(s, m) == 1), "every gateway works");

        await RestartAsync(etcd, etcd.Members[0], Disabled);

        await WaitForFindingAsync(exporter, Ticket, "m0", "HTTP 404: 404 page not found", "--enable-grpc-gateway");
        string[] check =
        [
            "check", "--endpoints", etcd.Endpoints, "--probe.timeout", ExporterProcess.LongTimeout,
            "--min-failure-tolerance", "1", "--fail-on", "critical",
        ];
        var stopped = await ExporterProcess.RunAsync(check);
        stopped.ExitCode.Should().Be(1, stopped.Output);
        stopped.Errors.Should().ContainAll("the JSON gateway did not work on m0,", "--probe.json-gateway=false");
        var skipped = await ExporterProcess.RunAsync([.. check, "--probe.json-gateway=false"]);
        skipped.ExitCode.Should().Be(0, skipped.Output + skipped.Errors);

        await RestartAsync(etcd, etcd.Members[1], Disabled);
        await RestartAsync(etcd, etcd.Members[2], Disabled);

        await WaitForFindingAsync(exporter, Page, "m2", "HTTP 404");
        await exporter.EventuallyAsync(
            s => etcd.Members.All(m => GetSuccess(s, m) == 0 && s.State(m) == "healthy")
                && s.ClusterMetric("writable") == 1 && s.ClusterMetric("incident_open") == 1,
            "the cluster is writable, and has an incident");
        (await exporter.GetPageAsync("/api/v1/incidents")).Should().Contain("json_gateway_disabled");
        (await exporter.GetPageAsync("/")).Should().ContainAll("is failing JSON gateway requests", "HTTP 404");

        await RestartAsync(etcd, etcd.Members[0], []);

        await WaitForFindingAsync(exporter, Ticket, "m2");
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Cluster_without_a_gateway_has_only_a_notice_unless_the_gateway_is_required()
    {
        await using var etcd = await EtcdCluster.StartAsync(1, Disabled);
        await using var exporter = await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout);
        await WaitForFindingAsync(exporter, Notice, "HTTP 404");

        await etcd.Members[0].StopAsync();
        await exporter.EventuallyAsync(s => GetSuccess(s, etcd.Members[0]) is null, "the result is withdrawn");
        etcd.Members[0].Start();

        await WaitForFindingAsync(exporter, Notice, "HTTP 404");
        (await exporter.ScrapeAsync()).Text.Value("etcd_probe_json_gateway_failure_info", ("expected", "unknown")).Should().Be(1);
        string[] check = ["check", "--endpoints", etcd.Endpoints, "--probe.timeout", ExporterProcess.LongTimeout, "--fail-on", "critical"];
        (await ExporterProcess.RunAsync(check)).ExitCode.Should().Be(0);
        (await ExporterProcess.RunAsync([.. check, "--probe.json-gateway=true"])).ExitCode.Should().Be(1);
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Certificate_faults_are_named_and_a_common_name_only_warns()
    {
        using var certificates = new TestCertificates();
        var server = certificates.Sign("server");
        var serverOnly = certificates.Sign("server-only", allowsClientAuth: false);
        var client = certificates.Sign("client");
        await using var etcd = await EtcdCluster.StartAsync(
            1,
            ["--cert-file", server.CertFile, "--key-file", server.KeyFile, "--trusted-ca-file", certificates.CaFile, "--client-cert-auth"],
            scheme: "https");
        var member = etcd.Members[0];
        string[] tls = ["--cacert", certificates.CaFile, "--cert", client.CertFile, "--key", client.KeyFile];
        await using var exporter =
            await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout, [.. tls, "--user", ProbeUser.Credentials]);
        await exporter.EventuallyAsync(s => GetSuccess(s, member) == 1, "the gateway works");

        await member.StopAsync();
        member.ExtraArguments = ["--cert-file", serverOnly.CertFile, "--key-file", serverOnly.KeyFile];
        member.Start();

        await WaitForFindingAsync(exporter, Page, "HTTP 503: ", "cannot connect to its own member");

        foreach (var command in ProbeUser.SetupCommands)
        {
            await etcd.EtcdctlAsync([.. tls, .. command], $"https://{member.Endpoint}");
        }

        await WaitForFindingAsync(exporter, Ticket, "HTTP 400: CommonName of client", "depends on the caller's certificate");
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Gateway_whose_streams_are_used_up_is_named_and_a_frozen_member_is_not()
    {
        const int MaxStreams = 20;
        await using var etcd = await EtcdCluster.StartAsync(1, [$"--max-concurrent-streams={MaxStreams}"]);
        var member = etcd.Members[0];
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await exporter.EventuallyAsync(s => GetSuccess(s, member) == 1, "the gateway works");

        await member.FreezeAsync();
        await exporter.EventuallyAsync(s => s.State(member) == "unresponsive" && GetSuccess(s, member) is null, "the member is frozen");
        await member.ThawAsync();
        await exporter.EventuallyAsync(s => GetSuccess(s, member) == 1, "the gateway works again");
        (await exporter.GetPageAsync("/api/v1/incidents")).Should().NotContain("json_gateway");

        using (var http = new HttpClient { Timeout = Condition.Deadline })
        {
            var watches = await Task.WhenAll(Enumerable.Range(0, MaxStreams).Select(_ => OpenWatchAsync(http, member)));

            await WaitForFindingAsync(exporter, Page, "no response within 3s", "--max-concurrent-streams");
            Array.ForEach(watches, watch => watch.Dispose());
        }

        await exporter.EventuallyAsync(s => GetSuccess(s, member) == 1, "the gateway works without the watches");
    }

    [EtcdFact("3.5")]
    [Trait("Run", "each-release")]
    public async Task Gateway_on_its_own_port_is_named_until_a_reload_sets_its_url()
    {
        var release = EtcdRelease.IsOlderThan("3.5") ? "3.5" : null; // The flag is new in 3.4.25, which is after the tested 3.4.
        await using var etcd = await EtcdCluster.StartAsync(1, release: release);
        var member = etcd.Members[0];
        var port = Ports.Next();
        await using var file = new ConfigurationFile(Configure(""));
        await using var exporter = await ExporterProcess.StartAsync(
            ["--config.file", file.Path, "--probe.interval", "1s", "--probe.timeout", ExporterProcess.LongTimeout]);
        await exporter.EventuallyAsync(s => GetSuccess(s, member) == 1, "the gateway works");

        await RestartAsync(etcd, member, ["--listen-client-http-urls", $"http://127.0.0.1:{port}"]);

        await WaitForFindingAsync(exporter, Page, "--listen-client-http-urls");

        await ReloadAsync($"json_gateway_url: 'http://{{host}}:{port}/elsewhere'");
        await WaitForFindingAsync(exporter, Page, "HTTP 404"); // The reload has kept the memory of a working gateway.

        await ReloadAsync($"json_gateway_url: 'http://{{host}}:{port}'");
        await exporter.EventuallyAsync(s => GetSuccess(s, member) == 1, "the gateway works at its own port");

        await ReloadAsync("probe: { json_gateway: false }");
        await exporter.EventuallyAsync(
            s => s.Text.Value("etcd_probe_json_gateway_enabled") == 0 && GetSuccess(s, member) is null, "the probe is off");

        string Configure(string setting) => $"clusters: [{{ name: default, endpoints: ['{member.Endpoint}'], {setting} }}]";

        Task ReloadAsync(string setting)
        {
            file.Write(Configure(setting));
            return exporter.SignalAsync("HUP");
        }
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Probe_of_a_read_only_user_adds_no_login_and_no_failed_request()
    {
        await using var etcd = await EtcdCluster.StartAsync(1);
        var member = etcd.Members[0];
        foreach (var command in ProbeUser.SetupCommands)
        {
            await etcd.EtcdctlAsync([.. command.Select(word => word == "readwrite" ? "read" : word)]);
        }

        await using var exporter = await ExporterProcess.StartAsync(
            etcd, ExporterProcess.LongTimeout, "--user", ProbeUser.Credentials, "--write", "none");
        var started = await exporter.EventuallyAsync(s => GetSuccess(s, member) == 1, "the gateway works");
        var logins = await CountRequestsAsync(member, "Authenticate", "OK");

        await exporter.EventuallyAsync(
            s => s.Attempts(member, "get_local") >= started.Attempts(member, "get_local") + 5 && GetSuccess(s, member) == 1,
            "five more rounds complete");

        (await CountRequestsAsync(member, "Authenticate", "OK")).Should().Be(logins).And.BePositive();
        (await CountRequestsAsync(member, "Range", "(?!OK)\\w+")).Should().Be(0);
    }

    [EtcdFact]
    public async Task Token_that_keeps_expiring_fails_no_gateway()
    {
        using var certificates = new TestCertificates();
        using var key = RSA.Create(2048);
        var keyFile = Path.Combine(certificates.DirectoryPath, "jwt.pem");
        await File.WriteAllTextAsync(keyFile, key.ExportRSAPrivateKeyPem());
        await using var etcd = await EtcdCluster.StartAsync(1, [$"--auth-token=jwt,priv-key={keyFile},sign-method=RS256,ttl=3s"]);
        var member = etcd.Members[0];
        foreach (var command in ProbeUser.SetupCommands)
        {
            await etcd.EtcdctlAsync(command);
        }

        await using var exporter = await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout, "--user", ProbeUser.Credentials);
        var logins = await CountRequestsAsync(member, "Authenticate", "OK");

        await Condition.EventuallyAsync(
            () => CountRequestsAsync(member, "Authenticate", "OK"), count => count >= logins + 3, Condition.Deadline, "tokens expire");

        await exporter.EventuallyAsync(s => GetSuccess(s, member) == 1, "the gateway works");
        (await exporter.GetPageAsync("/api/v1/incidents")).Should().NotContain("json_gateway");
    }

    private static double? GetSuccess(Scrape scrape, EtcdMember member) =>
        scrape.Text.Value("etcd_probe_json_gateway_success", ("etcd_endpoint", member.Endpoint));

    private static async Task RestartAsync(EtcdCluster etcd, EtcdMember member, string[] arguments)
    {
        await member.StopAsync();
        member.ExtraArguments = arguments;
        member.Start();
        await etcd.WaitForEtcdctlAsync(["put", "restarted", member.Name], member);
    }

    private static Task<string> WaitForFindingAsync(ExporterProcess exporter, params string[] parts) => Condition.EventuallyAsync(
        async () => string.Join('\n', await exporter.GetFindingsAsync()),
        findings => findings.Split('\n').Any(finding => parts.All(part => finding.Contains(part, StringComparison.Ordinal))),
        Condition.Deadline,
        $"a finding has {string.Join(", ", parts)}");

    private static async Task<HttpResponseMessage> OpenWatchAsync(HttpClient http, EtcdMember member)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, $"http://{member.Endpoint}/v3/watch")
        {
            Content = new StringContent("""{"create_request":{"key":"YQ=="}}"""),
        };
        return await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
    }

    private static async Task<double> CountRequestsAsync(EtcdMember member, string method, string codePattern)
    {
        using var http = new HttpClient { Timeout = Condition.Deadline };
        var metrics = await http.GetStringAsync($"http://{member.Endpoint}/metrics");
        return Regex.Matches(metrics, $$"""grpc_server_handled_total\{grpc_code="{{codePattern}}",grpc_method="{{method}}".*\} (\S+)""")
            .Sum(match => double.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture));
    }
}
