using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Configuration.Settings;

/// <summary>
/// Declares the sharding flags. They have no keys in the configuration file, because all shards read the same file and a reload must not
/// change which shard an exporter is.
/// </summary>
internal static class ShardSettings
{
    private const int MaxShards = 10_000;

    public static readonly SettingGroup<ExporterConfiguration, ShardConfiguration> Group = new(
        new(), exporter => exporter.Shard, (exporter, shard) => exporter with { Shard = shard });

    public static readonly Setting Ordinal = Group.Add(
        "--shard", new ValueParser<int>("ordinal", ParseOrdinal),
        "Zero-based ordinal of this exporter's shard, or a StatefulSet pod name that ends with it, such as exporter-2.",
        shard => shard.Ordinal, (shard, ordinal) => shard with { Ordinal = ordinal });

    public static readonly Setting Total = Group.Add(
        "--total-shards", ValueParsers.Number.Between(1, MaxShards),
        "Number of shards. Each probes only the clusters whose names hash to it.",
        shard => shard.Total, (shard, total) => shard with { Total = total });

    /// <summary>Validates the two flags in combination. If either is invalid, the result selects all clusters.</summary>
    public static ShardConfiguration Validate(ShardConfiguration shard, RawSettings commandLine, ConfigurationErrors errors)
    {
        if (errors.Errors.Any(error => error.Key == Ordinal.Name || error.Key == Total.Name))
        {
            return new();
        }

        if (shard.Ordinal >= shard.Total)
        {
            errors.Add(commandLine[Ordinal]!, $"must be less than --total-shards, which is {shard.Total}; shards are numbered from 0");
            return new();
        }

        return shard;
    }

    /// <summary>Returns a hint for a top-level key that tries to configure sharding in the file, or null for any other key.</summary>
    public static string? GetKeyHint(string key) => key is "shard" or "shards" or "sharding" or "total_shards" or "total-shards"
        ? "all shards read the same file, so use the --shard and --total-shards flags" : null;

    // Pod names are accepted because the apps.kubernetes.io/pod-index label needs Kubernetes 1.28, and the image has no shell to cut the
    // name. A name must contain a letter, so that -1 and 0-3 are rejected.
    private static (int Ordinal, string? Error) ParseOrdinal(RawSetting raw)
    {
        var start = raw.Text.Any(char.IsAsciiLetter) ? raw.Text.LastIndexOf('-') + 1 : 0;
        return ValueParsers.ParseWholeNumber(raw.Text[start..]) is { } ordinal
            ? (ordinal, null) : (0, "expected a whole number from 0, or a StatefulSet pod name such as exporter-2");
    }
}
