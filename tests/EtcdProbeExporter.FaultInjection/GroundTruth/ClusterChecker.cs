using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.FaultInjection.Exporters;

namespace EtcdProbeExporter.FaultInjection.GroundTruth;

/// <summary>
/// Checks the cluster-level metrics in every scrape. Split brain status and consistency violations are always checked. The leader, failure
/// tolerance and writability are checked only if the ground truth was stable for the whole detection deadline.
/// </summary>
internal sealed partial class ClusterChecker(TrialData trial)
{
    private readonly List<Misclassification> _misclassifications = [];

    /// <summary>The number of scrapes that were compared with the ground truth, by fact.</summary>
    public Dictionary<string, int> ComparisonCounts { get; } = [];

    public IReadOnlyList<Misclassification> Check()
    {
        var warmedUpAt = trial.WarmedUpAt;
        foreach (var scrape in trial.Exporter.Scrapes)
        {
            CheckInvariants(scrape);
            var (from, to) = trial.GetWindow(scrape);
            if (from >= warmedUpAt && trial.FaultLog.GetVoterCount(from, to) is { } voters)
            {
                var expected = ExpectedClusterState.Create(trial, from, to, voters);
                CheckStableValues(scrape, expected);
                CheckMembers(scrape, expected, voters, from, to);
            }
        }

        foreach (var missing in trial.FaultLog.RequiredViolations.Where(e => !trial.Exporter.Scrapes.Any(l => l.Violations.ContainsKey(e))))
        {
            _misclassifications.Add(new Misclassification("cluster", $"never reported {missing}", missing, default, default));
        }

        CheckLogOutput();
        return Misclassification.Merge(_misclassifications, TimeSpan.FromSeconds(1));
    }

    private void CheckInvariants(ScrapeSample scrape)
    {
        var allowed = trial.FaultLog.AllowedFindings;
        foreach (var status in scrape.SplitBrainStates.Where(v => v == "confirmed" && !allowed.Contains(v)))
        {
            AddMisclassification(scrape, $"split brain {status}", "not confirmed");
        }

        foreach (var (kind, count) in scrape.Violations.Where(v => !allowed.Contains(v.Key)))
        {
            AddMisclassification(scrape, $"violation {kind}", FormattableString.Invariant($"none, not {count}"));
        }

        foreach (var component in scrape.InternalErrors.Keys)
        {
            AddMisclassification(scrape, $"internal error in {component}", "none");
        }
    }

    // Checks the voter count, the leader's endpoint, the number of leadership claims and the kind of each endpoint.
    private void CheckMembers(ScrapeSample scrape, ExpectedClusterState expected, int voters, TimeSpan from, TimeSpan to)
    {
        // The exporter keeps the last member list while no member responds. The metric is absent until the first list arrives.
        Compare(scrape, "voters", Format(scrape.Voters), Format(voters), expected.IsObservable && expected.Leader > 0 ? [] : ["absent"]);
        if (expected.Leader > 0 && !trial.IsStatusDenied)
        {
            Compare(
                scrape, "leader_endpoint", scrape.LeaderEndpoint ?? "none", expected.LeaderEndpoint,
                [.. expected.IsLeaderHealthy ? (string[])[] : [""], .. expected.IsObservable ? (string[])[] : ["none"]]);
        }

        if (expected.LeaderClaims is { } claims && !trial.IsStatusDenied)
        {
            var allowed = Enumerable.Range(claims.Min, claims.Max - claims.Min + 1).Select(t => Format(t)).ToArray();
            Compare(
                scrape, "leaders_claimed", Format(scrape.LeadersClaimed), allowed[0],
                [.. allowed[1..], .. expected.IsObservable ? (string[])[] : ["absent"]]);
        }

        // The kind is not checked for an endpoint that ever pointed to another cluster. It may be absent if the endpoint had a fault since
        // the exporter last started, because the exporter may never have reached it.
        var lastStartedAt = trial.Exporter.Downtimes.Select(a => a.To).Append(trial.Exporter.StartedAt).Max();
        foreach (var (endpoint, _) in trial.FaultLog.EndpointLifetimes.Where(l =>
            l.Value.From < from && l.Value.To > to && !trial.FaultLog.Effects.Any(i => i.PointsToOtherCluster && i.Endpoint == l.Key)))
        {
            Compare(
                scrape, "kind", scrape.Kinds.GetValueOrDefault(endpoint, "absent"),
                trial.NonMemberEndpoints.Contains(endpoint) ? "proxy" : "member",
                trial.FaultLog.Effects.Any(i => i.Endpoint == endpoint && i.Overlaps(lastStartedAt, to)) ? ["absent"] : []);
        }
    }

    private void CheckStableValues(ScrapeSample scrape, ExpectedClusterState expected)
    {
        if (expected.Leader is { } leader && !trial.IsStatusDenied)
        {
            Compare(
                scrape,
                "leader",
                scrape.LeaderId ?? "none",
                leader == 0 ? "none" : leader.ToString("x", CultureInfo.InvariantCulture),
                expected.IsObservable ? [] : ["none"]);
            Compare(
                scrape,
                "has_leader",
                Format(scrape.HasLeader),
                leader == 0 ? "0" : "1",
                expected.AreAllUnresponsive ? ["absent", "0"] : expected.IsObservable ? [] : ["absent"]);
        }

        if (expected.Writable is { } writable)
        {
            // The metric is absent while the quota guard suspends writes, and when the exporter was paused while a write was due.
            var hostStalled = trial.HostStalls.Any(l => l.At >= scrape.SentAt - trial.Deadline && l.At <= scrape.ReceivedAt);
            string[] alternatives = expected.IsQuotaExceeded ? ["absent", "0"] : hostStalled ? ["absent"] : [];
            Compare(scrape, "writable", Format(scrape.Writable), writable ? "1" : "0", alternatives);
        }

        if (expected.Tolerance is { } tolerance && !trial.IsStatusDenied)
        {
            // Without a leader, responding members may be partitioned from each other, so the exporter may omit the tolerance.
            var mayBeUnknown = expected.Leader is null or 0 && scrape.HasLeader != 1;
            var allowed = Enumerable.Range(tolerance.Min, tolerance.Max - tolerance.Min + 1).Select(t => Format(t))
                .Concat(mayBeUnknown ? ["absent"] : []).ToArray();
            Compare(scrape, "failure_tolerance", Format(scrape.FailureTolerance), allowed[0], allowed[1..]);
        }
    }

    // Checks the terms in the log output. The claimant with the highest term must never be reported as the stale leader.
    private void CheckLogOutput()
    {
        foreach (Match match in StaleLeaderRegex().Matches(trial.Exporter.Log))
        {
            var (staleTerm, currentTerm) = (
                ulong.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture),
                ulong.Parse(match.Groups[2].Value, CultureInfo.InvariantCulture));
            if (staleTerm > currentTerm)
            {
                _misclassifications.Add(
                    new Misclassification("cluster", match.Value, "the stale leader has the lower term", default, default));
            }
        }
    }

    private void Compare(ScrapeSample scrape, string fact, string actual, string expected, params string[] alternatives)
    {
        ComparisonCounts[fact] = ComparisonCounts.GetValueOrDefault(fact) + 1;
        if (actual != expected && !alternatives.Contains(actual))
        {
            AddMisclassification(scrape, $"{fact} {actual}", string.Join("|", alternatives.Prepend(expected)));
        }
    }

    private void AddMisclassification(ScrapeSample scrape, string actual, string expected) =>
        _misclassifications.Add(new Misclassification("cluster", actual, expected, scrape.SentAt, scrape.ReceivedAt));

    private static string Format(double? value) => value?.ToString(CultureInfo.InvariantCulture) ?? "absent";

    // The terms have no log fields of their own, so they are read from the evidence text.
    [GeneratedRegex(@"stale leader: [^""]* at term (\d+)\W+the cluster follows [^""]*? at term (\d+)", RegexOptions.IgnoreCase)]
    private static partial Regex StaleLeaderRegex();
}
