using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Tests;

namespace EtcdProbeExporter.Harness;

/// <summary>
/// Produces accelerated copies of the shipped rules and Alertmanager configuration. Every <c>for:</c> duration, range of up to six hours,
/// offset and Alertmanager group interval is divided by a factor. Multi-day forecasts use a 250ms step instead of 1h, and receivers point
/// to the test. Thresholds, labels, grouping and inhibition are unchanged. EtcdHeartbeatsLate is removed, because it fires on a busy test
/// machine.
/// </summary>
internal static partial class ShortenedRules
{
    public const int Factor = 20;

    private static readonly string Folder = Path.Combine(Repository.Root, "rules");

    /// <summary>Writes the rules to a directory and returns the glob for Prometheus to load them.</summary>
    /// <param name="folder">The output directory.</param>
    /// <param name="least">
    /// The minimum <c>for:</c> duration. Only the rules are accelerated, not etcd or the probes, so without a minimum a transient symptom
    /// could page. An example is a raft index that stops advancing just before an election. If a minimum is set, offsets are not changed.
    /// </param>
    /// <param name="factor">The factor by which durations are divided.</param>
    public static string Write(string folder, TimeSpan least = default, int factor = Factor)
    {
        foreach (var file in Directory.GetFiles(Folder, "*.rules.yml"))
        {
            File.WriteAllText(Path.Combine(folder, Path.GetFileName(file)), Shorten(File.ReadAllText(file), least, factor));
        }

        return Path.Combine(folder, "*.rules.yml");
    }

    public static string Alertmanager(string receiver) => Interval()
        .Replace(File.ReadAllText(Path.Combine(Folder, "alertmanager.yml")), m => m.Groups[1].Value + Divide(m.Groups[2].Value, Factor))
        .Replace("http://127.0.0.1:9099", receiver, StringComparison.Ordinal);

    private static string Shorten(string rules, TimeSpan least, int factor)
    {
        rules = OfBusyMachines().Replace(rules, "");
        var shortened = For().Replace(rules, m => m.Groups[1].Value + Divide(m.Groups[2].Value, factor, least));
        shortened = least > TimeSpan.Zero ? shortened
            : Offset().Replace(shortened, m => m.Groups[1].Value + Divide(m.Groups[2].Value, factor));
        shortened = Forecast().Replace(shortened, m => $"[{int.Parse(m.Groups[1].Value, CultureInfo.InvariantCulture) * 6}s:250ms]");
        return Range().Replace(shortened, m => m.Groups[1].Value == "7d" ? m.Value : $"[{Divide(m.Groups[1].Value, factor)}]");
    }

    private static string Divide(string duration, int factor, TimeSpan least = default)
    {
        var number = double.Parse(duration[..^1], CultureInfo.InvariantCulture);
        var milliseconds =
            number * 1000 * duration[^1] switch { 's' => 1, 'm' => 60, 'h' => 3600, _ => throw new ArgumentException(duration) } / factor;
        return string.Create(CultureInfo.InvariantCulture, $"{Math.Max(milliseconds, least.TotalMilliseconds):0}ms");
    }

    [GeneratedRegex(@"^(\s+(?:keep_firing_)?for: )(\d+[smh])$", RegexOptions.Multiline)]
    private static partial Regex For();

    [GeneratedRegex(@"^      - alert: EtcdHeartbeatsLate\n(?:        .*\n)+", RegexOptions.Multiline)]
    private static partial Regex OfBusyMachines();

    [GeneratedRegex(@"( offset )(\d+[smh])\b")]
    private static partial Regex Offset();

    [GeneratedRegex(@"\[(\d)d:1h\]")]
    private static partial Regex Forecast();

    [GeneratedRegex(@"\[(\d+[smhd])\]")]
    private static partial Regex Range();

    [GeneratedRegex(@"^(\s+(?:group_wait|group_interval): )(\d+[smh])$", RegexOptions.Multiline)]
    private static partial Regex Interval();
}
