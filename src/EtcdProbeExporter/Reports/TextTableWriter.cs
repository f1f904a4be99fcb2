using System.Text;
using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Reports;

/// <summary>
/// Writes aligned columns that fit the terminal width. Long cells wrap. Columns that do not fit move to another block below, which repeats
/// the first column. Columns that are empty in every row are omitted.
/// </summary>
internal static class TextTableWriter
{
    public const string Gap = "  ";

    /// <param name="styleCell">Styles a padded cell, given its severity and whether it is a heading. It must not change the visible
    /// width.</param>
    public static void Write(StringBuilder output, EndpointTable table, int width, Func<string, Severity?, bool, string> styleCell) =>
        Write(output, [.. table.Columns.Select(c => c.ToUpperInvariant())], table.Rows, (width, int.MaxValue), styleCell);

    /// <param name="maxWidth">The width of a line, and the width beyond which a heading wraps instead of widening its column.</param>
    public static void Write(
        StringBuilder output,
        IReadOnlyList<string> columnNames,
        IReadOnlyList<IReadOnlyList<TableCell>> rows,
        (int Line, int Heading) maxWidth,
        Func<string, Severity?, bool, string> styleCell)
    {
        var width = maxWidth.Line;
        var headings = columnNames.Select(name => new TableCell(name)).ToList();
        var widths = columnNames.Select((_, i) => MeasureColumn(i)).ToList();
        var visibleColumns = Enumerable.Range(0, widths.Count).Where(i => widths[i] > 0).ToList();
        if (visibleColumns.Sum(i => widths[i] + Gap.Length) - Gap.Length > width)
        {
            widths = [.. widths.Select(w => Math.Min(w, width / 3))];
        }

        foreach (var columns in SplitIntoBlocks(visibleColumns, widths, width))
        {
            WriteRow(headings, columns, isHeading: true);
            foreach (var row in rows)
            {
                WriteRow(row, columns, isHeading: false);
            }
        }

        int MeasureColumn(int column) => rows.Max(r => r[column].Text.Length) is > 0 and var maxLength
            ? Math.Max(maxLength, Math.Min(maxWidth.Heading, headings[column].Text.Length))
            : 0;

        void WriteRow(IReadOnlyList<TableCell> rowCells, List<int> columns, bool isHeading)
        {
            var cells = columns.ConvertAll(c => WrapCell(rowCells[c].Text, widths[c]).ToList());
            for (var line = 0; line < cells.Max(c => c.Count); line++)
            {
                var last = cells.FindLastIndex(c => line < c.Count && c[line].Length > 0);
                for (var i = 0; i <= last; i++)
                {
                    var text = line < cells[i].Count ? cells[i][line] : "";
                    output.Append(styleCell(i == last ? text : text.PadRight(widths[columns[i]]), rowCells[columns[i]].Level, isHeading))
                        .Append(i == last ? "" : Gap);
                }

                output.Append('\n');
            }
        }
    }

    private static IEnumerable<List<int>> SplitIntoBlocks(List<int> columns, List<int> widths, int width)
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

    /// <summary>Wraps text, preferably before a parenthesis or after a space or punctuation in the second half of the line.</summary>
    private static IEnumerable<string> WrapCell(string text, int width)
    {
        while (text.Length > width)
        {
            var end = text.AsSpan(0, width).LastIndexOfAny(" .,-") + 1;
            var parenthesis = text.AsSpan(0, width).LastIndexOf(" (") + 1;
            end = parenthesis > 0 ? parenthesis : end > width / 2 ? end : width;
            yield return text[..end].TrimEnd();
            text = text[end..].TrimStart();
        }

        yield return text;
    }
}
