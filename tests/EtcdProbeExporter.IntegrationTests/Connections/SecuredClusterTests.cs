using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Connections;

/// <summary>Tests real clusters that require TLS client certificates or authentication.</summary>
public sealed class SecuredClusterTests
{
    [EtcdFact]
    [Trait("Run", "quick")]
    [Trait("Run", "each-release")]
    public async Task Valid_client_certificate_makes_the_endpoint_healthy_over_TLS()
    {
        using var authority = new TestCertificates();
        await using var etcd = await StartTlsAsync(authority);
        var client = authority.Sign("client");

        await using var exporter = await ExporterProcess.StartAsync(
            [
                "--endpoints", etcd.Endpoints, "--cacert", authority.CaFile, "--cert", client.CertFile, "--key", client.KeyFile,
                "--probe.interval", "1s", "--probe.timeout", ExporterProcess.LongTimeout,
            ]);
        var scrape = await exporter.EventuallyAsync(s => s.State(etcd.Members[0]) == "healthy", "the member is healthy");

        scrape.Text.Value("etcd_probe_connect_duration_seconds_count", ("phase", "tls")).Should().BeGreaterThanOrEqualTo(1);
        scrape.Text.Value("etcd_probe_tls_peer_certificate_not_after_timestamp_seconds").Should()
            .BeApproximately(DateTimeOffset.UtcNow.AddDays(10).ToUnixTimeSeconds(), 3600);
        scrape.Text.Value("etcd_probe_exporter_client_certificate_not_after_timestamp_seconds").Should()
            .BeApproximately(DateTimeOffset.UtcNow.AddDays(10).ToUnixTimeSeconds(), 3600);
    }

    /// <summary>
    /// The members require peer certificates from a separate CA. They do not trust the exporter, and the exporter does not trust them.
    /// </summary>
    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Peer_certificate_expiry_is_reported_although_the_peer_port_rejects_the_exporter()
    {
        using var peerAuthority = new TestCertificates();
        var peer = peerAuthority.Sign("peer", notAfter: DateTimeOffset.UtcNow.AddHours(20));
        await using var etcd = await EtcdCluster.StartAsync(
            3,
            [
                "--peer-cert-file", peer.CertFile, "--peer-key-file", peer.KeyFile, "--peer-trusted-ca-file", peerAuthority.CaFile,
                "--peer-client-cert-auth",
            ]);
        await using var exporter = await ExporterProcess.StartAsync(etcd);

        var scrape = await exporter.EventuallyAsync(
            s => s.Text.Samples("etcd_probe_tls_peer_certificate_not_after_timestamp_seconds").Count() == 3
                && etcd.Members.All(m => s.State(m) == "healthy"),
            "three healthy members have a peer certificate");

        foreach (var member in etcd.Members)
        {
            scrape.Text.Value(
                "etcd_probe_tls_peer_certificate_not_after_timestamp_seconds", ("etcd_endpoint", member.Endpoint), ("side", "peer"))
                .Should().BeApproximately(peer.Certificate.NotAfter.ToUniversalTime().Subtract(DateTime.UnixEpoch).TotalSeconds, 1);
        }

        var (exitCode, output, _) = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints]);
        exitCode.Should().Be(1, output);
        output.Should().Contain("the peer certificate of").And.Contain("EtcdCertificateExpiring");
    }

    [EtcdTheory]
    [InlineData("none")]
    [InlineData("untrusted client")]
    [InlineData("expired")]
    [Trait("Run", "quick")]
    [Trait("Run", "each-release")]
    public async Task TLS_rejection_fails_with_reason_tls(string fault)
    {
        using var authority = new TestCertificates();
        using var other = new TestCertificates();
        await using var etcd = await StartTlsAsync(authority);
        var client = fault switch
        {
            "untrusted client" => other.Sign("client"),
            "expired" => authority.Sign("client", notAfter: DateTimeOffset.UtcNow.AddHours(-1)),
            _ => authority.Sign("client"),
        };
        string[] pair = fault == "none" ? [] : ["--cert", client.CertFile, "--key", client.KeyFile];

        await using var exporter = await ExporterProcess.StartAsync(
            [
                "--endpoints", etcd.Endpoints, "--cacert", authority.CaFile, .. pair,
                "--probe.interval", "1s", "--probe.timeout", ExporterProcess.LongTimeout,
            ]);
        var member = etcd.Members[0];
        var scrape = await exporter.EventuallyAsync(
            s => s.Failures(member, "put", "tls") >= 3 && s.State(member) == "tls_error", "puts fail with reason tls");
        scrape.TotalFailures(member).Should().Be(
            scrape.Text.Samples("etcd_probe_failures_total").Where(s => s.Has(("reason", "tls")))
                .Sum(s => s.Value), "nothing fails for another reason: {0}", exporter.Log);
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Plaintext_connection_to_a_TLS_port_fails()
    {
        using var authority = new TestCertificates();
        await using var etcd = await StartTlsAsync(authority);

        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "1s", "--probe.timeout", "3s"]);
        var member = etcd.Members[0];
        var scrape = await exporter.EventuallyAsync(s => s.TotalFailures(member) >= 8, "probes fail");

        scrape.Success(member, "put").Should().Be(0);
        (scrape.Failures(member, "put", "protocol") + scrape.Failures(member, "put", "unavailable")).Should().BeGreaterThan(0);
    }

    [EtcdFact]
    [Trait("Run", "quick")]
    [Trait("Run", "each-release")]
    public async Task User_with_a_role_on_the_key_prefix_works_across_a_member_restart()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var restarted = await etcd.GetFollowerAsync(); // Some releases require a token for the status request once auth is enabled.
        await EnableAuthAsync(etcd);

        await using var exporter = await ExporterProcess.StartAsync(etcd, ExporterProcess.LongTimeout, "--user", "prober:secret");
        var before = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "healthy") && s.ClusterMetric("has_leader") == 1, "all members are healthy");

        // Simple tokens are kept in the member's memory, so the exporter needs a new one after a restart.
        await restarted.StopAsync();
        restarted.Start();
        await exporter.EventuallyAsync(s =>
                s.State(restarted) == "healthy"
                && s.Attempts(restarted, "put") > before.Attempts(restarted, "put") + 3, "healthy with a new token");
    }

    [ToolFact(EtcdRelease.RootOnlyStatus)]
    public async Task Root_only_status_keeps_endpoints_healthy_and_omits_status_metrics()
    {
        await using var etcd = await EtcdCluster.StartAsync(release: EtcdRelease.RootOnlyStatus);
        await EnableAuthAsync(etcd);

        await using var exporter = await ExporterProcess.StartAsync(etcd, "3s", "--user", "prober:secret");
        var scrape = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "healthy" && s.Attempts(m, "status") >= 3), "members are healthy without status");

        foreach (var member in etcd.Members)
        {
            scrape.Failures(member, "status", "permission_denied").Should().BeGreaterThan(0);
            scrape.Text.Value("etcd_probe_member_raft_term", ("etcd_endpoint", member.Endpoint)).Should().BeGreaterThan(1);
            scrape.Text.Value("etcd_probe_member_is_leader", ("etcd_endpoint", member.Endpoint)).Should().BeNull();
        }

        scrape.ClusterMetric("has_leader").Should().BeNull("no member returned its status");
        scrape.ClusterMetric("writable").Should().Be(1);
        scrape.ClusterMetric("cluster_ids").Should().Be(1);
        scrape.ClusterMetric("failure_tolerance").Should().Be(1);
        scrape.SplitBrain.Should().Be("none");
        scrape.Violations.Should().Be(0);
        exporter.Log.Split('\n').Count(l => l.Contains("operation=status endpoint=", StringComparison.Ordinal)).Should()
            .Be(3, "once per endpoint, not once per probe");

        await using var values = ConfigurationFile.CreateHighThresholds();
        var (code, output, _) = await ExporterProcess.RunAsync(
            ["check", "--endpoints", etcd.Endpoints, "--user", "prober:secret", "--rules.values", values.Path]);
        code.Should().Be(0, output);
        output.Should().Contain("denied the status request");
        (code, _, var errors) = await ExporterProcess.RunAsync(
            ["check", "--hash", "--endpoints", etcd.Endpoints, "--user", "prober:secret"]);
        code.Should().Be(1);
        errors.Should().Contain("error: --hash: cluster default: only 0 of 3 members returned a data hash");

        await Task.WhenAll(etcd.Members.Skip(1).Select(m => m.KillAsync()));
        await exporter.EventuallyAsync(
            s => s.State(etcd.Members[0]) == "no_leader", "the member rejects requests that require a leader");
    }

    [EtcdTheory]
    [InlineData("", "unauthenticated")]
    [InlineData("prober:wrong", "unauthenticated")]
    [InlineData("norole:secret", "permission_denied")]
    [Trait("Run", "each-release")]
    public async Task Missing_write_permission_marks_the_endpoint_unauthorized(string user, string reason)
    {
        await using var etcd = await EtcdCluster.StartAsync(members: 1);
        await EnableAuthAsync(etcd);
        string[] login = user.Length == 0 ? [] : ["--user", user];

        await using var exporter = await ExporterProcess.StartAsync(etcd, "3s", login);
        var scrape = await exporter.EventuallyAsync(s => s.Failures(etcd.Members[0], "put", reason) >= 1, $"puts fail: {reason}");

        scrape.State(etcd.Members[0]).Should().Be("unauthorized");
        exporter.Log.Should().NotContain("secret").And.NotContain("wrong");
    }

    /// <summary>Authentication goes through raft, so it hangs without quorum even though the member is running.</summary>
    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Member_without_quorum_is_no_leader_even_when_authentication_hangs()
    {
        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);
        await EnableAuthAsync(etcd);
        var survivor = etcd.Members[0];
        await Task.WhenAll(etcd.Members.Skip(1).Select(m => m.KillAsync()));

        await using var exporter = await ExporterProcess.StartAsync(etcd, "2s", "--user", "prober:secret");
        await exporter.EventuallyAsync(s =>
                s.Failures(survivor, "put", "timeout") >= 2 && s.Attempts(survivor, "status") >= 3
                && etcd.Members.Skip(1).All(m => s.State(m) == "unreachable"), "puts time out");

        // This also holds for releases that require authentication for the status request.
        (await exporter.EventuallyAsync(s => s.State(survivor) == "no_leader", "the member reports that it has no leader"))
            .ClusterMetric("writable").Should().Be(0);
    }

    private static async Task<EtcdCluster> StartTlsAsync(TestCertificates authority)
    {
        var server = authority.Sign("server");
        return await EtcdCluster.StartAsync(
            members: 1,
            ["--cert-file", server.CertFile, "--key-file", server.KeyFile, "--trusted-ca-file", authority.CaFile, "--client-cert-auth"],
            "https");
    }

    private static async Task EnableAuthAsync(EtcdCluster etcd)
    {
        foreach (var command in ProbeUser.SetupCommands.Prepend(["user", "add", "norole:secret"]))
        {
            await etcd.EtcdctlAsync(command);
        }
    }
}
