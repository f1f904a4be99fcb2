using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Faults;

/// <summary>An ext4 file system on a loop device, which can be frozen as a quiesced VM backup does. Requires root.</summary>
internal sealed class LoopDisk : IAsyncDisposable
{
    private readonly DirectoryInfo _directory = TestDataDirectory.Create();

    private string MountPoint => Path.Combine(_directory.FullName, "mount");

    /// <summary>Moves the data of all members to a new file system. The members restart.</summary>
    public static async Task<LoopDisk> MountAsync(EtcdCluster etcd)
    {
        var disk = new LoopDisk();
        await RunningProcess.RunAsync(
            "sh", ["-ec", """mkdir "$0"; mkfs.ext4 -q "$0.img" 1G; mount -o loop "$0.img" "$0";""", disk.MountPoint]);
        foreach (var member in etcd.Members)
        {
            await member.StopAsync();
            await RunningProcess.RunAsync("mv", [etcd.GetDataDirectory(member), disk.MountPoint]);
            Directory.CreateSymbolicLink(etcd.GetDataDirectory(member), Path.Combine(disk.MountPoint, member.Name));
            member.Start();
            await etcd.WaitForLeaderAsync();
        }

        return disk;
    }

    /// <summary>etcd then blocks in write(), before it starts the timer of an fsync.</summary>
    public async Task FreezeAsync(TimeSpan duration)
    {
        await RunningProcess.RunAsync("fsfreeze", ["--freeze", MountPoint]);
        await Task.Delay(duration);
        await RunningProcess.RunAsync("fsfreeze", ["--unfreeze", MountPoint]);
    }

    public async ValueTask DisposeAsync()
    {
        await RunningProcess.RunAsync("umount", ["--lazy", MountPoint]); // etcd may still have files open.
        _directory.Delete(recursive: true);
    }
}
