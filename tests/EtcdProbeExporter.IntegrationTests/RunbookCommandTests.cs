using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>
/// Runs every runbook command in a shell. Commands that query etcd or the exporter run against a real cluster. Programs that need another
/// system or would modify this one are replaced by a stub, whose recorded arguments are checked against the program's usage. PATH contains
/// nothing else, so an unchecked command fails with "command not found".
/// </summary>
public sealed class RunbookCommandTests
{
    private const string StubScript = """
        #!/bin/bash
        name=${0##*/} code=0
        trap : TERM # Survive an outer timeout, which also signals the program that runs here.
        case $name in
          etcdctl)
            PATH=$REAL_PATH timeout 20 "$REAL_ETCDCTL" "$@"; code=$?
            if [ "$1" = watch ]; then code=0; fi ;; # watch runs until it is stopped.
          etcd-probe-exporter)
            [ "$1" = check-disk ] || # check-disk would load this machine's disk for seconds.
            PATH=$REAL_PATH timeout 60 $REAL_EXPORTER "$@"; code=$?
            case "$code $*" in [12]' '*--upgrade-to*) code=0 ;; esac ;; # There is a blocker, or the members are newer.
          curl) case "${*: -1}" in "http://$ASKED/"*) PATH=$REAL_PATH timeout 20 curl -f "$@"; code=$? ;; esac ;;
          pidof | pgrep) echo "$MEMBER_PID" ;;
          crictl) case " $* " in *' -q '*) echo 0123456789abc ;; esac ;;
        esac
        printf '%s\t%s\t%s\n' "$name" "$code" "$*" >>"$CALLS"
        exit $code
        """;

    private static readonly string[] RealPrograms =
    [
        "awk", "cat", "cut", "grep", "head", "ls", "sed", "seq", "sha256sum", "sort", "tail", "timeout", "tr", "uniq", "wc",
    ];

    /// <summary>The valid arguments of each stubbed program, according to its help or man page.</summary>
    private static readonly Dictionary<string, string> Usages = new(StringComparer.Ordinal)
    {
        ["etcdctl"] = ".+",
        ["etcd-probe-exporter"] = ".+",
        ["amtool"] = @"--alertmanager\.url=\S+ alert query \w+",
        ["crictl"] = @"(--runtime-endpoint unix://\S+ )?(ps( -a)? --name \S+( -q)?|logs --since \d+m \w+|inspect \w+|imagefsinfo)",

        // Requests to members really run. These are the exporter's routes and https://prometheus.io/docs/prometheus/latest/querying/api/
        ["curl"] = @"-s http://[\w.:]+/(metrics|-/healthy|api/v1/status/(config|flags))",
        ["chown"] = @"-R --reference=/\S+ /\S+",
        ["cp"] = @"-a /\S+ /\S+",
        ["df"] = @"-[hi] /\S+",
        ["dmesg"] = "-T",
        ["du"] = @"(-sh|-xh -d \d)( /\S+)+",
        ["etcdutl"] = @"snapshot (status \S+ -w table|restore .+)", // RunbookRemediationTests runs the restore.
        ["ethtool"] = @"\w+",
        ["iostat"] = @"-x \d+( \d+)?",
        ["ip"] = @"-s link show \w+",
        ["journalctl"] = @"-u [\w-]+( --since -\d+min| -n \d+)?|--vacuum-size=\d+M",

        // https://docs.k3s.io/cli/etcd-snapshot
        ["k3s"] = @"crictl …|server --cluster-reset --cluster-reset-restore-path=\S+",

        // Renews one certificate or all: https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-certs/
        ["kubeadm"] = "certs (check-expiration|renew (all|etcd-server|etcd-peer|etcd-healthcheck-client))",
        ["kubectl"] = @"apply|(-n [\w-]+ )?(logs (-n \w+ )?(-l \S+ --prefix|etcd-\S+ -c \S+|deploy(ment)?/\S+)( --since \d+m)?"
            + @"|exec etcd-\S+ -c etcd -- etcdctl .+|rollout restart (ds|deploy)/\S+|get \S+( \S+)? (-A|-o yaml))",
        ["mtr"] = @"-rwc \d+ \S+",
        ["mv"] = @"/\S+ /\S+",
        ["nc"] = @"-vz \S+ \d+",
        ["openssl"] = @"s_client -connect \S+:\d+( -showcerts)?|x509 -noout -dates -subject -issuer",
        ["pgrep"] = "-xo etcd",
        ["pidof"] = "etcd",
        ["ping"] = @"(-M do -s \d+ )?-c \d+ \S+",
        ["ps"] = "aux",
        ["ss"] = @"-ti( \( .+ \))?|-tnp state established \( .+ \)",
        ["systemctl"] = @"(cat|status|start|stop|restart) [\w-]+|set-environment \w+=\w+|unset-environment \w+",

        // https://www.talos.dev/latest/reference/cli/
        ["talosctl"] = @"-n \S+ (logs (etcd|-k \w+)|etcd (status|members|alarm list|defrag)|containers -k|read /\S+|shutdown"
            + @"|mounts|usage -d \d -H /\S+|bootstrap --recover-from=\S+)",
        ["top"] = @"(-b -n 1|-H) -p \d+",
    };

    /// <summary>These metrics have no series until the first snapshot is sent (etcd, server/etcdserver/api/rafthttp/metrics.go).</summary>
    private const string LateMetricPrefix = "etcd_network_snapshot_";

    [EtcdFact("curl")]
    public async Task Every_runbook_command_runs_as_written()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var binDirectory = Directory.CreateTempSubdirectory("runbook-commands-");
        try
        {
            var callsFile = Path.Combine(binDirectory.FullName, "calls");
            await File.WriteAllTextAsync(Path.Combine(binDirectory.FullName, "stand-in"), StubScript);
            await RunningProcess.RunAsync("chmod", ["+x", Path.Combine(binDirectory.FullName, "stand-in")]);
            foreach (var program in RealPrograms.Concat(Usages.Keys))
            {
                File.CreateSymbolicLink(
                    Path.Combine(binDirectory.FullName, program), Usages.ContainsKey(program) ? "stand-in" : Tools.Find(program)!);
            }

            var member = etcd.Members[0];
            var followerId =
                ulong.Parse((await EtcdCluster.GetMemberIdAsync(await etcd.GetFollowerAsync()))!, CultureInfo.InvariantCulture);
            var environment = new Dictionary<string, string>
            {
                ["PATH"] = binDirectory.FullName,
                ["CALLS"] = callsFile,
                ["REAL_PATH"] = Environment.GetEnvironmentVariable("PATH")!,
                ["REAL_ETCDCTL"] = etcd.Release.Etcdctl,
                ["REAL_EXPORTER"] = string.Join(' ', ExporterProcess.Command),
                ["ASKED"] = member.Endpoint,
                ["MEMBER_PID"] = $"{member.ProcessId}",
                ["ETCDCTL_ENDPOINTS"] = etcd.Endpoints,
                ["ENDPOINT"] = member.Endpoint,
                ["NODE"] = "node-1",
            };
            var problems = new List<string>();
            foreach (var command in RunbookSnippet.All)
            {
                await File.WriteAllTextAsync(callsFile, "");
                var text = $"{command.Setup}\n{command.Text}"
                    .Replace("10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379", etcd.Endpoints, StringComparison.Ordinal)
                    .Replace("10.0.0.1:2379", member.Endpoint, StringComparison.Ordinal)
                    .Replace("/var/tmp", binDirectory.FullName, StringComparison.Ordinal)
                    .Replace("MEMBER_ID", $"{followerId:x}", StringComparison.Ordinal);
                await using var shell = RunningProcess.Start("/bin/bash", ["-c", text], environment);
                await shell.WaitForExitAsync(TimeSpan.FromMinutes(2));
                problems.AddRange(FindProblems(await File.ReadAllLinesAsync(callsFile), shell.Errors)
                    .Select(problem => $"{command.Page}: {command.Text}: {problem}"));
            }

            problems.Should().BeEmpty();
        }
        finally
        {
            binDirectory.Delete(recursive: true);
        }
    }

    [EtcdFact]
    [Trait("Run", "quick")]
    public async Task Every_metric_that_a_runbook_greps_for_exists_in_etcd()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        using var http = new HttpClient();
        var metrics = await http.GetStringAsync($"http://{etcd.Members[0].Endpoint}/metrics");
        var patterns = RunbookSnippet.All.SelectMany(c => c.MetricPatterns.Select(pattern => (c.Page, pattern))).ToList();

        patterns.Should().HaveCountGreaterThan(20);
        patterns.Where(s => !s.pattern.StartsWith(LateMetricPrefix, StringComparison.Ordinal) && !Regex.IsMatch(metrics, s.pattern))
            .Should().BeEmpty();
    }

    private static IEnumerable<string> FindProblems(string[] calls, string errors)
    {
        if (calls.Length == 0 || Regex.IsMatch(errors, "command not found|syntax error"))
        {
            yield return $"not a command, or a program without a stub: {errors}";
        }

        foreach (var call in calls.Select(line => line.Split('\t')))
        {
            var (name, code, arguments) = (call[0], call[1], call[2]);
            // A downgrade command may fail, because only the minor release directly above its target accepts it.
            if (code != "0" && !arguments.StartsWith("downgrade ", StringComparison.Ordinal))
            {
                yield return $"{name} exited with code {code}: {errors}";
            }
            else if (!Regex.IsMatch(arguments, $"^(?:{Usages[name]})$"))
            {
                yield return $"invalid arguments for {name}: {arguments}";
            }
        }
    }
}
