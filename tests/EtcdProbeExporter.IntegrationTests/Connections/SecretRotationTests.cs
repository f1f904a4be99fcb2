using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Connections;

/// <summary>Rotates credentials while the exporter runs, including the inconsistent intermediate states of real rotations.</summary>
public sealed class SecretRotationTests
{
    [EtcdFact]
    public async Task Certificate_files_rotated_one_at_a_time_are_used_only_once_they_match()
    {
        using var authority = new TestCertificates();
        using var otherAuthority = new TestCertificates();
        await using var etcd = await StartTlsAsync(authority);
        var caFile = CopyCaFile(authority);
        var (first, next) = (authority.Sign("client"), authority.Sign("next", notAfter: DateTimeOffset.UtcNow.AddDays(10.9)));
        await using var file = new ConfigurationFile($$"""
            clusters:
              - endpoints: [{{etcd.Members[0].Endpoint}}]
                discover: true
                tls: { ca_file: {{caFile}}, cert_file: {{first.CertFile}}, key_file: {{first.KeyFile}} }
                probe: { interval: 1s, timeout: {{ExporterProcess.LongTimeout}} }
            """);
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);
        await WaitUntilHealthyAsync(exporter, etcd);
        var (ca, failures) = (File.ReadAllText(caFile), CountFailures(await exporter.ScrapeAsync()));

        // The new certificate arrives before its key, and the config is reloaded in between.
        PolledFile.Copy(next.CertFile, first.CertFile);
        await WaitUntilStatusContainsAsync(exporter, "the private key does not match the certificate");
        await exporter.SignalAsync("HUP");
        PolledFile.Copy(next.KeyFile, first.KeyFile);
        await exporter.EventuallyAsync(s =>
                s.Text.Value("etcd_probe_exporter_client_certificate_not_after_timestamp_seconds") > DateTimeOffset.UtcNow.AddDays(10.5)
                .ToUnixTimeSeconds(),
            "connections use the new pair");

        foreach (var broken in new[] { "", ca[..(ca.Length / 2)] })
        {
            File.WriteAllText(caFile, broken);
            await WaitUntilStatusContainsAsync(exporter, broken.Length == 0
                ? "no PEM certificate found" : "the file is truncated or corrupt");
        }

        File.WriteAllText(caFile, ca);
        await WaitUntilStatusOmitsAsync(exporter, "credential files are unusable");

        // This CA parses but did not sign the server certificates. New connections fail, so the working ones stay in use.
        PolledFile.Copy(otherAuthority.CaFile, caFile);
        await exporter.WaitForLogAsync("new connection failed validation");
        File.WriteAllText(caFile, ca);

        var after = await WaitUntilHealthyAsync(exporter, etcd);
        CountFailures(after).Should().Be(failures, "no probe should fail: {0}", exporter.Log);
        await AssertCleanShutdownAsync(exporter);
    }

    [EtcdFact]
    public async Task Member_discovered_while_TLS_files_are_unusable_is_probed_with_the_previous_ones()
    {
        using var authority = new TestCertificates();
        await using var etcd = await StartTlsAsync(authority);
        var (caFile, client) = (CopyCaFile(authority), authority.Sign("client"));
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

        await WaitUntilHealthyAsync(exporter, etcd, "with the previously loaded credentials");
        await AssertCleanShutdownAsync(exporter);
    }

    private static double CountFailures(Scrape scrape) => scrape.Text.Samples("etcd_probe_failures_total").Sum(s => s.Value);

    private static Task<Scrape> WaitUntilHealthyAsync(ExporterProcess exporter, EtcdCluster etcd, string detail = "") =>
        exporter.EventuallyAsync(s =>
            s.Text.Samples("etcd_probe_endpoint_configured").Count() == etcd.Members.Count
            && etcd.Members.All(m => s.State(m) == "healthy"), $"all members are healthy {detail}");

    private static Task WaitUntilStatusContainsAsync(ExporterProcess exporter, string text) => WaitForStatusTextAsync(exporter, text, true);

    private static Task WaitUntilStatusOmitsAsync(ExporterProcess exporter, string text) => WaitForStatusTextAsync(exporter, text, false);

    private static Task WaitForStatusTextAsync(ExporterProcess exporter, string text, bool isExpected) => Condition.EventuallyAsync(
        async () =>
        {
            using var response = await exporter.GetAsync("/api/v1/status");
            return (await response.Content.ReadAsStringAsync()).Contains(text, StringComparison.Ordinal) == isExpected;
        },
        TimeSpan.FromSeconds(60),
        $"the status {(isExpected ? "contains" : "no longer contains")}: {text}");

    private static async Task AssertCleanShutdownAsync(ExporterProcess exporter)
    {
        (await exporter.ScrapeAsync()).Text.Samples("etcd_probe_exporter_internal_errors_total").Sum(s => s.Value).Should()
            .Be(0, exporter.Log);
        (await exporter.StopAsync()).Should().Be(0);
    }

    /// <summary>Copies the CA file for the exporter, so that a test can modify it without affecting the members.</summary>
    private static string CopyCaFile(TestCertificates authority)
    {
        var copy = Path.Combine(authority.DirectoryPath, "exporter-ca.pem");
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
}
