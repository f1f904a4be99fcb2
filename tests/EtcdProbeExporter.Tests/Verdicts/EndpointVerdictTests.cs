using System.Globalization;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts;
using static EtcdProbeExporter.Tests.Verdicts.ProbedEndpoint;

namespace EtcdProbeExporter.Tests.Verdicts;

/// <summary>
/// Tests how earlier evaluations affect the health of an endpoint. All operations succeed unless a test specifies otherwise. The grace
/// period is one second. A second member has the same raft index, so comparing indexes reveals nothing.
/// </summary>
public sealed class EndpointVerdictTests
{
    private static readonly StallPatience Patience = new(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1));
    private static readonly MemberProgress Other = MemberProgress.After(null, SampleOf(2, 0))!;

    private EndpointVerdict _past = new(Reported.Endpoint(1, null), EndpointState.Unknown);

    [Fact]
    public void A_hang_whose_place_is_not_known_yet_goes_unsaid_until_patience_ends_and_is_looked_at_meanwhile()
    {
        Round(10).Should().Be("healthy");
        Round(13.3, put: "10-13!").Should().Be("healthy, refresh");
        Round(14.2, put: "10-13!").Should().Be("healthy, refresh");
        Round(14.3, put: "10-13!").Should().Be("write_stalled unclear, refresh");
        Round(15.5, put: "14.4-15").Should().Be("healthy");
    }

    [Fact]
    public void While_Status_hangs_as_well_its_metrics_are_wanted_and_patience_ends_with_the_backend()
    {
        Round(10);
        Round(13.3, put: "10-13!", status: "10-13!").Should().Be("healthy, metrics");
        Round(13.9, put: "10-13!", status: "10-13!").Should().Be("healthy, metrics");
        Round(14, put: "10-13!", status: "10-13!").Should().Be("write_stalled backend, metrics", "the grace period has expired");
    }

    [Fact]
    public void The_first_round_that_meets_a_hang_of_Status_asks_for_its_metrics_before_it_says_anything()
    {
        var defragments = StorageSight.None.After(new MemberReading(TimeSpan.FromSeconds(14.1), true, 1));
        Round(10);
        Round(14.1, put: "10-13!", status: "10-13!").Should().Be("healthy, metrics", "the first evaluation never reports a stall");
        Round(14.4, put: "10-13!", status: "10-13!", storage: defragments).Should().Be("defragmenting defragmentation, metrics");
    }

    /// <summary>
    /// Reproduces fault-injection seed 105, trial 3. A read timed out in an election, and every later put timed out on a blocked disk.
    /// </summary>
    [Fact]
    public void Puts_that_hang_count_whatever_hung_before_them()
    {
        Round(10);
        Round(13.3, put: "10-10.1", failures: [(ProbeOperation.Get, FailureReason.Timeout)]).Should().Be("healthy, refresh");
        Round(15.5, put: "13.3-14.3!").Should().StartWith("write_stalled unclear");
    }

    /// <summary>The leader hung after a put was forwarded to it, and a new leader was elected before the put timed out.</summary>
    [Fact]
    public void What_was_lost_with_the_old_leader_is_no_hang_of_the_member_that_it_was_sent_through()
    {
        Round(10);
        Round(13.3, put: "10-13!", failures: [(ProbeOperation.Get, FailureReason.NoLeader)]).Should().Be("no_leader");
        Round(13.9, put: "10-13!").Should().Be("healthy, refresh");
        Round(14.8, put: "10-13!").Should().Be("healthy, refresh");
        Round(14.9, put: "10-13!").Should().Be("write_stalled unclear, refresh", "the member has had a leader for a second");
    }

    /// <summary>
    /// Reproduces fault-injection seed 501, trial 91. A put was dropped in an election one second before the new leader was paused. The
    /// paused member was misclassified as having a disk stall until its other requests also timed out.
    /// </summary>
    [Fact]
    public void As_long_as_Status_may_still_answer_nothing_is_said_of_its_backend()
    {
        Round(17);
        Round(19, put: "15.8-18.8!", status: "17.5-17.6+0.5").Should().Be("healthy, refresh");
        Round(20, put: "15.8-18.8!", status: "17.5-17.6+1.5").Should().Be("healthy, metrics");
        Round(21, put: "15.8-18.8!", status: "17.5-17.6+2.5").Should().Be("healthy, metrics");
        Round(22, all: FailureReason.Timeout).Should().Be("unresponsive");
    }

    [Fact]
    public void Patience_begins_anew_with_another_hang()
    {
        Round(10);
        Round(13.3, put: "10-13!").Should().Be("healthy, refresh");
        Round(14, put: "13.4-13.5").Should().Be("healthy");
        Round(17.3, put: "14-17!").Should().Be("healthy, refresh");
        Round(18.2, put: "14-17!").Should().Be("healthy, refresh");
        Round(18.3, put: "14-17!").Should().Be("write_stalled unclear, refresh");
    }

    [Fact]
    public void A_place_that_is_known_stays_known_while_the_hang_lasts_and_is_forgotten_with_it()
    {
        var defragments = StorageSight.None.After(new MemberReading(TimeSpan.FromSeconds(13.4), true, 1));
        Round(10);
        Round(14, put: "10-13!", status: "10-13!", storage: defragments).Should().Be("defragmenting defragmentation, metrics");
        Round(15, put: "10-13!", status: "10-13!").Should().Be("defragmenting defragmentation, metrics");
        Round(16, put: "15.1-15.2").Should().Be("healthy");
        Round(20.1, put: "17-20!", status: "17-20!").Should().Be("healthy, metrics");
    }

    /// <summary>Reproduces fault-injection seed 120, trial 8, in which many clients wrote during a defragmentation.</summary>
    [Theory]
    [InlineData(true, "defragmenting defragmentation, metrics")]
    [InlineData(false, "apply_stalled apply, metrics")]
    public void A_member_that_falls_behind_while_it_defragments_is_still_defragmenting(bool defragments, string expected)
    {
        var storage = StorageSight.None.After(new MemberReading(TimeSpan.FromSeconds(13.4), defragments, 1));
        Round(10);
        Round(14, put: "10-13!", status: "10-13!", failures: [(ProbeOperation.Get, FailureReason.TooManyRequests)], storage: storage)
            .Should().Be(expected);
    }

    [Fact]
    public void Silence_ends_what_was_known_of_where_it_hangs()
    {
        var defragments = StorageSight.None.After(new MemberReading(TimeSpan.FromSeconds(13.4), true, 1));
        Round(10);
        Round(14, put: "10-13!", status: "10-13!", storage: defragments).Should().Be("defragmenting defragmentation, metrics");
        Round(18, all: FailureReason.Timeout).Should().Be("unresponsive");
        Round(18.1, put: "14.5-17.5!", status: "14.5-17.5!").Should().Be("write_stalled unclear, metrics");
    }

    [Theory]
    [InlineData(FailureReason.TooManyRequests, null)]
    [InlineData(null, FailureReason.TooManyRequests)]
    [InlineData(FailureReason.TooManyRequests, FailureReason.TooManyRequests)]
    internal void Whoever_says_that_applying_is_behind_hangs_in_applying(FailureReason? put, FailureReason? get)
    {
        Round(10);
        Round(11, failures: [(ProbeOperation.Put, put), (ProbeOperation.Get, get)]).Should().Be("apply_stalled apply");
    }

    [Theory]
    [InlineData(2, 15, "slow")]
    [InlineData(2, 5, "slow")] // The tick began before the term was first seen, but there was no election.
    [InlineData(3, 15, "healthy")]
    [InlineData(3, 19.75, "healthy")]
    [InlineData(3, 19.8, "slow")]
    internal void A_slot_that_was_lost_before_a_new_term_was_lost_to_the_election(ulong term, double lost, string state)
    {
        Round(10, term: 2);
        Round(20, term: term, slots: [Lost(lost), Good(19.9)]).Should()
            .Be(state, "the first sample with the term is requested at 19.8");
        Round(21, term: term, slots: [Lost(lost), Good(20.9)]).Should().Be(state, "the missed tick is the same");
    }

    [Fact]
    public void Slow_is_entered_once_a_minute_at_most()
    {
        Round(10);
        Round(20, slots: [Lost(15), Good(19)]).Should().Be("slow");
        Round(30, slots: [Good(29)]).Should().Be("healthy");
        Round(79.9, slots: [Lost(75), Good(79)]).Should().Be("healthy");
        Round(80, slots: [Lost(75), Good(79)]).Should().Be("slow");
    }

    [Theory]
    [InlineData(FailureReason.Timeout, "unresponsive")]
    [InlineData(FailureReason.Connect, "unreachable")]
    [InlineData(FailureReason.Tls, "tls_error")]
    internal void What_was_lost_before_it_was_known_to_answer_again_does_not_make_it_slow(FailureReason failure, string state)
    {
        Round(10);
        Round(20, all: failure).Should().Be(state);
        Round(21, slots: [Lost(20.5), Good(20.9)]).Should().Be("healthy");
        Round(26, slots: [Lost(20.5), Lost(21), Good(25.9)]).Should().Be("slow", "one missed tick began after the recovery");
    }

    [Fact]
    public void What_was_lost_while_it_hung_in_a_known_place_does_not_make_it_slow_afterwards()
    {
        var defragments = StorageSight.None.After(new MemberReading(TimeSpan.FromSeconds(13.4), true, 1));
        Round(10);
        Round(14, put: "10-13!", status: "10-13!", storage: defragments);
        Round(15, slots: [Lost(13.9), Good(14.9)]).Should().Be("healthy");
    }

    [Fact]
    public void What_was_lost_while_it_hung_nobody_knows_where_makes_it_slow_afterwards()
    {
        Round(10);
        Round(13.3, put: "10-13!");
        Round(14.3, put: "10-13!").Should().StartWith("write_stalled unclear");
        Round(15, slots: [Lost(10), Good(14.9)]).Should().Be("slow");
    }

    // The watch misses the events due at seconds 15 and 16. The first two columns are the probe results at second 17. The last column is
    // the state at second 18, when all other probes succeed.
    [Theory]
    [InlineData(null, null, "watch_stalled")]
    [InlineData("13.9-16.9!", null, "healthy")] // Watch events depend on puts, and a put hung.
    [InlineData(null, FailureReason.Connect, "healthy")]
    internal void Events_that_went_missing_while_more_was_wrong_say_nothing_of_the_watch(string? put, FailureReason? all, string state)
    {
        Round(10);
        Round(17, put: put, all: all);
        Round(18, missed: [15, 16]).Should().Be(state);
        Round(21, missed: [19, 20]).Should().Be("watch_stalled", "these events were due afterward");
    }

    private static PastSlot Lost(double began) => new(SlotEnd.TimedOut, TimeSpan.FromSeconds(began));

    private static PastSlot Good(double began) => new(SlotEnd.Succeeded, TimeSpan.FromSeconds(began));

    /// <summary>
    /// Runs one evaluation and formats the state, the stall location and any requested follow-up ("refresh" or "metrics").
    /// </summary>
    /// <param name="now">The time of the evaluation, in seconds.</param>
    /// <param name="put">
    /// The latest put as "sent-ended". A trailing "!" marks a timeout, and "+seconds" gives how long the next request has been in flight.
    /// Null means that the put just completed.
    /// </param>
    /// <param name="status">The latest Status request, in the same format.</param>
    /// <param name="all">The reason that every operation failed, including MemberList.</param>
    /// <param name="failures">The failures of individual operations.</param>
    /// <param name="term">The term that the member reports.</param>
    /// <param name="slots">The recent put ticks.</param>
    /// <param name="missed">The due times of the watch events that did not arrive.</param>
    /// <param name="storage">The samples of the member's metrics.</param>
    private string Round(
        double now,
        string? put = null,
        string? status = null,
        FailureReason? all = null,
        (ProbeOperation Operation, FailureReason? Failure)[]? failures = null,
        ulong term = 2,
        PastSlot[]? slots = null,
        double[]? missed = null,
        StorageSight? storage = null)
    {
        var (sent, ended) = all == FailureReason.Timeout ? (now - 3.1, now - 0.1) : (now - 0.2, now - 0.1);
        ProbeOperation[] operations = [ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status];
        OperationSnapshot Operation(ProbeOperation operation) => (operation, put, status) switch
        {
            (ProbeOperation.Put, { } told, _) => Parse(operation, told),
            (ProbeOperation.Status, _, { } told) => Parse(operation, told),
            _ => Ended(operation, all ?? failures?.FirstOrDefault(f => f.Operation == operation).Failure, sent, ended) with
            {
                Slots = operation == ProbeOperation.Put && slots is not null ? slots : all is null ? [Good(sent)] : [],
            },
        };
        var watch = new OperationSnapshot(ProbeOperation.Watch, null, null, TimeSpan.Zero) { Slots = [.. (missed ?? []).Select(Lost)] };
        var endpoint = Reported.Endpoint(1, null) with
        {
            Operations = [.. operations.Select(Operation), watch],
            Sample = all is null && status is null ? SampleOf(1, now - 0.2, term) : null,
            Members = all is null ? Told.List(2) : null,
            MembersAnsweredAt = all is null ? TimeSpan.FromSeconds(now - 0.1) : null,
            MembersSilentSince = all == FailureReason.Timeout ? TimeSpan.FromSeconds(sent) : null,
            Storage = storage,
        };
        var progress = MemberProgress.After(_past.Progress, endpoint.Sample);
        _past = new EndpointJudge(Patience).After(
            _past, endpoint, Told.ClusterId, progress, [.. new[] { progress, Other }.OfType<MemberProgress>()], TimeSpan.FromSeconds(now));
        return _past.State.Label() + (_past.Stall is { } site ? $" {site.Label()}" : "") + (_past.WantsLook ? ", refresh" : "")
            + (_past.WantsMetrics ? ", metrics" : "");
    }

    private static MemberSample SampleOf(ulong member, double sent, ulong term = 2) =>
        new($"m{member}:2379", Told.Status(member, 2, term, commit: 100), TimeSpan.FromSeconds(sent), TimeSpan.FromSeconds(sent + 0.1));

    private static OperationSnapshot Parse(ProbeOperation operation, string text)
    {
        var times = text.TrimEnd('!').Split('-', '+').Select(t => double.Parse(t, CultureInfo.InvariantCulture)).ToList();
        var timedOut = text.EndsWith('!');
        return Ended(
            operation,
            timedOut ? FailureReason.Timeout : null,
            times[0],
            times[1],
            times.ElementAtOrDefault(2)) with
        { Slots = [timedOut ? Lost(times[0]) : Good(times[0])] };
    }
}
