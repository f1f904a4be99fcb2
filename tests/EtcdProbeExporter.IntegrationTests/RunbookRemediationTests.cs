using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>
/// Copies multi-step procedures from the exporter's runbook pages and runs them in order against a real cluster with a real fault.
/// </summary>
public sealed partial class RunbookRemediationTests
{
    [EtcdFact]
    [Trait("Run", "quick")]
    public async Task NoSpace_runbook_defragments_the_leader_last_and_shows_the_largest_prefix()
    {
        await using var etcd = await EtcdCluster.StartAsync(3, ["--quota-backend-bytes", "3000000"]);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await FillDatabaseAsync(etcd);
        await exporter.EventuallyAsync(s => s.State(etcd.Members[0]) == "no_space", "the NOSPACE alarm is reported");
        var leader = await etcd.WaitForLeaderAsync();

        var blocks = await GetCommandBlocksAsync(exporter, "EtcdAlarmNoSpace");
        var output = await RunCommandsAsync(etcd, string.Join('\n', blocks[..3]));

        DefragmentedMemberRegex().Matches(output).Select(m => m.Groups[1].Value).Should().HaveCount(3).And.OnlyHaveUniqueItems()
            .And.EndWith(leader.Endpoint);
        output.Should().MatchRegex(@"MB in 5 keys: /registry/events/\n$");
        (await etcd.EtcdctlAsync(["alarm", "list"])).Should().BeEmpty();
        (await etcd.EtcdctlAsync(["put", "a", "b"])).Should().StartWith("OK");
    }

    /// <summary>Two of three members are permanently lost, and the snapshot comes from the third.</summary>
    [EtcdFact]
    public async Task QuorumLost_runbook_restores_the_cluster_with_the_same_names_and_addresses()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await etcd.EtcdctlAsync(["put", "known", "before"]);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        await Task.WhenAll(etcd.Members.Skip(1).Select(m => m.KillAsync()));
        await exporter.EventuallyAsync(s => s.Text.Value("etcd_probe_cluster_failure_tolerance") < 0, "the quorum is lost");

        var blocks = await GetCommandBlocksAsync(exporter, "EtcdQuorumLost");
        var variables = blocks[0].Replace("/var/tmp", etcd.DataDirectory, StringComparison.Ordinal);
        variables.Should().Contain($"export ONE={etcd.Members[0].Endpoint}\n")
            .And.NotContain("export MEMBER", "the exporter cannot know which node the commands run on");
        await RunCommandsAsync(etcd, $"{variables}\n{blocks[1]}");
        await etcd.Members[0].StopAsync();
        foreach (var member in etcd.Members)
        {
            var restore = blocks[2].Replace("/var/lib/etcd", Path.Combine(etcd.DataDirectory, member.Name), StringComparison.Ordinal);
            await RunCommandsAsync(
                etcd, $"systemctl() {{ :; }}; pidof() {{ false; }}\n{variables}\nexport MEMBER={member.Name}\n{restore}");
        }

        etcd.Members.ToList().ForEach(member => member.Start());
        await etcd.WaitForLeaderAsync();

        (await etcd.EtcdctlAsync(["get", "known"])).Should().Be("known\nbefore\n");
        (await etcd.EtcdctlAsync(["put", "known", "after"])).Should().StartWith("OK");
        (await etcd.EtcdctlAsync(["member", "list"])).Should()
            .ContainAll(etcd.Members.Select(m => $", {m.Name}, http://127.0.0.1:{m.PeerPort}, "));
    }

    /// <summary>
    /// Passes the variable as systemd's <c>set-environment</c> would. The survivor is stopped rather than killed because its WAL records
    /// the commit index only on the next write or a graceful stop, and it drops the entries after that index.
    /// </summary>
    [EtcdFact]
    public async Task Force_new_cluster_variable_turns_the_survivor_into_a_one_member_cluster()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await etcd.EtcdctlAsync(["put", "known", "before"]);
        var survivor = await etcd.WaitForLeaderAsync();
        await Task.WhenAll(etcd.Members.Where(m => m != survivor).Select(m => m.KillAsync()));
        await survivor.StopAsync();

        survivor.Start(new Dictionary<string, string> { ["ETCD_FORCE_NEW_CLUSTER"] = "true" });
        await Condition.EventuallyAsync(
            async () => await EtcdCluster.TryGetRevisionAsync(survivor) is not null, TimeSpan.FromSeconds(20), "the member responds");

        (await etcd.EtcdctlAsync(["get", "known"], survivor.Endpoint)).Should().Be("known\nbefore\n");
        (await etcd.EtcdctlAsync(["member", "list"], survivor.Endpoint)).Trim().Split('\n').Should().HaveCount(1);
    }

    /// <summary>Returns the text that the copy button of each command block copies.</summary>
    private static async Task<string[]> GetCommandBlocksAsync(ExporterProcess exporter, string runbook)
    {
        var page = await exporter.GetPageAsync($"/runbooks/{runbook}");
        return
        [
            .. page.Split("<div class=\"commands\">").Skip(1).Select(block => string.Concat(
                CommandRegex().Matches(block.Split("</div>")[0]).Select(m => WebUtility.HtmlDecode(m.Groups[1].Value) + "\n"))),
        ];
    }

    private static Task<string> RunCommandsAsync(EtcdCluster etcd, string commands) => RunningProcess.RunAsync(
        "bash", ["-c", commands],
        new Dictionary<string, string>
        {
            ["PATH"] = $"{Path.GetDirectoryName(etcd.Release.Etcdctl)}:{Environment.GetEnvironmentVariable("PATH")}",
        });

    /// <summary>Writes until etcd reports that the quota is exceeded.</summary>
    private static async Task FillDatabaseAsync(EtcdCluster etcd)
    {
        var value = new string('x', 60_000);
        for (var i = 0; i < 200; i++)
        {
            try
            {
                await etcd.EtcdctlAsync(["put", string.Create(CultureInfo.InvariantCulture, $"/registry/events/e{i % 5}"), value]);
            }
            catch (InvalidOperationException e) when (e.Message.Contains("database space exceeded", StringComparison.Ordinal))
            {
                return;
            }
        }

        throw new InvalidOperationException("the quota was never reached");
    }

    [GeneratedRegex("<code>([^<]*)</code>")]
    private static partial Regex CommandRegex();

    [GeneratedRegex(@"Finished defragmenting etcd member\[([^\]]+)\]")]
    private static partial Regex DefragmentedMemberRegex();
}
