using System.Security.Cryptography;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Membership;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Connections;

/// <summary>Tests that the exporter recovers whenever a new client with the same credentials would.</summary>
public sealed class SecuredRecoveryTests(ITestOutputHelper output) : IDisposable
{
    private readonly TestCertificates _authority = new();

    [EtcdTheory]
    [InlineData("simple")]
    [InlineData("jwt")]
    [Trait("Run", "each-release")]
    public Task Exporter_recovers_after_a_restore(string auth) => AssertRestoreAsync(auth, release: null, revisionBump: 0);

    [ToolTheory(EtcdRelease.RootOnlyStatus)]
    [InlineData("simple", 0)]
    [InlineData("jwt", 1_000_000_000)]
    [InlineData("certificate", 0)]
    public Task Exporter_recovers_after_a_restore_without_access_to_status(string auth, long revisionBump) =>
        AssertRestoreAsync(auth, EtcdRelease.RootOnlyStatus, revisionBump);

    [EtcdFact]
    public async Task Restore_without_the_user_is_reported_as_a_rejected_user_and_not_as_an_outage()
    {
        var (etcd, root, _) = await StartAsync("simple", release: null);
        await using var cluster = etcd;
        var snapshot = await ClusterRestore.SaveSnapshotAsync(etcd, root);
        await etcd.EtcdctlAsync([.. root, "user", "add", "newer:secret"]);
        await etcd.EtcdctlAsync([.. root, "user", "grant-role", "newer", "probe"]);
        string[] user = ["--user", "newer:secret"];
        await AdvanceRaftIndexAsync(etcd, user);
        await using var exporter = await ExporterProcess.StartAsync(etcd, "3s", user);
        await AllHealthyAsync(etcd, exporter);

        await ClusterRestore.RestoreDataAsync(etcd, snapshot);
        foreach (var member in etcd.Members)
        {
            member.Start();
        }

        await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "unauthorized") && s.ClusterMetric("exporter_misconfigured") == 1,
            "the exporter reports that its user is rejected");
        (await exporter.GetFindingsAsync()).Should().NotContainMatch("*quorum*");
    }

    /// <summary>Authentication hangs on both members, so only the existing token can tell them apart.</summary>
    [EtcdFact("strace")]
    [Trait("Run", "each-release")]
    public async Task Hung_WAL_and_frozen_member_keep_their_states_while_reconnects_are_attempted()
    {
        var (etcd, _, prober) = await StartAsync("simple", release: null);
        await using var cluster = etcd;
        await using var exporter = await ExporterProcess.StartAsync(etcd, "2s", prober);
        var healthy = await AllHealthyAsync(etcd, exporter);
        var member = etcd.Members.First(m => healthy.Text.Value("etcd_probe_member_is_leader", ("etcd_endpoint", m.Endpoint)) != 1);

        await using (await member.DelayWalFsyncAsync(TimeSpan.FromMinutes(1)))
        {
            var stalled = await exporter.EventuallyAsync(s => s.State(member) == "write_stalled", "the member is stalled");
            var later = await exporter.EventuallyAsync(
                s => s.Failures(member, "get", "timeout") >= stalled.Failures(member, "get", "timeout") + 4, "more reads time out");
            (later.State(member), later.Success(member, "get_local")).Should().Be(("write_stalled", 1), exporter.Log);
        }

        await exporter.EventuallyAsync(s => s.Success(member, "put") == 1, "writes succeed after the stall");
        await member.FreezeAsync();
        await exporter.EventuallyAsync(s => s.State(member) == "unresponsive", "the frozen member is unresponsive");
        await member.ThawAsync();
        await exporter.EventuallyAsync(s => s.Success(member, "put") == 1, "writes succeed after the member resumes");
    }

    public void Dispose() => _authority.Dispose();

    private static Task<Scrape> AllHealthyAsync(EtcdCluster etcd, ExporterProcess exporter) =>
        exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");

    /// <summary>
    /// A simple token contains the raft index at which it was issued, which a restored cluster must not reach in the test.
    /// </summary>
    private static async Task AdvanceRaftIndexAsync(EtcdCluster etcd, string[] user)
    {
        await using var writer = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "100ms", "--probe.timeout", "1s", .. user]);
        await writer.EventuallyAsync(s => etcd.Members.Sum(m => s.Attempts(m, "put")) >= 100, "writes follow the snapshot");
    }

    private async Task AssertRestoreAsync(string auth, string? release, long revisionBump)
    {
        var (etcd, root, prober) = await StartAsync(auth, release);
        await using var cluster = etcd;
        var snapshot = await ClusterRestore.SaveSnapshotAsync(etcd, root);
        await AdvanceRaftIndexAsync(etcd, prober);
        await using var exporter = await ExporterProcess.StartAsync(etcd, "3s", prober);
        await using var recorder = ScrapeRecorder.Start(exporter);
        var before = await AllHealthyAsync(etcd, exporter);
        if (release == EtcdRelease.RootOnlyStatus)
        {
            etcd.Members.Should().OnlyContain(m => before.Failures(m, "status", "permission_denied") > 0);
        }

        await ClusterRestore.RestoreDataAsync(etcd, snapshot, revisionBump);
        foreach (var member in etcd.Members)
        {
            member.Start();
        }

        await Task.WhenAll(etcd.Members.Select(m => etcd.WaitForEtcdctlAsync([.. prober, "put", "/etcd-probe/new-client", "1"], m)));
        var available = await exporter.ScrapeAsync();
        var recovered = await exporter.EventuallyAsync(
            s => s.ClusterMetric("writable") == 1 && etcd.Members.All(m => s.Success(m, "put") == 1 && s.Success(m, "get") == 1),
            "probes succeed again");
        var after = await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.State(m) == "healthy" && s.Attempts(m, "get") >= recovered.Attempts(m, "get") + 3),
            "reads have run after the restore");

        output.WriteLine(exporter.Log);
        etcd.Members.Should().OnlyContain(
            m => after.Failures(m, "put", "timeout") - available.Failures(m, "put", "timeout") < 3, "the third probe must succeed");
        after.Violations.Should().Be(0);
        recorder.SplitBrainStates.Should().BeSubsetOf(["none", "stale_leader"]);
        exporter.Log.Split('\n').Should().ContainSingle(line => RestoreTests.IsRestoreLogged(line));
    }

    /// <summary>Starts a cluster with authentication enabled. Returns it with the flags that identify root and the probe user.</summary>
    private async Task<(EtcdCluster Etcd, string[] Root, string[] Prober)> StartAsync(string auth, string? release)
    {
        var usesCertificates = auth == "certificate";
        var etcd = await EtcdCluster.StartAsync(
            3, ["--bcrypt-cost", "4", .. GetServerArguments(auth)], usesCertificates ? "https" : "http", release, testsElections: true);
        try
        {
            var root = usesCertificates ? GetCertificateArguments("root") : [];
            foreach (var command in ProbeUser.SetupCommands)
            {
                await etcd.EtcdctlAsync([.. root, .. command], etcd.Members[0].Endpoint);
            }

            return usesCertificates
                ? (etcd, root, GetCertificateArguments("prober"))
                : (etcd, ["--user", "root:root"], ["--user", "prober:secret"]);
        }
        catch
        {
            await etcd.DisposeAsync();
            throw;
        }
    }

    private string[] GetServerArguments(string auth)
    {
        if (auth == "certificate")
        {
            var (_, certFile, keyFile) = _authority.Sign("server");
            return ["--cert-file", certFile, "--key-file", keyFile, "--trusted-ca-file", _authority.CaFile, "--client-cert-auth"];
        }

        if (auth == "jwt")
        {
            using var key = RSA.Create(2048);
            var file = Path.Combine(_authority.DirectoryPath, "jwt");
            File.WriteAllText(file + ".key", key.ExportRSAPrivateKeyPem());
            File.WriteAllText(file + ".pub", key.ExportSubjectPublicKeyInfoPem());
            return ["--auth-token", $"jwt,pub-key={file}.pub,priv-key={file}.key,sign-method=RS256"];
        }

        return ["--auth-token", auth];
    }

    private string[] GetCertificateArguments(string user)
    {
        var (_, certFile, keyFile) = _authority.Sign(user);
        return ["--cacert", _authority.CaFile, "--cert", certFile, "--key", keyFile];
    }
}
