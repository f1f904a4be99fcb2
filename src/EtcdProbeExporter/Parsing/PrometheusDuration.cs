using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Parsing;

/// <summary>
/// Parses and formats Prometheus durations, following ParseDuration and Duration.String in prometheus/common/model/time.go.
/// </summary>
internal static partial class PrometheusDuration
{
    // Prometheus stores a duration as an int64 of nanoseconds.
    private const long MaxMilliseconds = long.MaxValue / 1_000_000;

    /// <summary>The units in the order in which they must appear. Each may appear at most once.</summary>
    private static readonly (string Unit, long Milliseconds)[] Units =
    [
        ("y", 365L * 24 * 3600 * 1000), ("w", 7L * 24 * 3600 * 1000), ("d", 24L * 3600 * 1000),
        ("h", 3600 * 1000), ("m", 60 * 1000), ("s", 1000), ("ms", 1),
    ];

    public static (TimeSpan Value, string? Error) Parse(string text)
    {
        if (text == "0")
        {
            return (TimeSpan.Zero, null);
        }

        if (text.Length > 0 && text.All(char.IsAsciiDigit))
        {
            return (TimeSpan.Zero, $"the duration has no unit; use {text}s or {text}ms, for example");
        }

        var match = DurationRegex().Match(text);
        if (text.Length == 0 || !match.Success)
        {
            return (TimeSpan.Zero, FindEqualDuration(text) is { } equal
                ? $"fractions are not supported; use {Format(equal)}"
                : "expected a duration such as 500ms, 5s or 1m30s");
        }

        var total = Units.Where(unit => match.Groups[unit.Unit].Success)
            .Sum(unit => double.Parse(match.Groups[unit.Unit].Value, CultureInfo.InvariantCulture) * unit.Milliseconds);
        return total > MaxMilliseconds ? (TimeSpan.Zero, "the duration is too long") : (TimeSpan.FromMilliseconds(total), null);
    }

    /// <summary>Formats a duration, truncated to whole milliseconds.</summary>
    public static string Format(TimeSpan duration)
    {
        var remaining = (long)duration.TotalMilliseconds;
        var text = new StringBuilder();
        foreach (var (unit, milliseconds) in Units)
        {
            // Years and weeks are written only when nothing remains, so that 8d does not become 1w1d.
            if (remaining < milliseconds || (unit is "y" or "w" && remaining % milliseconds != 0))
            {
                continue;
            }

            text.Append($"{remaining / milliseconds}{unit}");
            remaining %= milliseconds;
        }

        return text.Length == 0 ? "0s" : text.ToString();
    }

    /// <summary>Returns the value of a fraction such as 1.5s, or null if the text is none or no valid duration equals it.</summary>
    private static TimeSpan? FindEqualDuration(string text)
    {
        var match = FractionRegex().Match(text);
        if (!match.Success)
        {
            return null;
        }

        var unit = Units.First(known => known.Unit == match.Groups["unit"].Value);
        var total = decimal.Parse(match.Groups["number"].Value, CultureInfo.InvariantCulture) * unit.Milliseconds;
        return decimal.IsInteger(total) && total <= MaxMilliseconds ? TimeSpan.FromMilliseconds((long)total) : null;
    }

    [GeneratedRegex(@"\A(?<number>[0-9]{0,9}\.[0-9]{1,9})(?<unit>ms|[ywdhms])\z", RegexOptions.ExplicitCapture)]
    private static partial Regex FractionRegex();

    [GeneratedRegex(
        @"\A((?<y>[0-9]+)y)?((?<w>[0-9]+)w)?((?<d>[0-9]+)d)?((?<h>[0-9]+)h)?((?<m>[0-9]+)m)?((?<s>[0-9]+)s)?((?<ms>[0-9]+)ms)?\z",
        RegexOptions.ExplicitCapture)]
    private static partial Regex DurationRegex();
}
