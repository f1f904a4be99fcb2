using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.FirstSteps;

/// <summary>Tests that the exporter reports its own problems as its own, and nothing else.</summary>
public sealed class MisconfiguredExporterTests
{
    private const string OwnProblem = "own user or configuration";

    /// <summary>The prefix and the user name would break a command that does not quote them.</summary>
    [EtcdTheory]
    [InlineData("check")]
    [InlineData("runbook")]
    [Trait("Run", "each-release")]
    public async Task Suggested_command_grants_the_denied_permission(string source)
    {
        const string Prefix = "-it's  a $prefix; `id`/", User = "pat roni";
        await using var etcd = await EtcdCluster.StartAsync(1, ["--bcrypt-cost", "4"]);
        string[] role = source == "check" ? ["readwrite", "/service/"] : ["read", Prefix];
        await EnableAuthAsync(
            etcd, ["role", "add", "other"], ["role", "grant-permission", "--prefix=true", "--", "other", .. role],
            ["user", "add", $"{User}:secret"], ["user", "grant-role", User, "other"]);
        await using var file = new ConfigurationFile($$"""
            clusters:
              - endpoints: [{{etcd.Endpoints}}]
                auth: { username: {{User}}, password: secret }
                probe: { interval: 1s, timeout: 3s, key_prefix: "{{Prefix}}" }
            """);
        string[] flags = ["--config.file", file.Path];
        await using var exporter = await ExporterProcess.StartAsync(flags);

        var denied = await exporter.EventuallyAsync(s => s.ClusterMetric("exporter_misconfigured") == 1, "the gauge is 1");
        var output = await AssertOwnProblemAsync(flags, "key prefix");

        denied.Text.Samples("etcd_probe_cluster_diagnosis_rank").Single().Labels["first_step"].Should().Contain(Prefix)
            .And.EndWith(FindCommand(output));
        (await exporter.GetPageAsync("/")).Should().Contain(OwnProblem).And.Contain("<pre>etcdctl role add");
        var script = FindCommand(output);
        if (source == "runbook")
        {
            var command = output.Split('\n').Single(line => line.StartsWith("runbook: ", StringComparison.Ordinal));
            var arguments = command[command.IndexOf(" runbook ", StringComparison.Ordinal)..];
            var runbook = await RunningProcess.RunAsync("bash", ["-c", string.Join(' ', ExporterProcess.Command) + arguments]);
            script = runbook[runbook.IndexOf("export PROBE_USER", StringComparison.Ordinal)..];
        }

        await RunAsync(etcd, script, ("ETCDCTL_ENDPOINTS", etcd.Endpoints), ("ETCDCTL_USER", "root:root"));
        await exporter.EventuallyAsync(
            s => s.State(etcd.Members[0]) == "healthy" && s.ClusterMetric("writable") == 1
                && s.ClusterMetric("exporter_misconfigured") == 0,
            "the probes recover");
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Suggested_command_creates_the_user_of_a_client_certificate()
    {
        using var authority = new TestCertificates();
        await using var etcd = await StartTlsAsync(authority);
        var (root, client) = (authority.Sign("root"), authority.Sign("client"));
        (string, string)[] asRoot =
        [
            ("ETCDCTL_ENDPOINTS", $"https://{etcd.Endpoints}"), ("ETCDCTL_CACERT", authority.CaFile), ("ETCDCTL_CERT", root.CertFile),
            ("ETCDCTL_KEY", root.KeyFile),
        ];
        await RunAsync(etcd, "etcdctl user add root:root && etcdctl auth enable", asRoot);
        string[] flags = ["--endpoints", etcd.Endpoints, "--cacert", authority.CaFile, "--cert", client.CertFile, "--key", client.KeyFile];

        await RunAsync(etcd, FindCommand(await AssertOwnProblemAsync(flags, "key prefix /etcd-probe/")), asRoot);

        (await ExporterProcess.RunAsync(["check", .. flags])).Output.Should().Contain("healthy").And.NotContain(OwnProblem);
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Wrong_user_scheme_or_port_is_the_exporters_problem()
    {
        var metrics = $"http://127.0.0.1:{Ports.Next()}";
        await using var etcd = await EtcdCluster.StartAsync(1, ["--bcrypt-cost", "4", "--listen-metrics-urls", metrics]);
        await EnableAuthAsync(etcd);

        await AssertOwnProblemAsync(["--endpoints", etcd.Endpoints], "requires a user");
        await AssertOwnProblemAsync(["--endpoints", etcd.Endpoints, "--user", "root:wrong"], "name and password");
        await AssertOwnProblemAsync(["--endpoints", $"https://{etcd.Endpoints}"], "Correct the scheme");
        await AssertOwnProblemAsync(["--endpoints", metrics], "Correct the port");
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Wrong_TLS_settings_are_the_exporters_problem()
    {
        using var authority = new TestCertificates();
        using var other = new TestCertificates();
        await using var etcd = await StartTlsAsync(authority);
        var stranger = other.Sign("client");
        string[] flags = ["--endpoints", etcd.Endpoints, "--cacert", authority.CaFile];

        await AssertOwnProblemAsync(flags, "requires a client certificate");
        await AssertOwnProblemAsync([.. flags, "--cert", stranger.CertFile, "--key", stranger.KeyFile], "exporter's client certificate");
        await AssertOwnProblemAsync(["--endpoints", etcd.Endpoints, "--cacert", other.CaFile], "Compare the exporter's CA file");
        await AssertOwnProblemAsync(["--endpoints", $"http://{etcd.Endpoints}"], "Correct the scheme");
    }

    /// <summary>An update of a Secret replaces the CA, server and client files together.</summary>
    [EtcdFact]
    public async Task Page_after_a_CA_renewal_carries_the_step_that_names_the_runbook()
    {
        using var authority = new TestCertificates();
        using var renewed = new TestCertificates();
        await using var etcd = await StartTlsAsync(authority);
        var client = authority.Sign("client");
        await using var exporter = await ExporterProcess.StartAsync(
            etcd, ExporterProcess.LongTimeout, "--cacert", authority.CaFile, "--cert", client.CertFile, "--key", client.KeyFile);
        await exporter.EventuallyAsync(s => s.State(etcd.Members[0]) == "healthy", "the member is healthy");
        renewed.Sign("server");
        renewed.Sign("client");

        foreach (var file in Directory.GetFiles(renewed.DirectoryPath))
        {
            PolledFile.Copy(file, Path.Combine(authority.DirectoryPath, Path.GetFileName(file)));
        }

        var rejected = await exporter.EventuallyAsync(
            s => s.Text.Samples("etcd_probe_endpoint_cause_info").Any(cause => cause.Labels["cause"] == "client_certificate_refused"),
            "etcd rejects the new client certificate");
        rejected.Text.Samples("etcd_probe_cluster_diagnosis_rank").Single().Labels["first_step"].Should()
            .ContainAll("only at startup", "runbook EtcdCertificateExpiring").And.NotContainEquivalentOf("restart");
        rejected.ClusterMetric("writable").Should().Be(1, "the runbook's manual check relies on the established connection");
    }

    [ToolTheory]
    [InlineData("http")]
    [InlineData("https")]
    public async Task Load_balancer_without_a_backend_is_an_outage(string scheme)
    {
        await using var balancer = new TcpRelay(RelayMode.Close);

        var (_, output, _) = await ExporterProcess.RunAsync(["check", "--endpoints", $"{scheme}://{balancer.Endpoint}"]);

        Unwrap(output).Should().Contain("writes fail on all endpoints").And.NotContain(OwnProblem);
    }

    private static async Task<string> AssertOwnProblemAsync(string[] flags, string step)
    {
        var (exitCode, output, errors) = await ExporterProcess.RunAsync(["check", .. flags]);
        exitCode.Should().Be(1, output + errors);
        Unwrap(output).Should().ContainAll(OwnProblem, step).And.NotContainAny("on all endpoints", "NOT WRITABLE");
        return output;
    }

    private static string Unwrap(string output) => string.Join(' ', output.Split('\n', StringSplitOptions.TrimEntries));

    private static string FindCommand(string output) =>
        output.Split('\n', StringSplitOptions.TrimEntries).Single(line => line.StartsWith("etcdctl ", StringComparison.Ordinal));

    private static Task<string> RunAsync(EtcdCluster etcd, string script, params (string Name, string Value)[] variables) =>
        RunningProcess.RunAsync(
            "bash",
            ["-c", $"etcdctl() {{ '{etcd.Release.Etcdctl}' \"$@\"; }}\n{script}"],
            variables.ToDictionary(variable => variable.Name, variable => variable.Value));

    private static async Task EnableAuthAsync(EtcdCluster etcd, params string[][] commands)
    {
        foreach (var command in commands.Append(["user", "add", "root:root"]).Append(["auth", "enable"]))
        {
            await etcd.EtcdctlAsync(command);
        }
    }

    private static Task<EtcdCluster> StartTlsAsync(TestCertificates authority)
    {
        var server = authority.Sign("server");
        return EtcdCluster.StartAsync(
            members: 1,
            ["--cert-file", server.CertFile, "--key-file", server.KeyFile, "--trusted-ca-file", authority.CaFile, "--client-cert-auth"],
            "https");
    }
}
