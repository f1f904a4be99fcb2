using System.Globalization;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Etcd;

/// <summary>Restores a whole cluster from a snapshot with the same addresses, names and token, as in disaster recovery.</summary>
internal static class ClusterRestore
{
    /// <summary>Saves a snapshot of the first member and returns its path.</summary>
    /// <param name="etcd">The cluster.</param>
    /// <param name="credentials">The etcdctl flags that a secured cluster requires.</param>
    public static async Task<string> SaveSnapshotAsync(EtcdCluster etcd, params string[] credentials)
    {
        var file = Path.Combine(etcd.DataDirectory, $"snapshot-{Guid.NewGuid():N}.db");
        await etcd.EtcdctlAsync([.. credentials, "snapshot", "save", file], etcd.Members[0].Endpoint);
        return file;
    }

    /// <summary>Stops all members, restores each one from the snapshot, and starts them in order.</summary>
    /// <param name="etcd">The cluster to restore.</param>
    /// <param name="snapshot">The path returned by <see cref="SaveSnapshotAsync"/>.</param>
    /// <param name="revisionBump">The number of revisions to add, as recommended for Kubernetes, or 0 for none. A bump requires etcd
    /// 3.5.</param>
    public static async Task RestoreAsync(EtcdCluster etcd, string snapshot, long revisionBump = 0)
    {
        await RestoreDataAsync(etcd, snapshot, revisionBump);
        foreach (var member in etcd.Members)
        {
            member.Start();
        }

        await etcd.WaitForLeaderAsync();
    }

    /// <summary>Restarts all members without their data, as when a volume is not mounted.</summary>
    /// <param name="etcd">The cluster.</param>
    /// <param name="downtime">How long the members stay down.</param>
    /// <param name="hasNewToken">Whether they get another token, and therefore another cluster ID.</param>
    public static async Task RestartEmptyAsync(EtcdCluster etcd, TimeSpan downtime = default, bool hasNewToken = false)
    {
        await Task.WhenAll(etcd.Members.Select(member => member.KillAsync()));
        await Task.Delay(downtime);
        string[] token = hasNewToken ? ["--initial-cluster-token", $"{Guid.NewGuid():N}"] : [];
        foreach (var member in etcd.Members)
        {
            Directory.Delete(etcd.GetDataDirectory(member), recursive: true);
            member.ExtraArguments = [.. member.ExtraArguments, .. token];
            member.Start();
        }
    }

    /// <summary>Restarts one member without its data, as a cluster of its own.</summary>
    public static async Task RestartAloneAsync(EtcdCluster etcd, EtcdMember member)
    {
        await member.KillAsync();
        Directory.Delete(etcd.GetDataDirectory(member), recursive: true);
        member.ExtraArguments = ["--initial-cluster", $"{member.Name}={etcd.GetNode(member).PeerUrl}"];
        member.Start();
    }

    /// <summary>Stops all members and restores their data directories. See <see cref="RestoreAsync"/> for the parameters.</summary>
    public static Task RestoreDataAsync(EtcdCluster etcd, string snapshot, long revisionBump = 0) =>
        RestoreDataAsync(etcd, snapshot, _ => revisionBump);

    /// <summary>The same with a revision bump for each member. Different bumps leave the members with different revisions.</summary>
    /// <param name="token">The cluster token, or null for the original one. Another token changes the cluster ID.</param>
    public static async Task RestoreDataAsync(
        EtcdCluster etcd, string snapshot, Func<EtcdMember, long> getRevisionBump, string? token = null)
    {
        await Task.WhenAll(etcd.Members.Where(m => m.IsRunning).Select(m => m.KillAsync()));
        foreach (var member in etcd.Members)
        {
            Directory.Delete(etcd.GetDataDirectory(member), recursive: true);
            var revisionBump = getRevisionBump(member);
            string[] bumpArguments = revisionBump == 0
                ? [] : ["--bump-revision", revisionBump.ToString(CultureInfo.InvariantCulture), "--mark-compacted"];
            await RunningProcess.RunAsync(
                member.Release.RestoreTool,
                [
                    "snapshot", "restore", snapshot, "--name", member.Name, "--data-dir", etcd.GetDataDirectory(member),
                    "--initial-cluster", etcd.InitialCluster, "--initial-cluster-token", token ?? Path.GetFileName(etcd.DataDirectory),
                    "--initial-advertise-peer-urls", etcd.GetNode(member).PeerUrl, .. bumpArguments,
                ],
                new Dictionary<string, string> { ["ETCDCTL_API"] = "3" });
        }
    }
}
