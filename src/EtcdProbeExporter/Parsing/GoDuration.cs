using System.Globalization;
using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Parsing;

/// <summary>
/// Parses the Go durations (time.ParseDuration) used by etcdctl's flags and environment variables. Values such as 1.5s and 250us are
/// accepted in addition to Prometheus durations.
/// </summary>
internal static partial class GoDuration
{
    private static readonly Dictionary<string, double> MillisecondsPerUnit = new(StringComparer.Ordinal)
    {
        ["h"] = 3_600_000,
        ["m"] = 60_000,
        ["s"] = 1000,
        ["ms"] = 1,
        ["us"] = 0.001,
        ["µs"] = 0.001,
        ["ns"] = 0.000_001,
    };

    public static (TimeSpan Value, string? Error) Parse(string text)
    {
        var match = DurationRegex().Match(text);
        if (!match.Success)
        {
            return PrometheusDuration.Parse(text);
        }

        var total = match.Groups["number"].Captures.Zip(match.Groups["unit"].Captures)
            .Sum(part => double.Parse(part.First.Value, CultureInfo.InvariantCulture) * MillisecondsPerUnit[part.Second.Value]);
        return total > TimeSpan.MaxValue.TotalMilliseconds / 2 ? PrometheusDuration.Parse(text) : (TimeSpan.FromMilliseconds(total), null);
    }

    [GeneratedRegex(@"^((?<number>[0-9]+(\.[0-9]*)?|\.[0-9]+)(?<unit>h|ms|m|us|µs|ns|s))+$", RegexOptions.CultureInvariant)]
    private static partial Regex DurationRegex();
}
