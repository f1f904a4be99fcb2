using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Campaign.Exporters;

namespace EtcdProbeExporter.Campaign.Truth;

/// <summary>
/// Checks the cluster-level metrics in every scrape. Split brain status and consistency violations are always checked. The leader, failure
/// tolerance and writability are checked only if the ground truth was stable for the whole detection deadline.
/// </summary>
internal sealed partial class ClusterJudge(Judged episode)
{
    private readonly List<Misjudgement> _wrong = [];

    /// <summary>The number of scrapes that were compared with the ground truth, by fact.</summary>
    public Dictionary<string, int> Compared { get; } = [];

    public IReadOnlyList<Misjudgement> Judge()
    {
        var warm = episode.Warm;
        foreach (var look in episode.Exporter.Looks)
        {
            JudgeAlways(look);
            var (from, to) = episode.WindowOf(look);
            if (from >= warm && episode.Ledger.VotersIn(from, to) is { } voters)
            {
                var picture = Picture.Of(episode, from, to, voters);
                JudgeSettled(look, picture);
                JudgeMembers(look, picture, voters, from, to);
            }
        }

        foreach (var missing in episode.Ledger.Expected.Where(e => !episode.Exporter.Looks.Any(l => l.Violations.ContainsKey(e))))
        {
            _wrong.Add(new Misjudgement("cluster", $"never reported {missing}", missing, default, default));
        }

        JudgeLog();
        return Misjudgement.Joined(_wrong, TimeSpan.FromSeconds(1));
    }

    private void JudgeAlways(Look look)
    {
        var right = episode.Ledger.Allowed;
        foreach (var verdict in look.Verdicts.Where(v => v == "confirmed" && !right.Contains(v)))
        {
            Wrong(look, $"split brain {verdict}", "not confirmed");
        }

        foreach (var (kind, count) in look.Violations.Where(v => !right.Contains(v.Key)))
        {
            Wrong(look, $"violation {kind}", FormattableString.Invariant($"none, not {count}"));
        }

        foreach (var where in look.InternalErrors.Keys)
        {
            Wrong(look, $"internal error in {where}", "none");
        }
    }

    // Checks the voter count, the leader's endpoint, the number of leadership claims and the kind of each endpoint.
    private void JudgeMembers(Look look, Picture picture, int voters, TimeSpan from, TimeSpan to)
    {
        // The exporter keeps the last member list while no member responds. The metric is absent until the first list arrives.
        Compare(look, "voters", Text(look.Voters), Text(voters), picture.IsPlain && picture.Leader > 0 ? [] : ["absent"]);
        if (picture.Leader > 0 && !episode.StatusWithheld)
        {
            Compare(
                look, "leader_endpoint", look.LeaderEndpoint ?? "none", picture.LeaderEndpoint,
                [.. picture.IsLeaderWell ? (string[])[] : [""], .. picture.IsPlain ? (string[])[] : ["none"]]);
        }

        if (picture.Claims is { } claims && !episode.StatusWithheld)
        {
            var allowed = Enumerable.Range(claims.Least, claims.Most - claims.Least + 1).Select(t => Text(t)).ToArray();
            Compare(
                look, "leaders_claimed", Text(look.LeadersClaimed), allowed[0],
                [.. allowed[1..], .. picture.IsPlain ? (string[])[] : ["absent"]]);
        }

        // The kind is not checked for an endpoint that ever pointed to another cluster. It may be absent if the endpoint had a fault since
        // the exporter last started, because the exporter may never have reached it.
        var started = episode.Exporter.Absences.Select(a => a.To).Append(episode.Exporter.Started).Max();
        foreach (var (endpoint, _) in episode.Ledger.Lives.Where(l =>
            l.Value.From < from && l.Value.To > to && !episode.Ledger.Injuries.Any(i => i.LeadsElsewhere && i.Endpoint == l.Key)))
        {
            Compare(
                look, "kind", look.Kinds.GetValueOrDefault(endpoint, "absent"), episode.Others.Contains(endpoint) ? "proxy" : "member",
                episode.Ledger.Injuries.Any(i => i.Endpoint == endpoint && i.Touches(started, to)) ? ["absent"] : []);
        }
    }

    private void JudgeSettled(Look look, Picture picture)
    {
        if (picture.Leader is { } leader && !episode.StatusWithheld)
        {
            Compare(
                look,
                "leader",
                look.LeaderId ?? "none",
                leader == 0 ? "none" : leader.ToString("x", CultureInfo.InvariantCulture),
                picture.IsPlain ? [] : ["none"]);
            Compare(
                look,
                "has_leader",
                Text(look.HasLeader),
                leader == 0 ? "0" : "1",
                picture.IsUnheard ? ["absent", "0"] : picture.IsPlain ? [] : ["absent"]);
        }

        if (picture.Writable is { } writable)
        {
            // The metric is absent while the quota guard suspends writes, and when the exporter was paused while a write was due.
            var stoodStill = episode.Late.Any(l => l.At >= look.Sent - episode.Bound && l.At <= look.Received);
            string[] also = picture.IsFull ? ["absent", "0"] : stoodStill ? ["absent"] : [];
            Compare(look, "writable", Text(look.Writable), writable ? "1" : "0", also);
        }

        if (picture.Tolerance is { } tolerance && !episode.StatusWithheld)
        {
            // Without a leader, responding members may be partitioned from each other, so the exporter may omit the tolerance.
            var mayBeUnknown = picture.Leader is null or 0 && look.HasLeader != 1;
            var allowed = Enumerable.Range(tolerance.Least, tolerance.Most - tolerance.Least + 1).Select(t => Text(t))
                .Concat(mayBeUnknown ? ["absent"] : []).ToArray();
            Compare(look, "failure_tolerance", Text(look.Tolerance), allowed[0], allowed[1..]);
        }
    }

    // Checks the terms in the log output. The claimant with the highest term must never be reported as the stale leader.
    private void JudgeLog()
    {
        foreach (Match match in StaleLine().Matches(episode.Exporter.Log))
        {
            var (stale, follows) = (
                ulong.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture),
                ulong.Parse(match.Groups[2].Value, CultureInfo.InvariantCulture));
            if (stale > follows)
            {
                _wrong.Add(new Misjudgement("cluster", match.Value, "the stale leader has the lower term", default, default));
            }
        }
    }

    private void Compare(Look look, string fact, string said, string right, params string[] also)
    {
        Compared[fact] = Compared.GetValueOrDefault(fact) + 1;
        if (said != right && !also.Contains(said))
        {
            Wrong(look, $"{fact} {said}", string.Join("|", also.Prepend(right)));
        }
    }

    private void Wrong(Look look, string said, string right) =>
        _wrong.Add(new Misjudgement("cluster", said, right, look.Sent, look.Received));

    private static string Text(double? value) => value?.ToString(CultureInfo.InvariantCulture) ?? "absent";

    // The terms have no log fields of their own, so they are read from the evidence text.
    [GeneratedRegex(@"stale leader: [^""]* at term (\d+)\W+the cluster follows [^""]*? at term (\d+)", RegexOptions.IgnoreCase)]
    private static partial Regex StaleLine();
}
