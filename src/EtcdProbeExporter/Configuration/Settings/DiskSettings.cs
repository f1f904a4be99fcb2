using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration.Settings;

internal static class DiskSettings
{
    public static readonly SettingGroup<ExporterConfiguration, DiskConfiguration> Group = new(
        new(), exporter => exporter.Disk, (exporter, disk) => exporter with { Disk = disk });

    public static readonly Setting Path = Group.Add(
        "disk.path --disk.path", ValueParsers.File with { Name = "directory" },
        "Directory on etcd's disk, for an exporter that runs on the same host. "
            + "The disk probe writes and syncs a record there, as etcd does for its WAL, to distinguish a slow disk from a slow etcd. "
            + "Must not be etcd's member directory.",
        disk => disk.Path, (disk, path) => disk with { Path = path }, defaultDescription: "none");

    public static readonly Setting Interval = Group.Add(
        "disk.interval", ValueParsers.Duration.Between(TimeSpan.FromSeconds(1), TimeSpan.FromHours(1)), "Interval between disk probes.",
        disk => disk.Interval, (disk, interval) => disk with { Interval = interval });
}
