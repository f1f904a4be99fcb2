using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Tests.Verdicts;

/// <summary>Tests which results remain valid evidence when requests time out or connections fail.</summary>
public sealed class SilenceTests
{
    // The columns are times in seconds: the timed-out put was sent, a serializable read completed, MemberList responded, and a MemberList
    // request that got no response was sent.
    [Theory]
    [InlineData(10, 9.9, 9.8, null, EndpointState.Unresponsive, "the member is paused and all responses predate the put")]
    [InlineData(10, 9.9, 9.8, 11.5, EndpointState.Unresponsive, "MemberList got no response either")]
    [InlineData(10, 10.5, 9.8, null, EndpointState.WriteStalled, "the member still serves reads")]
    [InlineData(10, 9.9, 11.5, null, EndpointState.WriteStalled, "the backend hangs but MemberList responds")]
    [InlineData(10, 10.2, 9.8, 11.5, EndpointState.Unresponsive, "the member was paused just after the put was sent")]
    [InlineData(10, 12.0, 9.8, 11.5, EndpointState.WriteStalled, "the member resumed but no put has succeeded yet")]
    internal void An_answer_from_before_the_silence_is_no_sign_of_life(
        double putSent, double readEnded, double listed, double? askedInVain, EndpointState state, string because)
    {
        var endpoint = Reported.Endpoint(1, Told.Status(1, 1));
        ProbeResult Result(ProbeOperation operation, FailureReason? failure, double sent, double ended) => new()
        {
            Operation = operation,
            Sent = TimeSpan.FromSeconds(sent),
            EndedAt = default,
            Duration = TimeSpan.FromSeconds(ended) - TimeSpan.FromSeconds(sent),
            Failure = failure,
            Detail = "",
        };
        endpoint = endpoint with
        {
            Operations =
            [
                new OperationSnapshot(
                    ProbeOperation.Put, Result(ProbeOperation.Put, FailureReason.Timeout, putSent, putSent + 3), null, TimeSpan.Zero),
                new OperationSnapshot(
                    ProbeOperation.GetLocal, Result(ProbeOperation.GetLocal, null, readEnded - 0.01, readEnded), null, TimeSpan.Zero),
            ],
            Members = askedInVain is null ? [] : null,
            MembersAnsweredAt = TimeSpan.FromSeconds(listed),
            MembersSilentSince = askedInVain is { } s ? TimeSpan.FromSeconds(s) : null,
        };

        new JudgedEndpoints().Judge(Reported.Snapshot([endpoint]), TimeSpan.FromSeconds(20)).Single().State.Should().Be(state, because);
    }

    // The columns are times in seconds: a connection attempt failed, another operation completed, and MemberList responded.
    [Theory]
    [InlineData(
        FailureReason.Connect, 10, 10.5, 10.4, EndpointState.Healthy, "the member is back and the failed put is outdated")]
    [InlineData(
        FailureReason.Connect, 10, 9.5, 9.4, EndpointState.Unreachable, "the member is down and the earlier read is outdated")]
    [InlineData(FailureReason.Dns, 10, 10.5, 9.4, EndpointState.Healthy, "the host name resolves again")]
    [InlineData(FailureReason.Tls, 10, 9.5, 9.4, EndpointState.TlsError, "the new certificate is invalid")]
    [InlineData(FailureReason.Unavailable, 10, 10.5, 10.4, EndpointState.Unknown, "the member serves one request and rejects another")]
    [InlineData(
        FailureReason.Unavailable, 10, 10.5, 10.4, EndpointState.Healthy, "connections are no longer being closed", true)]
    [InlineData(FailureReason.Unavailable, 10, 9.5, 9.4, EndpointState.Unreachable, "connections are now being closed", true)]
    [InlineData(FailureReason.Connect, 10, null, 11, EndpointState.Unreachable, "MemberList responded before the next probe")]
    internal void Of_no_connection_and_an_answer_the_younger_counts(
        FailureReason failure, double failed, double? answered, double listed, EndpointState state, string because, bool isLost = false)
    {
        var lasts = Ended(
            [
                (ProbeOperation.Put, failure, failed - 0.01, failed),
                .. answered is { } at ? new[] { (ProbeOperation.GetLocal, (FailureReason?)null, at - 0.01, at) } : [],
            ]);
        var endpoint = lasts with
        {
            Operations = [.. lasts.Operations.Select(o =>
                o.Last is { Failure: not null } last ? o with { Last = last with { IsConnectionLost = isLost } } : o)],
            Members = [],
            MembersAnsweredAt = TimeSpan.FromSeconds(listed),
        };

        EndpointStates.Of(EndpointEvidence.Of(endpoint, null)).Should().Be(state, because);
    }

    [Fact]
    public void Nothing_is_doubted_while_no_call_runs_out_of_time()
    {
        var evidence = EndpointEvidence.Of(
            Ended(
                (ProbeOperation.Put, FailureReason.Unavailable, 10, 11),
                (ProbeOperation.GetLocal, null, 1, 2)) with
            { Members = [], MembersAnsweredAt = TimeSpan.Zero }, null);

        (evidence.Put?.Failure, evidence.GetLocal?.Succeeded, evidence.MemberListAnswered).Should()
            .Be((FailureReason.Unavailable, true, true));
        (evidence.Get, evidence.Status).Should().Be((null, null));
    }

    /// <summary>A disk hung until 10 s. The connection was closed at 11 s, and there has been no tick since.</summary>
    [Theory]
    [InlineData(9, EndpointState.Unreachable)]
    [InlineData(11.5, EndpointState.Unknown)]
    internal void Who_goes_right_after_a_hang_is_gone(double listed, EndpointState state)
    {
        var lasts = Ended(
            (ProbeOperation.Put, null, 8.5, 10),
            (ProbeOperation.Get, FailureReason.Timeout, 7.5, 9.5),
            (ProbeOperation.Status, FailureReason.Unavailable, 10.9, 11));
        var endpoint = lasts with
        {
            Operations = [.. lasts.Operations.Select(o =>
                o.Operation == ProbeOperation.Status ? o with { Last = o.Last!.Value with { IsConnectionLost = true } } : o)],
            Members = [],
            MembersAnsweredAt = TimeSpan.FromSeconds(listed),
        };

        EndpointStates.Of(EndpointEvidence.Of(endpoint, null)).Should().Be(state);
    }

    [Fact]
    public void In_a_silence_only_what_is_silent_is_evidence()
    {
        var evidence = EndpointEvidence.Of(
            Ended(
                (ProbeOperation.Put, FailureReason.Timeout, 10, 13),
                (ProbeOperation.Get, FailureReason.Connect, 11, 12),
                (ProbeOperation.GetLocal, null, 8, 9),
                (ProbeOperation.Status, FailureReason.Other, 8, 9)),
            null);

        (evidence.Put?.Failure, evidence.Get?.Failure, evidence.GetLocal, evidence.Status).Should()
            .Be((FailureReason.Timeout, FailureReason.Connect, null, null));
        evidence.MemberListAnswered.Should().BeFalse();
    }

    [Theory]
    [InlineData(9.99, false, "the response predates the first timed-out request")]
    [InlineData(10, true, "the response arrived when that request was sent")]
    public void The_silence_begins_with_the_first_call_that_ran_out_of_time(double answered, bool alive, string because)
    {
        var endpoint = Ended(
            (
                ProbeOperation.Put,
                FailureReason.Timeout,
                12,
                15), (ProbeOperation.Get, FailureReason.Timeout, 10, 13), (ProbeOperation.GetLocal, null, 9, answered));

        (EndpointEvidence.Of(endpoint, null).GetLocal?.Succeeded).Should().Be(alive ? true : null, because);
    }

    [Theory]
    [InlineData(9.99, false)]
    [InlineData(10, true)]
    public void A_member_list_of_that_time_or_later_is_a_sign_of_life(double listed, bool alive)
    {
        var endpoint = Ended((ProbeOperation.Put, FailureReason.Timeout, 10, 13)) with
        {
            Members = [],
            MembersAnsweredAt = TimeSpan.FromSeconds(listed),
        };

        EndpointEvidence.Of(endpoint, null).MemberListAnswered.Should().Be(alive);
        EndpointEvidence.Of(endpoint with { MembersAnsweredAt = null }, null).MemberListAnswered.Should()
            .BeTrue("the time of the response is unknown");
        EndpointEvidence.Of(endpoint with { Members = null }, null).MemberListAnswered.Should().BeFalse();
    }

    [Theory]
    [InlineData(11, 10.5, false, "a later MemberList request got no response")]
    [InlineData(9, 10.5, true, "the failed MemberList request predates the put and the response")]
    [InlineData(11, 10.5, true, "responses take longer than the MemberList timeout (fault-injection seed 821, trial 35)", 8.9)]
    public void A_list_that_was_asked_for_in_vain_moves_the_beginning_of_the_silence(
        double askedInVain, double answered, bool alive, string because, double sent = 9)
    {
        var endpoint = Ended((ProbeOperation.Put, FailureReason.Timeout, 10, 13), (ProbeOperation.GetLocal, null, sent, answered)) with
        {
            MembersSilentSince = TimeSpan.FromSeconds(askedInVain),
        };

        (EndpointEvidence.Of(endpoint, null).GetLocal?.Succeeded).Should().Be(alive ? true : null, because);
    }

    [Fact]
    public void A_watch_that_runs_out_of_time_is_no_silence_and_its_answers_are_no_life()
    {
        EndpointEvidence.Of(Ended((ProbeOperation.Watch, FailureReason.Timeout, 10, 13), (ProbeOperation.GetLocal, null, 8, 9)), null)
            .GetLocal!.Value.Succeeded.Should().BeTrue();
        EndpointEvidence.Of(
            Ended(
                (ProbeOperation.Put, FailureReason.Timeout, 10, 13),
                (ProbeOperation.Watch, null, 10, 12),
                (ProbeOperation.GetLocal, null, 8, 9)),
            null)
            .GetLocal.Should().BeNull();
    }

    [Fact]
    public void Of_two_results_that_exclude_each_other_and_ended_at_once_neither_is_from_before_the_other()
    {
        var evidence = EndpointEvidence.Of(
            Ended((ProbeOperation.Put, FailureReason.Connect, 9, 10), (ProbeOperation.Get, null, 9.9, 10)), null);

        (evidence.Put?.Failure, evidence.Get?.Succeeded).Should().Be((FailureReason.Connect, true));
    }

    private static EndpointSnapshot Ended(params (ProbeOperation Operation, FailureReason? Failure, double Sent, double Ended)[] results) =>
        Reported.Endpoint(1, null) with
        {
            Operations =
            [
                .. results.Select(r => new OperationSnapshot(
                    r.Operation,
                    new ProbeResult
                    {
                        Operation = r.Operation,
                        Sent = TimeSpan.FromSeconds(r.Sent),
                        EndedAt = default,
                        Duration = TimeSpan.FromSeconds(r.Ended) - TimeSpan.FromSeconds(r.Sent),
                        Failure = r.Failure,
                        Detail = "",
                    },
                    null,
                    TimeSpan.Zero)),
            ],
        };
}
