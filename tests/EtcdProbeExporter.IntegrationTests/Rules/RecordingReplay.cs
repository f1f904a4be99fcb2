using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Alerting;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>Evaluates rule files over recorded series with promtool.</summary>
internal static partial class RecordingReplay
{
    private const int TestFailed = 1;

    /// <summary>An alert that always fires, which shows that promtool has evaluated the rules.</summary>
    private const string ControlRules = """
        groups:
          - name: control
            rules:
              - alert: Control
                expr: vector(1)
                labels: { severity: none }
                annotations: { description: The rules were evaluated. }
        """;

    /// <summary>Returns the files of the full rule set in a directory.</summary>
    public static IEnumerable<string> GetFullRules(string directory) =>
        Directory.GetFiles(directory, "*.rules.yml").Order(StringComparer.Ordinal);

    /// <summary>Returns each alert that fired. Alerts that differ only in their endpoint or member count as one.</summary>
    /// <param name="history">See <see cref="Recording.History"/>. The rules are evaluated in that time, but no alert is reported.</param>
    /// <param name="evaluationInterval">How often the rules are evaluated. The default is the scrape interval.</param>
    public static async Task<IReadOnlyList<FiredAlert>> RunAsync(
        IEnumerable<RecordedSeries> series, TimeSpan duration, IEnumerable<string> ruleFiles, TimeSpan history = default,
        TimeSpan? evaluationInterval = null)
    {
        var interval = evaluationInterval ?? Recording.ScrapeInterval;
        var directory = Directory.CreateTempSubdirectory("recording-replay-");
        try
        {
            var file = Path.Combine(directory.FullName, "replay.test.yml");
            var control = Path.Combine(directory.FullName, "control.yml");
            await File.WriteAllTextAsync(control, ControlRules);
            await File.WriteAllTextAsync(file, FormatTest(series, history, duration, interval, [.. ruleFiles, control]));

            // promtool prints alerts only if they are unexpected. The test expects none.
            var cache = new PromtoolCache(Promtool.Newest, file);
            var (exitCode, output) = cache.Read() is { } cached ? (TestFailed, cached) : await Promtool.RunAsync(Promtool.Newest, file);
            var alerts = ParseAlerts(output, faultAt: history + Recording.FaultAt);
            if (Regex.Match(output, "(?m)^ *rule: .*") is { Success: true } error)
            {
                throw new InvalidOperationException($"a rule failed: {error}");
            }

            if (exitCode != TestFailed || !alerts.Exists(alert => alert.Name == "Control"))
            {
                throw new InvalidOperationException($"promtool did not evaluate the rules: {output}");
            }

            cache.Write(output);
            return alerts.FindAll(alert => alert.Name is not ("Control" or "EtcdProbeWatchdog"));
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    private static List<FiredAlert> ParseAlerts(string output, TimeSpan faultAt) =>
    [
        .. from evaluation in EvaluationRegex().Matches(output)
           from alert in AlertRegex().Matches(evaluation.Groups["alerts"].Value)
           let labels = ParseLabels(alert.Groups["labels"].Value)
           group (After: ParseTime(evaluation) - faultAt, Annotations: ParseLabels(alert.Groups["annotations"].Value))
               by (Name: labels["alertname"], Pages: labels["severity"] == "critical", Team: labels.GetValueOrDefault("team")) into firing
           select new FiredAlert(firing.Key.Name, firing.Key.Pages, firing.Min(seen => seen.After))
           {
               Team = firing.Key.Team,
               FiringAt = [.. firing.Select(seen => seen.After)],
               Descriptions = [.. firing.OrderBy(seen => seen.After).Select(seen => seen.Annotations["description"]).Distinct()],
               FirstDiagnosis = firing.MinBy(seen => seen.After).Annotations.GetValueOrDefault("diagnosis"),
           },
    ];

    private static Dictionary<string, string> ParseLabels(string text) =>
        LabelRegex().Matches(text).ToDictionary(label => label.Groups["name"].Value, label => label.Groups["value"].Value);

    private static TimeSpan ParseTime(Match evaluation)
    {
        return new TimeSpan(Parse("hours"), Parse("minutes"), Parse("seconds"));

        int Parse(string unit) => int.Parse("0" + evaluation.Groups[unit], CultureInfo.InvariantCulture);
    }

    private static string FormatTest(
        IEnumerable<RecordedSeries> series, TimeSpan history, TimeSpan duration, TimeSpan interval, List<string> ruleFiles)
    {
        var rules = string.Concat(ruleFiles.Select(File.ReadAllText));
        var words = Regex.Matches(rules, @"\w+").Select(word => word.Value).ToHashSet();
        var inputs = new StringBuilder();
        foreach (var (_, offset, name, values) in series.Where(one => words.Contains(one.Metric)))
        {
            var samples = FormatGap(offset) + string.Join(" " + FormatGap(Recording.ScrapeInterval - Recording.OffsetStep), values);
            inputs.Append($"      - {{ series: {PromtoolTestCase.Quote(name)}, values: '{samples}' }}\n");
        }

        var checks =
            from step in Enumerable.Range(0, (int)(duration / interval) + 1)
            where step * interval >= history
            from alert in FindValues(rules, "alert")
            select $"      - {{ eval_time: {(int)(step * interval).TotalSeconds}s, alertname: {alert} }}\n";
        return $$"""
            rule_files: [{{string.Join(", ", ruleFiles.Select(PromtoolTestCase.Quote))}}]
            evaluation_interval: {{(int)interval.TotalSeconds}}s
            group_eval_order: [{{string.Join(", ", FindValues(rules, "name"))}}]
            tests:
              - interval: {{(int)Recording.OffsetStep.TotalSeconds}}s
                alert_rule_test:
            {{string.Concat(checks)}}
                input_series:
            {{inputs}}
            """;
    }

    private static IEnumerable<string> FindValues(string rules, string key) =>
        Regex.Matches(rules, $@"(?m)^ *- {key}: (\S+)$").Select(match => match.Groups[1].Value).Distinct();

    private static string FormatGap(TimeSpan length) => string.Concat(Enumerable.Repeat("_ ", (int)(length / Recording.OffsetStep)));

    [GeneratedRegex(
        @"alertname: \w+, time: (?:(?<hours>\d+)h)?(?:(?<minutes>\d+)m)?(?:(?<seconds>\d+)s)?, \n(?<alerts>(?:(?! *alertname: ).*\n?)+)")]
    private static partial Regex EvaluationRegex();

    [GeneratedRegex(@"Labels:(?<labels>.*)\n *Annotations:(?<annotations>.*)")]
    private static partial Regex AlertRegex();

    [GeneratedRegex("""(?<name>\w+)="(?<value>(?:[^"\\]|\\.)*)["]""")]
    private static partial Regex LabelRegex();
}

/// <param name="After">The time from the fault to the first evaluation in which the alert fired.</param>
internal sealed record FiredAlert(string Name, bool Pages, TimeSpan After)
{
    public string? Team { get; init; }

    /// <summary>The time from the fault to each evaluation in which the alert fired.</summary>
    public IReadOnlyList<TimeSpan> FiringAt { get; init; } = [];

    /// <summary>Each description that the alert had, in the order in which they first appeared.</summary>
    public IReadOnlyList<string> Descriptions { get; init; } = [];

    public string? FirstDiagnosis { get; init; }

    public override string ToString() => $"{Name} {(Pages ? "paged" : "warned")} after {After.TotalSeconds}s {Team}".TrimEnd();
}
