using EtcdProbeExporter.FaultInjection.Client;
using EtcdProbeExporter.FaultInjection.GroundTruth;
using static EtcdProbeExporter.Tests.FaultInjection.CheckerTestData;

namespace EtcdProbeExporter.Tests.FaultInjection;

/// <summary>Tests the checker that compares cluster-level metrics with the ground truth.</summary>
public sealed class ClusterCheckerTests
{
    private const string ThirdEndpoint = "10.0.0.3:2379";

    private readonly FaultLog _faultLog = new(new TrialClock());

    [Theory]
    [InlineData("none", "", 0, true)]
    [InlineData("stale_leader", "", 0, true)]
    [InlineData("confirmed", "", 0, false)]
    [InlineData("none", "lost_write", 1, false)]
    [InlineData("none", "hash_mismatch", 1, false)]
    public void Confirmed_split_brain_or_violation_without_a_fault_is_misclassified(
        string splitBrainState, string violation, double count, bool isCorrect)
    {
        Dictionary<string, double> violations = violation.Length > 0 ? new() { [violation] = count } : [];
        var scrapes = new[] { CreateScrape(20, "healthy") with { SplitBrainStates = [splitBrainState], Violations = violations } };

        var misses = new ClusterChecker(CreateTrialData(_faultLog, scrapes, [])).Check();

        (misses.Count == 0).Should().Be(isCorrect);
    }

    /// <summary>
    /// A member is killed after its endpoint pointed to another cluster. The exporter cannot know which member is behind it.
    /// </summary>
    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public void Tolerance_may_be_absent_when_a_dead_endpoint_last_pointed_to_another_cluster(bool pointedToOtherCluster, int expectedErrors)
    {
        _faultLog.Add(
            new FaultEffect("another cluster", ThirdEndpoint, ["foreign"])
            {
                StartedAt = Seconds(0),
                EndedAt = Seconds(10),
                PointsToOtherCluster = pointedToOtherCluster,
            });
        _faultLog.Add(new FaultEffect("kill", ThirdEndpoint, ["unreachable"])
        {
            StartedAt = Seconds(10),
            ConfirmedAt = Seconds(10),
            Quorum = QuorumStatus.Excluded,
            IsResponsive = false,
        });
        var samples = new Dictionary<string, IReadOnlyList<ClientSample>>
        {
            [FirstEndpoint] = [.. CreateWrites(RequestOutcome.Succeeded, 0.01), .. CreateStatuses(FirstEndpoint)],
            [SecondEndpoint] = [.. CreateWrites(RequestOutcome.Succeeded, 0.01, SecondEndpoint), .. CreateStatuses(SecondEndpoint)],
            [ThirdEndpoint] = CreateWrites(RequestOutcome.ConnectionFailed, 0.01, ThirdEndpoint),
        };
        foreach (var endpoint in samples.Keys)
        {
            _faultLog.EndpointLifetimes[endpoint] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        }

        _faultLog.SetVoterCount(3);
        var scrape = CreateScrape(30, "healthy") with
        {
            LeaderId = "a",
            LeaderEndpoint = FirstEndpoint,
            HasLeader = 1,
            FailureTolerance = null,
            Writable = 1,
        };

        new ClusterChecker(CreateTrialData(_faultLog, [CreateScrape(0, "healthy"), scrape], []) with { Samples = samples }).Check().Should()
            .HaveCount(expectedErrors);
    }

    [Theory]
    [InlineData("a", 1d, 1d, 1d, 0)]
    [InlineData("b", 1d, 1d, 1d, 1)]
    [InlineData("a", 0d, 1d, 1d, 1)]
    [InlineData("a", 1d, -1d, 1d, 1)]
    [InlineData("a", 1d, 1d, 0d, 1)]
    [InlineData(null, 1d, 1d, null, 2)]
    public void Leader_tolerance_and_writability_must_match_the_ground_truth(
        string? leader, double? hasLeader, double? tolerance, double? writable, int expectedErrors)
    {
        var scrape = CreateScrape(20, "healthy") with
        {
            LeaderId = leader,
            HasLeader = hasLeader,
            FailureTolerance = tolerance,
            Writable = writable,
        };
        var samples = new[] { FirstEndpoint, SecondEndpoint, ThirdEndpoint }.ToDictionary(
            e => e, e => (IReadOnlyList<ClientSample>)[.. CreateWrites(RequestOutcome.Succeeded, 0.01, e), .. CreateStatuses(e)]);
        foreach (var endpoint in samples.Keys)
        {
            _faultLog.EndpointLifetimes[endpoint] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        }

        _faultLog.SetVoterCount(3);
        var data = CreateTrialData(_faultLog, [CreateScrape(0, "healthy"), scrape], []) with { Samples = samples };

        new ClusterChecker(data).Check().Should().HaveCount(expectedErrors);
    }

    /// <summary>Responding members without a leader may be partitioned, so the failure tolerance is unknown.</summary>
    [Theory]
    [InlineData(0ul, 0d, 0)]
    [InlineData(10ul, 1d, 1)]
    public void Tolerance_may_be_absent_only_while_there_is_no_leader(ulong leader, double hasLeader, int expectedErrors)
    {
        var samples = new[] { FirstEndpoint, SecondEndpoint, ThirdEndpoint }.ToDictionary(
            e => e,
            e => (IReadOnlyList<ClientSample>)[.. CreateWrites(leader == 0 ? RequestOutcome.TimedOut : RequestOutcome.Succeeded, 0.01, e),
                .. CreateStatuses(e, _ => leader)]);
        foreach (var endpoint in samples.Keys)
        {
            _faultLog.EndpointLifetimes[endpoint] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        }

        _faultLog.SetVoterCount(3);
        var scrape = CreateScrape(20, "healthy") with
        {
            LeaderId = leader == 0 ? null : "a",
            HasLeader = hasLeader,
            FailureTolerance = null,
        };

        new ClusterChecker(CreateTrialData(_faultLog, [CreateScrape(0, "healthy"), scrape], []) with { Samples = samples }).Check()
            .Where(m => m.Actual.StartsWith("failure_tolerance ", StringComparison.Ordinal)).Should().HaveCount(expectedErrors);
    }

    /// <summary>A leader that is overloaded by 200 clients responds after the timeout, so it appears to be stopped.</summary>
    [Theory]
    [InlineData(1.9, 0)]
    [InlineData(0.01, 1)]
    public void No_leader_is_accepted_when_all_members_respond_too_late(double seconds, int expectedErrors)
    {
        _faultLog.EndpointLifetimes[FirstEndpoint] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        _faultLog.SetVoterCount(1);
        IReadOnlyList<ClientSample> samples =
            [.. CreateWrites(RequestOutcome.Succeeded, 0.01), .. CreateStatuses(FirstEndpoint)
                .Select(s => s with { EndedAt = s.SentAt + Seconds(seconds) })];
        var scrape = CreateScrape(30, "unresponsive") with { LeaderId = null, HasLeader = 0 };

        new ClusterChecker(CreateTrialData(_faultLog, [CreateScrape(0, "healthy"), scrape], samples)).Check()
            .Where(m => m.Actual.StartsWith("has_leader ", StringComparison.Ordinal)).Should().HaveCount(expectedErrors);
    }

    /// <summary>The client's writes time out from 10 s onward, but the exporter reports an acknowledged write.</summary>
    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public void Writable_is_accepted_despite_client_timeouts_when_the_fault_only_adds_latency(bool isOnlySlow, int expectedErrors)
    {
        _faultLog.Add(new FaultEffect("disk", FirstEndpoint, isOnlySlow ? StateSets.Healthy : StateSets.BackendHung)
        {
            StartedAt = Seconds(10),
            ConfirmedAt = Seconds(10),
        });
        _faultLog.EndpointLifetimes[FirstEndpoint] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        _faultLog.SetVoterCount(1);
        IReadOnlyList<ClientSample> samples =
        [
            .. CreateWrites(RequestOutcome.Succeeded, 0.01).Where(s => s.SentAt < Seconds(10)),
            .. CreateWrites(RequestOutcome.TimedOut, 1).Where(s => s.SentAt >= Seconds(10)),
        ];

        new ClusterChecker(CreateTrialData(_faultLog, [CreateScrape(0, "healthy"), CreateScrape(30, "write_stalled")], samples)).Check()
            .Where(m => m.Actual.StartsWith("writable ", StringComparison.Ordinal)).Should().HaveCount(expectedErrors);
    }

    /// <summary>The client is still waiting on an earlier request when the exporter's next write is acknowledged.</summary>
    [Theory]
    [InlineData(29, 0)]
    [InlineData(40, 1)]
    public void Writable_is_accepted_after_a_repair_while_the_client_still_times_out(double repairedAt, int expectedErrors)
    {
        _faultLog.Add(new FaultEffect("client partition", FirstEndpoint, StateSets.Blackholed)
        {
            StartedAt = Seconds(10),
            ConfirmedAt = Seconds(10),
            RepairStartedAt = Seconds(repairedAt),
            EndedAt = Seconds(repairedAt),
        });
        _faultLog.EndpointLifetimes[FirstEndpoint] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        _faultLog.SetVoterCount(1);
        var samples = CreateWrites(RequestOutcome.TimedOut, 3).Where(s => s.SentAt >= Seconds(10)).ToList();

        new ClusterChecker(CreateTrialData(_faultLog, [CreateScrape(0, "healthy"), CreateScrape(30, "healthy")], samples)).Check()
            .Where(m => m.Actual.StartsWith("writable ", StringComparison.Ordinal)).Should().HaveCount(expectedErrors);
    }

    /// <summary>The leader changes at 20.5 s. The exporter sees it immediately, and the independent client on its next poll.</summary>
    [Theory]
    [InlineData(20.6, "b", 0)]
    [InlineData(20.6, "a", 0)]
    [InlineData(22, "a", 0)]
    [InlineData(27, "a", 1)]
    public void Either_leader_is_accepted_until_the_deadline_after_a_leader_change(double seconds, string leader, int expectedErrors)
    {
        var samples = new[] { FirstEndpoint, SecondEndpoint }.ToDictionary(
            e => e,
            e => (IReadOnlyList<ClientSample>)[.. CreateWrites(RequestOutcome.Succeeded, 0.01, e),
                .. CreateStatuses(e, s => s > 20.5 ? 11u : 10u)]);
        foreach (var endpoint in samples.Keys)
        {
            _faultLog.EndpointLifetimes[endpoint] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        }

        _faultLog.SetVoterCount(2);
        var scrape = CreateScrape(seconds, "healthy") with { LeaderId = leader, HasLeader = 1, FailureTolerance = 0, Writable = 1 };

        new ClusterChecker(CreateTrialData(_faultLog, [CreateScrape(0, "healthy"), scrape], []) with { Samples = samples }).Check()
            .Where(m => m.Actual.StartsWith("leader ", StringComparison.Ordinal)).Should().HaveCount(expectedErrors);
    }

    /// <summary>The first of three members is the leader. In some cases the third, a follower, is frozen from 10 s onward.</summary>
    [Theory]
    [InlineData(FirstEndpoint, 1d, 3d, "member", false, "")]
    [InlineData(SecondEndpoint, 1d, 3d, "member", false, "leader_endpoint")]
    [InlineData("", 1d, 3d, "member", false, "leader_endpoint")]
    [InlineData(FirstEndpoint, 2d, 3d, "member", false, "leaders_claimed")]
    [InlineData(FirstEndpoint, 1d, 2d, "member", false, "voters")]
    [InlineData(FirstEndpoint, 1d, null, "member", false, "voters")]
    [InlineData(FirstEndpoint, 1d, 3d, "proxy", false, "kind")]
    [InlineData(FirstEndpoint, 1d, 3d, "member", true, "")]
    [InlineData(FirstEndpoint, 0d, 3d, "member", true, "leaders_claimed")]
    public void Leader_endpoint_claims_voters_and_kind_must_match_the_ground_truth(
        string leaderEndpoint, double? claimed, double? voters, string kind, bool isFrozen, string misclassifiedFact)
    {
        if (isFrozen)
        {
            _faultLog.Add(new FaultEffect("freeze", ThirdEndpoint, StateSets.Unresponsive)
            {
                StartedAt = Seconds(10),
                ConfirmedAt = Seconds(10),
                Quorum = QuorumStatus.Excluded,
                IsResponsive = false,
            });
        }

        var samples = new[] { FirstEndpoint, SecondEndpoint, ThirdEndpoint }.ToDictionary(
            e => e,
            e => (IReadOnlyList<ClientSample>)
            [.. CreateWrites(RequestOutcome.Succeeded, 0.01, e), .. CreateStatuses(e)
                .Where(s => !isFrozen || e != ThirdEndpoint || s.SentAt < Seconds(10))]);
        foreach (var endpoint in samples.Keys)
        {
            _faultLog.EndpointLifetimes[endpoint] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        }

        _faultLog.SetVoterCount(3);
        var scrape = CreateScrape(20, "healthy") with
        {
            LeaderId = "a",
            LeaderEndpoint = leaderEndpoint,
            LeadersClaimed = claimed,
            Voters = voters,
            Kinds = new Dictionary<string, string> { [FirstEndpoint] = "member", [SecondEndpoint] = kind, [ThirdEndpoint] = "member" },
            HasLeader = 1,
            FailureTolerance = isFrozen ? 0 : 1,
            Writable = 1,
        };

        new ClusterChecker(CreateTrialData(_faultLog, [CreateScrape(0, "healthy"), scrape], []) with { Samples = samples }).Check()
            .Select(m => m.Actual.Split(' ')[0]).Should().Equal(misclassifiedFact.Length > 0 ? [misclassifiedFact] : []);
    }

    /// <summary>The leader stops responding when its backend hangs, but the other two members keep following it.</summary>
    [Theory]
    [InlineData(FirstEndpoint, 0)]
    [InlineData("", 0)]
    [InlineData(SecondEndpoint, 1)]
    public void Unresponsive_leader_may_be_reported_only_at_its_last_known_endpoint(string leaderEndpoint, int expectedErrors)
    {
        _faultLog.Add(new FaultEffect("backend hangs", FirstEndpoint, StateSets.BackendHung)
        {
            StartedAt = Seconds(10),
            ConfirmedAt = Seconds(10),
            Quorum = QuorumStatus.Unknown,
        });
        var samples = new[] { FirstEndpoint, SecondEndpoint, ThirdEndpoint }.ToDictionary(
            e => e, e => (IReadOnlyList<ClientSample>)
            [.. CreateWrites(RequestOutcome.Succeeded, 0.01, e), .. CreateStatuses(e)
                .Where(s => e != FirstEndpoint || s.SentAt < Seconds(10))]);
        foreach (var endpoint in samples.Keys)
        {
            _faultLog.EndpointLifetimes[endpoint] = (TimeSpan.FromSeconds(-1), TimeSpan.MaxValue);
        }

        _faultLog.SetVoterCount(3);
        var scrape = CreateScrape(20, "healthy") with
        {
            LeaderId = "a",
            LeaderEndpoint = leaderEndpoint,
            HasLeader = 1,
            FailureTolerance = 1,
        };

        new ClusterChecker(CreateTrialData(_faultLog, [CreateScrape(0, "healthy"), scrape], []) with { Samples = samples }).Check().Should()
            .HaveCount(expectedErrors);
    }

    /// <summary>Authentication is enabled at 10 s. The rejected exporter may omit values, but those that it reports are checked.</summary>
    [Theory]
    [InlineData(null, "member", 0)]
    [InlineData(2d, "member", 1)]
    [InlineData(null, "absent", 0)]
    [InlineData(null, "proxy", 1)]
    public void Unauthorized_exporter_may_omit_values_but_not_report_wrong_ones(double? claimed, string kind, int expectedErrors)
    {
        _faultLog.Add(
            new FaultEffect("auth enabled", FirstEndpoint, StateSets.Unauthorized) { StartedAt = Seconds(-90), ConfirmedAt = Seconds(10) });
        _faultLog.EndpointLifetimes[FirstEndpoint] = (TimeSpan.FromSeconds(-100), TimeSpan.MaxValue);
        _faultLog.SetVoterCount(1);
        var scrape = CreateScrape(30, "unauthorized") with
        {
            LeadersClaimed = claimed,
            Voters = null,
            LeaderEndpoint = null,
            FailureTolerance = 0,
            Kinds = kind == "absent" ? new Dictionary<string, string>() : new Dictionary<string, string> { [FirstEndpoint] = kind },
        };

        new ClusterChecker(
            CreateTrialData(_faultLog, [CreateScrape(0, "healthy"), scrape],
                [.. CreateWrites(RequestOutcome.Succeeded, 0.01), .. CreateStatuses(FirstEndpoint)])).Check()
            .Where(m => m.From > Seconds(10)).Should().HaveCount(expectedErrors);
    }
}
