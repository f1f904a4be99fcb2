using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.FirstSteps;

public sealed class ExpiredPeerCertificateTests
{
    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Members_restarted_with_expired_peer_certificates_are_fixed_by_renewal()
    {
        using var authority = new TestCertificates();
        await using var etcd = await StartWithPeerTlsAsync(authority);

        // etcd reads the files at every handshake, and established connections keep working.
        authority.Sign("peer", notAfter: DateTimeOffset.UtcNow.AddHours(-1));
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "500ms", "--probe.timeout", "2s"]);
        await FirstStepQueries.WaitForFindingsAsync(exporter, f => f.Split("expired at").Length == 4, "three certificates have expired");

        var follower = await etcd.GetFollowerAsync();
        await follower.KillAsync();
        follower.Start();
        await FirstStepQueries.WaitForFindingsAsync(
            exporter, f => f.Contains("is running but", StringComparison.Ordinal), "the member is running but does not serve clients");
        FirstStepQueries.FormatStep(await exporter.GetPageAsync("/api/v1/status")).Should().Match("renew m? peer");

        await Task.WhenAll(etcd.Members.Select(m => m.KillAsync()));
        foreach (var member in etcd.Members)
        {
            member.Start();
        }

        await FirstStepQueries.WaitForFindingsAsync(
            exporter, f => f.Split('\n').Count(IsNotJoined) == 3, "all members are reported as not joined");
        FirstStepQueries.FormatStep(await exporter.GetPageAsync("/api/v1/status")).Should().Match("renew m? peer");

        authority.Sign("peer");

        await FirstStepQueries.WaitForStepAsync(exporter, step => step == "none", "the cluster has recovered");
        (await exporter.GetFindingsAsync()).Should().NotContainMatch("*expired*");

        static bool IsNotJoined(string finding) => finding.Contains("is running but has not joined", StringComparison.Ordinal);
    }

    private static Task<EtcdCluster> StartWithPeerTlsAsync(TestCertificates authority)
    {
        var peer = authority.Sign("peer");
        return EtcdCluster.StartAsync(
            3,
            [
                "--peer-cert-file", peer.CertFile, "--peer-key-file", peer.KeyFile, "--peer-trusted-ca-file", authority.CaFile,
                "--peer-client-cert-auth",
            ], testsElections: true);
    }
}
