using System.Globalization;
using EtcdProbeExporter.Campaign.Episodes;

namespace EtcdProbeExporter.Campaign.Reports;

/// <summary>Prints and stores the result of each trial, and prints a summary at the end of the run.</summary>
internal sealed class Progress(CampaignOptions options)
{
    private readonly Lock _lock = new();
    private readonly List<EpisodeResult> _results = [];
    private readonly string _file = Results.NewFile(options.Seed);

    public void Add((EpisodeResult Result, string Evidence) episode, bool isReplay = false)
    {
        var (result, evidence) = episode;
        lock (_lock)
        {
            _results.Add(result);
            Results.Append(_file, result with { IsReplay = isReplay });

            var verdict = result.Void is { } why ? $"inconclusive: {why}"
                : result.Misjudged.Count > 0 ? $"MISCLASSIFIED ({result.Misjudged.Count})"
                : result.NotApplied.Count > 0 ? $"correct; faults not applied: {string.Join("; ", result.NotApplied)}"
                : "correct";
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"{DateTime.UtcNow:HH:mm:ss}  {result.Number,4} {verdict}, {result.Seconds:0} s, host lag {result.LagSeconds:0.0} s"));
            if (result.Void is not null || result.Misjudged.Count > 0 || isReplay)
            {
                result.Misjudged.Take(12).ToList().ForEach(m => Console.WriteLine("            " + m));
                Console.WriteLine($"            evidence: {Results.KeepEvidence($"trial-{result.Seed}-{result.Number}", evidence)}");
                Console.WriteLine($"            replay:   {options.Replay(result.Seed, result.Number)}");
            }
        }
    }

    /// <summary>Prints the confusion matrix, detection times and misclassifications. Returns whether the run passed.</summary>
    public bool Tell()
    {
        var counted = _results.Where(r => r.Void is null).ToList();
        var wrong = counted.Where(r => r.Misjudged.Count > 0).ToList();
        Console.WriteLine();
        foreach (var line in Tables.Matrix(counted).Append("").Concat(Tables.Times(counted)))
        {
            Console.WriteLine(line);
        }

        Console.WriteLine();
        wrong.ForEach(r =>
            Console.WriteLine($"misclassified: {r.Number} ({r.Plan}): {r.Misjudged[0]}\n    {options.Replay(r.Seed, r.Number)}"));

        // eng/test.sh parses this line and the "misclassified:" lines above.
        Console.WriteLine(
            $"{counted.Count - wrong.Count} trials correct, {wrong.Count} misclassified, {_results.Count - counted.Count} inconclusive");
        return wrong.Count == 0 && counted.Count > 0;
    }
}
