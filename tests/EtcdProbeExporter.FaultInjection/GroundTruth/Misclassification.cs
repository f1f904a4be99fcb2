namespace EtcdProbeExporter.FaultInjection.GroundTruth;

/// <summary>A value that the exporter reported and that contradicts the ground truth.</summary>
/// <param name="Subject">The endpoint, or "cluster".</param>
/// <param name="Actual">The value that the exporter reported.</param>
/// <param name="Expected">The values that would have been correct.</param>
/// <param name="From">The time of the first scrape with this value.</param>
/// <param name="To">The time of the last consecutive scrape with this value.</param>
internal sealed record Misclassification(string Subject, string Actual, string Expected, TimeSpan From, TimeSpan To)
{
    public override string ToString() =>
        FormattableString.Invariant($"{From.TotalSeconds:0.0}-{To.TotalSeconds:0.0} s: {Subject} {Actual}; expected: {Expected}");

    /// <summary>Merges identical misclassifications that are at most <paramref name="maxGap"/> apart.</summary>
    public static IReadOnlyList<Misclassification> Merge(IEnumerable<Misclassification> items, TimeSpan maxGap)
    {
        var merged = new List<Misclassification>();
        foreach (var next in items.OrderBy(m => m.From))
        {
            var last = merged.FindLastIndex(m => m.Subject == next.Subject && m.Actual == next.Actual && next.From - m.To <= maxGap);
            if (last >= 0)
            {
                merged[last] = merged[last] with { To = next.To };
            }
            else
            {
                merged.Add(next);
            }
        }

        return merged;
    }
}
