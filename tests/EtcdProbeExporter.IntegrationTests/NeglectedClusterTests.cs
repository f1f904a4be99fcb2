using System.Diagnostics;
using System.Globalization;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Tests.Etcd.Connection;
using Xunit.Abstractions;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>
/// Fires the alerts for slow-developing problems on a real cluster, with the rules accelerated 120 times. One etcd release is enough.
/// </summary>
[Trait("NeedsEtcd", "no")]
public sealed class NeglectedClusterTests(ITestOutputHelper output)
{
    private const int Faster = 120;

    [AlertingFact]
    public async Task A_cluster_left_alone_is_a_heap_of_tickets()
    {
        string[] shortLog = ["--snapshot-count", "50", "--experimental-snapshot-catchup-entries", "50"];
        var etcd = await EtcdCluster.StartAsync(arguments: [.. BulkKeys.Arguments, .. shortLog]);
        await using var learner = await etcd.AddLearnerAsync(); // The learner is never promoted.
        await using var stack = await StartAsync(etcd, learner);
        var leader = await etcd.LeaderAsync();
        var (upgraded, full) = (etcd.Members.First(m => m != leader), etcd.Members.Last(m => m != leader));
        var fault = Stopwatch.GetTimestamp();

        await using var watcher = RunningProcess.Start(
            etcd.Release.Etcdctl, ["--endpoints", leader.Endpoint, "watch", "--prefix", "bulk/"]);
        await full.StopAsync();
        await BulkKeys.PutLargeAsync(leader, 10);
        await Condition.EventuallyAsync(() => Task.FromResult(watcher.Output.Length > 0), TimeSpan.FromSeconds(20), "watch events arrive");
        await watcher.SignalAsync("STOP"); // Simulates a client that has stopped reading.
        await BulkKeys.PutLargeAsync(leader, 150);

        // The member now needs a 160 MB snapshot, which does not fit on its disk.
        full.Release = await OnSmallDiskAsync(etcd, full, megabytes: 60);
        full.Start();
        await stack.ArriveAsync("tickets", fault, "EtcdSnapshotSendFailing");

        await upgraded.StopAsync();
        upgraded.Release = EtcdRelease.Of(EtcdRelease.StatusForRoot); // A different patch release.
        upgraded.Start();
        await BulkKeys.DeleteAsync(leader);
        await etcd.EtcdctlAsync(["compact", (await etcd.RevisionAsync()).ToString(CultureInfo.InvariantCulture)], leader.Endpoint);
        await stack.ArriveAsync(
            "tickets", fault, "EtcdWatchersSlow", "EtcdLearnerLagging", "EtcdVersionsDiffer", "EtcdDatabaseFragmented");
    }

    [AlertingFact]
    public async Task Certificates_of_peers_that_end_tomorrow_page()
    {
        using var authority = new TestCertificates();
        var peer = authority.Sign("peer", notAfter: DateTimeOffset.UtcNow.AddHours(20));
        var start = Stopwatch.GetTimestamp();
        await using var stack = await StartAsync(await EtcdCluster.StartAsync(arguments:
        [
            "--peer-cert-file", peer.CertFile, "--peer-key-file", peer.KeyFile, "--peer-trusted-ca-file", authority.CaFile,
            "--peer-client-cert-auth",
        ]));

        await stack.ArriveAsync("pager", start, "EtcdCertificateExpiring");

        stack.Receiver.Firing("pager").Select(d => (d.Labels["etcd_member"], d.Labels["side"])).Should()
            .BeEquivalentTo(stack.Etcd.Members.Select(m => (m.Name, "peer")));
    }

    private Task<AlertingStack> StartAsync(EtcdCluster etcd, params EtcdMember[] learners) =>
        AlertingStack.StartAsync(etcd, output.WriteLine, new AlertingOptions { Factor = Faster, Learners = learners });

    /// <summary>Returns a release wrapper that starts the member with its existing snapshots and database on a small tmpfs.</summary>
    private static async Task<EtcdRelease> OnSmallDiskAsync(EtcdCluster etcd, EtcdMember member, int megabytes)
    {
        var folder = Path.Combine(etcd.DataFolder, member.Name, "member/snap");
        var program = Path.Combine(etcd.DataFolder, member.Name + ".sh");
        await File.WriteAllTextAsync(program, $"""
            #!/bin/sh
            cp -a {folder} {folder}.kept
            exec unshare -m sh -c '
              mount -t tmpfs -o size={megabytes}m tmpfs {folder}
              cp -a {folder}.kept/. {folder}/
              exec {etcd.Release.Etcd} "$@"' sh "$@"
            """);
        await RunningProcess.RunAsync("chmod", ["+x", program]);
        return etcd.Release with { Etcd = program };
    }
}
