using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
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
        await etcd.MoveLeaderAsync(etcd.Members[0]);
        WriteConfiguration(etcd.Endpoints);
        var loop = ReadRestartLoop(etcd);
        await using var shell = StartShell(loop);

        foreach (var member in etcd.Members.Skip(1).Append(etcd.Members[0]))
        {
            await WaitForFileAsync($"{member.Name}.restarting");
            (await etcd.WaitForLeaderAsync()).Should().NotBe(member);
            await member.StopAsync();
            File.Delete(GetPath("rejected"));
            File.Delete(GetPath($"{member.Name}.restarting"));
            await File.WriteAllTextAsync(GetPath($"{member.Name}.stopped"), "");
            await WaitForFileAsync("rejected");
            _directory.GetFiles("*.restarting").Should().BeEmpty($"{member.Name} is still down");
            member.Start();
        }

        await shell.WaitForExitAsync();
        shell.ExitCode.Should().Be(0, shell.Errors);
        shell.Output.Should().EndWith("OK: all members were restarted\n");

        await (await etcd.GetFollowerAsync()).StopAsync();
        await using var impatient = StartShell(loop.Replace("wait_for_cluster 300", "wait_for_cluster 0", StringComparison.Ordinal));
        await impatient.WaitForExitAsync();
        impatient.ExitCode.Should().Be(1);
        impatient.Errors.Should().ContainAll("cluster default: the failure tolerance is 0", "Gave up before restarting m0.");
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(3, 1)]
    [InlineData(4, 1)]
    [InlineData(5, 2)]
    public async Task Rolling_restart_requires_the_failure_tolerance_of_all_its_members(int memberCount, int tolerance)
    {
        var members = string.Join(' ', Enumerable.Range(0, memberCount).Select(i => $"m{i}=m{i}.invalid:2379"));

        // The first check passes, so that the second one runs with a shorter list.
        await using var shell = StartShell($$"""
            etcd-probe-exporter() { echo "$*" >>checks; [ "$(wc -l <checks)" -lt 2 ] || return 2; }
            etcdctl() { printf '"MemberID" : 1\n"Leader" : 2\n'; }
            ssh() { :; }
            {{ReadRestartLoop(members)}}
            """);
        await shell.WaitForExitAsync();

        File.ReadLines(GetPath("checks")).Should().HaveCount(2).And.AllSatisfy(check => check.Should().Contain($"tolerance {tolerance} "));
    }

    [EtcdFact]
    public async Task Rolling_restart_stops_after_a_member_has_lost_its_JSON_gateway()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await etcd.MoveLeaderAsync(etcd.Members[0]);
        WriteConfiguration(etcd.Endpoints);
        var changed = etcd.Members[1];
        await changed.StopAsync();
        changed.ExtraArguments = ["--enable-grpc-gateway=false"];
        changed.Start();
        await etcd.WaitForEtcdctlAsync(["endpoint", "health"]);

        await using var shell =
            StartShell(ReadRestartLoop(etcd).Replace("wait_for_cluster 300", "wait_for_cluster 0", StringComparison.Ordinal));
        await shell.WaitForExitAsync();

        shell.ExitCode.Should().Be(1);
        shell.Errors.Should().ContainAll("the JSON gateway did not work on m1", "--probe.json-gateway=false", "Gave up before restarting");
        _directory.GetFiles("*.restarting").Should().BeEmpty();
    }

    [RootFact("ip", "nft")]
    [Trait("Run", "each-release")]
    public async Task Rolling_restart_keeps_the_leader_running_if_the_followers_cannot_reach_each_other()
    {
        await using var etcd = await EtcdCluster.StartAsync(usesNamespaces: true);
        var leader = etcd.Members[0];
        await etcd.MoveLeaderAsync(leader);
        WriteConfiguration(etcd.Endpoints);
        await NamespaceNetwork.DropAsync(etcd.Members[1].Namespace!, "peer0", ["in"], $"ip saddr {etcd.Members[2].Host}");
        foreach (var member in etcd.Members)
        {
            await File.WriteAllTextAsync(GetPath($"{member.Name}.stopped"), ""); // The restarts return at once.
        }

        await using var shell = StartShell(
            ReadRestartLoop(etcd).Replace("wait_for_cluster 30 ", "wait_for_cluster 0 ", StringComparison.Ordinal));
        await Condition.EventuallyAsync(() => Task.FromResult(shell.HasExited), 3 * Condition.Deadline, "the loop ends");
        await shell.WaitForExitAsync();

        shell.ExitCode.Should().Be(1, shell.Output);
        shell.Errors.Should().Contain("Gave up after the transfer.");
        _directory.GetFiles("*.restarting").Select(file => file.Name).Should().BeEquivalentTo("m1.restarting", "m2.restarting");
        (await etcd.WaitForLeaderAsync()).Should().Be(leader);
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

    private static string ReadRestartLoop(EtcdCluster etcd)
    {
        var members = string.Join(' ', etcd.Members.Select(member => $"{member.Name}={member.Endpoint}"));
        return $"etcdctl() {{ '{etcd.Release.Etcdctl}' \"$@\"; }}\n{ReadRestartLoop(members)}";
    }

    private static string ReadRestartLoop(string members) =>
        Regex.Replace(Manual.ReadBlock(Page, "wait_for_cluster"), @"members=\(etcd1=.*\)", $"members=({members})");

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
        PolledFile.Write(ConfigurationPath, $$"""
            clusters:
              - { name: default, endpoints: [{{endpoints}}], probe: { timeout: {{ExporterProcess.LongTimeout}} }, {{auth}} }
            {{other}}
            """);
    }

    private Task WaitForFileAsync(string name) =>
        Condition.EventuallyAsync(() => Task.FromResult(File.Exists(GetPath(name))), 2 * Condition.Deadline, $"{name} exists");

    private string GetPath(string name) => Path.Combine(_directory.FullName, name);
}
