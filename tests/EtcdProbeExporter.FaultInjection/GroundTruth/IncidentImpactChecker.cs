using EtcdProbeExporter.FaultInjection.Client;

namespace EtcdProbeExporter.FaultInjection.GroundTruth;

/// <summary>Checks that incidents do not overlap, and that their outages agree with the independent client's writes.</summary>
internal static class IncidentImpactChecker
{
    public static IEnumerable<string> Check(TrialData trial, IReadOnlyList<ReportedIncident> incidents)
    {
        foreach (var (earlier, later) in incidents.Zip(incidents.Skip(1)).Where(pair => !(pair.First.Ended <= pair.Second.Began)))
        {
            yield return Describe(later, $"overlaps the incident at {earlier.Began.TotalSeconds:0.0} s");
        }

        // An exporter that is stopped or paused measures nothing, and one without a journal forgets its incidents.
        if (trial.Exporter.Downtimes.Count > 0)
        {
            yield break;
        }

        var outages = FindOutages(trial);
        foreach (var (from, to) in outages.Where(outage => outage.To - outage.From > 2 * trial.Deadline && outage.From >= trial.WarmedUpAt))
        {
            var covering = incidents.FirstOrDefault(i => i.Began <= from + trial.Deadline && !(i.Ended < to - trial.Deadline));
            if (covering is null)
            {
                yield return FormattableString.Invariant(
                    $"no incident covers the outage from {from.TotalSeconds:0.0} to {to.TotalSeconds:0.0} s");
            }
            else if (covering.NotWritable < to - from - (2 * trial.Deadline) || covering.NotWritable == TimeSpan.Zero)
            {
                yield return Describe(covering, $"understates an outage of {(to - from).TotalSeconds:0.0} s");
            }
        }

        foreach (var incident in incidents.Where(incident => incident.Began >= trial.WarmedUpAt))
        {
            var during = outages.Where(outage => outage.To >= incident.Began && outage.From <= incident.Began + incident.Duration);
            var measured = TimeSpan.FromTicks(during.Sum(outage => (outage.To - outage.From).Ticks));
            if (incident.NotWritable > measured + (Math.Max(1, incident.WriteOutages) * trial.Deadline))
            {
                yield return Describe(incident, $"overstates outages of {measured.TotalSeconds:0.0} s");
            }
        }
    }

    /// <summary>Returns the periods of more than an interval in which no member acknowledged a write of the client.</summary>
    private static List<(TimeSpan From, TimeSpan To)> FindOutages(TrialData trial)
    {
        var writes = trial.GetMemberWrites();
        var acknowledged = writes.Where(write => write.Outcome == RequestOutcome.Succeeded).Select(write => write.EndedAt)
            .Concat(writes.Select(write => write.EndedAt).OrderDescending().Take(1)) // An outage can last until the end of the trial.
            .Order().ToList();
        return [.. acknowledged.Zip(acknowledged.Skip(1)).Where(gap => gap.Second - gap.First > trial.Interval)];
    }

    private static string Describe(ReportedIncident incident, FormattableString problem) => FormattableString.Invariant(
        $"incident at {incident.Began.TotalSeconds:0.0} s: {FormattableString.Invariant(problem)}: {incident.Summary}");
}
