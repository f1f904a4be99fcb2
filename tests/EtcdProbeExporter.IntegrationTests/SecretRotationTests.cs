using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Tests.Etcd.Connection;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>Rotates credentials while the exporter runs, including the inconsistent intermediate states of real rotations.</summary>
public sealed class SecretRotationTests
{
    [EtcdFact]
    public async Task A_password_file_that_is_away_when_a_login_is_due_ends_nothing()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var follower = await etcd.FollowerAsync(); // Some releases require a token for the status request once auth is enabled.
        await EnableAuthAsync(etcd);
        await using var password = new ConfigurationFile("secret");
        await using var file = new ConfigurationFile($$"""
            clusters:
              - { endpoints: [{{etcd.Endpoints}}], auth: { username: prober, password_file: {{password.Path}} }, probe: { interval: 1s, timeout: 3s } }
            """);
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);
        await HealthyAsync(exporter, etcd);

        File.Delete(password.Path);
        await follower.StopAsync(); // Simple tokens are kept in memory, so a restart forces reauthentication.
        follower.Start();
        await HealthyAsync(exporter, etcd, "with the previously loaded password");
        await PageSaysAsync(exporter, "credential files are unusable");

        password.Write("secret\n");
        await PageSaysNotAsync(exporter, "credential files are unusable");
        await SoundAsync(exporter);
        exporter.Log.Should().NotContain("secret ");
        exporter.Log.Split('\n').Count(l => l.Contains("keeping the previous credentials", StringComparison.Ordinal)).Should()
            .Be(1, "the failure is logged once, not on every authentication");
    }

    [EtcdFact]
    [Trait("Run", "quick")]
    public async Task Certificates_that_are_swapped_one_file_at_a_time_are_taken_when_they_fit_and_never_before()
    {
        using var authority = new TestCertificates();
        using var stranger = new TestCertificates();
        await using var etcd = await StartTlsAsync(authority);
        var caFile = OwnCopy(authority);
        var (first, next) = (authority.Sign("client"), authority.Sign("next", notAfter: DateTimeOffset.UtcNow.AddDays(10.9)));
        await using var file = new ConfigurationFile($$"""
            clusters:
              - endpoints: [{{etcd.Members[0].Endpoint}}]
                discover: true
                tls: { ca_file: {{caFile}}, cert_file: {{first.CertFile}}, key_file: {{first.KeyFile}} }
                probe: { interval: 1s, timeout: 3s }
            """);
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);
        await HealthyAsync(exporter, etcd);
        var (ca, failures) = (File.ReadAllText(caFile), AllFailures(await exporter.ScrapeAsync()));

        // The new certificate arrives before its key, and the config is reloaded in between.
        File.Copy(next.CertFile, first.CertFile, overwrite: true);
        await PageSaysAsync(exporter, "the private key does not match the certificate");
        await exporter.SignalAsync("HUP");
        File.Copy(next.KeyFile, first.KeyFile, overwrite: true);
        await exporter.EventuallyAsync(s =>
                s.Text.Value("etcd_probe_exporter_client_certificate_not_after_timestamp_seconds") > DateTimeOffset.UtcNow.AddDays(10.5)
                .ToUnixTimeSeconds(),
            "connections use the new pair",
            30);

        foreach (var broken in new[] { "", ca[..(ca.Length / 2)] })
        {
            File.WriteAllText(caFile, broken);
            await PageSaysAsync(exporter, broken.Length == 0 ? "no PEM certificate found" : "the file is truncated or corrupt");
        }

        File.WriteAllText(caFile, ca);
        await PageSaysNotAsync(exporter, "credential files are unusable");

        // This CA parses but did not sign the server certificates. New connections fail, so the working ones stay in use.
        File.Copy(stranger.CaFile, caFile, overwrite: true);
        await Condition.EventuallyAsync(
            () => Task.FromResult(exporter.Log.Contains("new connection failed validation", StringComparison.Ordinal)),
            TimeSpan.FromSeconds(30),
            "a new connection fails validation");
        File.WriteAllText(caFile, ca);

        var after = await HealthyAsync(exporter, etcd);
        AllFailures(after).Should().Be(failures, "no probe should fail: {0}", exporter.Log);
        await SoundAsync(exporter);
    }

    [EtcdFact]
    public async Task A_member_that_appears_while_the_files_cannot_be_used_is_probed_with_what_is_in_force()
    {
        using var authority = new TestCertificates();
        await using var etcd = await StartTlsAsync(authority);
        var (caFile, client) = (OwnCopy(authority), authority.Sign("client"));
        await using var file = new ConfigurationFile($$"""
            clusters:
              - endpoints: [{{etcd.Members[0].Endpoint}}]
                discover: true
                tls: { ca_file: {{caFile}}, cert_file: {{client.CertFile}}, key_file: {{client.KeyFile}} }
                probe: { interval: 1s, timeout: 3s }
            """);
        // The frozen member cannot return the member list, so the others are discovered only after the files become unusable.
        await etcd.Members[0].FreezeAsync();
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);
        File.Delete(client.KeyFile);
        File.WriteAllText(caFile, "");
        await etcd.Members[0].ThawAsync();

        await HealthyAsync(exporter, etcd, "with the previously loaded credentials");
        await SoundAsync(exporter);
    }

    private static double AllFailures(Scrape scrape) => scrape.Text.Samples("etcd_probe_failures_total").Sum(s => s.Value);

    private static Task<Scrape> HealthyAsync(ExporterProcess exporter, EtcdCluster etcd, string how = "") => exporter.EventuallyAsync(s =>
            s.Text.Samples("etcd_probe_endpoint_configured").Count() == etcd.Members.Count
            && etcd.Members.All(m => s.State(m) == "healthy"), $"all members are healthy {how}", 40);

    private static Task PageSaysAsync(ExporterProcess exporter, string words) => PageAsync(exporter, words, true);

    private static Task PageSaysNotAsync(ExporterProcess exporter, string words) => PageAsync(exporter, words, false);

    private static Task PageAsync(ExporterProcess exporter, string words, bool says) => Condition.EventuallyAsync(
        async () =>
        {
            using var answer = await exporter.GetAsync("/api/v1/status");
            return (await answer.Content.ReadAsStringAsync()).Contains(words, StringComparison.Ordinal) == says;
        },
        TimeSpan.FromSeconds(30),
        $"the status {(says ? "contains" : "no longer contains")}: {words}");

    private static async Task SoundAsync(ExporterProcess exporter)
    {
        (await exporter.ScrapeAsync()).Text.Samples("etcd_probe_exporter_internal_errors_total").Sum(s => s.Value).Should()
            .Be(0, exporter.Log);
        (await exporter.StopAsync()).Should().Be(0);
    }

    /// <summary>Copies the CA file for the exporter, so that a test can modify it without affecting the members.</summary>
    private static string OwnCopy(TestCertificates authority)
    {
        var copy = Path.Combine(authority.Folder, "exporter-ca.pem");
        File.Copy(authority.CaFile, copy);
        return copy;
    }

    private static async Task<EtcdCluster> StartTlsAsync(TestCertificates authority)
    {
        var server = authority.Sign("server");
        return await EtcdCluster.StartAsync(
            3,
            [
                "--cert-file", server.CertFile, "--key-file", server.KeyFile, "--trusted-ca-file", authority.CaFile, "--client-cert-auth",
            ], "https");
    }

    private static async Task EnableAuthAsync(EtcdCluster etcd)
    {
        foreach (var command in new string[][]
        {
            ["user", "add", "root:root"], ["role", "add", "root"], ["user", "grant-role", "root", "root"],
            ["role", "add", "probe"], ["role", "grant-permission", "probe", "--prefix=true", "readwrite", "/etcd-probe/"],
            ["user", "add", "prober:secret"], ["user", "grant-role", "prober", "probe"], ["auth", "enable"],
        })
        {
            await etcd.EtcdctlAsync(command);
        }
    }
}
