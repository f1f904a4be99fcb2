using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Tests.Findings;

public sealed class FindingsTests
{
    [Fact]
    public void Of_a_healthy_cluster_there_is_nothing_to_say()
    {
        var status = Diagnosis.Of(Reported.Healthy());

        status.Findings.Should().BeEmpty();
        status.IsHealthy.Should().BeTrue();
    }

    /// <summary>The finding is a warning, or a note if the bug requires a crash at a precise moment.</summary>
    [Theory]
    [InlineData("3.5.2", Severity.Warning)]
    [InlineData("3.5.13", Severity.Info)]
    public void Members_on_a_release_that_loses_data_are_told_once(string release, object level)
    {
        var report = Reported.Cluster(
            [.. new ulong[] { 1, 2, 3 }.Select(n => Reported.Endpoint((int)n, Told.Status(n, 1) with { Version = release }))]);

        var finding = Diagnosis.Of(report).Findings.Should().ContainSingle().Subject;

        finding.Should().BeEquivalentTo(new { Level = (Severity)level, Endpoint = (string?)null, IsFault = false });
        finding.Text.Should().StartWith($"m1, m2 and m3 run etcd {release}, which has known data loss or inconsistency bugs: ")
            .And.EndWith("a crash during compaction can revert a member to an earlier revision. Fixed in 3.5.14");
        finding.DoNow.Should().StartWith(level is Severity.Warning ? "Compare the members' data" : "");
    }

    /// <summary>The baseline of 150 ms represents distant members or a distant exporter.</summary>
    [Theory]
    [InlineData(160, 150, null)]
    [InlineData(90, 0, null)]
    [InlineData(260, 150, "a put through m1:2379 (m1) took 260 ms, including 150 ms of network latency")]
    [InlineData(110, 0, "a put through m1:2379 (m1) took 110 ms")]
    public void A_write_is_slow_by_what_comes_on_top_of_its_way(int took, int way, string? told)
    {
        var healthy = Reported.Healthy();
        var first = healthy.Endpoints[0];
        var put = first.Probes.Operation(ProbeOperation.Put)!;
        var last = put.Last!.Value with { Duration = TimeSpan.FromMilliseconds(took), Way = TimeSpan.FromMilliseconds(way) };
        var slow = put with { Last = last };
        var probes = first.Probes with { Operations = [slow, .. first.Probes.Operations.Where(o => o.Operation != ProbeOperation.Put)] };

        var status = Diagnosis.Of(healthy with { Endpoints = [first with { Probes = probes }, .. healthy.Endpoints.Skip(1)] });

        status.Findings.Select(f => f.Text).Should().Equal(new[] { told }.OfType<string>());
    }

    [Fact]
    public void A_hung_leader_is_told_as_stale_with_the_true_leader_and_the_likely_cause()
    {
        var status = Diagnosis.Of(Reported.HungLeader());

        status.IsHealthy.Should().BeFalse();
        status.Findings.Select(f => (f.Level, f.Runbook, f.Text)).Should().Equal(
            (Severity.Critical,
                "EtcdEndpointWriteStalled",
                "m1:2379 (m1) is not completing writes (write_stalled): its raft index has stopped advancing, so a WAL write is likely "
                + "blocked. Put and get timed out after 5.00 s. Serializable read and status still succeed. Writes fail for clients that "
                + "use only this endpoint, but succeed through other endpoints"),
            (Severity.Warning,
                "EtcdFaultToleranceExhausted",
                "one more member failure will stop all writes: 2 of 3 voting members participate, and quorum requires 2. Unavailable: "
                + "m1 (disk stalled)"),
            (Severity.Warning,
                "EtcdStaleLeader",
                "m1:2379 (m1) is a stale leader at term 12082, and the cluster follows m2:2379 (m2) at term 12083: its disk is likely "
                + "stalled"));
    }

    [Fact]
    public void Without_a_quorum_the_lost_writes_are_said_first_and_every_dead_endpoint_by_itself()
    {
        var report = Reported.Cluster(
            [
                Reported.Endpoint(
                    1,
                    Told.Status(1, 0),
                    3,
                    (ProbeOperation.Put, FailureReason.NoLeader, "etcdserver: no leader"),
                    (ProbeOperation.Get, FailureReason.NoLeader, "etcdserver: no leader")),
                Refusing(2, 3),
                Refusing(3, 3),
            ],
            writable: false,
            cluster: FailureReason.NoLeader);

        Diagnosis.Of(report).Findings.Select(f => $"{f.Runbook}: {f.Text}").Should().Equal(
            "EtcdClusterWritesFailing: writes fail on all endpoints: no leader: told",
            "EtcdClusterReadsFailing: linearizable reads fail on all endpoints: no leader: told",
            "EtcdQuorumLost: quorum lost: 1 of 3 voting members responds, and quorum requires 2. Bring back m2 (down) or m3 (down)",
            "EtcdNoLeader: the cluster has no leader: no quorum of members agrees on one",
            "EtcdNoLeader: m1:2379 (m1) has no leader: put and get failed (no leader: etcdserver: no leader)",
            "EtcdEndpointDown: m2:2379 (m2) is down: put, get, serializable read and status failed (connect error: connection refused)",
            "EtcdEndpointDown: m3:2379 (m3) is down: put, get, serializable read and status failed (connect error: connection refused)");
    }

    [Theory]
    [InlineData(1, 4, "1 of 4 voting members responds, and quorum requires 3. Bring back 2 of m2 (down), m3 (down), m4 (down)")]
    [InlineData(2, 4, "2 of 4 voting members respond, and quorum requires 3. Bring back m3 (down) or m4 (down)")]
    public void Of_a_lost_quorum_it_is_said_how_many_must_come_back(int alive, int members, string words)
    {
        var report = Reported.Cluster(
            [
                .. Enumerable.Range(1, alive).Select(n => Reported.Endpoint(
                    n, Told.Status((ulong)n, 0), members, (ProbeOperation.Put, FailureReason.NoLeader, "etcdserver: no leader"))),
                .. Enumerable.Range(alive + 1, members - alive).Select(n => Refusing(n, members)),
            ],
            writable: false,
            cluster: FailureReason.NoLeader);

        Diagnosis.Of(report).Findings.Single(f => f.Runbook == "EtcdQuorumLost").Text.Should().Be($"quorum lost: {words}");
    }

    /// <summary>Two of three members were just killed, so the last acknowledged write is still recent.</summary>
    [Fact]
    public void While_writes_are_acknowledged_no_quorum_is_counted_that_is_not_seen()
    {
        var report = Reported.Cluster([Reported.Endpoint(1, Told.Status(1, 1), 3), Refusing(2, 3), Refusing(3, 3)]);

        var acknowledged = report with { View = report.View with { FailureTolerance = 0 } };

        Diagnosis.Of(acknowledged).Findings.Single(f => f.Runbook == "EtcdFaultToleranceExhausted").Text.Should().Be(
            "one more member failure may stop all writes: writes still succeed, although m2 (down) and m3 (down) appear to be unavailable");
    }

    [Fact]
    public void Who_sees_no_leader_and_has_failed_no_call_yet_is_said_to_see_none()
    {
        var report = Reported.Cluster(
            [Reported.Endpoint(1, Told.Status(1, 0), 3), Refusing(2, 3), Refusing(3, 3)], writable: false, cluster: FailureReason.NoLeader);

        Diagnosis.Of(report).Findings.Should().Contain(f => f.Text == "m1:2379 (m1) has no leader");
    }

    [Fact]
    public void A_learner_is_told_with_its_lag_and_nothing_is_wrong_for_it()
    {
        var learner = Reported.Endpoint(4, Told.Status(4, 1, applied: 3, learner: true), 4);
        var report = Reported.Cluster(
            [
                .. new ulong[] { 1, 2, 3 }.Select(n => Reported.Endpoint((int)n, Told.Status(n, 1)) with { Members = Told.List(4, 4) }),
                learner with
                {
                    Operations = [.. learner.Operations.Where(o => o.Operation is ProbeOperation.GetLocal or ProbeOperation.Status)],
                },
            ]);

        var status = Diagnosis.Of(report);

        status.IsHealthy.Should().BeTrue();
        status.Findings.Should().ContainSingle().Which.Text.Should().Be("m4:2379 (m4) is a learner, 7 entries behind");
        report.View.Voters.Should().HaveCount(3);
    }

    [Fact]
    public void Members_that_nobody_probes_are_named_and_that_alone_is_no_fault()
    {
        var status = Diagnosis.Of(
            Reported.Cluster([Reported.Endpoint(1, Told.Status(1, 1)), Reported.Endpoint(2, Told.Status(2, 1))]));

        status.IsHealthy.Should().BeTrue();
        status.Findings.Should().ContainSingle().Which.Text.Should().Be("members that are in the member list but are not probed: m3");
    }

    [Fact]
    public void An_alarm_names_its_member_once_per_endpoint_that_tells_of_it()
    {
        var alarmed = Told.Status(1, 1) with { Alarms = [new MemberAlarm(AlarmKind.NoSpace, 2)] };
        var status = Diagnosis.Of(Reported.Cluster([Reported.Endpoint(1, alarmed, 1)]));

        status.Findings.Should()
            .Contain(f =>
            f.Runbook == "EtcdAlarmNoSpace"
            && f.Text.StartsWith("m1:2379 (m1) has a NOSPACE alarm (raised for 2):", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(99, null)]
    [InlineData(100, Severity.Info)]
    [InlineData(500, Severity.Warning)]
    public void A_slow_put_is_worth_a_word_from_a_tenth_of_a_second_and_a_warning_from_half(int milliseconds, object? level)
    {
        var endpoint = Reported.Endpoint(1, Told.Status(1, 1), 1);
        var duration = TimeSpan.FromMilliseconds(milliseconds);
        var slow = endpoint with
        {
            Operations = [.. endpoint.Operations.Select(o => o with { Last = o.Last!.Value with { Duration = duration } })],
        };

        var findings = Diagnosis.Of(Reported.Cluster([slow])).Findings;

        findings.Select(f => ((object)f.Level, f.Runbook)).Should().Equal(level is null ? [] : [(level, "EtcdProbeSlowWrites")]);
    }

    /// <summary>The arguments are the certificate's lifetime in days, its remaining hours and the expected severity.</summary>
    [Theory]
    [InlineData(365, 31 * 24, null)]
    [InlineData(365, 29 * 24, Severity.Warning)]
    [InlineData(365, 25, Severity.Warning)]
    [InlineData(365, 23, Severity.Critical)]
    [InlineData(90, 29 * 24, Severity.Warning)]
    [InlineData(60, 21 * 24, null)]
    [InlineData(1, 9, null)]
    [InlineData(1, 7, Severity.Warning)]
    [InlineData(1, 2, Severity.Critical)]
    [InlineData(1, -1, Severity.Critical)]
    public void A_certificate_matters_by_what_is_left_of_its_life(int days, int hours, object? level)
    {
        var end = Reported.Now.AddHours(hours);
        var certificate = new ShownCertificate(end.AddDays(-days), end, end);
        var endpoint = Reported.Endpoint(1, Told.Status(1, 1), 1) with { PeerCertificate = certificate };

        Diagnosis.Of(Reported.Cluster([endpoint])).Findings.Select(f => ((object)f.Level, f.Runbook))
            .Should().Equal(level is null ? [] : [(level, "EtcdCertificateExpiring")]);
    }

    [Fact]
    public void Certificates_that_end_soon_are_reported_the_authority_too()
    {
        var endpoint = Reported.Endpoint(1, Told.Status(1, 1), 1) with
        {
            PeerCertificate = new ShownCertificate(Reported.Now.AddDays(-60), Reported.Now.AddDays(13), Reported.Now.AddDays(2)),
            PeerPortCertificate = new ShownCertificate(Reported.Now.AddDays(-60), Reported.Now.AddHours(5), Reported.Now.AddHours(5)),
            ClientCertificate = new(Reported.Now.AddYears(-1), Reported.Now.AddSeconds(-1), Reported.Now.AddSeconds(-1)),
        };

        Diagnosis.Of(Reported.Cluster([endpoint])).Findings.Select(f => f.Text).Should().Equal(
            "the peer certificate of m1:2379 (m1) expires at 2026-03-01 08:00 UTC",
            "the exporter's client certificate for m1:2379 (m1) expired at 2026-03-01 02:59 UTC",
            "the certificate of m1:2379 (m1) expires at 2026-03-14 03:00 UTC",
            "a CA certificate in the chain of the certificate of m1:2379 (m1) expires at 2026-03-03 03:00 UTC");
    }

    [Fact]
    public void A_broken_promise_is_told_for_an_hour()
    {
        Round Broken(int minutesAgo) => Reported.Healthy() with
        {
            Violations = [new PastViolation(Reported.Now.AddMinutes(-minutesAgo), new Violation(ViolationKind.LostWrite, "what"))],
        };

        Diagnosis.Of(Broken(59)).Findings.Should().ContainSingle().Which.Text.Should().Be(
            "a consistency guarantee was violated at 2026-03-01 02:01:00 UTC (lost_write): what");
        Diagnosis.Of(Broken(61)).Findings.Should().BeEmpty();
    }

    [Fact]
    public void A_member_list_that_is_too_long_is_told_in_one_short_warning()
    {
        var finding = Diagnosis.Of(Reported.Healthy() with { LeftUndiscovered = 1968 }).Findings.Should().ContainSingle().Subject;

        (finding.Level, finding.Text).Should().Be(
            (Severity.Warning, "the member list exceeds the discovery limit: 32 discovered members are probed and 1968 are not"));
    }

    private static EndpointSnapshot Refusing(int n, int members)
    {
        var refused = (ProbeOperation o) => (o, FailureReason.Connect, "connection refused");
        return Reported.Endpoint(
            n, null, members, refused(ProbeOperation.Put), refused(ProbeOperation.Get), refused(ProbeOperation.GetLocal),
            refused(ProbeOperation.Status));
    }
}
