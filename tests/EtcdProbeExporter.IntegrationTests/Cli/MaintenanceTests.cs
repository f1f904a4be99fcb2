using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Cli;

/// <summary>Follows the procedures of the page on maintenance as written, apart from addresses, paths and the time limit.</summary>
public sealed class MaintenanceTests : IDisposable
{
    private const string Page = "docs/maintenance.md";

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("maintenance-");

    private string ConfigurationPath => GetPath("clusters.yml");

    [EtcdFact]
    public async Task Rolling_restart_waits_for_each_member_and_gives_up_if_one_stays_down()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        WriteConfiguration(etcd.Endpoints);
        var loop = Manual.ReadBlock(Page, "wait_for_cluster");
        await using var shell = StartShell(loop);

        foreach (var (index, member) in etcd.Members.Index())
        {
            await WaitForFileAsync($"etcd{index + 1}.restarting");
            await member.StopAsync();
            File.Delete(GetPath("rejected"));
            await File.WriteAllTextAsync(GetPath($"etcd{index + 1}.stopped"), "");
            await WaitForFileAsync("rejected");
            File.Exists(GetPath($"etcd{index + 2}.restarting")).Should().BeFalse($"{member.Name} is still down");
            member.Start();
        }

        await shell.WaitForExitAsync();
        (shell.ExitCode, shell.Output).Should().Be((0, "OK: all members were restarted\n"), shell.Errors);

        await (await etcd.GetFollowerAsync()).StopAsync();
        await using var impatient = StartShell(loop.Replace("+ 300", "+ 0", StringComparison.Ordinal));
        await impatient.WaitForExitAsync();
        impatient.ExitCode.Should().Be(1);
        impatient.Errors.Should().ContainAll("cluster default: the failure tolerance is 0", "Gave up before restarting etcd1.");
    }

    [EtcdFact]
    public async Task Added_member_passes_the_check_only_once_it_is_probed()
    {
        await using var etcd = await EtcdCluster.StartAsync(2);
        WriteConfiguration(etcd.Endpoints);
        var node = await etcd.CreateNodeAsync();

        var added = await etcd.WaitForEtcdctlAsync(ReadEtcdctlArguments("member add", "https://10.90.4.100:2380", node.PeerUrl));
        etcd.AddMember("m4", node, etcd.Release).Start();
        var id = Regex.Match(added, @"Member +(\w+) added").Groups[1].Value;
        await etcd.WaitForEtcdctlAsync(ReadEtcdctlArguments("member promote", "ID", id), etcd.Members[0]);
        await etcd.WaitForEtcdctlAsync(["endpoint", "health"]); // Until m4 has published its client URL, it counts as down.

        var unprobed = await CheckAsync();
        unprobed.ExitCode.Should().Be(1);
        unprobed.Errors.Should().Contain("the failure tolerance is unknown");
        WriteConfiguration(etcd.Endpoints);
        var probed = await CheckAsync();
        probed.ExitCode.Should().Be(0, probed.Output);
    }

    [EtcdFact]
    public async Task Switch_to_a_second_user_fails_no_probe()
    {
        await using var etcd = await EtcdCluster.StartAsync(1);
        string[] setup =
        [
            "role add probe", "role grant-permission probe --prefix=true readwrite /etcd-probe/", "user add prober:old",
            "user grant-role prober probe", "user add root:root", "user grant-role root root", "auth enable",
        ];
        foreach (var command in setup)
        {
            await etcd.EtcdctlAsync(command.Split(' '));
        }

        await File.WriteAllTextAsync(GetPath("old"), "old");
        WriteConfiguration(etcd.Endpoints, "auth: { username: prober, password_file: old }");
        await using var exporter = await ExporterProcess.StartAsync(
            ["--config.file", ConfigurationPath, "--probe.interval", "1s", "--config.auto-reload-interval", "1s"]);

        await etcd.EtcdctlAsync(["--user", "root:root", .. ReadEtcdctlArguments("user add", "PASSWORD", "new")]);
        await etcd.EtcdctlAsync(["--user", "root:root", .. ReadEtcdctlArguments("user grant-role")]);
        await File.WriteAllTextAsync(GetPath("new"), "new");
        await AssertProbesContinueAsync();
        await exporter.EventuallyAsync(s => s.ClusterAttempts("put") >= 8, "the counter is high enough to show a reset");
        WriteConfiguration(etcd.Endpoints, "auth: { username: prober2, password_file: new }");
        await exporter.WaitForLogAsync("config reloaded");
        await exporter.EventuallyAsync(s => s.ClusterAttempts("put") < 8, "the new user has completed a probe round");
        await etcd.EtcdctlAsync(["--user", "root:root", .. ReadEtcdctlArguments("user delete")]);
        await AssertProbesContinueAsync();

        async Task AssertProbesContinueAsync()
        {
            var before = (await exporter.ScrapeAsync()).ClusterAttempts("put");
            var scrape = await exporter.EventuallyAsync(current => current.ClusterAttempts("put") >= before + 3, "three puts complete");
            (scrape.ClusterFailures("put"), scrape.ClusterFailures("get")).Should().Be((0, 0), exporter.Log);
        }
    }

    public void Dispose() => _directory.Delete(recursive: true);

    private static string[] ReadEtcdctlArguments(string command, string placeholder = " ", string value = " ") =>
        File.ReadLines(Path.Combine(Repository.Root, Page)).Select(line => line.Trim())
            .Single(line => line.StartsWith($"etcdctl {command} ", StringComparison.Ordinal))
            .Replace(placeholder, value, StringComparison.Ordinal).Split(' ')[1..];

    /// <summary>Runs the check at the top of the page. A busy machine can cause warnings, so they are allowed.</summary>
    private async Task<(int ExitCode, string Output, string Errors)> CheckAsync()
    {
        await using var shell = StartShell(Manual.ReadBlock(Page, "clusters.yml --cluster.name") + " --fail-on critical");
        await shell.WaitForExitAsync();
        return (shell.ExitCode, shell.Output, shell.Errors);
    }

    /// <summary>Runs a block. In place of ssh, the test stops the member. Files report that request, and each failed check.</summary>
    private RunningProcess StartShell(string block) => RunningProcess.Start("bash", ["-c", $$"""
        cd '{{_directory.FullName}}'
        etcd-probe-exporter() { '{{string.Join("' '", ExporterProcess.Command)}}' "$@" || { code=$?; touch rejected; return $code; }; }
        ssh() { touch "$1.restarting"; until [ -e "$1.stopped" ]; do sleep 0.1; done; }
        {{block.Replace("/etc/etcd-probe-exporter/clusters.yml", ConfigurationPath, StringComparison.Ordinal)}}
        """]);

    /// <summary>The second cluster has no password file, so every check fails unless it selects the first.</summary>
    private void WriteConfiguration(string endpoints, string? auth = null)
    {
        var other = auth is null ? $"  - {{ name: other, endpoints: [{endpoints}], auth: {{ username: a, password_file: missing }} }}" : "";
        File.WriteAllText(GetPath("next.yml"), $$"""
            clusters:
              - { name: default, endpoints: [{{endpoints}}], probe: { timeout: {{ExporterProcess.LongTimeout}} }, {{auth}} }
            {{other}}
            """);
        File.Move(GetPath("next.yml"), ConfigurationPath, overwrite: true);
    }

    private Task WaitForFileAsync(string name) =>
        Condition.EventuallyAsync(() => Task.FromResult(File.Exists(GetPath(name))), 2 * Condition.Deadline, $"{name} exists");

    private string GetPath(string name) => Path.Combine(_directory.FullName, name);
}
