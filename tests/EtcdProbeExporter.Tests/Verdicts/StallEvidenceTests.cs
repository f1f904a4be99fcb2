using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Verdicts;
using static EtcdProbeExporter.Tests.Verdicts.ProbedEndpoint;

namespace EtcdProbeExporter.Tests.Verdicts;

/// <summary>
/// Tests how each kind of evidence locates a stall, and how long the evidence must last. A put was sent at second 10 and timed out at
/// second 13.
/// </summary>
public sealed class StallEvidenceTests
{
    private static readonly Hang Put = new(TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(13), HoldsPut: true);

    // The first four columns describe the member: since when its raft index and its applied index have been 50, since when apply has been
    // behind, and when it was last sampled. The fifth lists the raft index of each other member and since when it has been known.
    [Theory]
    [InlineData(13, 13, null, 15, "51 13.5, 49 1", StallSite.Log, false, "another member has been ahead for 1.5 s")]
    [InlineData(13.1, 13, null, 15, "51 13.5", null, false, "the raft index has been unchanged for less than two seconds")]
    [InlineData(9, 12, null, 15, "51 13.6", StallSite.Unclear, false, "the other member has been ahead for less than 1.5 s")]
    [InlineData(9, 12, null, 15, "50 1", StallSite.Unclear, false, "the other member is at the same index")]
    [InlineData(10, 12, null, 15, "", StallSite.Log, false, "there is no other member")]
    [InlineData(10.1, 12, null, 15, "", null, false, "the raft index advanced after the put was sent")]
    [InlineData(14, 12, 13.0, 15, "50 1", StallSite.Apply, false, "nothing has been applied for two seconds")]
    [InlineData(14, 12, 13.1, 15, "50 1", null, false, "apply has been behind for less than two seconds")]
    [InlineData(9, 12, 13.1, 15, "50 1", null, false, "the raft index stopped and apply only recently fell behind")]
    [InlineData(9, 13.1, null, 14, "50 1", null, false, "the member has applied entries since the timeout")]
    [InlineData(9, 13, null, 14.9, "50 1", null, true, "less than two seconds have passed since the timeout")]
    [InlineData(9, 13, null, 15, "50 1", StallSite.Unclear, false, "two seconds have passed since the timeout")]
    [InlineData(9, 9, null, 12.9, "50 1", null, true, "the latest sample predates the timeout")]
    [InlineData(9, 9, null, 13, "50 1", null, true, "the sample was taken at the timeout, which is too early")]
    [InlineData(10, 9, null, 13, "51 11", StallSite.Log, false, "the WAL had already stalled at the timeout")]
    [InlineData(10, 9, null, 12.9, "51 11", null, true, "a sample from before the timeout proves nothing")]
    internal void Indexes_tell_log_from_apply(
        double raftSince, double appliedSince, double? behindSince, double seen, string others, StallSite? site, bool undecided,
        string because)
    {
        var own = Progress(1, seen, raftSince, appliedSince, behindSince, [(raftSince, 50)]);

        Of(Answering(), Put, own, Others(others)).Should().Be(new StallEvidence(site, undecided), because);
    }

    // The columns are the put ticks (one per second from second 11), how long a put has been in flight at second 20, since when the raft
    // index has been unchanged, and when the member was sampled. The applied index has been behind since second 11.
    [Theory]
    [InlineData("t", 0, 11, 19, null, true, "the first hung put advances the raft index wherever the stall is")]
    [InlineData("t", 4, 11, 18, StallSite.Log, false, "the second put has not advanced the index for two seconds")]
    [InlineData("t", 4, 11, 17.9, null, true, "less than two seconds have passed")]
    [InlineData("tt", 0, 11, 19, StallSite.Log, false, "the second put timed out without advancing the index")]
    [InlineData("t", 4, 16, 19, StallSite.Apply, false, "the second put advanced the index but nothing was applied")]
    [InlineData("tt", 0, 12, 12.9, null, true, "apply has been behind for less than two seconds")]
    [InlineData("sst", 5, 13, 19, StallSite.Log, false, "successful puts are not counted")]
    internal void Of_a_lone_member_the_second_put_that_hangs_tells(
        string puts, double inFlight, double raftSince, double seen, StallSite? site, bool undecided, string because)
    {
        var slots = Slots(ProbeOperation.Put, puts);
        var put = slots with
        {
            InFlight = TimeSpan.FromSeconds(inFlight),
            Slots = [.. slots.Slots.Select(s => s with { Began = s.Began + TimeSpan.FromSeconds(10) })],
        };
        var endpoint = With(put, Ended(ProbeOperation.Status, null, 18, 18.1)) with { Sample = Answering().Sample };

        Of(endpoint, Put, Progress(1, seen, raftSince, 11, 11, [(raftSince, 50)]), []).Should()
            .Be(new StallEvidence(site, undecided), because);
    }

    // Two puts hang, and the raft index advanced after the second. The columns are since when the applied index has been unchanged and when
    // the member was sampled.
    [Theory]
    [InlineData(14, 15, false, "the member has applied entries since the timeout")]
    [InlineData(12.5, 14, true, "the applied index stopped before the timeout, but less than two seconds ago")]
    internal void Of_a_lone_member_that_applies_nothing_is_said_yet(double appliedSince, double seen, bool undecided, string because) =>
        Of(LonePuts(), Put, Progress(1, seen, 12, appliedSince, appliedSince, [(12, 50)]), [])
            .Should().Be(new StallEvidence(null, undecided), because);

    [Fact]
    public void Of_a_lone_member_puts_from_before_the_hang_do_not_count() =>
        Of(LonePuts(), Put with { Since = Seconds(11.5) }, Progress(1, 19, 11, 11, 11, [(11, 50)]), []).IsUndecided.Should().BeTrue();

    [Fact]
    public void Beside_others_the_first_put_that_hangs_is_enough()
    {
        var own = Progress(1, 19, 11, 11, 11, [(11, 50)]);

        Of(LonePuts("t"), Put, own, Others("60 12")).Site.Should().Be(StallSite.Log);
        Of(LonePuts("t"), Put, own, []).Site.Should().BeNull();
    }

    [Fact]
    public void Where_no_put_hangs_a_log_that_stands_still_says_nothing() =>
        Of(Answering(), Put with { HoldsPut = false }, Progress(1, 15, 9, 12, null, [(9, 50)]), []).Should()
            .Be(new StallEvidence((StallSite?)null));

    [Theory]
    [InlineData(null, false, null, true, "there is no sample since the timeout")]
    [InlineData(FailureReason.Connect, false, null, true, "the connection failed")]
    [InlineData(FailureReason.PermissionDenied, false, StallSite.Unclear, false, "the member rejects Status")]
    [InlineData(FailureReason.Unauthenticated, false, StallSite.Unclear, false, "the member rejects Status")]
    [InlineData(FailureReason.NoLeader, false, StallSite.Unclear, false, "the member rejects Status")]
    [InlineData(FailureReason.PermissionDenied, true, StallSite.Unclear, false, "earlier progress is ignored")]
    internal void Without_a_sample_more_is_waited_for_unless_it_is_withheld(
        FailureReason? status, bool progress, StallSite? site, bool undecided, string because) =>
        Of(With(Ended(ProbeOperation.Status, status, 13, 14)), Put, progress ? Progress(1, 15, 9, 12, null, [(9, 50)]) : null, [])
            .Should().Be(new StallEvidence(site, undecided), because);

    [Fact]
    public void A_sample_of_nobody_known_is_none() =>
        Of(Answering(), Put, null, []).Should().Be(new StallEvidence(null, IsUndecided: true));

    // Each sample is the time and the WAL fsync count, with "d" if the member is defragmenting. Unless the other members are idle, one of
    // them advances between seconds 12 and 17.
    [Theory]
    [InlineData("", null, false, null, "the metrics have not been sampled yet")]
    [InlineData("", "refused", false, StallSite.Backend, "the metrics are unavailable")]
    [InlineData("12 5", null, false, StallSite.Backend, "one sample is not enough")]
    [InlineData("12 5d", null, false, StallSite.Defragmentation, "the only sample shows a defragmentation")]
    [InlineData("12 5, 17 6d", null, false, StallSite.Defragmentation, "the latest sample shows a defragmentation")]
    [InlineData("12 5d, 17 6", null, false, StallSite.Defragmentation, "the defragmentation just ended and the probes lag behind")]
    [InlineData("12 5, 17 6", null, false, StallSite.Database, "WAL fsyncs continue")]
    [InlineData("12 5, 17 5", null, false, StallSite.Disk, "WAL fsyncs stopped while another member advanced")]
    [InlineData("12 5, 17 5", null, true, StallSite.Backend, "the cluster is idle, so there is nothing to fsync")]
    [InlineData("9.9 5, 17 5", null, false, StallSite.Backend, "the first sample predates the hang")]
    [InlineData("10 5, 17 5", null, false, StallSite.Disk, "the first sample was taken when the hang began")]
    internal void Where_status_hangs_its_own_metrics_tell(
        string readings, string? objection, bool othersStand, StallSite? site, string because)
    {
        var sight = new StorageSight(
            [.. readings.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Select(Reading)], objection);
        var endpoint = With(Ended(ProbeOperation.Status, FailureReason.Timeout, 10, 13)) with { Storage = sight };
        var others = Others(othersStand ? "50 1" : "50 1 60 16, 50 1");

        Of(endpoint, Put, null, others).Should().Be(new StallEvidence(site, site is null, WantsMetrics: true), because);
        Of(endpoint with { Storage = null }, Put, null, others).Should().Be(new StallEvidence(null, true, WantsMetrics: true));
    }

    [Fact]
    public void Alone_a_member_whose_syncs_stand_still_has_a_disk_that_hangs()
    {
        var endpoint = With(Ended(ProbeOperation.Status, FailureReason.Timeout, 10, 13)) with
        {
            Storage = new StorageSight([Reading("12 5"), Reading("17 5")], null),
        };

        Of(endpoint, Put, null, []).Site.Should().Be(StallSite.Disk);
    }

    [Fact]
    public void What_is_no_member_is_not_asked_where_it_hangs()
    {
        var proxy = With(
            Slots(ProbeOperation.Put, "tttttttttt"),
            Ended(ProbeOperation.Status, FailureReason.Timeout, 10, 13)) with
        { Kind = EndpointKind.Proxy };

        Of(proxy, Put, null, []).Should().Be(new StallEvidence(StallSite.Unclear));
        Of(proxy with { Operations = [Slots(ProbeOperation.Put, "sttttttttt")] }, Put, null, []).Should()
            .Be(new StallEvidence((StallSite?)null));
        Of(proxy with { Kind = EndpointKind.Member }, Put, null, []).WantsMetrics.Should().BeTrue();
    }

    [Fact]
    public void An_index_is_known_from_the_moment_its_answer_was_here()
    {
        var progress = Progress(1, 20, 9, 9, null, [(5, 40), (9, 50)]);

        (
            progress.Known.At(Seconds(4.9)),
            progress.Known.At(Seconds(5)),
            progress.Known.At(Seconds(8.9)),
            progress.Known.At(Seconds(9))).Should().Be((0, 40, 40, 50));
        (progress.LogStands, progress.ApplyStands, (progress with { BehindSince = Seconds(12) }).ApplyStands).Should()
            .Be((Seconds(11), TimeSpan.Zero, Seconds(8)));
    }

    /// <summary>
    /// Reproduces fault-injection seed 108, trial 62. A member that its peers could not reach caused a disk alert for 20 s after the
    /// partition.
    /// </summary>
    [Theory]
    [InlineData(13, "51 13.5")]
    [InlineData(10, "")]
    public void A_log_that_stands_still_since_there_was_no_leader_may_wait_for_its_peers(double raftSince, string others)
    {
        var own = Progress(1, 15, raftSince, 12, null, [(raftSince, 50)]);

        Of(Answering(), Put, own, Others(others)).Site.Should().Be(StallSite.Log);
        Of(Answering(), Put, own with { WasLeaderless = true }, Others(others)).Should().Be(new StallEvidence(StallSite.Unclear));
    }

    /// <param name="told">The raft index after the first heartbeat.</param>
    [Theory]
    [InlineData(50UL)]
    [InlineData(51UL)]
    public void That_there_was_no_leader_counts_until_the_log_goes_on(ulong told)
    {
        MemberProgress? progress = null;
        var seen = new List<bool>();
        foreach (var (leader, commit) in new[] { (2UL, 50UL), (0UL, 50UL), (2UL, told), (2UL, 52UL), (2UL, 52UL) })
        {
            var at = Seconds(seen.Count + 1);
            progress = MemberProgress.After(progress, new MemberSample("m1:2379", Told.Status(1, leader, 2, commit: commit), at, at));
            seen.Add(progress!.WasLeaderless);
        }

        seen.Should().Equal(false, true, true, false, false);
    }

    private static StallEvidence Of(EndpointSnapshot endpoint, Hang hang, MemberProgress? own, IReadOnlyList<MemberProgress> others) =>
        StallEvidence.Of(endpoint, hang, own, others, TimeSpan.FromSeconds(20));

    /// <summary>Creates a responding endpoint with the given put ticks, one per second from second 11.</summary>
    private static EndpointSnapshot LonePuts(string puts = "tt")
    {
        var slots = Slots(ProbeOperation.Put, puts);
        var put = slots with { Slots = [.. slots.Slots.Select(s => s with { Began = s.Began + TimeSpan.FromSeconds(10) })] };
        return With(put, Ended(ProbeOperation.Status, null, 18, 18.1)) with { Sample = Answering().Sample };
    }

    private static EndpointSnapshot Answering() => With(Ended(ProbeOperation.Status, null, 14, 15)) with
    {
        Sample = new MemberSample("m1:2379", Told.Status(1, leader: 3), Seconds(15), Seconds(15)),
    };

    /// <summary>
    /// Parses a comma-separated list of members. Each member is a sequence of pairs: a raft index and the second at which it became known.
    /// </summary>
    private static List<MemberProgress> Others(string text) =>
    [
        .. text.Split(',', StringSplitOptions.RemoveEmptyEntries).Select((member, i) =>
        {
            var numbers = member.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Number).ToList();
            return Progress((ulong)i + 2, 15, 1, 1, null, [.. numbers.Chunk(2).Select(pair => (pair[1], (ulong)pair[0]))]);
        }),
    ];

    private static MemberProgress Progress(
        ulong member, double seen, double raftSince, double appliedSince, double? behindSince,
        IReadOnlyList<(double At, ulong Index)> known) => new()
        {
            MemberId = member,
            ClusterId = Told.ClusterId,
            Term = 2,
            TermSince = TimeSpan.Zero,
            RaftIndex = known[^1].Index,
            RaftSince = Seconds(raftSince),
            AppliedIndex = known[^1].Index,
            AppliedSince = Seconds(appliedSince),
            BehindSince = behindSince is { } since ? Seconds(since) : null,
            Seen = Seconds(seen),
            Known = known.Aggregate((KnownIndex?)null, (before, k) => KnownIndex.After(before, Seconds(k.At), k.Index))!,
        };

    private static MemberReading Reading(string text) => text.TrimEnd('d').Split(' ').Select(Number).ToList() is var numbers
        ? new MemberReading(Seconds(numbers[0]), text.EndsWith('d'), numbers[1])
        : throw new ArgumentException(text);

    private static double Number(string text) => double.Parse(text, System.Globalization.CultureInfo.InvariantCulture);

    private static TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds);
}
