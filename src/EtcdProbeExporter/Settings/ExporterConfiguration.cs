using System.Globalization;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Settings;

/// <summary>The complete, validated configuration with defaults applied. It is immutable, and a reload creates a new instance.</summary>
internal sealed record ExporterConfiguration
{
    public static readonly ExporterConfiguration Default = new() { Clusters = [] };

    public required IReadOnlyList<ClusterConfiguration> Clusters { get; init; }

    public WebConfiguration Web { get; init; } = new();

    public JournalConfiguration Journal { get; init; } = new();

    public DiskConfiguration Disk { get; init; } = new();

    public LogConfiguration Log { get; init; } = new();

    /// <summary>How often to check the configuration file for changes, or zero to reload only on request.</summary>
    public TimeSpan AutoReloadInterval { get; init; } = TimeSpan.FromSeconds(30);

    public CheckConfiguration Check { get; init; } = new();
}

internal static class LogSettings
{
    public static readonly SettingGroup<ExporterConfiguration, LogConfiguration> Group = new(
        new(), exporter => exporter.Log, (exporter, log) => exporter with { Log = log });

    public static readonly Setting Level = Group.Add(
        "--log.level",
        ValueParsers.OneOf(
            "level", [("debug", LogLevel.Debug), ("info", LogLevel.Information), ("warn", LogLevel.Warning), ("error", LogLevel.Error)]),
        "Minimum log level: debug, info, warn or error.",
        log => log.Level, (log, level) => log with { Level = level });

    public static readonly Setting Format = Group.Add(
        "--log.format", ValueParsers.OneOf<LogFormat>("format"), "Log format: logfmt or json.",
        log => log.Format, (log, format) => log with { Format = format });
}

/// <summary>The settings of the disk probe, which measures the write latency of a local disk.</summary>
internal sealed record DiskConfiguration
{
    /// <summary>A directory on the disk, or null if the disk probe is disabled.</summary>
    public string? Path { get; init; }

    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(10);
}

internal static class DiskSettings
{
    public static readonly SettingGroup<ExporterConfiguration, DiskConfiguration> Group = new(
        new(), exporter => exporter.Disk, (exporter, disk) => exporter with { Disk = disk });

    public static readonly Setting Path = Group.Add(
        "disk.path --disk.path", ValueParsers.File with { Name = "directory" },
        "Directory on etcd's disk, for an exporter that runs on the same host. The disk probe writes and syncs a record there, as etcd "
            + "does for its WAL, to distinguish a slow disk from a slow etcd. Must not be etcd's member directory.",
        disk => disk.Path, (disk, path) => disk with { Path = path }, defaultDescription: "none");

    public static readonly Setting Interval = Group.Add(
        "disk.interval", ValueParsers.Duration.Between(TimeSpan.FromSeconds(1), TimeSpan.FromHours(1)), "Interval between disk probes.",
        disk => disk.Interval, (disk, interval) => disk with { Interval = interval });
}

/// <summary>The settings of the journal, which persists events and incidents across restarts.</summary>
internal sealed record JournalConfiguration
{
    /// <summary>The path of the journal, or null to keep events and incidents only in memory.</summary>
    public string? File { get; init; }

    /// <summary>The maximum combined size of the file and its rotated copy, in bytes.</summary>
    public long MaxSize { get; init; } = 64 << 20;
}

internal static class JournalSettings
{
    public static readonly SettingGroup<ExporterConfiguration, JournalConfiguration> Group = new(
        new(), exporter => exporter.Journal, (exporter, journal) => exporter with { Journal = journal });

    private static readonly (string Name, int Shift)[] Units = [("GiB", 30), ("MiB", 20), ("KiB", 10), ("B", 0)];

    public static readonly Setting File = Group.Add(
        "journal.file --journal.file", ValueParsers.File,
        "Persist events and incidents to this file as JSON lines, so that they survive a restart. Without it, they are kept only in "
            + "memory. A full file is rotated to FILE.1. The running exporter writes no other files, except under disk.path.",
        journal => journal.File, (journal, file) => journal with { File = file },
        defaultDescription: "none");

    public static readonly Setting MaxSize = Group.Add(
        "journal.max_size", new ValueParser<long>("size", ParseSize) { Format = FormatSize }.Between(1 << 20, 1L << 40),
        "Maximum combined size of the journal file and its rotated copy. At least the newest half is retained.",
        journal => journal.MaxSize, (journal, size) => journal with { MaxSize = size });

    /// <summary>Parses a number with a binary unit (powers of 1024), as in Kubernetes and Prometheus.</summary>
    private static (long Bytes, string? Error) ParseSize(RawSetting raw) =>
        Array.Find(Units, unit => raw.Text.EndsWith(unit.Name, StringComparison.Ordinal)) is (string name, var shift)
        && long.TryParse(raw.Text[..^name.Length], NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && number <= long.MaxValue >> shift
            ? (number << shift, null)
            : (0, "expected a whole number with a unit, such as 64MiB");

    private static string FormatSize(long value)
    {
        var (name, shift) = Units.First(unit => value % (1L << unit.Shift) == 0);
        return $"{value >> shift}{name}";
    }
}
