using System.Globalization;
using System.Text.RegularExpressions;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>
/// Manipulates series values in the notation of <c>promtool test rules</c>: <c>0+12x600</c> is 601 values, and <c>_x3</c> is three missing
/// samples.
/// </summary>
internal static partial class SampleValues
{
    /// <summary>Splits the values into those before the given step and the rest. A part without samples is null.</summary>
    public static (string? Before, string? After) Split(string values, int step)
    {
        var (before, after) = (new List<Run>(), new List<Run>());
        foreach (var run in ParseRuns(values))
        {
            var kept = Math.Clamp(step, 0, run.Count);
            step -= kept;
            before.AddRange(run.Slice(0, kept));
            after.AddRange(run.Slice(kept, run.Count));
        }

        return (JoinOrNull(before), JoinOrNull(after));
    }

    /// <summary>Replaces the sample at the given step with a staleness marker. The series resumes at the next step.</summary>
    public static string WithGapAt(string values, int step)
    {
        var (before, after) = (new List<Run>(), new List<Run>());
        foreach (var run in ParseRuns(values))
        {
            var kept = Math.Clamp(step, 0, run.Count);
            var skipped = Math.Clamp(step + 1, 0, run.Count);
            step -= run.Count;
            before.AddRange(run.Slice(0, kept));
            after.AddRange(run.Slice(skipped, run.Count));
        }

        return string.Join(' ', [.. before, new Run("stale", 0, 0, 1), .. after]);
    }

    /// <summary>Replaces every sample with the given value, keeping the gaps.</summary>
    public static string WithConstantValue(string values, int value) =>
        string.Join(' ', ParseRuns(values).Select(run => run.Marker is null ? run with { First = value, Step = 0 } : run));

    private static string? JoinOrNull(List<Run> runs) => runs.Exists(run => run.Marker is null) ? string.Join(' ', runs) : null;

    private static IEnumerable<Run> ParseRuns(string values) => values.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(text =>
    {
        var run = RunRegex().Match(text);
        return !run.Success ? throw new FormatException($"invalid series value: {text}")
            : run.Groups["word"] is { Success: true, Value: var marker } ? new Run(marker, 0, 0, ParseRepeatCount(run, 1))
            : new Run(null, ParseNumber(run, "first"), ParseNumber(run, "step"), ParseRepeatCount(run, 0) + 1);
    });

    private static int ParseRepeatCount(Match run, int defaultCount) =>
        run.Groups["times"] is { Success: true, Value: var times } ? int.Parse(times, CultureInfo.InvariantCulture) : defaultCount;

    private static decimal ParseNumber(Match run, string group) => run.Groups[group] is { Success: true, Value: var number }
        ? decimal.Parse(number, NumberStyles.Float, CultureInfo.InvariantCulture) : 0;

    [GeneratedRegex(@"^(?:(?<word>_|stale)|(?<first>-?[0-9.]+(?:e[+-]?\d+)?)(?<step>[+-][0-9.]+(?:e[+-]?\d+)?)?)(?:x(?<times>\d+))?$")]
    private static partial Regex RunRegex();

    /// <summary>An arithmetic sequence of samples or, if <c>Marker</c> is set, missing samples or a staleness marker.</summary>
    private sealed record Run(string? Marker, decimal First, decimal Step, int Count)
    {
        /// <summary>Returns the part between two steps, or nothing if that range is empty.</summary>
        public IEnumerable<Run> Slice(int first, int end) =>
            end > first ? [this with { First = First + (Step * first), Count = end - first }] : [];

        public override string ToString() =>
            Marker == "_" ? $"_x{Count}"
            : Marker ?? FormattableString.Invariant($"{First}{(Step < 0 ? "-" : "+")}{Math.Abs(Step)}x{Count - 1}");
    }
}
