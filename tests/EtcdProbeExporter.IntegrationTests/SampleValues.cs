using System.Globalization;
using System.Text.RegularExpressions;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>
/// Manipulates series values in the notation of <c>promtool test rules</c>: <c>0+12x600</c> is 601 values, and <c>_x3</c> is three missing
/// samples.
/// </summary>
internal static partial class SampleValues
{
    /// <summary>Splits the values into those before the given step and the rest. A part without samples is null.</summary>
    public static (string? Before, string? After) Split(string values, int at)
    {
        var (before, after) = (new List<Run>(), new List<Run>());
        foreach (var run in Runs(values))
        {
            var kept = Math.Clamp(at, 0, run.Count);
            at -= kept;
            before.AddRange(run.From(0, kept));
            after.AddRange(run.From(kept, run.Count));
        }

        return (Joined(before), Joined(after));
    }

    /// <summary>Replaces the sample at the given step with a staleness marker. The series resumes at the next step.</summary>
    public static string Without(string values, int at)
    {
        var (before, after) = (new List<Run>(), new List<Run>());
        foreach (var run in Runs(values))
        {
            var kept = Math.Clamp(at, 0, run.Count);
            var skipped = Math.Clamp(at + 1, 0, run.Count);
            at -= run.Count;
            before.AddRange(run.From(0, kept));
            after.AddRange(run.From(skipped, run.Count));
        }

        return string.Join(' ', [.. before, new Run("stale", 0, 0, 1), .. after]);
    }

    /// <summary>Replaces every sample with the given value, keeping the gaps.</summary>
    public static string Constant(string values, int value) =>
        string.Join(' ', Runs(values).Select(run => run.Word is null ? run with { First = value, Step = 0 } : run));

    private static string? Joined(List<Run> runs) => runs.Exists(run => run.Word is null) ? string.Join(' ', runs) : null;

    private static IEnumerable<Run> Runs(string values) => values.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(text =>
    {
        var run = Notation().Match(text);
        return !run.Success ? throw new FormatException($"invalid series value: {text}")
            : run.Groups["word"] is { Success: true, Value: var word } ? new Run(word, 0, 0, Times(run, 1))
            : new Run(null, Number(run, "first"), Number(run, "step"), Times(run, 0) + 1);
    });

    private static int Times(Match run, int otherwise) =>
        run.Groups["times"] is { Success: true, Value: var times } ? int.Parse(times, CultureInfo.InvariantCulture) : otherwise;

    private static decimal Number(Match run, string group) => run.Groups[group] is { Success: true, Value: var number }
        ? decimal.Parse(number, NumberStyles.Float, CultureInfo.InvariantCulture) : 0;

    [GeneratedRegex(@"^(?:(?<word>_|stale)|(?<first>-?[0-9.]+(?:e[+-]?\d+)?)(?<step>[+-][0-9.]+(?:e[+-]?\d+)?)?)(?:x(?<times>\d+))?$")]
    private static partial Regex Notation();

    /// <summary>An arithmetic sequence of samples or, if <c>Marker</c> is set, missing samples or a staleness marker.</summary>
    private sealed record Run(string? Word, decimal First, decimal Step, int Count)
    {
        /// <summary>Returns the part between two steps, or nothing if that range is empty.</summary>
        public IEnumerable<Run> From(int first, int end) =>
            end > first ? [this with { First = First + (Step * first), Count = end - first }] : [];

        public override string ToString() =>
            Word == "_" ? $"_x{Count}"
            : Word ?? FormattableString.Invariant($"{First}{(Step < 0 ? "-" : "+")}{Math.Abs(Step)}x{Count - 1}");
    }
}
