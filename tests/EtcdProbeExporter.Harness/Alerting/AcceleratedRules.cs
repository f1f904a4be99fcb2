using System.Globalization;
using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Harness.Alerting;

/// <summary>
/// Produces accelerated copies of the shipped rules and Alertmanager configuration. Every <c>for:</c> duration, range of up to six hours,
/// offset and Alertmanager group interval is divided by a factor. Multi-day forecasts use a 250ms step instead of 1h, and receivers point
/// to the test. Thresholds, labels, grouping and inhibition are unchanged. EtcdHeartbeatsLate is removed, because it fires on a busy test
/// machine. Alerts about slowness keep firing only as long as the others, so that a test can wait for them to resolve.
/// </summary>
internal static partial class AcceleratedRules
{
    public const int DefaultFactor = 20;
    public const string FullSet = "*.rules.yml";
    public const string MinimalSet = "minimal.yml";
    public const string KeepFiringFor = "2m";

    private static readonly string RulesDirectory = Path.Combine(Repository.Root, "rules");

    /// <summary>Writes the rules to a directory and returns the glob for Prometheus to load them.</summary>
    /// <param name="directory">The output directory.</param>
    /// <param name="minDuration">
    /// The minimum <c>for:</c> duration. Only the rules are accelerated, not etcd or the probes, so without a minimum a transient symptom
    /// could page. An example is a raft index that stops advancing just before an election. If a minimum is set, offsets are not changed.
    /// </param>
    /// <param name="factor">The factor by which durations are divided.</param>
    /// <param name="files">The pattern that selects the rule set.</param>
    public static string Write(string directory, TimeSpan minDuration = default, int factor = DefaultFactor, string files = FullSet)
    {
        foreach (var file in Directory.GetFiles(RulesDirectory, files))
        {
            File.WriteAllText(Path.Combine(directory, Path.GetFileName(file)), Accelerate(File.ReadAllText(file), minDuration, factor));
        }

        return Path.Combine(directory, files);
    }

    public static string CreateAlertmanagerConfig(string receiverUrl) => GroupIntervalRegex()
        .Replace(File.ReadAllText(Path.Combine(RulesDirectory, "alertmanager.yml")), m =>
            m.Groups[1].Value + Divide(m.Groups[2].Value, DefaultFactor))
        .Replace("[etcd.tmpl, /etc/prometheus/etcd/etcd.tmpl]", $"['{RulesDirectory}/etcd.tmpl']", StringComparison.Ordinal)
        .Replace("http://127.0.0.1:9099", receiverUrl, StringComparison.Ordinal);

    public static string Accelerate(string rules, TimeSpan minDuration, int factor) =>
        DivideDurations(KeepFiringForRegex().Replace(HeartbeatAlertRegex().Replace(rules, ""), KeepFiringFor), minDuration, factor);

    /// <summary>Accelerates the rules without removing any.</summary>
    public static string DivideDurations(string rules, TimeSpan minDuration, int factor)
    {
        var accelerated = ForRegex().Replace(rules, m => m.Groups[1].Value + Divide(m.Groups[2].Value, factor, minDuration));
        accelerated = minDuration > TimeSpan.Zero ? accelerated
            : OffsetRegex().Replace(accelerated, m => m.Groups[1].Value + Divide(m.Groups[2].Value, factor));
        accelerated = ForecastRegex()
            .Replace(accelerated, m => $"[{int.Parse(m.Groups[1].Value, CultureInfo.InvariantCulture) * 6}s:250ms]");
        accelerated = accelerated.Replace("3600 * ", $"3600 / {factor} * ", StringComparison.Ordinal); // The length of a [1h] range.
        accelerated = SubqueryRegex().Replace(accelerated, m => $"[{Divide(m.Groups[1].Value, factor)}:{Divide("15s", factor)}]");
        return RangeRegex().Replace(accelerated, m => $"[{Divide(m.Groups[1].Value, factor)}]");
    }

    public static string Divide(string duration, int factor, TimeSpan minDuration = default)
    {
        var number = double.Parse(duration[..^1], CultureInfo.InvariantCulture);
        var milliseconds =
            number * 1000 * duration[^1] switch { 's' => 1, 'm' => 60, 'h' => 3600, _ => throw new ArgumentException(duration) } / factor;
        return string.Create(CultureInfo.InvariantCulture, $"{Math.Max(milliseconds, minDuration.TotalMilliseconds):0}ms");
    }

    [GeneratedRegex(@"^(\s+(?:keep_firing_)?for: )(\d+[smh])$", RegexOptions.Multiline)]
    private static partial Regex ForRegex();

    [GeneratedRegex(@"^  - alert: EtcdHeartbeatsLate\n(?:    .*\n)+", RegexOptions.Multiline)]
    private static partial Regex HeartbeatAlertRegex();

    [GeneratedRegex(@"(?<= keep_firing_for: )\w+")]
    private static partial Regex KeepFiringForRegex();

    [GeneratedRegex(@"( offset )(\d+[smh])\b")]
    private static partial Regex OffsetRegex();

    [GeneratedRegex(@"\[(\d)d:1h\]")]
    private static partial Regex ForecastRegex();

    [GeneratedRegex(@"\[(\d+[smh]):15s\]")]
    private static partial Regex SubqueryRegex();

    [GeneratedRegex(@"\[(\d+[smh])\]")]
    private static partial Regex RangeRegex();

    [GeneratedRegex(@"^(\s+(?:group_wait|group_interval): )(\d+[smh])$", RegexOptions.Multiline)]
    private static partial Regex GroupIntervalRegex();
}
