using EtcdProbeExporter.Logging;

namespace EtcdProbeExporter.Configuration;

/// <summary>The complete, validated configuration with defaults applied. It is immutable, and a reload creates a new instance.</summary>
internal sealed record ExporterConfiguration
{
    public static readonly ExporterConfiguration Default = new() { Clusters = [] };

    /// <summary>The clusters that this exporter probes. Those of other shards are omitted, so a shard can have none.</summary>
    public required IReadOnlyList<ClusterConfiguration> Clusters { get; init; }

    public ShardConfiguration Shard { get; init; } = new();

    public WebConfiguration Web { get; init; } = new();

    public JournalConfiguration Journal { get; init; } = new();

    public DiskConfiguration Disk { get; init; } = new();

    public LogConfiguration Log { get; init; } = new();

    /// <summary>How often to check the configuration file for changes, or zero to reload only on request.</summary>
    public TimeSpan AutoReloadInterval { get; init; } = TimeSpan.FromSeconds(30);

    public CheckConfiguration Check { get; init; } = new();
}

/// <summary>The settings of the journal, which persists events and incidents across restarts.</summary>
internal sealed record JournalConfiguration
{
    /// <summary>The path of the journal, or null to keep events and incidents only in memory.</summary>
    public string? File { get; init; }

    /// <summary>The maximum combined size of the file and its rotated copy, in bytes.</summary>
    public long MaxSize { get; init; } = 64 << 20;
}
