using EtcdProbeExporter.Campaign.Client;
using EtcdProbeExporter.Campaign.Truth;
using static EtcdProbeExporter.Tests.Campaign.Observed;

namespace EtcdProbeExporter.Tests.Campaign;

/// <summary>Tests which endpoint states the checker accepts and rejects.</summary>
public sealed class StateJudgeTests
{
    private readonly Ledger _ledger = new(new EpisodeClock());

    [Theory]
    [InlineData("healthy", true)]
    [InlineData("slow", false)]
    [InlineData("unknown", false)]
    [InlineData("absent", false)]
    [InlineData("unresponsive", false)]
    public void An_endpoint_that_serves_is_healthy_and_nothing_else(string state, bool isRight) =>
        Judge(s => state, Writes(Ending.Done, 0.01)).Should().Be(isRight);

    [Theory]
    [InlineData(20, "unresponsive", true, "detected immediately")]
    [InlineData(24.5, "unresponsive", true, "detected before the deadline")]
    [InlineData(26, "unresponsive", false, "late")]
    [InlineData(22, "write_stalled", false, "an intermediate state was wrong")]
    [InlineData(99, "unresponsive", false, "never")]
    public void What_was_done_to_it_must_be_seen_within_the_bound(double seen, string state, bool isRight, string because)
    {
        Hold(States.Silent, 20, 30);

        Judge(s => s < seen ? "healthy" : s < 26 ? state : s < 30 ? "unresponsive" : "healthy", Writes(Ending.Done, 0.01)).Should()
            .Be(isRight, because);
    }

    [Theory]
    [InlineData(34, true)]
    [InlineData(37, false)]
    public void Its_end_must_be_seen_as_well(double seen, bool isRight)
    {
        Hold(States.Silent, 20, 30);

        Judge(s => s >= 21 && s < seen ? "unresponsive" : "healthy", Writes(Ending.Done, 0.01)).Should().Be(isRight);
    }

    [Theory]
    [InlineData(Ending.Silence, 2, "write_stalled", true)]
    [InlineData(Ending.Silence, 2, "unreachable", false)]
    [InlineData(Ending.NoConnection, 0.01, "unreachable", true)]
    [InlineData(Ending.NoConnection, 0.01, "write_stalled", false)]
    [InlineData(Ending.Done, 1.5, "slow", true)]
    [InlineData(Ending.Done, 0.5, "slow", true)]
    [InlineData(Ending.Done, 0.2, "slow", false)]
    [InlineData(Ending.Silence, 2, "healthy", false)]
    internal void Where_nothing_was_done_the_independent_client_must_explain_it(
        Ending ending, double seconds, string state, bool isRight) =>
        Judge(s => state, Writes(ending, seconds)).Should().Be(isRight);

    [Theory]
    [InlineData(0UL, true)]
    [InlineData(10UL, false)]
    public void Who_says_itself_that_it_sees_no_leader_may_be_called_so_whatever_was_done_to_it(ulong leader, bool isRight)
    {
        _ledger.Add(new Injury("WAL hangs", One, ["write_stalled"])
        {
            From = Seconds(20),
            Confirmed = Seconds(20),
            Ending = Seconds(30),
            To = Seconds(30),
        });
        var statuses = Enumerable.Range(-10, 70).Select(s => new Sample(One, false, Seconds(s), Seconds(s + 0.01), Ending.Done, "")
        {
            Status = new StatusAnswer(10, s is >= 20 and < 30 ? leader : 10, 2, 5, false, ""),
        });

        Judge(s => s is >= 20 and < 30 ? "no_leader" : "healthy", [.. Writes(Ending.Done, 0.01), .. statuses]).Should().Be(isRight);
    }

    /// <summary>In seeds 104 and 105, clients with a token could write while new logins waited for seconds.</summary>
    [Theory]
    [InlineData(Sample.InLogin, true)]
    [InlineData("", false)]
    public void A_login_of_the_independent_client_that_does_not_end_says_nothing_of_writes(string text, bool isRight) =>
        Judge(s => "healthy", [.. Writes(Ending.Silence, 2).Select(s => s with { Text = text })]).Should().Be(isRight);

    /// <summary>Regression test for seed 105, trial 3.</summary>
    [Theory]
    [InlineData(3UL, true)]
    [InlineData(2UL, false)]
    public void A_write_that_was_lost_with_an_old_leader_says_nothing_of_the_next(ulong term, bool isRight)
    {
        var statuses = StatusOf(One).Select(s => s.Start < Seconds(19) ? s : s with { Status = s.Status! with { Term = term } });
        var writes = Writes(Ending.Done, 0.01).Select(s => s.Start < Seconds(18) || s.Start > Seconds(23)
            ? s
            : s with { Ending = Ending.Silence, End = s.Start + Seconds(2) });

        Judge(s => "healthy", [.. writes, .. statuses]).Should().Be(isRight);
    }

    [Theory]
    [InlineData(20, false)]
    [InlineData(23, true)]
    public void A_disk_hangs_from_the_first_request_on_that_waits_for_it(int felt, bool isRight)
    {
        Hold(States.DatabaseHangs, 20, 40);
        var samples = Writes(Ending.Done, 0.01).Select(s => s.Start >= Seconds(felt) && s.Start < Seconds(40)
            ? s with { Ending = Ending.Silence, End = s.Start + Seconds(2) }
            : s);

        Judge(s => s is >= 27 and < 40 ? "write_stalled" : "healthy", [.. samples]).Should().Be(isRight);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Where_peers_lose_messages_one_lost_write_says_nothing_of_the_next(bool areLost)
    {
        _ledger.Add(
            new Injury("peer packet loss", Other, States.Healthy) { From = Seconds(0), Demanded = false, LosesMessages = areLost });

        Judge(s => "healthy", Writes(Ending.Silence, 2)).Should().Be(areLost);
    }

    [Fact]
    public void A_machine_that_stood_still_makes_nobody_late()
    {
        Hold(States.Silent, 20, 40);
        var late = new (TimeSpan, TimeSpan)[] { (Seconds(22), Seconds(2)) };

        Judge(s => s is >= 27 and < 40 ? "unresponsive" : "healthy", Writes(Ending.Done, 0.01), late).Should().BeTrue();
        Judge(s => s is >= 27 and < 40 ? "unresponsive" : "healthy", Writes(Ending.Done, 0.01)).Should().BeFalse();
    }

    /// <summary>A fault that only adds latency does not excuse reporting healthy while all of the client's writes fail.</summary>
    [Theory]
    [InlineData(true, false, false, "all writes through the endpoint fail")]
    [InlineData(true, true, true, "packet loss affects requests independently")]
    [InlineData(false, false, true, "writes complete")]
    public void Whatever_was_done_to_it_what_takes_no_writes_is_not_healthy(bool hangs, bool losesRequests, bool isRight, string because)
    {
        _ledger.Add(new Injury("slow WAL", One, States.Healthy)
        {
            From = Seconds(0),
            Confirmed = Seconds(0),
            Demanded = false,
            LosesRequests = losesRequests,
        });

        Judge(s => "healthy", Writes(hangs ? Ending.Silence : Ending.Done, hangs ? 2 : 0.01)).Should().Be(isRight, because);
    }

    [Theory]
    [InlineData(1.2, "slow", true)]
    [InlineData(1.2, "write_stalled", false)]
    [InlineData(1.9, "write_stalled", true)]
    public void A_put_that_ends_is_slow_and_only_one_that_takes_a_timeout_has_stalled(double seconds, string state, bool isRight) =>
        Judge(s => state, [.. Enumerable.Range(-5, 28).Select(s => Write(s * 2, seconds))]).Should().Be(isRight);

    /// <summary>The leader is lost at 20 s. A write in flight to it never completes, and other writes are briefly delayed.</summary>
    [Theory]
    [InlineData(0UL, 2UL, "the member reported no leader")]
    [InlineData(10UL, 3UL, "the term increased between two polls")]
    [InlineData(10UL, 2UL, null)]
    public void A_write_may_be_lost_to_an_election(ulong leader, ulong termAfterwards, string? because)
    {
        var statuses = StatusOf(One, s => s == 20 ? leader : 10)
            .Select(s => s with { Status = s.Status! with { Term = s.Start > Seconds(20) ? termAfterwards : 2 } });

        Judge(s => s is >= 22 and < 24 ? "write_stalled" : "healthy", [.. Writes(Ending.Done, 0.01), .. statuses]).Should()
            .Be(because is not null, because ?? "there was no election");
    }

    /// <summary>Writes stall at 20 s and then recover.</summary>
    [Theory]
    [InlineData(4, "healthy", false, "two ticks were missed")]
    [InlineData(4, "slow", true, "the exporter reports the delay")]
    [InlineData(2.2, "healthy", true, "the exporter's put may have missed the stall")]
    public void Writes_that_hang_between_others_must_be_told_once(double seconds, string state, bool isRight, string because)
    {
        var writes = Writes(Ending.Done, 0.01).Where(w => w.Start < Seconds(20) || w.Start >= Seconds(20 + seconds))
            .Append(Write(20, seconds) with { Ending = Ending.Silence });
        var statuses = StatusOf(One);

        Judge(s => s is >= 22 and < 30 ? state : "healthy", [.. writes, .. statuses]).Should().Be(isRight, because);
    }

    /// <summary>The exporter needs two samples of the member's metrics to detect a defragmentation.</summary>
    [Theory]
    [InlineData(24, true)]
    [InlineData(27, false)]
    public void A_defragmentation_is_called_stalled_only_while_it_sets_in(double until, bool isRight)
    {
        _ledger.Add(new Injury("long defragmentation", One, States.Defragments)
        {
            From = Seconds(20),
            Confirmed = Seconds(20),
            Ending = Seconds(40),
            To = Seconds(40),
            Passing = States.DatabaseHangs,
        });

        Judge(
            s => s is < 21 or >= 41 ? "healthy" : s < until ? "write_stalled" : "defragmenting",
            Writes(Ending.Done, 0.01)).Should().Be(isRight);
    }

    private bool Judge(Func<double, string> state, IReadOnlyList<Sample> samples, IReadOnlyList<(TimeSpan, TimeSpan)>? late = null)
    {
        _ledger.Lives[One] = (TimeSpan.FromSeconds(-100), TimeSpan.MaxValue);
        var looks = Enumerable.Range(12, 35).Select(s => LookAt(s, state(s)));
        return new StateJudge(Judged(_ledger, [LookAt(-30, "healthy"), .. looks], samples) with { Late = late ?? [] }).Judge().Count == 0;
    }

    private void Hold(IReadOnlyList<string> states, double from, double to) => _ledger.Add(
        new Injury("freeze", One, states)
        {
            From = Seconds(from),
            Confirmed = Seconds(from),
            Ending = Seconds(to),
            To = Seconds(to),
            Strict = true,
        });
}
