namespace EtcdProbeExporter.FaultInjection.GroundTruth;

/// <summary>
/// Checks problems other than endpoint states, such as failing leases and stale backups. The exporter must report each injected problem,
/// and no other problem before the first fault.
/// </summary>
internal sealed class ProblemChecker(TrialData trial)
{
    /// <summary>The time that each problem took to be reported, or null if it never was.</summary>
    public IReadOnlyList<(ExpectedProblem Problem, TimeSpan? Latency)> Detections { get; } =
    [
        .. trial.FaultLog.ExpectedProblems
            .Select(problem => (problem, GetDetectionLatency(trial, problem)))
            .Where(d => d.Item2 is not null || d.problem.EndedAt - d.problem.StartedAt > d.problem.Deadline),
    ];

    public IEnumerable<Misclassification> Check()
    {
        var early = trial.Exporter.Scrapes.Where(l => l.ReceivedAt < trial.FaultLog.FirstFaultAt)
            .SelectMany(l => l.Problems.Except(trial.FaultLog.ExpectedProblems.Select(t => t.Key))
                .Select(key => new Misclassification("cluster", key, "no problem before the first fault", l.SentAt, l.ReceivedAt)));
        var missed = Detections.Where(d => d.Latency is null)
            .Select(d =>
                new Misclassification("cluster", $"never reported {d.Problem.Key}", d.Problem.Key, d.Problem.StartedAt, d.Problem.EndedAt));
        return Misclassification.Merge(early, TimeSpan.FromSeconds(1)).Concat(missed);
    }

    private static TimeSpan? GetDetectionLatency(TrialData trial, ExpectedProblem problem) =>
        trial.Exporter.Scrapes.FirstOrDefault(
            l => l.SentAt >= problem.StartedAt && l.SentAt <= problem.EndedAt && l.Problems.Contains(problem.Key))
            is { } scrape ? scrape.ReceivedAt - problem.StartedAt : null;
}
