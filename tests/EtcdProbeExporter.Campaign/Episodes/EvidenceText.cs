using System.Globalization;
using System.Text;
using EtcdProbeExporter.Campaign.Client;

namespace EtcdProbeExporter.Campaign.Episodes;

/// <summary>Formats the events and log output of a trial for investigating its result.</summary>
internal static class EvidenceText
{
    /// <summary>Returns the contents of the evidence file.</summary>
    /// <param name="stage">The fixture of the finished trial.</param>
    /// <param name="first">Sections to put before the standard ones.</param>
    public static string Of(Stage stage, params IEnumerable<(string Name, IEnumerable<string> Lines)> first)
    {
        var text = new StringBuilder();
        void Section(string name, IEnumerable<string> lines) =>
            text.AppendLine(CultureInfo.InvariantCulture, $"== {name}").AppendJoin('\n', lines).AppendLine().AppendLine();
        foreach (var (name, lines) in first)
        {
            Section(name, lines);
        }

        Section("injector actions", stage.Ledger.Deeds.Select(d => FormattableString.Invariant($"{d.At.TotalSeconds,7:0.0}  {d.What}")));
        Section("changes in exporter state", Changes(stage));
        Section("slow or failed requests of the independent client", stage.Ledger.Lives.Keys.SelectMany(stage.Client.SamplesOf)
            .Where(s => s.Ending != Ending.Done || s.Duration > TimeSpan.FromMilliseconds(300) || s.Status is { Leader: 0 })
                .OrderBy(s => s.Start).Take(400).Select(s => s.ToString()));
        Section("exporter log", [stage.Scene.Exporter.Log]);
        Section(
            "member logs (tail)", stage.Cluster.Members.Select(m => $"--- {m.Name}\n{m.Log[Math.Max(0, m.Log.Length - 6000)..]}"));
        return text.ToString();
    }

    private static IEnumerable<string> Changes(Stage stage)
    {
        var before = "";
        foreach (var look in stage.Scene.Exporter.Record.Looks)
        {
            var states = string.Join(' ', look.States.OrderBy(s => s.Key, StringComparer.Ordinal).Select(s => $"{s.Key}={s.Value}"));
            var now = string.Create(
                CultureInfo.InvariantCulture,
                $"{states} split_brain={string.Join('+', look.Verdicts)} leader={look.LeaderId}@{look.LeaderEndpoint} "
                    + $"has_leader={look.HasLeader} claimed={look.LeadersClaimed} tolerance={look.Tolerance} "
                    + $"writable={look.Writable} problems={string.Join('+', look.Troubles)}");
            if (now != before)
            {
                before = now;
                yield return FormattableString.Invariant($"{look.Sent.TotalSeconds,7:0.0}  {now}");
            }
        }
    }
}
