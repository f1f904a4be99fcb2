using System.Diagnostics;
using System.Globalization;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Alerting;

/// <summary>
/// Fires the alerts for slow-developing problems on a real cluster, with the rules accelerated 120 times. One etcd release is enough.
/// </summary>
public sealed class LongTermAlertingTests(ITestOutputHelper output)
{
    private const int AccelerationFactor = 120;

    [AlertingFact(Requirements.Root, EtcdRelease.RootOnlyStatus)]
    [Trait("Run", "release")]
    public async Task Unmaintained_cluster_creates_a_ticket_for_each_problem()
    {
        string[] frequentSnapshotFlags = ["--snapshot-count", "50", "--experimental-snapshot-catchup-entries", "50"];
        var etcd = await EtcdCluster.StartAsync(arguments: [.. BulkKeys.EtcdArguments, .. frequentSnapshotFlags]);
        await using var learner = await etcd.AddLearnerAsync(); // The learner is never promoted.
        await using var stack = await StartAsync(etcd, learner);
        var leader = await etcd.WaitForLeaderAsync();
        var (upgraded, outOfSpace) = (etcd.Members.First(m => m != leader), etcd.Members.Last(m => m != leader));
        var faultStartedAt = Stopwatch.GetTimestamp();

        await using var watcher = RunningProcess.Start(
            etcd.Release.Etcdctl, ["--endpoints", leader.Endpoint, "watch", "--prefix", "bulk/"]);
        await outOfSpace.StopAsync();
        await BulkKeys.PutLargeAsync(leader, 10);
        await Condition.EventuallyAsync(() => Task.FromResult(watcher.Output.Length > 0), TimeSpan.FromSeconds(60), "watch events arrive");
        await watcher.SignalAsync("STOP"); // Simulates a client that has stopped reading.
        await BulkKeys.PutLargeAsync(leader, 150);

        // The member now needs a 160 MB snapshot, which does not fit on its disk.
        outOfSpace.Release = await CreateSmallDiskReleaseAsync(etcd, outOfSpace, megabytes: 60);
        outOfSpace.Start();
        await stack.WaitForAlertsAsync("tickets", faultStartedAt, "EtcdSnapshotSendFailing");

        await upgraded.StopAsync();
        upgraded.Release = EtcdRelease.Get(EtcdRelease.RootOnlyStatus); // A different patch release.
        upgraded.Start();
        await BulkKeys.DeleteAsync(leader);
        await etcd.EtcdctlAsync(["compact", (await etcd.GetRevisionAsync()).ToString(CultureInfo.InvariantCulture)], leader.Endpoint);
        await stack.WaitForAlertsAsync(
            "tickets", faultStartedAt, "EtcdWatchersSlow", "EtcdLearnerLagging", "EtcdVersionsDiffer", "EtcdDatabaseFragmented");
    }

    [AlertingFact]
    public async Task Peer_certificates_that_expire_within_a_day_page()
    {
        using var authority = new TestCertificates();
        var peer = authority.Sign("peer", notAfter: DateTimeOffset.UtcNow.AddHours(20));
        var startedAt = Stopwatch.GetTimestamp();
        await using var stack = await StartAsync(await EtcdCluster.StartAsync(arguments:
        [
            "--peer-cert-file", peer.CertFile, "--peer-key-file", peer.KeyFile, "--peer-trusted-ca-file", authority.CaFile,
            "--peer-client-cert-auth",
        ]));

        await stack.WaitForAlertsAsync("pager", startedAt, "EtcdCertificateExpiring");

        stack.Receiver.GetFiring("pager").Select(d => (d.Labels["etcd_member"], d.Labels["side"])).Should()
            .BeEquivalentTo(stack.Etcd.Members.Select(m => (m.Name, "peer")));
    }

    private Task<AlertingStack> StartAsync(EtcdCluster etcd, params EtcdMember[] learners) =>
        AlertingStack.StartAsync(etcd, output.WriteLine, new AlertingOptions { SpeedupFactor = AccelerationFactor, Learners = learners });

    /// <summary>Returns a release wrapper that starts the member with its existing snapshots and database on a small tmpfs.</summary>
    private static async Task<EtcdRelease> CreateSmallDiskReleaseAsync(EtcdCluster etcd, EtcdMember member, int megabytes)
    {
        var directory = Path.Combine(etcd.DataDirectory, member.Name, "member/snap");
        var script = Path.Combine(etcd.DataDirectory, member.Name + ".sh");
        await File.WriteAllTextAsync(script, $"""
            #!/bin/sh
            cp -a {directory} {directory}.kept
            exec unshare -m sh -c '
              mount -t tmpfs -o size={megabytes}m tmpfs {directory}
              cp -a {directory}.kept/. {directory}/
              exec {etcd.Release.Etcd} "$@"' sh "$@"
            """);
        await RunningProcess.RunAsync("chmod", ["+x", script]);
        return etcd.Release with { Etcd = script };
    }
}
