using System.Globalization;
using EtcdProbeExporter.FaultInjection.Trials;

namespace EtcdProbeExporter.FaultInjection.Reports;

/// <summary>Prints and stores the result of each trial, and prints a summary at the end of the run.</summary>
internal sealed class ProgressReporter(FaultInjectionOptions options)
{
    private readonly Lock _lock = new();
    private readonly List<TrialResult> _results = [];
    private readonly ResultStore _store = new(options.ResultsDirectory);
    private string? _file;

    public void Add((TrialResult Result, string Evidence) trial, bool isReplay = false)
    {
        var (result, evidence) = trial;
        lock (_lock)
        {
            _results.Add(result);
            ResultStore.Append(_file ??= _store.CreateFilePath(options.Seed), result with { IsReplay = isReplay });

            var status = result.InconclusiveReason is { } reason ? $"inconclusive: {reason}"
                : result.Misclassifications.Count > 0 ? $"MISCLASSIFIED ({result.Misclassifications.Count})"
                : result.SkippedFaults.Count > 0 ? $"correct; faults not applied: {string.Join("; ", result.SkippedFaults)}"
                : "correct";
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"{DateTime.UtcNow:HH:mm:ss}  {result.TrialNumber,4} {status}, {result.DurationSeconds:0} s, host lag "
                    + $"{result.HostLagSeconds:0.0} s"));
            if (result.InconclusiveReason is not null || result.Misclassifications.Count > 0 || isReplay)
            {
                result.Misclassifications.Take(12).ToList().ForEach(m => Console.WriteLine("            " + m));
                Console.WriteLine(
                    $"            evidence: {_store.SaveEvidence($"trial-{result.Seed}-{result.TrialNumber}", evidence)}");
                Console.WriteLine($"            replay:   {options.FormatReplayCommand(result.Seed, result.TrialNumber)}");
            }
        }
    }

    /// <summary>Prints the confusion matrix, detection times and misclassifications. Returns whether the run passed.</summary>
    public bool PrintSummary()
    {
        var conclusive = _results.Where(r => r.InconclusiveReason is null).ToList();
        var misclassified = conclusive.Where(r => r.Misclassifications.Count > 0).ToList();
        Console.WriteLine();
        foreach (var line in SummaryTables.FormatConfusionMatrix(conclusive).Append("")
            .Concat(SummaryTables.FormatDetectionTimes(conclusive)))
        {
            Console.WriteLine(line);
        }

        Console.WriteLine();
        misclassified.ForEach(r =>
            Console.WriteLine(
                $"misclassified: {r.TrialNumber} ({r.Plan}): {r.Misclassifications[0]}\n    "
                    + $"{options.FormatReplayCommand(r.Seed, r.TrialNumber)}"));

        // eng/test.sh parses this line and the "misclassified:" lines above.
        Console.WriteLine(
            $"{conclusive.Count - misclassified.Count} trials correct, {misclassified.Count} misclassified, "
                + $"{_results.Count - conclusive.Count} inconclusive");
        return misclassified.Count == 0 && conclusive.Count > 0;
    }
}
