using EtcdProbeExporter.Campaign.Truth;
using static EtcdProbeExporter.Tests.Campaign.Observed;

namespace EtcdProbeExporter.Tests.Campaign;

/// <summary>Tests the checker for problems other than endpoint states.</summary>
public sealed class TroubleJudgeTests
{
    private const string Lost = "not_renewed " + One;

    private readonly Ledger _ledger = new(new EpisodeClock());

    [Theory]
    [InlineData(Lost, 0, 4.01)]
    [InlineData("not_renewed " + Other, 1, null)]
    public void What_was_brought_about_must_be_told(string told, int wrong, double? after)
    {
        _ledger.BeginFault("lease renewals dropped");
        _ledger.Troubles.Add(new Trouble("lease renewals dropped", Lost, Seconds(10), Seconds(15)) { To = Seconds(40) });
        var looks = new[] { LookAt(14, "healthy") with { Troubles = new HashSet<string> { told } } };
        var judge = new TroubleJudge(Judged(_ledger, looks, []));

        judge.Judge().Should().HaveCount(wrong);
        judge.Detections.Should().ContainSingle().Which.Seen.Should().Be(after is { } seconds ? Seconds(seconds) : null);
    }

    [Fact]
    public void What_did_not_last_need_not_be()
    {
        _ledger.Troubles.Add(new Trouble("lease renewals dropped", Lost, Seconds(10), Seconds(15)) { To = Seconds(20) });
        var judge = new TroubleJudge(Judged(_ledger, [LookAt(14, "healthy")], []));

        judge.Judge().Should().BeEmpty();
        judge.Detections.Should().BeEmpty();
    }

    [Fact]
    public void Before_the_first_fault_nothing_is_told()
    {
        var looks = new[] { LookAt(14, "healthy") with { Troubles = new HashSet<string> { Lost } } };

        new TroubleJudge(Judged(_ledger, looks, [])).Judge().Should().ContainSingle();
    }
}
