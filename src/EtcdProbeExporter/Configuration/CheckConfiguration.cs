namespace EtcdProbeExporter.Configuration;

/// <summary>The settings that apply only to the <c>check</c> subcommand.</summary>
internal sealed record CheckConfiguration
{
    public CheckOutput Output { get; init; }

    /// <summary>The connection timeout, or zero to derive it from the probe timeout.</summary>
    public TimeSpan DialTimeout { get; init; }

    public FailOn FailOn { get; init; }

    /// <summary>The failure tolerance that each cluster must be known to have, or null to require none.</summary>
    public int? MinFailureTolerance { get; init; }

    /// <summary>Whether to compare the data of all members with HashKV.</summary>
    public bool Hash { get; init; }

    /// <summary>Whether the output format was set explicitly.</summary>
    internal bool IsOutputExplicit { get; init; }

    /// <summary>The URL of a running exporter to query for the start time of each problem, or null to skip the query.</summary>
    public Uri? Exporter { get; init; }

    /// <summary>The HTTP client configuration file for connecting to <see cref="Exporter"/>.</summary>
    public string? HttpConfigFile { get; init; }

    /// <summary>The etcd release to check upgrade readiness for, or null to skip that check.</summary>
    public Version? UpgradeTo { get; init; }
}

/// <summary>The lowest finding severity that makes <c>check</c> exit with code 1.</summary>
internal enum FailOn
{
    /// <summary>Tickets and pages.</summary>
    Warning,

    /// <summary>Pages only.</summary>
    Critical,
}

/// <summary>The output format of <c>check</c>.</summary>
internal enum CheckOutput
{
    Table,
    Json,
}
