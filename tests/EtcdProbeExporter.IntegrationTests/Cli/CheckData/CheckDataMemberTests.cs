using System.Globalization;
using System.Security.Cryptography;
using EtcdProbeExporter.Cli.CheckData;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Membership;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Cli.CheckData.CheckDataRun;

namespace EtcdProbeExporter.IntegrationTests.Cli.CheckData;

/// <summary>Tests <c>check-data</c> on one member of a cluster that keeps its quorum.</summary>
[Trait("Run", "each-release")]
public sealed class CheckDataMemberTests
{
    private const string Replace = "MemberWillNotStart#replace-a-member";

    [EtcdFact]
    [Trait("Run", "quick")]
    public async Task Stopped_member_may_start_unless_its_data_is_missing_or_damaged()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var member = await etcd.GetFollowerAsync();
        var directory = etcd.GetDataDirectory(member);
        await etcd.EtcdctlAsync(["put", "/secret-key", "secret-value"]);
        await etcd.EtcdctlAsync(["put", "/gone", "1"]);
        await etcd.EtcdctlAsync(["del", "/gone"]);
        await PutAndStopAsync(etcd, member, "/etcd-probe/cluster");

        var before = HashFiles(directory);
        var (code, text, _) = await ExporterProcess.RunAsync(
            ["check-data", directory, "--endpoints", etcd.Endpoints, "--summary", .. LongTimeout]);
        code.Should().Be(0);
        text.Should().StartWith("OK to start: no test found a conflict with the 2 members that respond.\n\nSOURCE");
        text.Should().MatchRegex(@"this data +\w+ +\w+ +5 +1 +3\n").And.MatchRegex(@":\d+ +\w+ +\w+ +5 +1\n").And.NotContain("secret");
        HashFiles(directory).Should().Equal(before);
        (await etcd.GetRevisionAsync()).Should().Be(5);

        var otherNode = etcd.GetNode(etcd.Members.First(other => other != member));
        (await RunAsync(directory, etcd.Endpoints, ["--peer-url", otherNode.PeerUrl, .. LongTimeout])).ShouldRefuse("member_id", Replace);

        await etcd.EtcdctlAsync(["put", "/later", "1"]);
        await etcd.EtcdctlAsync(["compact", "--physical", "6"]);
        await etcd.WaitForEtcdctlAsync(["put", "/later", "2"]);
        var compacted = await RunAsync(etcd, member, LongTimeout);
        compacted.ShouldApprove();
        compacted.NotTested.Should().Equal("last_put");

        await File.WriteAllBytesAsync(member.DatabaseFile, new byte[32768]);
        var damaged = await RunAsync(etcd, member, LongTimeout);
        damaged.ShouldRefuse("damaged", Replace);
        damaged.IsSafeToReplace.Should().BeTrue();

        Empty(etcd, member);
        Directory.CreateDirectory(Path.Combine(directory, "lost+found"));
        (await RunAsync(etcd, member, LongTimeout)).ShouldRefuse("empty", Replace);
    }

    [EtcdFact]
    public async Task Own_address_and_proxies_are_no_comparison_and_another_cluster_refuses()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var member = await etcd.GetFollowerAsync();
        var directory = etcd.GetDataDirectory(member);
        await PutAndStopAsync(etcd, member, "/a");
        await StartServingAsync(etcd, member);

        // The proxy's namespace hides the key, and the load balancer leads to the member itself, which holds its database's lock.
        await using var balancer = new TcpRelay(RelayMode.Forward, member.ClientPort);
        var proxyAddress = $"127.0.0.1:{Ports.Next()}";
        await using var proxy = RunningProcess.Start(
            etcd.Release.Etcd,
            ["grpc-proxy", "start", "--endpoints", etcd.Endpoints, "--listen-addr", proxyAddress, "--namespace", "/other"]);
        await NonMemberEndpointTests.WaitUntilListeningAsync(proxyAddress);
        var running = await RunAsync(directory, $"{member.Endpoint},{balancer.Endpoint},{proxyAddress}", [.. LongTimeout, "--summary"]);
        running.ShouldApprove();
        running.NotTested.Should().BeEmpty();
        running.Members.Select(other => (string?)other!["address"])
            .Should().BeEquivalentTo(etcd.Members.Except([member]).Select(other => other.Endpoint));

        await member.KillAsync();
        (await RunAsync(etcd, member, LongTimeout)).ShouldApprove();

        await using var foreign = await EtcdCluster.StartAsync(1);
        var refused = await RunAsync(directory, $"{etcd.Endpoints},{foreign.Endpoints}", LongTimeout);
        refused.ShouldRefuse("cluster_id", "EtcdSplitBrain#mitigation");
        refused.IsSafeToReplace.Should().BeFalse();
    }

    [EtcdFact]
    public async Task Member_that_was_added_again_may_start_only_without_its_old_data()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var member = await etcd.GetFollowerAsync();
        var leader = await etcd.WaitForLeaderAsync();
        await PutAndStopAsync(etcd, member, "/a");
        var old = await CopyAsync(etcd, member);

        await etcd.RemoveFromMemberListAsync(member, leader);
        (await RunAsync(etcd, member, LongTimeout)).ShouldRefuse("member_id", Replace);
        Empty(etcd, member);
        (await RunAsync(etcd, member, LongTimeout)).ShouldRefuse("empty", Replace);

        await etcd.WaitForEtcdctlAsync(["member", "add", member.Name, "--learner", "--peer-urls", etcd.GetNode(member).PeerUrl], leader);
        (await RunAsync(old, etcd.Endpoints, LongTimeout)).ShouldRefuse("member_id", Replace);
        (await RunAsync(etcd, member, LongTimeout)).ShouldApprove("new_member");

        // A learner lists no members on its client port, so only its peer port responds.
        member.ExtraArguments = ["--initial-cluster-state", "existing"];
        member.Start();
        await etcd.WaitForEtcdctlAsync(["get", "/a", "--consistency", "s"], member);
        var voter = etcd.Members.Except([member, leader]).Single();
        await PutAndStopAsync(etcd, voter, "/b");
        await StartServingAsync(etcd, voter);
        var nextToLearner = await RunAsync(etcd, voter, LongTimeout);
        nextToLearner.ShouldApprove();
        nextToLearner.Members.Should().HaveCount(2);

        await member.StopAsync();
        (await RunAsync(etcd, member, LongTimeout)).ShouldApprove();
    }

    [EtcdFact]
    public async Task Last_member_of_a_new_cluster_may_start_even_if_it_was_killed_before_its_first_commit()
    {
        await using var etcd = await EtcdCluster.StartAsync(arguments: ["--backend-batch-interval=1h"]);
        var last = etcd.Members[2];
        await Task.WhenAll(etcd.Members.Select(member => member.KillAsync()));
        etcd.Members.ToList().ForEach(member => Empty(etcd, member));
        await StartWithoutQuorumAsync(last);
        await last.KillAsync();
        await StartServingAsync(etcd, etcd.Members[0], etcd.Members[1]);

        (await RunAsync(etcd, last, LongTimeout)).ShouldApprove();
        Empty(etcd, last);
        (await RunAsync(etcd, last, LongTimeout)).ShouldRefuse("empty", Replace);

        await StartServingAsync(etcd, last);
        await etcd.EtcdctlAsync(["put", "/a", "1"], last);
        await last.KillAsync();
        var killed = await RunAsync(etcd, last, LongTimeout);
        killed.ShouldApprove();
        ((long)killed.Json["data"]!["revision"]!).Should().Be(1, "the database has no commit with the put");
    }

    [ToolFact("3.5")]
    public async Task Client_URLs_are_found_in_a_raft_snapshot_of_etcd_3_5()
    {
        await using var etcd = await EtcdCluster.StartAsync(1, ["--snapshot-count=5"], release: "3.5");
        var member = etcd.Members[0];
        var id = ulong.Parse(await EtcdCluster.GetMemberIdAsync(member), CultureInfo.InvariantCulture);
        await BulkKeys.PutRepeatedlyAsync(member, "/a", times: 20);
        await member.StopAsync();

        await using var snapshot = File.OpenRead(Directory.GetFiles(Path.GetDirectoryName(member.DatabaseFile)!, "*.snap").Max()!);
        var search = new PublishedUrls([new ClusterMember(id, member.Name, [], IsLearner: false)]);
        search.SearchSnapshot(snapshot);

        search.Members.Single().ClientUrls.Should().Equal($"http://{member.Endpoint}");
    }

    private static List<string> HashFiles(string directory) =>
    [
        .. Directory.GetFiles(directory, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
            .Select(file => $"{file} {Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(file)))}"),
    ];
}
