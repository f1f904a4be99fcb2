using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Tests.Findings;

/// <summary>Tests the exact log lines for cluster state changes, second detail no change is logged twice.</summary>
public sealed class RoundLogTests : IDisposable
{
    private static readonly LeaderClaim M1 = new(1, "m1", "m1:2379", 7);
    private static readonly LeaderClaim M2 = new(2, "m2", "m2:2379", 8);
    private static readonly LeaderClaim M3 = new(3, "m3", "m3:2379", 7);

    private readonly RecordingLoggerFactory _logger = new();
    private readonly RoundLog _log;

    public RoundLogTests() => _log = new RoundLog("prod", _logger);

    public void Dispose() => _logger.Dispose();

    [Fact]
    public void A_new_leader_is_told_once_and_so_is_its_loss()
    {
        Round(leader: 1).Should().Equal("level=info msg=\"leader changed\" logger=Health leader=m1 member_id=1 cluster=prod term=7");
        Round(leader: 1).Should().BeEmpty();
        Round(leader: 0).Should().Equal("level=warn msg=\"cluster has no leader\" logger=Health cluster=prod");
        Round(leader: 0).Should().BeEmpty();
        Silence().Should().BeEmpty("the leader is unknown while no member responds");
        Round(leader: 2).Should().Equal("level=info msg=\"leader changed\" logger=Health leader=m2 member_id=2 cluster=prod term=7");
        Silence().Should().BeEmpty();
        Round(leader: 2).Should().BeEmpty();
    }

    [Fact]
    public void Without_a_leader_from_the_start_nothing_has_changed()
    {
        Round(leader: 0).Should().BeEmpty();
        Silence().Should().BeEmpty();
    }

    [Fact]
    public void A_verdict_is_told_when_it_comes_and_changes_and_when_it_is_over()
    {
        Round(leader: 1);

        Round(1, Stale([M1], M2)).Should()
            .Equal("level=warn msg=\"split-brain state changed\" logger=Health cluster=prod state=stale_leader evidence=why");
        Round(1, Stale([M1 with { Term = 8 }], M2) with { Evidence = "reworded evidence" }).Should().BeEmpty();
        Round(1, Stale([M1, M3], M2)).Should().HaveCount(1, "a second member is now a stale leader");
        Round(1, Stale([M3, M1], M2)).Should().BeEmpty("the order of the claims does not matter");
        Round(1, Stale([M1, M3], null)).Should().HaveCount(1, "the true leader is no longer known");
        Round(1, Stale([M1, M3], null) with { State = SplitBrainState.Confirmed }).Should()
            .Equal("level=warn msg=\"split-brain state changed\" logger=Health cluster=prod state=confirmed evidence=why");
        Round(1).Should().Equal("level=info msg=\"split-brain state cleared\" logger=Health cluster=prod");
        Round(1).Should().BeEmpty();
    }

    [Fact]
    public void Events_of_a_round_have_their_lines()
    {
        Round(leader: 1);
        var news = new RoundNews(
            LeadershipChanges.None,
            [new Violation(ViolationKind.LostWrite, "first detail"), new Violation(ViolationKind.TermRegression, "second detail")])
        {
            Exchanged = new ClusterExchange(0xab, 0xcd),
            Restored = new Restoration(7, 2, 270, 36),
        };

        Round(1, news: news).Should().Equal(
            "level=warn msg=\"cluster ID changed\" logger=Health cluster=prod before=ab after=cd",
            "level=warn msg=\"cluster restored from a snapshot; earlier writes are no longer verified\" logger=Health "
                + "cluster=prod what=\"term 7 → 2, revision 270 → 36, at least 234 revisions lost\"",
            "level=error msg=\"consistency violation detected\" logger=Health cluster=prod kind=lost_write what=\"first detail\"",
            "level=error msg=\"consistency violation detected\" logger=Health cluster=prod kind=term_regression what=\"second detail\"");
    }

    private static SplitBrainVerdict Stale(IReadOnlyList<LeaderClaim> stale, LeaderClaim? leader) =>
        new(SplitBrainState.StaleLeader, TimeSpan.Zero, "why", stale, leader);

    private List<string> Round(ulong leader, SplitBrainVerdict? verdict = null, RoundNews? news = null) => Lines(
        Reported.Cluster(
            [.. Enumerable.Range(1, 3).Select(i => Reported.Endpoint(i, Told.Status((ulong)i, leader, term: 7)))],
            verdict: verdict), news);

    private List<string> Silence() => Lines(Reported.Cluster([Reported.Endpoint(1, null)]), null);

    private List<string> Lines(Round round, RoundNews? news)
    {
        _logger.Entries.Clear();
        _log.Write(round with { News = news ?? RoundNews.None });
        return [.. _logger.Lines];
    }
}
