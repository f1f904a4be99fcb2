using EtcdProbeExporter.Common;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Alerting;

/// <summary>Decides which route each value of the severity label takes if the clusters use different values.</summary>
internal static class SeverityWords
{
    /// <summary>
    /// Returns the label values that are routed as the given severity. A shared value keeps its route, so a cluster that labels its
    /// critical alerts "warning" gets tickets, and the other clusters' warnings do not page.
    /// </summary>
    public static IReadOnlyList<string> Find(RuleValues values, string severity) =>
        [GetWord(values, severity), .. FindAdded(values, severity)];

    /// <summary>Reports each value that only some clusters use, and for different severities. No route can serve it.</summary>
    public static void Validate(RuleValues values, ConfigurationErrors errors)
    {
        var uses = GetSeverities().SelectMany(severity => FindAdded(values, severity), (severity, word) => (severity, word));
        foreach (var word in uses.GroupBy(use => use.word, use => $"severity.{use.severity}").Where(keys => keys.Count() > 1))
        {
            errors.Add(new SettingOrigin(word.First()),
                $"{QuotedText.Quote(word.Key)} is also a cluster's {word.Last()}, so no route can tell them apart; use different values");
        }
    }

    private static IEnumerable<string> FindAdded(RuleValues values, string severity) =>
        values.All.Select(variant => GetWord(variant, severity)).Except(GetSeverities().Select(shared => GetWord(values, shared)));

    private static IEnumerable<string> GetSeverities() => EnumLabels.All<Severity>().Select(severity => severity.Label());

    private static string GetWord(RuleValues values, string severity) => values.GetText($"severity.{severity}");
}
