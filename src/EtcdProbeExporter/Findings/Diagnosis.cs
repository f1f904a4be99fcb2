namespace EtcdProbeExporter.Findings;

/// <summary>What follows from what a round saw: its findings, and what to do first. Pure.</summary>
internal static class Diagnosis
{
    // What hurts most first.
    private static readonly List<Cause> Felt =
    [
        ClusterCauses.WritesFail, ClusterCauses.ReadsFail, ClusterCauses.QuorumLost, ClusterCauses.NoReserve, ClusterCauses.NoLeader,
    ];

    /// <param name="ofExporter">What is to be said of the exporter itself, and of where it runs.</param>
    /// <returns>The same round with its findings.</returns>
    public static Round Of(Round round, params IEnumerable<Finding> ofExporter)
    {
        var findings = ClusterFindings.Of(round)
            .Concat(round.Endpoints.SelectMany(e => EndpointFindings.Of(e, round)))
            .Concat(ofExporter)
            .Select(finding => finding with { Cluster = round.Name, Step = FirstStep.Of(finding, round) })
            .OrderBy(f => f.Level).ThenBy(Urgency)
            .ToList();
        var first = FirstStep.Of(findings, round);

        // What only follows is repaired where it comes from. The step of its own runbook is for those who do not see the other findings.
        return round with { Findings = [.. findings.Select(f => Follows(f) ? f with { Step = first } : f)], FirstStep = first };

        static bool Follows(Finding finding) => finding is { Cause.Explains: Specificity.Follows, Endpoint: null };
    }

    /// <summary>
    /// The findings as they are told, with their evidence: what follows from another one, or is so of another endpoint as well, in short.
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

    /// <summary>Of findings as bad as each other: what clients feel stands before what explains it.</summary>
    private static int Urgency(Finding finding) =>
        finding.Cause is { } cause && Felt.IndexOf(cause) is >= 0 and var place ? place : Felt.Count;
}
