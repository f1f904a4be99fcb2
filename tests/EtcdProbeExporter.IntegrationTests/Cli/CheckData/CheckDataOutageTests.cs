using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Cli.CheckData.CheckDataRun;

namespace EtcdProbeExporter.IntegrationTests.Cli.CheckData;

/// <summary>Tests that <c>check-data</c> does not prolong an outage.</summary>
[Trait("Run", "each-release")]
public sealed class CheckDataOutageTests
{
    [EtcdFact]
    public async Task Members_may_start_after_a_lost_quorum_and_after_a_power_cut()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var behind = await etcd.GetFollowerAsync();
        var others = etcd.Members.Except([behind]).ToList();
        var added = await etcd.WaitForEtcdctlAsync(["member", "add", "removed", "--learner", "--peer-urls", "http://127.0.0.1:1"]);
        await PutAndStopAsync(etcd, behind, "/a");
        await etcd.WaitForEtcdctlAsync(["member", "remove", added.Split(' ', StringSplitOptions.RemoveEmptyEntries)[1]]);
        await PutAndStopAsync(etcd, others[0], "/b");

        var withoutQuorum = await RunAsync(etcd, others[0]);
        withoutQuorum.ShouldApprove();
        withoutQuorum.NotTested.Should().Equal("revision", "last_put");

        await others[1].KillAsync();
        (await RunAsync(etcd, others[1])).ShouldApprove("no_response");
        var missing = Path.Combine(etcd.DataDirectory, "unmounted");
        (await RunAsync(missing, etcd.Endpoints, "--peer-url", etcd.GetNode(behind).PeerUrl))
            .ShouldRefuse("empty", "EtcdDataRolledBack#a-volume-was-not-mounted");

        // The first member that returns lacks the last put and the removal, and serves only its peer port.
        await StartWithoutQuorumAsync(behind);
        await WaitForMemberListAsync(behind, etcd.Members.Select(member => member.Endpoint).Append("127.0.0.1:1\""));
        var ahead = await RunAsync(etcd, others[0]);
        ahead.ShouldApprove();
        ahead.Members.Should().ContainSingle();
        ahead.NotTested.Should().Contain("removed_member");

        await behind.FreezeAsync();
        (await RunAsync(etcd, others[0], "--command-timeout", "1s")).ShouldApprove("no_response");
    }

    [EtcdFact]
    public async Task Only_member_may_start_unless_the_endpoints_name_others()
    {
        await using var etcd = await EtcdCluster.StartAsync(1);
        var member = etcd.Members[0];
        var directory = etcd.GetDataDirectory(member);
        var snapshot = await ClusterRestore.SaveSnapshotAsync(etcd);
        await PutAndStopAsync(etcd, member, "/a");

        (await RunAsync(directory, $"{member.Endpoint},localhost:{member.ClientPort}")).ShouldApprove("no_response");
        (await RunAsync(directory, $"{member.Endpoint},127.0.0.1:{member.PeerPort}"))
            .ShouldRefuse("single_member", "EtcdSplitBrain#mitigation");

        (await RunAsync(member.DatabaseFile, etcd.Endpoints)).ShouldApprove("has_keys");
        (await RunAsync(snapshot, etcd.Endpoints)).ShouldRefuse("no_keys", "Restore#2-choose-the-data");
    }

    /// <summary>kubeadm adds each member as a learner, and the database of etcd 3.5.16 still calls it one after its promotion.</summary>
    [EtcdFact]
    public async Task First_member_may_start_next_to_its_learner_before_and_after_the_promotion()
    {
        await using var etcd = await EtcdCluster.StartAsync(1);
        var first = etcd.Members[0];
        var directory = etcd.GetDataDirectory(first);
        var learner = await etcd.AddLearnerAsync();
        var endpoints = $"{first.Endpoint},{learner.Endpoint}";
        await etcd.WaitForEtcdctlAsync(["get", "/a", "--consistency", "s"], learner);
        await PutAndStopAsync(etcd, first, "/a");

        (await RunAsync(directory, endpoints)).ShouldApprove();
        await learner.KillAsync();
        (await RunAsync(directory, endpoints)).ShouldApprove("no_response");

        learner.Start();
        await StartServingAsync(etcd, first);
        await etcd.WaitForEtcdctlAsync(["member", "promote", learner.MemberId!], first);
        await etcd.WaitForEtcdctlAsync(["get", "/a"], learner);
        await first.StopAsync();
        (await RunAsync(directory, endpoints, "--command-timeout", "2s")).ShouldApprove();
        await learner.KillAsync();
        (await RunAsync(directory, $"{endpoints},127.0.0.1:{first.PeerPort}")).ShouldApprove("no_response"); // Such as a load balancer.
    }

    [EtcdFact]
    public async Task Second_member_may_start_empty_while_the_first_serves_only_its_peer_port()
    {
        await using var etcd = await EtcdCluster.StartAsync(1);
        var first = etcd.Members[0];
        var peerUrl = $"http://127.0.0.2:{first.PeerPort}";
        await etcd.WaitForEtcdctlAsync(["member", "add", "second", "--peer-urls", peerUrl]);
        await first.StopAsync();
        await StartWithoutQuorumAsync(first);
        await WaitForMemberListAsync(first, first.Endpoint, peerUrl);

        (await RunAsync(Path.Combine(etcd.DataDirectory, "second"), etcd.Endpoints, "--peer-url", peerUrl)).ShouldApprove("new_member");
    }

    [EtcdFact]
    public async Task Secured_cluster_is_compared_with_and_without_a_quorum()
    {
        using var authority = new TestCertificates();
        using var stranger = new TestCertificates();
        var server = authority.Sign("server");
        await using var etcd = await EtcdCluster.StartAsync(scheme: "https", arguments:
        [
            "--cert-file", server.CertFile, "--key-file", server.KeyFile, "--trusted-ca-file", authority.CaFile, "--client-cert-auth",
            "--peer-cert-file", server.CertFile, "--peer-key-file", server.KeyFile, "--peer-trusted-ca-file", authority.CaFile,
            "--peer-client-cert-auth",
        ]);
        var client = authority.Sign("client");
        string[] tls = ["--cacert", authority.CaFile, "--cert", client.CertFile, "--key", client.KeyFile];
        string[] root = [.. tls, "--user", "root:root"];
        foreach (var command in ProbeUser.SetupCommands)
        {
            await etcd.EtcdctlAsync([.. tls, .. command]);
        }

        var member = etcd.Members[0];
        await PutAndStopAsync(etcd, member, "/a", root);
        await etcd.WaitForEtcdctlAsync([.. root, "put", "/b", "1"]);

        await ShouldApproveAsync([.. root, .. LongTimeout]);
        await ShouldApproveAsync([.. tls, "--user", ProbeUser.Credentials, .. LongTimeout], "last_put");
        (await RunAsync(etcd, member, [.. tls, "--user", "root:wrong", .. LongTimeout])).ShouldRejectLogin();

        // etcd takes the user from the certificate, and denies the reads.
        var withoutPassword = await ExporterProcess.RunAsync(
            ["check-data", etcd.GetDataDirectory(member), "--endpoints", etcd.Endpoints, .. tls, .. LongTimeout],
            new Dictionary<string, string> { ["ETCDCTL_USER"] = "root" });
        withoutPassword.ExitCode.Should().Be(0, withoutPassword.Errors);
        withoutPassword.Output.Should().ContainAll("2 members that respond", "Not tested: revision, last_put");
        withoutPassword.Errors.Should().Contain("ETCDCTL_USER is ignored");

        // The other members are only in the data's list, so they get no password and deny the reads.
        var unlisted = await RunAsync(etcd.GetDataDirectory(member), member.Endpoint, [.. root, .. LongTimeout]);
        unlisted.ShouldApprove();
        unlisted.NotTested.Should().Equal("revision", "last_put");

        var foreign = stranger.Sign("client");
        await ShouldBeRejectedAsync("--cacert", authority.CaFile, "--cert", foreign.CertFile, "--key", foreign.KeyFile);
        await ShouldBeRejectedAsync("--cacert", authority.CaFile);
        await ShouldBeRejectedAsync();

        await etcd.Members[1].KillAsync();
        await ShouldApproveAsync(root, "revision", "last_put");

        async Task ShouldApproveAsync(string[] arguments, params string[] notTested)
        {
            var run = await RunAsync(etcd, member, arguments);
            run.ShouldApprove();
            run.NotTested.Should().Equal(notTested, "{0}", run.Json);
        }

        async Task ShouldBeRejectedAsync(params string[] arguments)
        {
            var (code, output, errors) = await ExporterProcess.RunAsync(
                ["check-data", etcd.GetDataDirectory(member), "--endpoints", etcd.Endpoints, .. arguments, .. LongTimeout]);
            (code, output).Should().Be((2, ""));
            errors.Should().Contain("reject the TLS settings or the credentials");
        }
    }

    [EtcdFact]
    public async Task Login_is_needed_only_with_a_quorum_and_an_emptied_member_is_found_behind_an_untrusted_certificate()
    {
        await using var etcd = await EtcdCluster.StartAsync(arguments: ["--peer-cert-file", "", "--peer-auto-tls"]);
        var member = etcd.Members[0];
        var emptied = etcd.Members[1];
        foreach (var command in ProbeUser.SetupCommands)
        {
            await etcd.EtcdctlAsync(command);
        }

        await PutAndStopAsync(etcd, member, "/a", "--user", "root:root");
        await etcd.WaitForEtcdctlAsync(["--user", "root:root", "put", "/b", "1"]);
        (await RunAsync(etcd, member, LongTimeout)).ShouldRejectLogin();

        await emptied.KillAsync();
        var withoutQuorum = await Task.WhenAll(
            RunAsync(etcd, member), RunAsync(etcd, member, "--user", "root:root"), RunAsync(etcd, member, "--user", "root:wrong"));
        withoutQuorum.Should().AllSatisfy(run => run.ShouldApprove());

        await etcd.Members[2].KillAsync();
        Empty(etcd, emptied);
        await StartWithoutQuorumAsync(emptied);
        (await RunAsync(etcd, member)).ShouldRefuse("served", "EtcdDataRolledBack#diagnosis");
    }

    /// <summary>etcd 3.4 and 3.5 open the peer port before they have rebuilt the member list from the WAL.</summary>
    private static async Task WaitForMemberListAsync(EtcdMember member, params IEnumerable<string> addresses) =>
        await Condition.EventuallyAsync(
            () => PlainHttp.TryGetAsync($"http://{member.Host}:{member.PeerPort}/members"),
            list => list is not null && addresses.All(address => list.Contains(address, StringComparison.Ordinal)),
            Condition.Deadline,
            $"{member.Name} has replayed its WAL");
}
