using EtcdProbeExporter.FaultInjection.Client;
using EtcdProbeExporter.FaultInjection.GroundTruth;
using static EtcdProbeExporter.Tests.FaultInjection.CheckerTestData;

namespace EtcdProbeExporter.Tests.FaultInjection;

/// <summary>Tests which endpoint states the checker accepts and rejects.</summary>
public sealed class EndpointStateCheckerTests
{
    private readonly FaultLog _faultLog = new(new TrialClock());

    [Theory]
    [InlineData("healthy", true)]
    [InlineData("slow", false)]
    [InlineData("unknown", false)]
    [InlineData("absent", false)]
    [InlineData("unresponsive", false)]
    public void Only_healthy_is_accepted_when_all_writes_succeed(string state, bool isCorrect) =>
        IsAccepted(s => state, CreateWrites(RequestOutcome.Succeeded, 0.01)).Should().Be(isCorrect);

    [Theory]
    [InlineData(20, "unresponsive", true, "detected immediately")]
    [InlineData(24.5, "unresponsive", true, "detected before the deadline")]
    [InlineData(26, "unresponsive", false, "late")]
    [InlineData(22, "write_stalled", false, "an intermediate state was wrong")]
    [InlineData(99, "unresponsive", false, "never")]
    public void Fault_must_be_reported_within_the_deadline(double detectedAt, string state, bool isCorrect, string because)
    {
        AddFreeze(StateSets.Unresponsive, 20, 30);

        IsAccepted(s => s < detectedAt ? "healthy" : s < 26 ? state : s < 30
            ? "unresponsive" : "healthy", CreateWrites(RequestOutcome.Succeeded, 0.01)).Should()
            .Be(isCorrect, because);
    }

    [Theory]
    [InlineData(34, true)]
    [InlineData(37, false)]
    public void Recovery_must_be_reported_within_the_deadline(double detectedAt, bool isCorrect)
    {
        AddFreeze(StateSets.Unresponsive, 20, 30);

        IsAccepted(s => s >= 21 && s < detectedAt ? "unresponsive" : "healthy", CreateWrites(RequestOutcome.Succeeded, 0.01)).Should()
            .Be(isCorrect);
    }

    [Theory]
    [InlineData(RequestOutcome.TimedOut, 2, "write_stalled", true)]
    [InlineData(RequestOutcome.TimedOut, 2, "unreachable", false)]
    [InlineData(RequestOutcome.ConnectionFailed, 0.01, "unreachable", true)]
    [InlineData(RequestOutcome.ConnectionFailed, 0.01, "write_stalled", false)]
    [InlineData(RequestOutcome.Succeeded, 1.5, "slow", true)]
    [InlineData(RequestOutcome.Succeeded, 0.5, "slow", true)]
    [InlineData(RequestOutcome.Succeeded, 0.2, "slow", false)]
    [InlineData(RequestOutcome.TimedOut, 2, "healthy", false)]
    internal void State_without_a_fault_must_be_justified_by_the_independent_client(
        RequestOutcome outcome, double seconds, string state, bool isCorrect) =>
        IsAccepted(s => state, CreateWrites(outcome, seconds)).Should().Be(isCorrect);

    [Theory]
    [InlineData(0UL, true)]
    [InlineData(10UL, false)]
    public void No_leader_is_accepted_during_a_fault_if_the_member_reports_no_leader(ulong leader, bool isCorrect)
    {
        _faultLog.Add(new FaultEffect("WAL hangs", FirstEndpoint, ["write_stalled"])
        {
            StartedAt = Seconds(20),
            ConfirmedAt = Seconds(20),
            RepairStartedAt = Seconds(30),
            EndedAt = Seconds(30),
        });
        var statuses = Enumerable.Range(-10, 70)
            .Select(s => new ClientSample(FirstEndpoint, false, Seconds(s), Seconds(s + 0.01), RequestOutcome.Succeeded, "")
            {
                Status = new ObservedStatus(10, s is >= 20 and < 30 ? leader : 10, 2, 5, false, ""),
            });

        IsAccepted(s => s is >= 20 and < 30 ? "no_leader" : "healthy", [.. CreateWrites(RequestOutcome.Succeeded, 0.01), .. statuses])
            .Should().Be(isCorrect);
    }

    /// <summary>Clients with a token can write while new logins wait for seconds.</summary>
    [Theory]
    [InlineData(ClientSample.LoginTimeoutError, true)]
    [InlineData("", false)]
    public void Client_login_timeouts_do_not_rule_out_healthy(string text, bool isCorrect) =>
        IsAccepted(s => "healthy", [.. CreateWrites(RequestOutcome.TimedOut, 2).Select(s => s with { Error = text })]).Should()
            .Be(isCorrect);

    /// <summary>An election can drop the writes that were sent through a healthy member.</summary>
    [Theory]
    [InlineData(3UL, true)]
    [InlineData(2UL, false)]
    public void Write_timeouts_during_a_term_change_do_not_rule_out_healthy(ulong term, bool isCorrect)
    {
        var statuses = CreateStatuses(FirstEndpoint)
            .Select(s => s.SentAt < Seconds(19) ? s : s with { Status = s.Status! with { Term = term } });
        var writes = CreateWrites(RequestOutcome.Succeeded, 0.01).Select(s => s.SentAt < Seconds(18) || s.SentAt > Seconds(23)
            ? s
            : s with { Outcome = RequestOutcome.TimedOut, EndedAt = s.SentAt + Seconds(2) });

        IsAccepted(s => "healthy", [.. writes, .. statuses]).Should().Be(isCorrect);
    }

    [Theory]
    [InlineData(20, false)]
    [InlineData(23, true)]
    public void Deadline_for_a_hung_disk_starts_with_the_first_blocked_request(int firstTimeoutAt, bool isCorrect)
    {
        AddFreeze(StateSets.BackendHung, 20, 40);
        var samples = CreateWrites(RequestOutcome.Succeeded, 0.01).Select(s => s.SentAt >= Seconds(firstTimeoutAt) && s.SentAt < Seconds(40)
            ? s with { Outcome = RequestOutcome.TimedOut, EndedAt = s.SentAt + Seconds(2) }
            : s);

        IsAccepted(s => s is >= 27 and < 40 ? "write_stalled" : "healthy", [.. samples]).Should().Be(isCorrect);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Write_timeouts_during_peer_packet_loss_do_not_rule_out_healthy(bool dropsMessages)
    {
        _faultLog.Add(
            new FaultEffect("peer packet loss", SecondEndpoint, StateSets.Healthy)
            {
                StartedAt = Seconds(0),
                IsRequired = false,
                DropsPeerMessages = dropsMessages,
            });

        IsAccepted(s => "healthy", CreateWrites(RequestOutcome.TimedOut, 2)).Should().Be(dropsMessages);
    }

    [Fact]
    public void Host_stall_extends_the_deadline()
    {
        AddFreeze(StateSets.Unresponsive, 20, 40);
        var hostStalls = new (TimeSpan, TimeSpan)[] { (Seconds(22), Seconds(2)) };

        IsAccepted(s => s is >= 27 and < 40 ? "unresponsive" : "healthy", CreateWrites(RequestOutcome.Succeeded, 0.01), hostStalls).Should()
            .BeTrue();
        IsAccepted(s => s is >= 27 and < 40 ? "unresponsive" : "healthy", CreateWrites(RequestOutcome.Succeeded, 0.01)).Should().BeFalse();
    }

    /// <summary>A fault that only adds latency does not excuse reporting healthy while all of the client's writes fail.</summary>
    [Theory]
    [InlineData(true, false, false, "all writes through the endpoint fail")]
    [InlineData(true, true, true, "packet loss affects requests independently")]
    [InlineData(false, false, true, "writes complete")]
    public void Healthy_is_rejected_when_all_writes_time_out_without_packet_loss(
        bool hangs, bool dropsRequests, bool isCorrect, string because)
    {
        _faultLog.Add(new FaultEffect("slow WAL", FirstEndpoint, StateSets.Healthy)
        {
            StartedAt = Seconds(0),
            ConfirmedAt = Seconds(0),
            IsRequired = false,
            DropsClientRequests = dropsRequests,
        });

        IsAccepted(s => "healthy", CreateWrites(hangs ? RequestOutcome.TimedOut : RequestOutcome.Succeeded, hangs ? 2 : 0.01)).Should()
            .Be(isCorrect, because);
    }

    [Theory]
    [InlineData(1.2, "slow", true)]
    [InlineData(1.2, "write_stalled", false)]
    [InlineData(1.9, "write_stalled", true)]
    public void Write_stalled_is_accepted_only_when_puts_approach_the_timeout(double seconds, string state, bool isCorrect) =>
        IsAccepted(s => state, [.. Enumerable.Range(-5, 28).Select(s => CreateWrite(s * 2, seconds))]).Should().Be(isCorrect);

    /// <summary>The leader is lost at 20 s. A write in flight to it never completes, and other writes are briefly delayed.</summary>
    [Theory]
    [InlineData(0UL, 2UL, "the member reported no leader")]
    [InlineData(10UL, 3UL, "the term increased between two polls")]
    [InlineData(10UL, 2UL, null)]
    public void Write_stalled_is_accepted_after_an_election(ulong leader, ulong laterTerm, string? because)
    {
        var statuses = CreateStatuses(FirstEndpoint, s => s == 20 ? leader : 10)
            .Select(s => s with { Status = s.Status! with { Term = s.SentAt > Seconds(20) ? laterTerm : 2 } });

        IsAccepted(s => s is >= 22 and < 24 ? "write_stalled" : "healthy", [.. CreateWrites(RequestOutcome.Succeeded, 0.01), .. statuses])
            .Should()
            .Be(because is not null, because ?? "there was no election");
    }

    /// <summary>Writes stall at 20 s and then recover.</summary>
    [Theory]
    [InlineData(4, "healthy", false, "two ticks were missed")]
    [InlineData(4, "slow", true, "the exporter reports the delay")]
    [InlineData(2.2, "healthy", true, "the exporter's put may have missed the stall")]
    public void Write_stall_longer_than_timeout_plus_interval_must_be_reported(double seconds, string state, bool isCorrect, string because)
    {
        var writes = CreateWrites(RequestOutcome.Succeeded, 0.01).Where(w => w.SentAt < Seconds(20) || w.SentAt >= Seconds(20 + seconds))
            .Append(CreateWrite(20, seconds) with { Outcome = RequestOutcome.TimedOut });
        var statuses = CreateStatuses(FirstEndpoint);

        IsAccepted(s => s is >= 22 and < 30 ? state : "healthy", [.. writes, .. statuses]).Should().Be(isCorrect, because);
    }

    /// <summary>The exporter needs two samples of the member's metrics to detect a defragmentation.</summary>
    [Theory]
    [InlineData(24, true)]
    [InlineData(27, false)]
    public void Defragmentation_may_be_reported_as_write_stalled_only_until_the_deadline(double until, bool isCorrect)
    {
        _faultLog.Add(new FaultEffect("long defragmentation", FirstEndpoint, StateSets.LongDefragmentation)
        {
            StartedAt = Seconds(20),
            ConfirmedAt = Seconds(20),
            RepairStartedAt = Seconds(40),
            EndedAt = Seconds(40),
            TransitionStates = StateSets.BackendHung,
        });

        IsAccepted(
            s => s is < 21 or >= 41 ? "healthy" : s < until ? "write_stalled" : "defragmenting",
            CreateWrites(RequestOutcome.Succeeded, 0.01)).Should().Be(isCorrect);
    }

    private bool IsAccepted(
        Func<double, string> state, IReadOnlyList<ClientSample> samples, IReadOnlyList<(TimeSpan, TimeSpan)>? hostStalls = null)
    {
        _faultLog.EndpointLifetimes[FirstEndpoint] = (TimeSpan.FromSeconds(-100), TimeSpan.MaxValue);
        var scrapes = Enumerable.Range(12, 35).Select(s => CreateScrape(s, state(s)));
        return new EndpointStateChecker(CreateTrialData(
            _faultLog, [CreateScrape(-30, "healthy"), .. scrapes], samples) with
        { HostStalls = hostStalls ?? [] }).Check().Count == 0;
    }

    private void AddFreeze(IReadOnlyList<string> states, double from, double to) => _faultLog.Add(
        new FaultEffect("freeze", FirstEndpoint, states)
        {
            StartedAt = Seconds(from),
            ConfirmedAt = Seconds(from),
            RepairStartedAt = Seconds(to),
            EndedAt = Seconds(to),
            IsStrict = true,
        });
}
