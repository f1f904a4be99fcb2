using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Disk;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.MemberMetrics;
using EtcdProbeExporter.Tests.MemberMetrics;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Diagnostics.Checks.Disk;

/// <summary>Tests that the status page and <c>check</c> show the stalls that the alerts count, among a busy member's fast fsyncs.</summary>
public sealed class DiskStallFindingsTests
{
    [Theory]
    [InlineData(2.5, 3, "WAL fsync recently took over 500 ms: 3 times in *on m1")]
    [InlineData(15, 1, "*stalled for over 8 s on m1")]
    public void Stalls_that_the_p99_misses_are_noted(double length, int count, string note) =>
        GetNotes(LastMinute(length, count)).Should().ContainSingle().Which.Summary.Should().Match(note);

    [Theory]
    [InlineData(3, 1)]
    [InlineData(0.3, 10)]
    public void One_hiccup_or_short_pauses_are_not_noted(double length, int count) =>
        GetNotes(LastMinute(length, count)).Should().BeEmpty();

    [Fact]
    public void Raised_threshold_keeps_shorter_stalls_quiet()
    {
        GetNotes(LastMinute(length: 2.5, count: 3), LoadThresholds("EtcdWalFsyncSlow.page=4s")).Should().BeEmpty();
    }

    [Theory]
    [InlineData("election_timeout=2s500ms")]
    [InlineData("election_timeout=5s")]
    public void Long_election_timeout_hides_no_stall(string setting)
    {
        var thresholds = LoadThresholds(setting);
        var stalling = LastMinute(length: 2, count: 2);
        var between = LastMinute(length: 2, count: 0) with { TotalWalFsync = stalling.WalFsync!.Add(stalling.WalFsync), Uptime = Seconds(120) };

        GetNotes(stalling, thresholds).Should().ContainSingle().Which.Summary.Should().Match("*took over 5* ms: 2 times*");
        GetNotes(between, thresholds, isCheck: true).Should().ContainSingle().Which.Summary.Should().Match("in the past, *4 times*");
        GetNotes(LastMinute(length: 0.3, count: 10), thresholds).Should().BeEmpty();
    }

    [Theory]
    [InlineData(30, true, true)]
    [InlineData(2, true, false)]
    [InlineData(30, false, false)]
    public void Check_between_two_stalls_notes_those_since_etcd_started(int count, bool isCheck, bool isNoted)
    {
        var metrics = LastMinute(length: 2.5, count: 0) with { TotalWalFsync = TestMemberMetrics.Disk((0.003, 20_000), (2.5, count)), Uptime = Seconds(600) };

        GetNotes(metrics, isCheck: isCheck).Should().HaveCount(isNoted ? 1 : 0);
    }

    [Fact]
    public void Check_after_a_repair_mentions_earlier_stalls_only_as_the_past()
    {
        var badHour = TestMemberMetrics.Disk((0.003, 20_000), (2.5, 120));
        var metrics = LastMinute(length: 2.5, count: 0) with { TotalWalFsync = badHour, Uptime = Seconds(3700) };

        var note = GetNotes(metrics, isCheck: true).Should().ContainSingle().Which;

        note.IsNotice.Should().BeFalse();
        note.Summary.Should().Match("in the past, *120 times*");
    }

    private static Thresholds LoadThresholds(string setting) =>
        new(RuleValuesLoader.Load([setting], null, null, new()).GetChangedThresholds());

    private static MemberMetricsSummary LastMinute(double length, int count) =>
        new() { Window = Seconds(60), WalFsync = TestMemberMetrics.Disk((0.003, 2000), (length, count)) };

    private static List<Finding> GetNotes(MemberMetricsSummary metrics, Thresholds? thresholds = null, bool isCheck = false)
    {
        var state = TestClusters.Healthy() with { IsSingleCheck = isCheck };
        var member = state.Endpoints[0] with { Probes = state.Endpoints[0].Probes with { Metrics = metrics } };
        return [.. DiskStallFindings.Evaluate([member], state, thresholds ?? Thresholds.Default)];
    }
}
