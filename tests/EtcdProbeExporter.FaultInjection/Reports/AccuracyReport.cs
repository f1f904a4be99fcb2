using System.Diagnostics.CodeAnalysis;
using EtcdProbeExporter.FaultInjection.Remediation;
using EtcdProbeExporter.FaultInjection.Trials;
using EtcdProbeExporter.Tests;
using static System.FormattableString;

namespace EtcdProbeExporter.FaultInjection.Reports;

/// <summary>Generates the figures between the two marker comments in docs/accuracy.md.</summary>
internal static class AccuracyReport
{
    public const string BeginMarker = "<!-- figures:begin -->";
    public const string EndMarker = "<!-- figures:end -->";

    // The exporter's defaults for --probe.interval and --probe.timeout.
    private const double DefaultIntervalSeconds = 5;
    private const double DefaultTimeoutSeconds = 5;

    public static string FilePath { get; } = Path.Combine(Repository.Root, "docs", "accuracy.md");

    /// <summary>Formats first attempts as Markdown list items. Returns an empty string if there are none.</summary>
    public static string Format(IReadOnlyList<TrialResult> trials, IReadOnlyList<RemediationResult> remediation) =>
        string.Join('\n', FormatDetectionFigures(trials).Concat(FormatRemediationFigures(remediation)));

    /// <summary>Replaces the text between the markers. Fails if there are no figures or a marker is missing.</summary>
    public static bool TryUpdate(
        string page, string figures, [NotNullWhen(true)] out string? updated, [NotNullWhen(false)] out string? error)
    {
        var begin = page.IndexOf(BeginMarker, StringComparison.Ordinal);
        var end = page.IndexOf(EndMarker, StringComparison.Ordinal);
        if (figures.Length == 0)
        {
            (updated, error) = (null, "no first attempts in artifacts/fault-injection; run trials with --minutes first");
            return false;
        }

        if (begin < 0 || end < begin)
        {
            (updated, error) = (null, $"docs/accuracy.md must contain {BeginMarker} followed by {EndMarker}");
            return false;
        }

        (updated, error) = ($"{page[..begin]}{BeginMarker}\n{figures}\n{page[end..]}", null);
        return true;
    }

    private static IEnumerable<string> FormatDetectionFigures(IReadOnlyList<TrialResult> trials)
    {
        if (trials.Count == 0)
        {
            yield break;
        }

        var misclassified = trials.Count(t => t.Misclassifications.Count > 0);
        var percent = 100.0 * misclassified / trials.Count;
        var revisions = trials.Select(t => t.Revision.TrimEnd('+')).Distinct().Count();
        var releases = trials.SelectMany(t => t.Releases).Select(r => r.Split('-')[0]).Distinct().Order(StringComparer.Ordinal);
        yield return Invariant($"- **{misclassified} of {trials.Count:N0} trials ({percent:0.0}%) were misclassified**, ")
            + $"across {revisions} exporter revisions and etcd {string.Join(", ", releases)}.";

        var alerting = trials.Where(t => t.HasAlerting).ToList();
        int Count(string prefix) => alerting.Count(t => t.Misclassifications.Any(m => m.StartsWith(prefix, StringComparison.Ordinal)));
        yield return Invariant($"- Of {alerting.Count:N0} trials with alerting, {Count("alerts: page ")} sent a false page and ")
            + $"{Count("alerts: no ")} missed an expected alert.";

        var atDefault = trials.Where(t => t.IntervalSeconds == DefaultIntervalSeconds).ToList();
        yield return $"- {atDefault.Count} trials used the default probe interval. Of those, "
            + $"{atDefault.Count(t => t.TimeoutSeconds == DefaultTimeoutSeconds)} used the default timeout and "
            + $"{atDefault.Count(t => t.HasAlerting)} included alerting.";
    }

    private static IEnumerable<string> FormatRemediationFigures(IReadOnlyList<RemediationResult> trials)
    {
        if (trials.Count == 0)
        {
            yield break;
        }

        var recovered = trials.Where(t => t.FailureReason is null).ToList();
        yield return Invariant($"- **{recovered.Count:N0} of {trials.Count:N0} remediation trials recovered**, ")
            + $"{recovered.Count(t => t.Steps.Count == 0)} of them without any step. "
            + $"Trials with a harmful step: {trials.Count(t => t.Harms.Count > 0)}.";
    }
}
