using System.Security.Cryptography;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Connections;

/// <summary>The last member has a JWT public key without the private key. It votes and accepts tokens, but cannot issue one.</summary>
public sealed class RejectedLoginTests : IDisposable
{
    private const string Error = "token signing attempted with verify-only key";

    private static readonly string[] Login = ["--user", "root:secret"];

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("jwt-keys-");

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Member_that_rejects_logins_counts_toward_quorum_until_the_quorum_is_lost()
    {
        await using var etcd = await StartAsync();
        var rejecting = etcd.Members[2];
        await using var exporter = await ExporterProcess.StartAsync(etcd, "3s", Login);
        await exporter.EventuallyAsync(
            s => s.State(rejecting) == "unauthorized" && s.ClusterMetric("failure_tolerance") == 1, "all three members count");

        await using var values = ConfigurationFile.CreateHighThresholds();
        var check = await ExporterProcess.RunAsync(
        [
            "check", "--endpoints", etcd.Endpoints, "--probe.timeout", ExporterProcess.LongTimeout, "--rules.values", values.Path, .. Login,
            "--min-failure-tolerance", "1", "--fail-on", "critical",
        ]);

        check.ExitCode.Should().Be(1);
        check.Errors.Should().Contain("m2 rejected the credentials");
        check.Output.Should().ContainAll("rejects the exporter's login", Error, "priv-key").And.NotContain("Cause not determined");

        await etcd.Members[1].StopAsync();
        await exporter.EventuallyAsync(
            s => s.ClusterMetric("failure_tolerance") == 0 && s.ClusterMetric("members_answering") == 2 && s.ClusterMetric("writable") == 1,
            "the two remaining members are a quorum");

        await etcd.Members[0].KillAsync();
        await exporter.EventuallyAsync(
            s => s.State(rejecting) != "unauthorized" && s.ClusterMetric("failure_tolerance") < 0, "the quorum is lost");
    }

    [EtcdFact("strace")]
    public async Task Stalled_disk_shows_on_a_member_that_rejects_logins()
    {
        await using var etcd = await StartAsync();
        var rejecting = etcd.Members[2];
        await using var exporter = await ExporterProcess.StartAsync(etcd, "3s", Login);
        await exporter.EventuallyAsync(s => s.State(rejecting) == "unauthorized", "the member rejects the login");

        await using var hang = await rejecting.DelayWalFsyncAsync(TimeSpan.FromMinutes(5));

        await exporter.EventuallyAsync(
            s => s.Text.Value("etcd_probe_endpoint_write_stall_seconds", ("etcd_endpoint", rejecting.Endpoint), ("kind", "disk")) > 0,
            "the condition of EtcdDiskStalled holds");
    }

    public void Dispose() => _directory.Delete(recursive: true);

    private async Task<EtcdCluster> StartAsync()
    {
        using var key = RSA.Create(2048);
        var file = Path.Combine(_directory.FullName, "jwt");
        await File.WriteAllTextAsync(file + ".key", key.ExportRSAPrivateKeyPem());
        await File.WriteAllTextAsync(file + ".pub", key.ExportSubjectPublicKeyInfoPem());
        var verifyOnly = $"jwt,sign-method=RS256,pub-key={file}.pub";
        var etcd = await EtcdCluster.StartAsync(3, ["--bcrypt-cost", "4", "--auth-token", $"{verifyOnly},priv-key={file}.key"]);
        try
        {
            var rejecting = etcd.Members[2];
            await rejecting.StopAsync();
            rejecting.ExtraArguments = ["--auth-token", verifyOnly];
            rejecting.Start();
            await etcd.WaitForEtcdctlAsync(["put", "a", "b"], rejecting);
            await LoginLoad.EnableAuthAsync(etcd);
            return etcd;
        }
        catch
        {
            await etcd.DisposeAsync();
            throw;
        }
    }
}
