using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Connections;

/// <summary>
/// A login times out both on a busy member and on a hung one. Only the hung member may be reported as blocked. What one <c>check</c> sees
/// of a busy member varies, so CheckReplayTests covers that.
/// </summary>
public sealed class SlowLoginTests
{
    private static readonly string[] Login = ["--user", "root:secret"];

    /// <summary>
    /// With a TTL of 1s, a simple token is sure to expire only after 2s without use, because etcd deletes expired tokens once a second
    /// (server/auth/simple_token.go). At this interval, an endpoint's own put, get and local get are about 3.5s apart.
    /// </summary>
    private static readonly string[] IntervalThatOutlastsToken = ["--probe.interval", "12s"];

    [EtcdFact]
    public async Task Exporter_reports_its_own_login_on_an_idle_member_with_an_expensive_password_hash()
    {
        // On etcd 3.4, the member hashes a new password while it applies the request, which times out after 5s plus two election timeouts.
        // The token expires between the probes. A fast machine completes a single login before enough probes have failed.
        await using var etcd = await EtcdCluster.StartAsync(
            1, ["--bcrypt-cost", "14", "--election-timeout", "4000", "--auth-token-ttl", "1"]);
        await LoginLoad.EnableAuthAsync(etcd);

        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.timeout", "100ms", .. IntervalThatOutlastsToken, .. Login]);

        await Condition.EventuallyAsync(
            exporter.GetFindingsAsync,
            findings => findings.Any(text => text.Contains("does not complete the exporter's login in time", StringComparison.Ordinal)),
            TimeSpan.FromSeconds(120),
            "the login is reported");
    }

    [EtcdTheory("strace")]
    [InlineData("backend", "write_stalled")]
    [InlineData("wal", "write_stalled")]
    [InlineData("process", "unresponsive")]
    [Trait("Run", "each-release")]
    public async Task Check_still_reports_a_hung_member_on_which_the_login_times_out(string fault, string state)
    {
        await using var etcd = await EtcdCluster.StartAsync(3, ["--bcrypt-cost", "4"]);
        var member = await etcd.GetFollowerAsync();
        var leader = await etcd.WaitForLeaderAsync();
        await LoginLoad.EnableAuthAsync(etcd);
        await using var delay = fault == "backend" ? await member.DelayBackendFsyncAsync(TimeSpan.FromMinutes(1))
            : fault == "wal" ? await member.DelayWalFsyncAsync(TimeSpan.FromMinutes(1))
            : null;
        if (delay is null)
        {
            await member.FreezeAsync();
        }

        // Without a write, nothing would call fsync. The delete blocks the backend until it has been committed.
        await etcd.EtcdctlAsync([.. Login, "put", "a", "b"], leader.Endpoint);
        await etcd.EtcdctlAsync([.. Login, "del", "a"], leader.Endpoint);
        var (code, output, _) = await CheckAsync(etcd);

        code.Should().Be(1);
        output.Should().MatchRegex($@"{member.Endpoint} +{member.Name} +{state} ");
    }

    [EtcdFact("strace")]
    public async Task Check_reports_a_stall_if_the_logins_wait_for_hung_WALs_on_all_members()
    {
        await using var etcd = await EtcdCluster.StartAsync(3, ["--bcrypt-cost", "4"], testsElections: true);
        await LoginLoad.EnableAuthAsync(etcd);
        await using var first = await etcd.Members[0].DelayWalFsyncAsync(TimeSpan.FromMinutes(1));
        await using var second = await etcd.Members[1].DelayWalFsyncAsync(TimeSpan.FromMinutes(1));
        await using var third = await etcd.Members[2].DelayWalFsyncAsync(TimeSpan.FromMinutes(1));

        var (_, output, _) = await CheckAsync(etcd);

        output.Should().Contain(" write_stalled ").And.NotContain("Check the CPU usage and limit");
    }

    private static Task<(int ExitCode, string Output, string Errors)> CheckAsync(EtcdCluster etcd, params string[] arguments) =>
        ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, .. Login, .. arguments]);
}
