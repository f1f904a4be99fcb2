using System.Diagnostics;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Alerting;

/// <summary>
/// Runs Debian's Patroni and PostgreSQL, which take about four minutes. To obtain them, run
/// <c>./eng/tools/unpack-packages.sh patroni:patroni python3-etcd:patroni postgresql:pg_ctlcluster</c>.
/// </summary>
[Trait("Run", "release")]
public sealed class PatroniTests(ITestOutputHelper output) : IDisposable
{
    private static readonly string[] AsRoot = ["--user", "root:root"];

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("patroni-");
    private readonly int _apiPort = Ports.Next();

    [EtcdFact("patroni", "pg_ctlcluster", "prometheus", "prometheus-alertmanager")]
    public async Task Patroni_that_loses_its_password_opens_a_ticket_and_one_that_loses_the_gateway_pages()
    {
        var etcd = await EtcdCluster.StartAsync();
        var options = new AlertingOptions
        {
            SpeedupFactor = 5,
            ProbeTimeout = "5s",
            ExporterArguments = ["--user", ProbeUser.Credentials],
        };
        string[][] setup =
        [
            ["role", "add", "patroni"], ["role", "grant-permission", "patroni", "--prefix=true", "readwrite", "/service/"],
            ["user", "add", "patroni:first"], ["user", "grant-role", "patroni", "patroni"], .. ProbeUser.SetupCommands,
        ];
        foreach (var command in setup)
        {
            await etcd.EtcdctlAsync(command);
        }

        await using var stack = await AlertingStack.StartAsync(etcd, output.WriteLine, options);
        await using var patroni = await StartPatroniAsync(etcd);
        try
        {
            await WaitForRoleAsync(patroni, isPrimary: true);
            (await stack.Prometheus.QueryAsync("ALERTS{alertname=~'EtcdJsonGatewayFailing|EtcdClientRequestsFailing'}")).Should().BeEmpty();

            var changedAt = Stopwatch.GetTimestamp();
            await SetPasswordAsync(etcd, "second");
            await stack.WaitForAlertsAsync("tickets", changedAt, "EtcdClientRequestsFailing");
            var rates = await stack.Prometheus.QueryAsync("rate(grpc_server_handled_total{grpc_code='InvalidArgument'}[1m]) > 0");
            output.WriteLine($"rejected requests per second, for each member: {string.Join(' ', rates)}");
            stack.Receiver.GetDeliveredNames("pager").Should().NotContain("EtcdJsonGatewayFailing");
            patroni.Errors.Should().Contain("Invalid auth token"); // Patroni 3.0 keeps its primary running meanwhile.
            var logLength = patroni.Errors.Length;
            await SetPasswordAsync(etcd, "first");
            await Condition.EventuallyAsync(
                () => Task.FromResult(patroni.Errors[logLength..].Contains("the leader with the lock", StringComparison.Ordinal)),
                2 * Condition.Deadline,
                "Patroni holds its lock again");

            foreach (var member in etcd.Members)
            {
                await member.StopAsync();
                changedAt = Stopwatch.GetTimestamp();
                member.ExtraArguments = ["--enable-grpc-gateway=false"];
                member.Start();
                await etcd.WaitForEtcdctlAsync([.. AsRoot, "put", "restarted", member.Name], member);
            }

            await stack.WaitForAlertsAsync("pager", changedAt, "EtcdJsonGatewayFailing");

            await stack.RestartExporterAsync(() => Task.CompletedTask);
            await Condition.EventuallyAsync(
                () => stack.Prometheus.QueryAsync(
                    "min(count_over_time(etcd_probe_json_gateway_failure_info{expected='unknown'}[1m])) > 30"),
                found => found.Count == 1,
                2 * Condition.Deadline,
                "the restarted exporter has been scraped for longer than keep_firing_for");
            stack.Receiver.GetFiring("pager").Select(alert => alert.Name).Should().Contain("EtcdJsonGatewayFailing");
            await WaitForRoleAsync(patroni, isPrimary: false);
        }
        finally
        {
            await patroni.SignalAsync("TERM"); // PostgreSQL is not its child, so killing Patroni would leave it running.
            await patroni.WaitForExitAsync(2 * Condition.Deadline);
        }
    }

    public void Dispose() => _directory.Delete(recursive: true);

    private static Task<string> SetPasswordAsync(EtcdCluster etcd, string password) =>
        etcd.EtcdctlAsync([.. AsRoot, "user", "passwd", "patroni", "--interactive=false"], etcd.Members[0], input: password);

    private async Task<RunningProcess> StartPatroniAsync(EtcdCluster etcd)
    {
        var binaries = ((string[])["/usr/lib/postgresql", Path.Combine(Tools.UnpackedSystem, "usr/lib/postgresql")])
            .Where(Directory.Exists).SelectMany(Directory.GetDirectories).Select(version => Path.Combine(version, "bin"))
            .First(directory => File.Exists(Path.Combine(directory, "postgres")));
        var address = $"127.0.0.1:{Ports.Next()}";
        var file = Path.Combine(_directory.FullName, "patroni.yml");
        await File.WriteAllTextAsync(file, $$"""
            scope: test
            name: pg0
            restapi: { listen: '127.0.0.1:{{_apiPort}}', connect_address: '127.0.0.1:{{_apiPort}}' }
            etcd3: { hosts: '{{etcd.Endpoints}}', username: patroni, password: first }
            bootstrap: { dcs: {}, initdb: [no-sync] }
            watchdog: { mode: 'off' }
            postgresql:
              listen: '{{address}}'
              connect_address: '{{address}}'
              data_dir: '{{_directory.FullName}}/data'
              bin_dir: '{{binaries}}'
              pgpass: '{{_directory.FullName}}/pgpass'
              parameters: { unix_socket_directories: '{{_directory.FullName}}' }
              authentication: { superuser: { username: postgres, password: secret }, replication: { username: replica, password: secret } }
            """);

        // PostgreSQL refuses to run as root.
        string[] command = [Tools.Find("patroni")!, file];
        if (Environment.IsPrivilegedProcess)
        {
            await RunningProcess.RunAsync("chown", ["-R", "nobody", _directory.FullName]);
            command = ["setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups", .. command];
        }

        var environment = new Dictionary<string, string>
        {
            ["PYTHONPATH"] = Path.Combine(Tools.UnpackedSystem, "usr/lib/python3/dist-packages"),
            ["HOME"] = _directory.FullName,
            ["LC_ALL"] = "C.UTF-8",
        };
        return RunningProcess.Start(command[0], command[1..], environment);
    }

    private async Task WaitForRoleAsync(RunningProcess patroni, bool isPrimary)
    {
        using var http = new HttpClient { Timeout = Condition.Deadline };
        await Condition.EventuallyAsync(
            async () => (IsPrimary: await IsPrimaryAsync(), Log: patroni.Errors[Math.Max(0, patroni.Errors.Length - 3000)..]),
            state => state.IsPrimary == isPrimary,
            2 * Condition.Deadline,
            isPrimary ? "PostgreSQL has a primary" : "PostgreSQL has no primary");

        async Task<bool?> IsPrimaryAsync()
        {
            try
            {
                using var response = await http.GetAsync($"http://127.0.0.1:{_apiPort}/primary");
                return response.IsSuccessStatusCode;
            }
            catch (HttpRequestException)
            {
                return null; // Patroni does not listen yet.
            }
        }
    }
}
