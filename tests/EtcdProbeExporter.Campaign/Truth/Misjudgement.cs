namespace EtcdProbeExporter.Campaign.Truth;

/// <summary>A value that the exporter reported and that contradicts the ground truth.</summary>
/// <param name="About">The endpoint, or "cluster".</param>
/// <param name="Said">The value that the exporter reported.</param>
/// <param name="Right">The values that would have been correct.</param>
/// <param name="From">The time of the first scrape with this value.</param>
/// <param name="To">The time of the last consecutive scrape with this value.</param>
internal sealed record Misjudgement(string About, string Said, string Right, TimeSpan From, TimeSpan To)
{
    public override string ToString() =>
        FormattableString.Invariant($"{From.TotalSeconds:0.0}-{To.TotalSeconds:0.0} s: {About} {Said}; expected: {Right}");

    /// <summary>Merges identical misclassifications that are at most <paramref name="gap"/> apart.</summary>
    public static IReadOnlyList<Misjudgement> Joined(IEnumerable<Misjudgement> single, TimeSpan gap)
    {
        var joined = new List<Misjudgement>();
        foreach (var next in single.OrderBy(m => m.From))
        {
            var last = joined.FindLastIndex(m => m.About == next.About && m.Said == next.Said && next.From - m.To <= gap);
            if (last >= 0)
            {
                joined[last] = joined[last] with { To = next.To };
            }
            else
            {
                joined.Add(next);
            }
        }

        return joined;
    }
}
