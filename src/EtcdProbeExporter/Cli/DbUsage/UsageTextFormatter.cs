using System.Text;
using EtcdProbeExporter.Common;
using static EtcdProbeExporter.Diagnostics.Model.DisplayFormat;

namespace EtcdProbeExporter.Cli.DbUsage;

/// <summary>Formats the result of <c>db-usage</c> for one screen. Keys are the last column, so that a long one is never split.</summary>
internal static class UsageTextFormatter
{
    private const int MaxPrefixes = 8;
    private const int MaxLargestKeys = 5;
    private const int MaxRewrittenKeys = 3;

    public static string Format(DatabaseContents contents, PrefixUsage all, UsageRanking ranking, SpaceRemedy remedy, int width)
    {
        var text = new StringBuilder();
        WriteSizes(text, contents, all);
        WritePrefixes(text, ranking);

        var largestKeys = ranking.LargestKeys.Take(MaxLargestKeys).ToList();
        WriteKeys(text, "LARGEST KEYS", largestKeys);

        // Any long-lived key has lost some history. It is worth a row only if that history rivals the keys above.
        var threshold = largestKeys.FirstOrDefault()?.Bytes;
        var rewrittenKeys = ranking.RewrittenKeys.Take(MaxRewrittenKeys).Where(key => key.CompactedBytes > threshold).Except(largestKeys);
        WriteKeys(text, "OFTEN REWRITTEN KEYS", [.. rewrittenKeys]);

        var subject = ranking.Scope.Prefix.IsEmpty ? "" : "Whole file: ";
        return text.Append('\n').Append(TextWrapper.Wrap(subject + remedy.Text, 0, "", width)).ToString();
    }

    private static void WriteSizes(StringBuilder text, DatabaseContents contents, PrefixUsage all)
    {
        var unusedTail = contents.FileBytes - contents.Meta.DatabaseBytes;
        WriteSize("file", contents.FileBytes, "");
        WriteSize("live data", all.LiveBytes, $"keys: {all.LiveKeys}");
        WriteSize("history", all.HistoryBytes, $"old revisions: {all.Writes - all.LiveKeys}, deleted keys: {all.DeletedKeys}");
        var reclaimable = FormatBytes(contents.ReclaimableBytes);
        WriteSize("the rest", contents.Meta.DatabaseBytes - all.Bytes, $"overhead, and {reclaimable} in free and partly empty pages");
        if (unusedTail >= contents.Meta.PageSize)
        {
            WriteSize("unused", unusedTail, "preallocated; does not count toward the quota");
        }

        void WriteSize(string name, long bytes, string detail)
        {
            var line = $"{name,-9} {FormatBytes(bytes),7} {100.0 * bytes / contents.FileBytes,4:0}%  {detail}";
            text.Append(line.TrimEnd()).Append('\n');
        }
    }

    private static void WritePrefixes(StringBuilder text, UsageRanking ranking)
    {
        var scope = ranking.Scope;
        if (scope.Keys.Count == 0 && !scope.Prefix.IsEmpty)
        {
            text.Append($"\nNo key starts with {KeyText.Format(scope.Prefix.Span)}\n");
            return;
        }

        var branches = ranking.Prefixes.Where(prefix => !IsRedundant(prefix, ranking.Prefixes));
        var prefixes = scope.Prefix.IsEmpty ? branches : branches.Prepend(scope);
        var rows = prefixes.Take(MaxPrefixes).ToList();
        if (rows.Count == 0)
        {
            return;
        }

        text.Append('\n');
        WriteRow(text, "KEYS", "LIVE", "HISTORY", "WRITES", "LARGEST PREFIXES");
        foreach (var row in rows)
        {
            var name = KeyText.Format(row.Prefix.Span);
            WriteRow(text, $"{row.LiveKeys}", FormatBytes(row.LiveBytes), FormatBytes(row.HistoryBytes), $"{row.Writes}", name);
        }
    }

    /// <summary>Whether a longer prefix has nearly all of this one's bytes, and so says the same more precisely.</summary>
    private static bool IsRedundant(PrefixUsage prefix, List<PrefixUsage> others) => others.Exists(other =>
        other.Prefix.Length > prefix.Prefix.Length && other.Prefix.Span.StartsWith(prefix.Prefix.Span)
        && other.Bytes > prefix.Bytes * 0.95);

    private static void WriteKeys(StringBuilder text, string heading, List<KeyUsage> keys)
    {
        if (keys.Count == 0)
        {
            return;
        }

        text.Append('\n');
        WriteRow(text, "VERSION", "LIVE", "HISTORY", "WRITES", heading);
        foreach (var key in keys)
        {
            var version = key.Exists ? $"{key.Version}" : "deleted";
            WriteRow(text, version, FormatBytes(key.LiveBytes), FormatBytes(key.HistoryBytes), $"{key.Writes}", KeyText.Format(key.Key));
        }
    }

    private static void WriteRow(StringBuilder text, string first, string live, string history, string writes, string name) =>
        text.Append($"{first,8} {live,8} {history,8} {writes,8}  {name}\n");
}
