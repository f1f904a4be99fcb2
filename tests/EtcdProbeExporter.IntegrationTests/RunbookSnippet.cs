using System.Text.RegularExpressions;
using EtcdProbeExporter.Tests;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>A command in a runbook that operators paste into a shell: either a line of a code block or an inline code span.</summary>
/// <param name="Page">The name of the runbook.</param>
/// <param name="Text">The command.</param>
/// <param name="Setup">The lines of the runbook that export variables.</param>
internal sealed partial record RunbookSnippet(string Page, string Text, string Setup)
{
    /// <summary>Every distinct command, attributed to the first runbook that contains it.</summary>
    public static IReadOnlyList<RunbookSnippet> All { get; } =
    [
        .. Directory.GetFiles(Path.Combine(Repository.Root, "rules/runbooks"), "*.md").Order(StringComparer.Ordinal)
            .SelectMany(ReadFromFile).DistinctBy(c => c.Text),
    ];

    /// <summary>The patterns that the command greps for in a member's metrics, with alternations expanded.</summary>
    public IEnumerable<string> MetricPatterns => MetricGrepRegex().Match(Text) is { Success: true } search
        ? ExpandAlternatives(search.Groups["pattern"].Value).Distinct()
        : [];

    private static IEnumerable<RunbookSnippet> ReadFromFile(string file)
    {
        var page = Path.GetFileNameWithoutExtension(file);
        var parts = File.ReadAllText(file).Split("```");
        var lines = parts.Where((_, i) => i % 2 == 1).SelectMany(block => block.Split('\n')).Select(line => line.Trim())
            .Where(line => line.Length > 0 && line[0] != '#').ToList();
        var setup = string.Join('\n', lines.Where(line => line.StartsWith("export ", StringComparison.Ordinal)));
        var inline = parts.Where((_, i) => i % 2 == 0).SelectMany(text => InlineCodeRegex().Matches(text)).Select(m => m.Groups[1].Value)
            .Where(text => text.Contains(' ', StringComparison.Ordinal) && !NonCommandRegex().IsMatch(text));
        return lines.Concat(inline).Where(text => !text.StartsWith("export ", StringComparison.Ordinal))
            .Select(text => new RunbookSnippet(page, text, setup));
    }

    private static IEnumerable<string> ExpandAlternatives(string pattern) => GroupRegex().Match(pattern) is { Success: true } group
        ? group.Groups[1].Value.Split('|')
            .SelectMany(alternative => ExpandAlternatives(pattern[..group.Index] + alternative + pattern[(group.Index + group.Length)..]))
        : pattern.Split('|');

    [GeneratedRegex("`([^`\n]+)`")]
    private static partial Regex InlineCodeRegex();

    /// <summary>Matches inline code that is not a complete command: log lines, settings, flags and queries.</summary>
    [GeneratedRegex(
        @"^(?:-|\d|[\w-]+:|\w+\(|apply request |can only |dial tcp |failed to |leader changed|lost TCP |member |no leader|prober found "
            + @"|no space left |slow fdatasync|waiting for )")]
    private static partial Regex NonCommandRegex();

    [GeneratedRegex(@"""\$METRICS"" \| grep (?:-E )?'?(?<pattern>[^\s']+)")]
    private static partial Regex MetricGrepRegex();

    [GeneratedRegex(@"\(([^()]*)\)(?!\?)")]
    private static partial Regex GroupRegex();
}
