using System.Text.RegularExpressions;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Text;

namespace EtcdProbeExporter.Tests.Incidents;

/// <summary>Checks that incidents do not overlap, and that their sentences, their figures and the probes always agree.</summary>
internal static partial class IncidentInvariants
{
    public static IEnumerable<string> FindViolations(IReadOnlyList<ClusterReport> reports)
    {
        var latest = reports.SelectMany(report => report.Incidents.TakeLast(1));
        var violations =
            from incident in latest.Distinct<Incident>(ReferenceEqualityComparer.Instance)
            from violation in CheckFigures(incident).Concat(CheckSentences(incident))
            select (Violation: violation, Incident: incident);
        var final = reports[^1].Incidents;
        var overlaps = final.Zip(final.Skip(1)).Where(pair => !(pair.First.Ended <= pair.Second.Began) || pair.First.Id == pair.Second.Id)
            .Select(pair => ("it overlaps the previous incident", pair.Second));
        var contradictions = final.SelectMany(incident => CheckProbes(incident, reports).Select(violation => (violation, incident)));
        return violations.Concat(overlaps).Concat(contradictions)
            .Select(found => $"{found.Item2.Id}: {found.Item1}: {found.Item2.Sentence}");
    }

    private static IEnumerable<string> CheckFigures(Incident incident)
    {
        var ends = incident.Faults.Select(fault => fault.Until).Concat(incident.Outages!.Select(outage => outage.Until));
        var end = incident.Faults.All(fault => fault.Until is not null) ? ends.Max() : null;
        if (incident.Ended is not null && incident.Ended != end)
        {
            yield return "it does not end with its last fault";
        }

        if (end is not null && Math.Abs((end.Value - incident.Began).TotalSeconds - incident.DurationSeconds) > 0.001)
        {
            yield return $"its duration of {incident.DurationSeconds} s is not the time from its beginning to its end";
        }

        if (incident.Faults.Any(fault => fault.Since < incident.Began || fault.Until < fault.Since))
        {
            yield return "a fault lies outside of it";
        }

        if (incident.Outages!.Zip(incident.Outages!.Skip(1)).Any(pair => !(pair.First.Until <= pair.Second.Since))
            || Math.Abs(incident.Outages!.Sum(outage => outage.Seconds) - (incident.Cost.NotWritableSeconds ?? 0)) > 0.01)
        {
            yield return "its outages overlap, or do not add up to its time without writes";
        }

        if (GetOutages(incident).Any(seconds => seconds > incident.DurationSeconds))
        {
            yield return "an outage is longer than the incident";
        }
    }

    private static IEnumerable<string> CheckSentences(Incident incident)
    {
        var cost = incident.Cost;
        var sentence = incident.Sentence;
        var hasOutage = incident.HasOngoingFault
            ? incident is { Outages: [.., { Until: null }], WritesSucceed: false }
            : cost.NotWritableSeconds > 0;
        if (hasOutage != sentence.Contains("failed on all endpoints")
            || (cost.NotWritableSeconds > 0 && ClaimsWritable().IsMatch(sentence)))
        {
            yield return "it disagrees with its outages";
        }

        if (cost.WritesFailed > 0 && ClaimsNoFailure().IsMatch(sentence))
        {
            yield return $"{cost.WritesFailed} writes failed";
        }

        var sentences = sentence.Split(". ");
        if (incident.HasOngoingFault && (sentences.Length > 3 || PastTense().IsMatch(sentence)))
        {
            yield return "the live headline is long, or is about the past";
        }

        var rows = IncidentRow.Create(incident, TimeFormat.FormatTimeOfDay).Select(row => $"{row.Text} {row.Fault?.Text}");
        if (sentences.Distinct().Count() < sentences.Length || rows.Append(sentence).Any(text => text.Contains("repeatedly")))
        {
            yield return "it repeats a sentence, or describes one period as repeated";
        }

        var stored = GetOutages(incident).Concat(incident.Faults.Select(fault => fault.NotWritableSeconds ?? 0))
            .Concat(incident.Outages!.Select(outage => outage.Seconds)).Select(IncidentDuration.FormatSeconds).ToList();
        var impact = IncidentImpact.Describe(incident).Select(fact => $"{fact.Label} {fact.Value}");
        var shown = OutageDuration().Matches(string.Join("; ", impact.Prepend(sentence)));
        foreach (var duration in shown.Select(match => match.Groups["duration"].Value).Except(stored))
        {
            yield return $"the JSON has no outage of {duration}";
        }

        if (incident.EndedBy?.Contains("still", StringComparison.Ordinal) == true)
        {
            yield return $"it was ended by '{incident.EndedBy}'";
        }
    }

    private static IEnumerable<string> CheckProbes(Incident incident, IReadOnlyList<ClusterReport> reports)
    {
        var states = reports.Where(r => r.TakenAt >= incident.Began && !(r.TakenAt >= incident.Ended)).Select(r => r.State).ToList();
        if (states.Exists(s => s.Probes.IsWritable == false && s.Probes.GetClusterFailure(ProbeOperation.Put) is { } put && IsOutage(put))
            && incident.Cost.NotWritableSeconds is not > 0)
        {
            yield return "the cluster was not writable";
        }

        // A live headline names only a loss that continues.
        var named = incident.HasOngoingFault ? states.TakeLast(1) : states;
        if ((named.Any(HasLostQuorum) && !incident.Sentence.Contains("lost quorum"))
            || (states.Exists(HasLostQuorum) && !incident.Timeline.Any(e => e.Text.Contains("lost quorum"))))
        {
            yield return "it does not name the lost quorum";
        }

        var failedPuts = states.SelectMany(s => s.Probes.Endpoints.SelectMany(e => e.Operations).Concat(s.Probes.Operations))
            .Select(operation => operation.Last).OfType<ProbeResult>()
            .Where(last => last is { Operation: ProbeOperation.Put, Succeeded: false })
            .ToList();
        var hasAlarm = states.Exists(s => s.Endpoints.Any(e => e.Traits.HasAlarm));
        var areAllOwn = failedPuts.Count > 0 && !failedPuts.Exists(IsOutage) && !hasAlarm;
        if (areAllOwn && incident.Cost is { WritesFailed: > 0 } or { NotWritableSeconds: > 0 })
        {
            yield return "it counts the exporter's own failures";
        }
    }

    private static bool HasLostQuorum(ClusterState state) =>
        state.View.FailureTolerance < 0 && state.View.RespondingVoterCount < state.View.QuorumSize;

    private static bool IsOutage(ProbeResult failure) =>
        failure.Failure is not (FailureReason.Unauthenticated or FailureReason.PermissionDenied or FailureReason.ClusterMismatch);

    private static IEnumerable<double> GetOutages(Incident incident) =>
        incident.Cost.Endpoints.Select(endpoint => endpoint.NotWritableSeconds).Append(incident.Cost.NotWritableSeconds ?? 0);

    [GeneratedRegex("(still|remained) writable|continued to succeed")]
    private static partial Regex ClaimsWritable();

    [GeneratedRegex(@"\b(earlier(?! revision)|was (down|slow|unresponsive)|had|remained|in total)\b")]
    private static partial Regex PastTense();

    [GeneratedRegex("continued to succeed|show no write outage")]
    private static partial Regex ClaimsNoFailure();

    [GeneratedRegex(@"[Ww]rites [^.;]*for (at least )?(?<duration>less than a second|\d+ (s|min( \d+ s)?))")]
    private static partial Regex OutageDuration();
}
