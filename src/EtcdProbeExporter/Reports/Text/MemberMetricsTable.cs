using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Reports.Text;

/// <summary>
/// The members' own measurements, with one column for each member. The status page and <c>check</c> share this model.
/// </summary>
/// <param name="Title">What the table shows, including the period that it covers.</param>
/// <param name="Rows">The rows that have a value. Empty if no member has metrics, in which case only the notes are shown.</param>
/// <param name="Notes">The legend of the highlighted rows, followed by the reasons for missing values.</param>
internal sealed record MemberMetricsTable(
    string Title, IReadOnlyList<MemberHeading> Members, IReadOnlyList<MemberMetricsRow> Rows, IReadOnlyList<string> Notes)
{
    /// <summary>Omits the rows without a value, and adds the legend of each highlighted row to the notes.</summary>
    public static MemberMetricsTable Create(
        string title, IEnumerable<MemberHeading> members, IEnumerable<MemberMetricsRow> rows, IEnumerable<string> notes)
    {
        var shown = rows.Where(row => row.HasValue).ToList();
        var legend = shown.Where(row => row.IsHighlighted).OrderByDescending(row => row.ExplainsOtherRows)
            .Select(row => $"{GetMarker(Severity.Warning)} {row.Legend}").Distinct();
        return new(title, [.. members], shown, [.. legend, .. notes]);
    }

    /// <summary>Returns the text of a cell with its marker, so that the highlighting does not depend on color.</summary>
    public static string FormatCell(TableCell cell) => cell.Level is { } level ? $"{cell.Text} {GetMarker(level)}" : cell.Text;

    public static string GetMarker(Severity level) => level == Severity.Critical ? "!!" : "!";
}

/// <summary>The heading of a member's column.</summary>
internal sealed record MemberHeading(string Name, bool IsLeader = false)
{
    public string Text => IsLeader ? $"{Name} (leader)" : Name;

    /// <summary>Returns a function that removes the DNS domain if all names have the same one, which keeps the columns narrow.</summary>
    public static Func<string, string> CreateShortener(IEnumerable<string> names)
    {
        var domains = names.Select(GetDomain).Distinct().ToList();
        if (domains is [var domain] && domain.Any(char.IsLetter))
        {
            return name => name.EndsWith(domain, StringComparison.Ordinal) ? name[..^domain.Length] : name;
        }

        return name => name;
    }

    /// <summary>Returns the part of the name that starts with its first dot, or an empty string if it has no domain.</summary>
    private static string GetDomain(string name)
    {
        var dot = name.IndexOf('.', StringComparison.Ordinal);
        return dot > 0 ? name[dot..] : "";
    }
}

/// <summary>One measurement of every member.</summary>
/// <param name="Legend">The threshold or normal value, which is shown only if a cell is highlighted.</param>
internal sealed record MemberMetricsRow(string Label, IReadOnlyList<TableCell> Cells, string Legend = "")
{
    public static readonly TableCell Unknown = new("-");

    /// <summary>Whether a high value in this row also raises those in other rows, so that its legend must be read first.</summary>
    public bool ExplainsOtherRows { get; init; }

    public bool HasValue => Cells.Any(cell => cell != Unknown && cell.Text.Length > 0);

    public bool IsHighlighted => Cells.Any(cell => cell.Level is not null);
}
