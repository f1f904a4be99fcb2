using System.Text;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Views;

/// <summary>
/// Formats a cluster's status for a terminal. Problems and the first step come first, followed by each endpoint's probe results and the
/// equivalent of <c>etcdctl endpoint status -w table</c>.
/// </summary>
internal static class StatusText
{
    private const string Red = "31";
    private const string Yellow = "33";
    private const string Green = "32";
    private const string Bold = "1";
    private const string Indent = "          ";

    /// <param name="colour">Whether to emit ANSI escape sequences.</param>
    /// <param name="incident">The open incident reported by a running exporter, or null if none is known.</param>
    /// <param name="cluster">The connection settings to include in the runbook command, or null if they are unknown.</param>
    public static string Of(
        Round round, bool colour, int width = 80, OpenIncidentDocument? incident = null, ClusterConfiguration? cluster = null)
    {
        var text = new StringBuilder();
        text.Append(Paint(Bold, round.Name, colour)).Append(": ")
            .Append(WrappedText.Of(FirstSentence(round, incident), round.Name.Length + 2, "  ", width));
        if (round.FirstStep is { } step)
        {
            text.Append("  ").Append(Paint(Bold, "do now:", colour)).Append(' ')
                .Append(WrappedText.Of(step.Text, "  do now: ".Length, "  ", width));
        }

        if (round.FirstStep is not null || incident is not null || round.Sentence is not null)
        {
            text.Append("  ");
            var since = incident is null ? ""
                : $"since {Wording.OfMoment(incident.Began)}, for {Wording.OfSpan(TimeSpan.FromSeconds(incident.DurationSeconds))}; now ";
            text.Append(WrappedText.Of(since + Wording.Summary(round), 2, "  ", width));
        }

        text.Append('\n');
        if (round.Upgrade is { } upgrade)
        {
            WriteUpgrade(text, upgrade, colour, width);
            _ = round.Findings.Count > 0 ? text.Append('\n') : text;
        }

        if (round.Upgrade is null || round.Findings.Count > 0)
        {
            WriteFindings(text, round, colour, width, cluster);
        }

        text.Append('\n');
        WriteTable(FactTable.OfProbes(round));
        if (round.Probes.Operations.Any(o => o.Last is not null))
        {
            text.Append("cluster probe: ")
                .AppendJoin(", ", round.Probes.Operations.Select(o => $"{Wording.Of(o.Operation)} {Wording.Of(o)}")).Append('\n');
        }

        if (round.Probes.HasMembers)
        {
            text.Append('\n');
            WriteTable(FactTable.OfMembers(round));
        }

        return text.ToString();

        void WriteTable(FactTable table) => TextTable.Write(text, table, width, (cell, level, isHeading) =>
            isHeading ? Paint(Bold, cell, colour) : level is { } bad ? Paint(ColourOf(bad), cell, colour) : cell);
    }

    /// <summary>Describes the main problem, or summarizes the cluster if there is none.</summary>
    private static string FirstSentence(Round round, OpenIncidentDocument? incident) =>
        incident?.Sentence ?? round.Sentence
            ?? (round.FirstStep is null ? Wording.Summary(round) : $"{round.Findings[0].Text}.");

    private static void WriteFindings(
        StringBuilder text, Round round, bool colour, int width, ClusterConfiguration? cluster)
    {
        if (round.IsHealthy)
        {
            text.Append(Paint(Green, "No problems found.", colour)).Append('\n');
        }

        foreach (var (finding, what, step) in Diagnosis.Told(round))
        {
            var word = finding.Level switch
            {
                Severity.Critical => "CRITICAL",
                Severity.Warning => "WARNING ",
                _ => "info    ",
            };
            text.Append(Paint(ColourOf(finding.Level), word, colour)).Append("  ")
                .Append(WrappedText.Of($"{what} [{finding.Runbook}]", Indent.Length, Indent, width));
            if (step.Length > 0)
            {
                text.Append(Indent).Append(Paint(Bold, "then:", colour)).Append(' ')
                    .Append(WrappedText.Of(step, Indent.Length + "then: ".Length, Indent, width));
            }
        }

        if (round.FirstStep is { } firstStep)
        {
            // Cluster findings can share an endpoint's step. An endpoint finding owns its step, even if the step's cause was changed to
            // protect quorum.
            var first = round.Findings.First(f => f.Step == firstStep && (f.Endpoint is not null || f.Cause == firstStep.Cause));
            text.Append(Paint(Bold, "runbook:", colour)).Append(' ')
                .Append(cluster is null ? RunbookLink.Command(first.Runbook) : RunbookLine.Of(first, round, cluster))
                .Append('\n');
        }
    }

    private static void WriteUpgrade(StringBuilder text, UpgradePlan upgrade, bool colour, int width)
    {
        text.Append(Paint(Bold, upgrade.IsReady ? "READY" : "NOT READY", colour)).Append(" ".PadLeft(upgrade.IsReady ? 5 : 1))
            .Append(WrappedText.Of(upgrade.Sentence, Indent.Length, Indent, width));
        text.Append(Indent).Append(upgrade.Guide).Append('\n');
        foreach (var point in upgrade.Points.OrderByDescending(point => point.ComesFirst))
        {
            text.Append(Paint(point.ComesFirst ? Red : Green, point.ComesFirst ? "BLOCKER " : "note    ", colour)).Append("  ")
                .Append(WrappedText.Of(point.Text, Indent.Length, Indent, width));
            _ = point.Source is null || point.Source == upgrade.Guide ? text : text.Append(Indent).Append(point.Source).Append('\n');
        }
    }

    private static string ColourOf(Severity level) => level switch
    {
        Severity.Critical => Red,
        Severity.Warning => Yellow,
        _ => Green,
    };

    private static string Paint(string code, string text, bool colour) => colour ? $"\e[{code}m{text}\e[0m" : text;
}

/// <summary>
/// Writes aligned columns that fit the terminal width. Long cells wrap. Columns that do not fit move to another block below, which repeats
/// the first column. Columns that are empty in every row are omitted.
/// </summary>
internal static class TextTable
{
    private const string Gap = "  ";

    /// <param name="paint">Styles a padded cell, given its severity and whether it is a heading. It must not change the visible
    /// width.</param>
    public static void Write(StringBuilder to, FactTable table, int width, Func<string, Severity?, bool, string> paint)
    {
        var headings = table.Columns.Select(c => new Fact(c.ToUpperInvariant())).ToList();
        var widths = table.Columns.Select((_, i) => Width(i)).ToList();
        var shown = Enumerable.Range(0, widths.Count).Where(i => widths[i] > 0).ToList();
        if (shown.Sum(i => widths[i] + Gap.Length) - Gap.Length > width)
        {
            widths = [.. widths.Select(w => Math.Min(w, width / 3))];
        }

        foreach (var columns in Blocks(shown, widths, width))
        {
            WriteRow(headings, columns, isHeading: true);
            foreach (var row in table.Rows)
            {
                WriteRow(row, columns, isHeading: false);
            }
        }

        int Width(int column) => table.Rows.Max(r => r[column].Text.Length) is > 0 and var longest
            ? Math.Max(longest, headings[column].Text.Length)
            : 0;

        void WriteRow(IReadOnlyList<Fact> facts, List<int> columns, bool isHeading)
        {
            var cells = columns.ConvertAll(c => Lines(facts[c].Text, widths[c]).ToList());
            for (var line = 0; line < cells.Max(c => c.Count); line++)
            {
                var last = cells.FindLastIndex(c => line < c.Count && c[line].Length > 0);
                for (var i = 0; i <= last; i++)
                {
                    var text = line < cells[i].Count ? cells[i][line] : "";
                    to.Append(paint(i == last ? text : text.PadRight(widths[columns[i]]), facts[columns[i]].Level, isHeading))
                        .Append(i == last ? "" : Gap);
                }

                to.Append('\n');
            }
        }
    }

    private static IEnumerable<List<int>> Blocks(List<int> columns, List<int> widths, int width)
    {
        var (block, used) = (new List<int> { columns[0] }, widths[columns[0]]);
        foreach (var column in columns.Skip(1))
        {
            if (used + Gap.Length + widths[column] > width)
            {
                yield return block;
                (block, used) = ([columns[0]], widths[columns[0]]);
            }

            block.Add(column);
            used += Gap.Length + widths[column];
        }

        yield return block;
    }

    /// <summary>Wraps text, preferably after a space, period, comma or hyphen in the second half of the line.</summary>
    private static IEnumerable<string> Lines(string text, int width)
    {
        while (text.Length > width)
        {
            var end = text.AsSpan(0, width).LastIndexOfAny(" .,-") + 1;
            end = end > width / 2 ? end : width;
            yield return text[..end].TrimEnd();
            text = text[end..];
        }

        yield return text;
    }
}
