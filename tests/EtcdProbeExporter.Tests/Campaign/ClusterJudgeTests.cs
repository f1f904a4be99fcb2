using EtcdProbeExporter.Campaign.Client;
using EtcdProbeExporter.Campaign.Truth;
using static EtcdProbeExporter.Tests.Campaign.Observed;

namespace EtcdProbeExporter.Tests.Campaign;

/// <summary>Tests the checker that compares cluster-level metrics with the ground truth.</summary>
public sealed class ClusterJudgeTests
{
    private const string Third = "10.0.0.3:2379";

    private readonly Ledger _ledger = new(new EpisodeClock());

    [Theory]
    [InlineData("none", "", 0, true)]
    [InlineData("stale_leader", "", 0, true)]
    [InlineData("confirmed", "", 0, false)]
    [InlineData("none", "lost_write", 1, false)]
    [InlineData("none", "hash_mismatch", 1, false)]
    public void No_verdict_or_violation_that_was_not_brought_about(string verdict, string violation, double count, bool isRight)
    {
        Dictionary<string, double> violations = violation.Length > 0 ? new() { [violation] = count } : [];
        var looks = new[] { LookAt(20, "healthy") with { Verdicts = [verdict], Violations = violations } };

        new ClusterJudge(Judged(_ledger, looks, [])).Judge().Any().Should().Be(!isRight);
    }

    /// <summary>
    /// A member is killed after its endpoint pointed to another cluster. The exporter cannot know which member is behind it.
    /// </summary>
    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public void Behind_an_address_that_led_elsewhere_and_is_silent_may_be_anybody(bool ledElsewhere, int wrong)
    {
        _ledger.Add(
            new Injury("another cluster", Third, ["foreign"]) { From = Seconds(0), To = Seconds(10), LeadsElsewhere = ledElsewhere });
        _ledger.Add(new Injury("kill", Third, ["unreachable"])
        {
            From = Seconds(10),
            Confirmed = Seconds(10),
            Part = Part.TakesNone,
            Answers = false,
        });
        var samples = new Dictionary<string, IReadOnlyList<Sample>>
        {
            [One] = [.. Writes(Ending.Done, 0.01), .. StatusOf(One)],
            [Other] = [.. Writes(Ending.Done, 0.01, Other), .. StatusOf(Other)],
            [Third] = Writes(Ending.NoConnection, 0.01, Third),
        };
        foreach (var endpoint in samples.Keys)
        {
            _ledger.Lives[endpoint] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        }

        _ledger.SetVoters(3);
        var look = LookAt(30, "healthy") with { LeaderId = "a", LeaderEndpoint = One, HasLeader = 1, Tolerance = null, Writable = 1 };

        new ClusterJudge(Judged(_ledger, [LookAt(0, "healthy"), look], []) with { Samples = samples }).Judge().Should().HaveCount(wrong);
    }

    [Theory]
    [InlineData("a", 1d, 1d, 1d, 0)]
    [InlineData("b", 1d, 1d, 1d, 1)]
    [InlineData("a", 0d, 1d, 1d, 1)]
    [InlineData("a", 1d, -1d, 1d, 1)]
    [InlineData("a", 1d, 1d, 0d, 1)]
    [InlineData(null, 1d, 1d, null, 2)]
    public void Leader_tolerance_and_writable_are_what_all_members_say(
        string? leader, double? has, double? tolerance, double? writable, int wrong)
    {
        var look = LookAt(20, "healthy") with { LeaderId = leader, HasLeader = has, Tolerance = tolerance, Writable = writable };
        var samples = new[] { One, Other, Third }.ToDictionary(
            e => e, e => (IReadOnlyList<Sample>)[.. Writes(Ending.Done, 0.01, e), .. StatusOf(e)]);
        foreach (var endpoint in samples.Keys)
        {
            _ledger.Lives[endpoint] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        }

        _ledger.SetVoters(3);
        var judged = Judged(_ledger, [LookAt(0, "healthy"), look], []) with { Samples = samples };

        new ClusterJudge(judged).Judge().Should().HaveCount(wrong);
    }

    /// <summary>Responding members without a leader may be partitioned, so the failure tolerance is unknown.</summary>
    [Theory]
    [InlineData(0ul, 0d, 0)]
    [InlineData(10ul, 1d, 1)]
    public void Tolerance_may_be_left_out_only_while_none_leads(ulong leader, double has, int wrong)
    {
        var samples = new[] { One, Other, Third }.ToDictionary(
            e => e,
            e => (IReadOnlyList<Sample>)[.. Writes(leader == 0 ? Ending.Silence : Ending.Done, 0.01, e), .. StatusOf(e, _ => leader)]);
        foreach (var endpoint in samples.Keys)
        {
            _ledger.Lives[endpoint] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        }

        _ledger.SetVoters(3);
        var look = LookAt(20, "healthy") with { LeaderId = leader == 0 ? null : "a", HasLeader = has, Tolerance = null };

        new ClusterJudge(Judged(_ledger, [LookAt(0, "healthy"), look], []) with { Samples = samples }).Judge()
            .Where(m => m.Said.StartsWith("failure_tolerance ", StringComparison.Ordinal)).Should().HaveCount(wrong);
    }

    /// <summary>A leader that is overloaded by 200 clients responds after the timeout, so it appears to be stopped.</summary>
    [Theory]
    [InlineData(1.9, 0)]
    [InlineData(0.01, 1)]
    public void Of_members_that_answer_too_late_it_may_be_said_that_none_leads(double seconds, int wrong)
    {
        _ledger.Lives[One] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        _ledger.SetVoters(1);
        IReadOnlyList<Sample> samples =
            [.. Writes(Ending.Done, 0.01), .. StatusOf(One).Select(s => s with { End = s.Start + Seconds(seconds) })];
        var look = LookAt(30, "unresponsive") with { LeaderId = null, HasLeader = 0 };

        new ClusterJudge(Judged(_ledger, [LookAt(0, "healthy"), look], samples)).Judge()
            .Where(m => m.Said.StartsWith("has_leader ", StringComparison.Ordinal)).Should().HaveCount(wrong);
    }

    /// <summary>The client's writes time out from 10 s onward, but the exporter reports an acknowledged write.</summary>
    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public void Of_writes_that_are_only_slow_the_exporters_may_end_in_time(bool isOnlySlow, int wrong)
    {
        _ledger.Add(new Injury("disk", One, isOnlySlow ? States.Healthy : States.DatabaseHangs)
        {
            From = Seconds(10),
            Confirmed = Seconds(10),
        });
        _ledger.Lives[One] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        _ledger.SetVoters(1);
        IReadOnlyList<Sample> samples =
        [
            .. Writes(Ending.Done, 0.01).Where(s => s.Start < Seconds(10)),
            .. Writes(Ending.Silence, 1).Where(s => s.Start >= Seconds(10)),
        ];

        new ClusterJudge(Judged(_ledger, [LookAt(0, "healthy"), LookAt(30, "write_stalled")], samples)).Judge()
            .Where(m => m.Said.StartsWith("writable ", StringComparison.Ordinal)).Should().HaveCount(wrong);
    }

    /// <summary>The client is still waiting on an earlier request when the exporter's next write is acknowledged.</summary>
    [Theory]
    [InlineData(29, 0)]
    [InlineData(40, 1)]
    public void What_has_been_repaired_may_take_the_exporters_write_before_the_clients(double repaired, int wrong)
    {
        _ledger.Add(new Injury("client partition", One, States.Vanished)
        {
            From = Seconds(10),
            Confirmed = Seconds(10),
            Ending = Seconds(repaired),
            To = Seconds(repaired),
        });
        _ledger.Lives[One] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        _ledger.SetVoters(1);
        var samples = Writes(Ending.Silence, 3).Where(s => s.Start >= Seconds(10)).ToList();

        new ClusterJudge(Judged(_ledger, [LookAt(0, "healthy"), LookAt(30, "healthy")], samples)).Judge()
            .Where(m => m.Said.StartsWith("writable ", StringComparison.Ordinal)).Should().HaveCount(wrong);
    }

    /// <summary>The leader changes at 20.5 s. The exporter sees it immediately, and the independent client on its next poll.</summary>
    [Theory]
    [InlineData(20.6, "b", 0)]
    [InlineData(20.6, "a", 0)]
    [InlineData(22, "a", 0)]
    [InlineData(27, "a", 1)]
    public void Whoever_is_first_to_see_a_new_leader_is_right(double seconds, string leader, int wrong)
    {
        var samples = new[] { One, Other }.ToDictionary(
            e => e, e => (IReadOnlyList<Sample>)[.. Writes(Ending.Done, 0.01, e), .. StatusOf(e, s => s > 20.5 ? 11u : 10u)]);
        foreach (var endpoint in samples.Keys)
        {
            _ledger.Lives[endpoint] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        }

        _ledger.SetVoters(2);
        var look = LookAt(seconds, "healthy") with { LeaderId = leader, HasLeader = 1, Tolerance = 0, Writable = 1 };

        new ClusterJudge(Judged(_ledger, [LookAt(0, "healthy"), look], []) with { Samples = samples }).Judge()
            .Where(m => m.Said.StartsWith("leader ", StringComparison.Ordinal)).Should().HaveCount(wrong);
    }

    /// <summary>The first of three members is the leader. In some cases the third, a follower, is frozen from 10 s onward.</summary>
    [Theory]
    [InlineData(One, 1d, 3d, "member", false, "")]
    [InlineData(Other, 1d, 3d, "member", false, "leader_endpoint")]
    [InlineData("", 1d, 3d, "member", false, "leader_endpoint")]
    [InlineData(One, 2d, 3d, "member", false, "leaders_claimed")]
    [InlineData(One, 1d, 2d, "member", false, "voters")]
    [InlineData(One, 1d, null, "member", false, "voters")]
    [InlineData(One, 1d, 3d, "proxy", false, "kind")]
    [InlineData(One, 1d, 3d, "member", true, "")]
    [InlineData(One, 0d, 3d, "member", true, "leaders_claimed")]
    public void Who_leads_where_who_claims_to_and_who_votes_is_judged(
        string leaderEndpoint, double? claimed, double? voters, string kind, bool isFrozen, string wrong)
    {
        if (isFrozen)
        {
            _ledger.Add(new Injury("freeze", Third, States.Silent)
            {
                From = Seconds(10),
                Confirmed = Seconds(10),
                Part = Part.TakesNone,
                Answers = false,
            });
        }

        var samples = new[] { One, Other, Third }.ToDictionary(
            e => e,
            e => (IReadOnlyList<Sample>)
            [.. Writes(Ending.Done, 0.01, e), .. StatusOf(e).Where(s => !isFrozen || e != Third || s.Start < Seconds(10))]);
        foreach (var endpoint in samples.Keys)
        {
            _ledger.Lives[endpoint] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        }

        _ledger.SetVoters(3);
        var look = LookAt(20, "healthy") with
        {
            LeaderId = "a",
            LeaderEndpoint = leaderEndpoint,
            LeadersClaimed = claimed,
            Voters = voters,
            Kinds = new Dictionary<string, string> { [One] = "member", [Other] = kind, [Third] = "member" },
            HasLeader = 1,
            Tolerance = isFrozen ? 0 : 1,
            Writable = 1,
        };

        new ClusterJudge(Judged(_ledger, [LookAt(0, "healthy"), look], []) with { Samples = samples }).Judge()
            .Select(m => m.Said.Split(' ')[0]).Should().Equal(wrong.Length > 0 ? [wrong] : []);
    }

    /// <summary>The leader stops responding when its backend hangs, but the other two members keep following it.</summary>
    [Theory]
    [InlineData(One, 0)]
    [InlineData("", 0)]
    [InlineData(Other, 1)]
    public void A_leader_that_is_silent_is_where_it_was(string leaderEndpoint, int wrong)
    {
        _ledger.Add(new Injury("backend hangs", One, States.DatabaseHangs)
        {
            From = Seconds(10),
            Confirmed = Seconds(10),
            Part = Part.Either,
        });
        var samples = new[] { One, Other, Third }.ToDictionary(
            e => e, e => (IReadOnlyList<Sample>)
            [.. Writes(Ending.Done, 0.01, e), .. StatusOf(e).Where(s => e != One || s.Start < Seconds(10))]);
        foreach (var endpoint in samples.Keys)
        {
            _ledger.Lives[endpoint] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        }

        _ledger.SetVoters(3);
        var look = LookAt(20, "healthy") with { LeaderId = "a", LeaderEndpoint = leaderEndpoint, HasLeader = 1, Tolerance = 1 };

        new ClusterJudge(Judged(_ledger, [LookAt(0, "healthy"), look], []) with { Samples = samples }).Judge().Should().HaveCount(wrong);
    }

    /// <summary>Authentication is enabled at 10 s. The rejected exporter may omit values, but those that it reports are checked.</summary>
    [Theory]
    [InlineData(null, "member", 0)]
    [InlineData(2d, "member", 1)]
    [InlineData(null, "absent", 0)]
    [InlineData(null, "proxy", 1)]
    public void Who_is_let_in_nowhere_need_not_know(double? claimed, string kind, int wrong)
    {
        _ledger.Add(new Injury("auth enabled", One, States.Refused) { From = Seconds(-90), Confirmed = Seconds(10) });
        _ledger.Lives[One] = (TimeSpan.FromSeconds(-100), TimeSpan.MaxValue);
        _ledger.SetVoters(1);
        var look = LookAt(30, "unauthorized") with
        {
            LeadersClaimed = claimed,
            Voters = null,
            LeaderEndpoint = null,
            Tolerance = 0,
            Kinds = kind == "absent" ? new Dictionary<string, string>() : new Dictionary<string, string> { [One] = kind },
        };

        new ClusterJudge(Judged(_ledger, [LookAt(0, "healthy"), look], [.. Writes(Ending.Done, 0.01), .. StatusOf(One)])).Judge()
            .Where(m => m.From > Seconds(10)).Should().HaveCount(wrong);
    }
}
