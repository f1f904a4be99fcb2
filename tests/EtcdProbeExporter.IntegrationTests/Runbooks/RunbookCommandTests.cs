using System.Collections.Concurrent;
using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>
/// Runs every <see cref="RunbookSnippet"/> against real etcd, Prometheus and Alertmanager and a running exporter. A new command is picked
/// up automatically, and fails until <see cref="RunbookShell"/> knows its programs.
/// </summary>
public sealed class RunbookCommandTests
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(60);

    [EtcdFact("amtool", "curl", "ip", "openssl", "prometheus", "prometheus-alertmanager", "ps", "ss", "tc", "top")]
    [Trait("Run", "each-release")]
    public async Task Every_runbook_command_runs_as_written()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await etcd.EtcdctlAsync(["user", "add", ProbeUser.Credentials]);
        await using var tls = await EtcdCluster.StartAsync(1, ["--auto-tls"], "https");
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await using var prometheus = await PrometheusProcess.StartAsync(exporter);
        using var shell = await RunbookShell.CreateAsync(etcd.Release);
        await using var alertmanager = await AlertmanagerProcess.StartAsync("{ route: { receiver: none }, receivers: [{ name: none }] }");
        await Condition.EventuallyAsync(async () => (await prometheus.QueryAsync("vector(1)")).Count > 0, WaitTimeout, "Prometheus is up");
        foreach (var podNamespace in (string[])["kube-system", "openshift-etcd"])
        {
            var podLogs = Directory.CreateDirectory(Path.Combine(shell.WorkingDirectory, $"{podNamespace}_etcd-node-1_uid/etcd"));
            await File.WriteAllTextAsync(Path.Combine(podLogs.FullName, "0.log"), etcd.Members[0].Log);
        }

        await File.WriteAllTextAsync(
            Path.Combine(shell.WorkingDirectory, "audit.log"),
            """{"kind":"Event","stage":"ResponseComplete","requestURI":"/api/v1/pods","verb":"list","user":{"username":"admin"}}""");

        var clustersFile = Path.Combine(shell.WorkingDirectory, "slow-disk.yml");
        await File.WriteAllTextAsync(clustersFile, $"clusters: [{{ endpoints: '{etcd.Endpoints}', rules: {{profile: slow-disk}} }}]");

        var exporterFile = Path.Combine(shell.WorkingDirectory, "clusters.yml");
        await File.WriteAllTextAsync(exporterFile, $"clusters: [{{ endpoints: '{etcd.Endpoints}' }}]");

        await using var values = ConfigurationFile.CreateHighThresholds();
        var problems = new ConcurrentQueue<string>();
        var commands = RunbookSnippet.All.ToLookup(command => command.Text.Contains("MEMBER_ID", StringComparison.Ordinal));
        commands[false].Should().HaveCountGreaterThan(50);

        // The watch takes longest, so it starts first.
        await Parallel.ForEachAsync(
            commands[false].OrderByDescending(command => command.Text.Contains(" watch ", StringComparison.Ordinal)),
            new ParallelOptions { MaxDegreeOfParallelism = 3 },
            async (command, _) => problems.Enqueue(await RunAsync(command, "")));

        // These commands change the leader or the membership, which would disturb the others. RunbookConnectionTests removes a member.
        await using var learner = await etcd.AddLearnerAsync();
        foreach (var command in commands[true].Where(command => !command.Text.Contains(" remove ", StringComparison.Ordinal)))
        {
            if (command.Text.Contains(" promote ", StringComparison.Ordinal))
            {
                await Condition.EventuallyAsync(
                    () => RunAsync(command, learner.MemberId!), problem => problem.Length == 0, WaitTimeout, "the learner is promoted");
            }
            else
            {
                var follower = await EtcdCluster.GetMemberIdAsync(await etcd.GetFollowerAsync());
                problems.Enqueue(await RunAsync(command, $"{ulong.Parse(follower!, CultureInfo.InvariantCulture):x}"));
            }
        }

        string.Concat(problems).Should().BeEmpty();

        async Task<string> RunAsync(RunbookSnippet command, string memberId)
        {
            var endpoint = (command.Text.Contains("openssl", StringComparison.Ordinal) ? tls : etcd).Members[0].Endpoint;
            (string Example, string Value)[] examples =
            [
                ("etcd1.invalid:2379,etcd2.invalid:2379,etcd3.invalid:2379", etcd.Endpoints), ("etcd1.invalid:2379", endpoint),
                ("NIC=eth0", "NIC=lo"),
                ("127.0.0.1:10379", $"127.0.0.1:{exporter.Port}"), ("127.0.0.1:9090", $"127.0.0.1:{prometheus.Port}"),
                ("127.0.0.1:9093", $"127.0.0.1:{alertmanager.Port}"), ("/var/log/pods", shell.WorkingDirectory),
                (":2379 )", $":{etcd.Members[0].ClientPort} )"), (":2380 ", $":{etcd.Members[0].PeerPort} "),
                ("/var/log/kubernetes/audit", shell.WorkingDirectory), ("/etc/etcd-probe-exporter/clusters.yml", exporterFile),
                ("--config.file FILE --output DIR", $"--config.file {clustersFile} --output {shell.WorkingDirectory}/slow-disk"),

                // Other tests' members run on this host too, and may exit at any time.
                ("pid=,args= |", $"pid=,args= | grep -F {etcd.DataDirectory} |"),
            ];

            // With the default thresholds, a busy machine could make check exit with 1.
            var isHealthCheck = Regex.IsMatch(command.Text, @"etcd-probe-exporter check( --config.*)?$");
            var thresholds = isHealthCheck ? $" --rules.values {values.Path}" : "";
            var script = examples.Aggregate(
                command.Setup + EtcdctlBlock.EndWatch(command.Text) + thresholds,
                (text, pair) => text.Replace(pair.Example, pair.Value, StringComparison.Ordinal));
            var found = await shell.RunAsync(script, new Dictionary<string, string>
            {
                ["ETCDCTL_ENDPOINTS"] = etcd.Endpoints,
                ["MEMBER"] = "m1",
                ["MEMBER_ID"] = memberId,
                ["NAMESPACE"] = "default",
                ["NODE"] = "node-1",
                ["SNAPSHOT"] = "snapshot.db",
                ["STATEFULSET"] = "etcd",

                // The members' data is on tmpfs, which check-disk rejects.
                ["data"] = command.Text.Contains("check-disk", StringComparison.Ordinal)
                    ? AppContext.BaseDirectory : Path.Combine(etcd.DataDirectory, etcd.Members[0].Name),
            });
            return string.Concat(found.Select(problem => $"{command.Page}: {command.Text}: {problem}\n"));
        }
    }

    [EtcdFact]
    [Trait("Run", "quick")]
    [Trait("Run", "each-release")]
    public async Task Every_metric_that_a_runbook_greps_for_exists_in_etcd()
    {
        await using var etcd = await EtcdCluster.StartAsync(1);
        using var http = new HttpClient();
        var metrics = await http.GetStringAsync($"http://{etcd.Members[0].Endpoint}/metrics");
        var patterns = RunbookSnippet.All.SelectMany(c => c.MetricPatterns.Select(pattern => (c.Page, pattern))).ToList();

        patterns.Should().HaveCountGreaterThan(10);
        patterns.Where(s => !Regex.IsMatch(metrics, s.pattern, RegexOptions.Multiline)).Should().BeEmpty();
    }

    /// <summary>In a container, stderr is a pipe. Under systemd, it is a Unix socket, which has a different wait channel.</summary>
    [ToolFact("perl", "ps")]
    public async Task Blocked_log_command_finds_writers_blocked_on_a_pipe_and_on_a_socket()
    {
        const string Write = "; $0 = 'etcd-blocked'; syswrite(W, 'x' x 10_000_000)";
        await using var pipe = RunningProcess.Start("perl", ["-e", "pipe(R, W)" + Write]);
        await using var socket = RunningProcess.Start("perl", ["-MSocket", "-e", "socketpair(R, W, AF_UNIX, SOCK_STREAM, 0)" + Write]);
        var command = RunbookSnippet.All.Single(c => c.Text.Contains("pipe_w", StringComparison.Ordinal));

        await Condition.EventuallyAsync(
            () => RunningProcess.RunAsync("bash", ["-c", command.Text + " || true"]),
            output => new[] { pipe, socket }.All(writer => Regex.IsMatch(output, $@"\b{writer.Id} etcd")),
            WaitTimeout,
            "both blocked writers are listed");
    }
}
