using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Soak;

/// <summary>Summarizes the exporter's log output and finds errors that the injected faults and invalid files do not explain.</summary>
internal sealed partial class LogAccount
{
    private const string NoLevel = "no level";

    public LogAccount(string log)
    {
        var lines = log.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Lines = lines.Length;
        Longest = lines.Select(l => l.Length).DefaultIfEmpty().Max();
        ByLevel = lines.GroupBy(LevelOf).ToDictionary(g => g.Key, g => g.Count());
        Commonest = [.. lines.GroupBy(Shape).OrderByDescending(g => g.Count()).Take(8).Select(g => (g.Key, g.Count()))];
        Unexpected = [.. lines.Where(l => LevelOf(l) is NoLevel || (LevelOf(l) is "error" && !IsExpectedError(l)))];
    }

    public int Lines { get; }

    public int Longest { get; }

    public IReadOnlyDictionary<string, int> ByLevel { get; }

    /// <summary>The most frequent messages, with names, numbers and addresses masked.</summary>
    public IReadOnlyList<(string Shape, int Count)> Commonest { get; }

    public IReadOnlyList<string> Unexpected { get; }

    // The soak test causes two kinds of errors: failed cluster probes (operation, reason) and rejected reloads (error).
    // Internal errors can also have an error field, but they always have a where field.
    private static bool IsExpectedError(string line)
    {
        var keys = Field().Matches(line).Select(m => m.Groups[1].Value).ToHashSet();
        return !keys.Contains("where") && (keys.IsSupersetOf(["operation", "reason"]) || keys.Contains("error"));
    }

    private static string LevelOf(string line) => Level().Match(line) is { Success: true } match ? match.Groups[1].Value : NoLevel;

    private static string Shape(string line)
    {
        var shape = Varying().Replace(line[Math.Max(0, line.IndexOf("level=", StringComparison.Ordinal))..], "#");
        return shape[..Math.Min(shape.Length, 110)];
    }

    [GeneratedRegex(@"\bm\d\b|[\d.:]*\d[\w.:]*|\b(relayed|discovered|tls|auth|dead)\b")]
    private static partial Regex Varying();

    [GeneratedRegex(@"\blevel=(debug|info|warn|error)\b")]
    private static partial Regex Level();

    [GeneratedRegex("""(\w+)=(?:"(?:[^"\\]|\\.)*"|\S*)""")]
    private static partial Regex Field();
}
