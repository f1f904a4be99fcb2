using System.Text.Json;
using System.Text.Json.Nodes;

namespace EtcdProbeExporter.Cli.DbUsage;

/// <summary>Formats the result of <c>db-usage</c> as JSON.</summary>
internal static class UsageJsonFormatter
{
    private const int MaxKeyBytes = 4096;

    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    public static string Format(DatabaseContents contents, PrefixUsage all, UsageRanking ranking, SpaceRemedy remedy) => new JsonObject
    {
        ["file_bytes"] = contents.FileBytes,
        ["database_bytes"] = contents.Meta.DatabaseBytes,
        ["live_bytes"] = all.LiveBytes,
        ["history_bytes"] = all.HistoryBytes,
        ["free_bytes"] = contents.FreeBytes,
        ["reclaimable_bytes"] = contents.ReclaimableBytes,
        ["cause"] = remedy.Cause,
        ["remedy"] = remedy.Text,
        ["total"] = FormatPrefix(ranking.Scope),
        ["prefixes"] = new JsonArray([.. ranking.Prefixes.Select(FormatPrefix)]),
        ["omitted_prefixes"] = ranking.OmittedPrefixes,
        ["largest_keys"] = new JsonArray([.. ranking.LargestKeys.Select(FormatKey)]),
        ["rewritten_keys"] = new JsonArray([.. ranking.RewrittenKeys.Select(FormatKey)]),
    }.ToJsonString(Indented) + "\n";

    private static JsonObject FormatPrefix(PrefixUsage prefix) => new()
    {
        ["prefix"] = KeyText.Format(prefix.Prefix.Span, MaxKeyBytes),
        ["keys"] = prefix.LiveKeys,
        ["deleted_keys"] = prefix.DeletedKeys,
        ["live_bytes"] = prefix.LiveBytes,
        ["history_bytes"] = prefix.HistoryBytes,
        ["writes"] = prefix.Writes,
    };

    private static JsonObject FormatKey(KeyUsage key) => new()
    {
        ["key"] = KeyText.Format(key.Key, MaxKeyBytes),
        ["version"] = key.Version,
        ["live_bytes"] = key.LiveBytes,
        ["history_bytes"] = key.HistoryBytes,
        ["writes"] = key.Writes,
    };
}
