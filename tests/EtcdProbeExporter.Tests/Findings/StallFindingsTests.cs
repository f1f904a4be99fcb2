using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Tests.Findings;

/// <summary>Tests that the findings distinguish members that are stalled, are slow or deliver no watch events.</summary>
public sealed class StallFindingsTests
{
    private static readonly (ProbeOperation, FailureReason, string)[] Writes =
        [(ProbeOperation.Put, FailureReason.Timeout, ""), (ProbeOperation.Get, FailureReason.Timeout, "")];

    private static readonly (ProbeOperation, FailureReason, string)[] Everything =
        [.. Writes, (ProbeOperation.GetLocal, FailureReason.Timeout, ""), (ProbeOperation.Status, FailureReason.Timeout, "")];

    [Fact]
    public void Of_one_that_does_not_apply_it_is_said_that_it_saves() => Texts(Stalled(StallSite.Apply, Writes, behind: 3)).Should().Equal(
            "Critical EtcdEndpointWriteStalled: m1:2379 (m1) is not applying changes (apply_stalled): it persists committed entries but "
            + "does not apply them (3 entries behind). The likely cause is a large delete, a compaction or a slow CPU. Writes fail for "
            + "clients that use only this endpoint, but succeed through other endpoints. The member still counts toward quorum");

    [Theory]
    [InlineData(119, "Wait", "a large delete")]
    [InlineData(120, "Start or restart the reader of etcd's log output", "while other members continue")]
    public void Nobody_waits_for_ever_for_one_that_alone_applies_nothing(int seconds, string step, string text)
    {
        var round = Stalled(StallSite.Apply, Writes, behind: 3);
        var stalled = round.Endpoints[0] with { Lasted = TimeSpan.FromSeconds(seconds) };

        round = Diagnosis.Of(round with { Endpoints = [stalled, .. round.Endpoints.Skip(1)] });

        round.FirstStep!.Text.Should().StartWith(step);
        round.FaultAt(stalled)!.Text.Should().Contain(text);
    }

    [Theory]
    [InlineData(29, "rejoins")]
    [InlineData(30, "crawls")]
    public void The_disk_of_one_that_was_cut_off_a_moment_ago_is_not_blamed(int seconds, string cause)
    {
        var round = Stalled(StallSite.Unclear, Writes);
        var back = round.Endpoints[0] with { CameFrom = EndpointState.NoLeader, Lasted = TimeSpan.FromSeconds(seconds) };

        EndpointCauses.Of(back, round)!.Name.Should().Be(cause);
    }

    [Fact]
    public void Answers_that_have_not_come_yet_do_not_contradict_each_other()
    {
        var round = Reported.Healthy();
        var probes = round.Endpoints[0].Probes;
        var asked = probes with { Operations = [new(ProbeOperation.Put, null, null, TimeSpan.Zero), .. probes.Operations.Skip(1)] };

        EndpointCauses.Of(new EndpointVerdict(asked, EndpointState.Unknown), round)!.Verb.Should().Be(Verb.Wait);
    }

    [Fact]
    public void A_defragmentation_is_no_fault_of_the_disk() => Texts(Stalled(StallSite.Defragmentation, Everything)).Should().Equal(
            "Warning EtcdEndpointDown: m1:2379 (m1) is defragmenting its database: requests that need the backend are blocked until it "
            + "finishes. Writes fail for clients that use only this endpoint, but succeed through other endpoints. The member still "
            + "counts toward quorum");

    [Theory]
    [InlineData(StallSite.Database, "its metrics show WAL writes but no backend commits. The likely cause is a long transaction or the "
        + "disk that holds the database. The member still counts toward quorum", false)]
    [InlineData(StallSite.Disk, "its metrics show no WAL writes and no backend commits, so its disk is likely stalled", true)]
    [InlineData(
        StallSite.Backend,
        "its backend is blocked, likely by a defragmentation, a snapshot or the disk. Its metrics would show which, but they are "
            + "unavailable (connection refused)",
        true)]
    [InlineData(
        StallSite.Unclear, "its responses do not show where it is stalled. The likely cause is its disk or the network to its peers", true)]
    internal void The_words_claim_no_more_than_the_evidence_does(StallSite site, string where, bool missing)
    {
        var findings = Texts(Stalled(site, Everything));

        findings[0].Should().Be(
            $"Critical EtcdEndpointWriteStalled: m1:2379 (m1) is not completing writes (write_stalled): {where}. Put, get, serializable "
            + "read and status timed out after 5.00 s. Member list requests still succeed. Writes fail for clients that use only this "
            + "endpoint, but succeed through other endpoints");
        findings.Skip(1).Select(f => f.Split(':')[0]).Should().Equal(
            missing ? ["Warning EtcdFaultToleranceExhausted"] : [], "the failure tolerance depends on the stall location");
    }

    [Fact]
    public void When_nobody_applies_there_is_one_sentence_and_not_one_per_member()
    {
        var report = Reported.Cluster(
            [.. Enumerable.Range(1, 3).Select(i => Reported.Endpoint(i, Told.Status((ulong)i, 1), 3, Writes))],
            writable: false,
            verdicts: [.. Enumerable.Range(1, 3).Select(i => (i, EndpointState.ApplyStalled, (StallSite?)StallSite.Apply))]);

        Texts(report).Should().Equal(
            "Critical EtcdEndpointWriteStalled: all 3 members persist committed entries, but none applies them. The likely cause is a "
            + "very large delete or compaction, or slow CPUs. The cluster has quorum and a leader. Writes and linearizable reads are "
            + "blocked until the entries are applied");
        report.View.FailureTolerance.Should().Be(1);
    }

    /// <summary>The peer network drops large packets. Heartbeats arrive, so the leader stays, but no write is committed.</summary>
    [Fact]
    public void Members_that_answer_and_agree_on_no_write_have_a_network_to_repair()
    {
        var report = Reported.Cluster(
            [.. Enumerable.Range(1, 3).Select(i => Reported.Endpoint(i, Told.Status((ulong)i, 1), 3, Writes))],
            writable: false,
            verdicts: [.. Enumerable.Range(1, 3).Select(i => (i, EndpointState.WriteStalled, (StallSite?)StallSite.Unclear))]);

        var step = Diagnosis.Of(report).FirstStep!;

        (step.Verb, step.Object, step.Endpoint).Should().Be((Verb.Repair, Thing.Network, null));
    }

    [Fact]
    public void A_slow_member_is_named_with_its_figures()
    {
        var slow = Reported.Endpoint(2, Told.Status(2, 1));
        var seconds = (double[])[2.3, 2.4, 2.4, 2.5];
        slow = slow with
        {
            Operations =
            [
                slow.Operations[0] with
                {
                    Recent = [.. seconds.Select(s => Reported.Past(Reported.Now, TimeSpan.FromSeconds(s), null, ""))],
                    Slots =
                        [.. Enumerable.Range(0, 10).Select(i =>
                        new PastSlot(i % 3 == 1 ? SlotEnd.Skipped : SlotEnd.Succeeded, TimeSpan.Zero))],
                },
                .. slow.Operations.Skip(1),
            ],
        };

        Texts(Reported.Cluster(
            [Reported.Endpoint(1, Told.Status(1, 1)), slow, Reported.Endpoint(3, Told.Status(3, 1))],
            verdicts: (2, EndpointState.Slow, null))).Should().Equal(
            "Warning EtcdProbeSlowWrites: puts through m2:2379 (m2) are slow (median 2.40 s): 3 of the last 10 scheduled probes were "
            + "skipped. The member still counts toward quorum");
    }

    [Theory]
    [InlineData(2, "the last 2 expected events did not arrive")]
    [InlineData(10, "none of the last 10 expected events arrived")]
    public void A_deaf_member_is_named_though_puts_and_gets_are_fine(int missing, string words)
    {
        var deaf = Reported.Endpoint(2, Told.Status(2, 1));
        var late = new ProbeResult
        {
            Operation = ProbeOperation.Watch,
            EndedAt = Reported.Now,
            Duration = TimeSpan.FromSeconds(5),
            Failure = FailureReason.Timeout,
            Detail = "",
        };
        var watch = new OperationSnapshot(ProbeOperation.Watch, late, null, TimeSpan.Zero)
        {
            Slots =
                [.. Enumerable.Range(0, 10).Select(i =>
                new PastSlot(i < 10 - missing ? SlotEnd.Succeeded : SlotEnd.TimedOut, TimeSpan.FromSeconds(i)))],
        };

        Texts(Reported.Cluster(
            [
                Reported.Endpoint(1, Told.Status(1, 1)), deaf with { Operations = [.. deaf.Operations, watch] },
                Reported.Endpoint(3, Told.Status(3, 1)),
            ],
            verdicts: (2, EndpointState.WatchStalled, null))).Should().Equal(
            "Critical EtcdWatchStalled: m2:2379 (m2) is not delivering watch events (watch_stalled): "
            + $"{words} (timeout after 5.00 s). Put and get still succeed. "
            + "Clients that watch through this endpoint, such as an API server, see no changes");
    }

    [Fact]
    public void Of_a_server_that_is_no_member_nothing_is_said_about_a_quorum()
    {
        var slow = Reported.Endpoint(1, null, 1, Writes[0]) with { Kind = EndpointKind.Compatible };
        slow = slow with
        {
            Operations =
            [
                slow.Operations[0] with { Slots = [.. Enumerable.Repeat(new PastSlot(SlotEnd.TimedOut, TimeSpan.Zero), 4)] },
                .. slow.Operations.Skip(1),
            ],
        };

        Texts(Reported.Cluster([slow], verdicts: (1, EndpointState.Slow, null))).Should()
            .Contain("Warning EtcdProbeSlowWrites: puts through m1:2379 are slow: 4 of the last 4 scheduled probes timed out");
        Texts(Reported.Cluster([slow], verdicts: (1, EndpointState.WriteStalled, StallSite.Unclear))).Should()
            .Contain(f => f.Contains(": its responses do not show where it is stalled. Put", StringComparison.Ordinal));
    }

    private static List<string> Texts(Round report) =>
        [.. Diagnosis.Of(report).Findings.Select(f => $"{f.Level} {f.Runbook}: {f.Text}")];

    private static Round Stalled(StallSite site, (ProbeOperation, FailureReason, string)[] failures, ulong behind = 0)
    {
        var status = failures.Length < 4 ? Told.Status(1, 2, commit: 10, applied: 10 - behind) : null;
        var stalled = Reported.Endpoint(1, status, 3, failures) with
        {
            Members = Told.List(3),
            Storage = site == StallSite.Backend ? StorageSight.None.Without("connection refused") : null,
        };
        return Reported.Cluster(
            [stalled, Reported.Endpoint(2, Told.Status(2, 2)), Reported.Endpoint(3, Told.Status(3, 2))], verdicts: (
                1, site.State(), site));
    }
}
