namespace EtcdProbeExporter.Findings;

/// <summary>Derives the findings and the recommended first step from a cluster state.</summary>
internal static class Diagnosis
{
    // The causes that affect clients directly, ordered by decreasing impact.
    private static readonly List<Cause> Felt =
    [
        ClusterCauses.WritesFail, ClusterCauses.ReadsFail, ClusterCauses.QuorumLost, ClusterCauses.NoReserve, ClusterCauses.NoLeader,
    ];

    /// <param name="ofExporter">Additional findings about the exporter itself and its node.</param>
    /// <returns>A copy of the state with its findings and first step.</returns>
    public static Round Of(Round round, params IEnumerable<Finding> ofExporter)
    {
        var findings = ClusterFindings.Of(round)
            .Concat(round.Endpoints.SelectMany(e => EndpointFindings.Of(e, round)))
            .Concat(ofExporter)
            .Select(finding => finding with { Cluster = round.Name, Step = FirstStep.Of(finding, round) })
            .OrderBy(f => f.Level).ThenBy(Urgency)
            .ToList();
        var first = FirstStep.Of(findings, round);

        // A consequence is fixed at its root cause, so it gets the overall first step. The step in its own runbook is meant for readers who
        // cannot see the other findings.
        return round with { Findings = [.. findings.Select(f => Follows(f) ? f with { Step = first } : f)], FirstStep = first };

        static bool Follows(Finding finding) => finding is { Cause.Explains: Specificity.Follows, Endpoint: null };
    }

    /// <summary>
    /// Returns each finding with the text and the step to display. The evidence is omitted for a consequence of another finding and for a
    /// cause that was already listed.
    /// </summary>
    public static IEnumerable<(Finding Finding, string Text, string DoNow)> Told(Round round)
    {
        var causes = new HashSet<string>(StringComparer.Ordinal);
        var steps = new HashSet<string>(StringComparer.Ordinal) { "", round.FirstStep?.Text ?? "" };
        foreach (var finding in round.Findings)
        {
            var isNew = finding.Cause is not { } cause
                || (causes.Add(cause.Name) && (cause.Explains != Specificity.Follows || cause == ClusterCauses.QuorumLost));
            var step = finding.Cause?.Explains != Specificity.Follows && steps.Add(finding.DoNow) ? finding.DoNow : "";
            yield return (finding, isNew ? finding.Text : finding.Summary, step);
        }
    }

    /// <summary>Orders findings of equal severity so that the impact on clients comes before its explanation.</summary>
    private static int Urgency(Finding finding) =>
        finding.Cause is { } cause && Felt.IndexOf(cause) is >= 0 and var place ? place : Felt.Count;
}
