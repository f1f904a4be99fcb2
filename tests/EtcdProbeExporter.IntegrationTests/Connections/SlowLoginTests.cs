using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;
using Etcdserverpb;

namespace EtcdProbeExporter.IntegrationTests.Connections;

/// <summary>A login times out both on a busy member and on a hung one. Only the hung member may be reported as blocked.</summary>
[Trait("EachRelease", "yes")]
public sealed class SlowLoginTests
{
    private const string LoginFinding = "does not complete the exporter's login in time";

    /// <summary>With these clients, the Go scheduler delays other requests by about a second, which is busy but not unresponsive.</summary>
    private const int LoginClients = 24;

    private static readonly string[] Login = ["--user", "root:secret"];

    [EtcdTheory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task Check_reports_its_own_login_on_a_member_that_is_busy_with_logins(int members)
    {
        await using var etcd = await StartAsync(members, "--bcrypt-cost", "12");
        var member = members == 1 ? etcd.Members[0] : await etcd.GetFollowerAsync();
        await EnableAuthAsync(etcd);
        await using var load = StartLogins(member);
        await WaitForLoginsAsync(member);
        await using var limit = await member.LimitCpuAsync(300);

        // The delay varies widely. In about one run of twenty, the member looks idle or does not respond at all, so check gets three runs.
        // The unit tests of SlowLoginDetector and StallEvidence cover what it says in those cases.
        var (code, output, _) = await CheckAsync(etcd);
        for (var run = 1; run < 3 && !IsRecognizedAsBusy(output); run++)
        {
            (code, output, _) = await CheckAsync(etcd);
        }

        code.Should().Be(1);
        output.Should().Match(text => IsRecognizedAsBusy(text));
        output.Should().ContainAny("look for clients that log in for every request", "lacks CPU"); // A long GC pause reveals the limit.
        output.Should().NotContainAny("blocked", "is unresponsive", "is not completing writes", "quorum lost", "no leader");
        if (members > 1)
        {
            output.Should().NotContain("NOT WRITABLE");
        }
    }

    [EtcdFact]
    public async Task Check_reports_its_own_login_on_idle_members_with_an_expensive_password_hash()
    {
        // On etcd 3.4, every member hashes a new password while it applies the request, which times out after 5s plus two election timeouts.
        await using var etcd = await StartAsync(3, "--bcrypt-cost", "15", "--election-timeout", "4000");
        await EnableAuthAsync(etcd);

        var (_, output, _) = await CheckAsync(etcd, "--probe.timeout", "800ms");

        output.Should().Contain(LoginFinding).And.NotContainAny("blocked", "does not append entries");
    }

    [EtcdFact]
    public async Task Exporter_reports_its_own_login_when_its_token_expires_on_a_busy_member()
    {
        // A simple token expires if it is not used between two ticks.
        await using var etcd = await StartAsync(3, "--bcrypt-cost", "12", "--auth-token-ttl", "1");
        var member = await etcd.GetFollowerAsync();
        await EnableAuthAsync(etcd);
        await using var exporter = await ExporterProcess.StartAsync(["--endpoints", etcd.Endpoints, "--probe.interval", "12s", .. Login]);
        await exporter.EventuallyAsync(s => s.State(member) == "healthy", "the member is healthy", 60);

        await using var load = StartLogins(member);
        await using var limit = await member.LimitCpuAsync(300);

        await Condition.EventuallyAsync(
            async () => string.Join('\n', await exporter.GetFindingsAsync()),
            findings => findings.Contains(LoginFinding, StringComparison.Ordinal),
            TimeSpan.FromSeconds(90),
            "the login is reported");
    }

    [EtcdTheory("strace")]
    [InlineData("backend", "write_stalled")]
    [InlineData("wal", "write_stalled")]
    [InlineData("process", "unresponsive")]
    public async Task Check_still_reports_a_hung_member_on_which_the_login_times_out(string fault, string state)
    {
        await using var etcd = await StartAsync(3, "--bcrypt-cost", "4");
        var member = await etcd.GetFollowerAsync();
        var leader = await etcd.WaitForLeaderAsync();
        await EnableAuthAsync(etcd);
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
        await using var etcd = await StartAsync(3, "--bcrypt-cost", "4");
        await EnableAuthAsync(etcd);
        await using var first = await etcd.Members[0].DelayWalFsyncAsync(TimeSpan.FromMinutes(1));
        await using var second = await etcd.Members[1].DelayWalFsyncAsync(TimeSpan.FromMinutes(1));
        await using var third = await etcd.Members[2].DelayWalFsyncAsync(TimeSpan.FromMinutes(1));

        var (_, output, _) = await CheckAsync(etcd);

        output.Should().Contain(" write_stalled ").And.NotContain("Check the CPU usage and limit");
    }

    private static bool IsRecognizedAsBusy(string output) =>
        output.Contains(LoginFinding, StringComparison.Ordinal) && !output.Contains(" write_stalled ", StringComparison.Ordinal);

    private static Task<EtcdCluster> StartAsync(int members, params string[] arguments) => EtcdCluster.StartAsync(members, arguments);

    private static GrpcLoad StartLogins(EtcdMember member) =>
        new([member], LoginClients, "Auth/Authenticate", new AuthenticateRequest { Name = "root", Password = "secret" });

    /// <summary>Waits until the clients' logins have arrived, so that a later login has to compete with them.</summary>
    private static async Task WaitForLoginsAsync(EtcdMember member)
    {
        using var http = new HttpClient { BaseAddress = new Uri($"http://{member.Endpoint}") };
        await Condition.EventuallyAsync(
            async () => ExpositionText.Parse(await http.GetStringAsync(new Uri("/metrics", UriKind.Relative)))
                .Samples("grpc_server_started_total").Single(sample => sample.Labels["grpc_method"] == "Authenticate").Value,
            logins => logins >= LoginClients,
            TimeSpan.FromSeconds(30),
            "the member has received a login from every client");
    }

    private static Task<(int ExitCode, string Output, string Errors)> CheckAsync(EtcdCluster etcd, params string[] arguments) =>
        ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, .. Login, .. arguments]);

    private static async Task EnableAuthAsync(EtcdCluster etcd)
    {
        foreach (var command in new[] { "user add root:secret", "role add root", "user grant-role root root", "auth enable" })
        {
            await etcd.EtcdctlAsync(["--command-timeout=30s", .. command.Split(' ')]);
        }
    }
}
