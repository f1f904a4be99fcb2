using System.Globalization;
using System.Text;
using EtcdProbeExporter.FaultInjection.Client;

namespace EtcdProbeExporter.FaultInjection.Trials;

/// <summary>Formats the events and log output of a trial for investigating its result.</summary>
internal static class TrialEvidenceFormatter
{
    /// <summary>Returns the contents of the evidence file.</summary>
    /// <param name="fixture">The fixture of the finished trial.</param>
    /// <param name="leadingSections">Sections to put before the standard ones.</param>
    public static string Format(TrialFixture fixture, params IEnumerable<(string Name, IEnumerable<string> Lines)> leadingSections)
    {
        var text = new StringBuilder();
        void AppendSection(string name, IEnumerable<string> lines) =>
            text.AppendLine(CultureInfo.InvariantCulture, $"== {name}").AppendJoin('\n', lines).AppendLine().AppendLine();
        foreach (var (name, lines) in leadingSections)
        {
            AppendSection(name, lines);
        }

        AppendSection("injector actions",
            fixture.FaultLog.Entries.Select(d => FormattableString.Invariant($"{d.At.TotalSeconds,7:0.0}  {d.Message}")));
        AppendSection("changes in exporter state", FormatStateChanges(fixture));
        AppendSection("slow or failed requests of the independent client",
            fixture.FaultLog.EndpointLifetimes.Keys.SelectMany(fixture.Client.GetSamples)
            .Where(s => s.Outcome != RequestOutcome.Succeeded || s.Duration > TimeSpan.FromMilliseconds(300) || s.Status is { Leader: 0 })
                .OrderBy(s => s.SentAt).Take(400).Select(s => s.ToString()));
        AppendSection("exporter log", [fixture.Context.Exporter.Log]);
        AppendSection(
            "member logs (tail)", fixture.Cluster.Members.Select(m => $"--- {m.Name}\n{m.Log[Math.Max(0, m.Log.Length - 6000)..]}"));
        return text.ToString();
    }

    private static IEnumerable<string> FormatStateChanges(TrialFixture fixture)
    {
        var previous = "";
        foreach (var scrape in fixture.Context.Exporter.Recording.Scrapes)
        {
            var states = string.Join(' ', scrape.States.OrderBy(s => s.Key, StringComparer.Ordinal).Select(s => $"{s.Key}={s.Value}"));
            var current = string.Create(
                CultureInfo.InvariantCulture,
                $"{states} split_brain={string.Join('+', scrape.SplitBrainStates)} leader={scrape.LeaderId}@{scrape.LeaderEndpoint} "
                    + $"has_leader={scrape.HasLeader} claimed={scrape.LeadersClaimed} tolerance={scrape.FailureTolerance} "
                    + $"writable={scrape.Writable} problems={string.Join('+', scrape.Problems)}");
            if (current != previous)
            {
                previous = current;
                yield return FormattableString.Invariant($"{scrape.SentAt.TotalSeconds,7:0.0}  {current}");
            }
        }
    }
}
