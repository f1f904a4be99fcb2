using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Diagnostics;

public sealed class FindingsTests
{
    [Fact]
    public void Healthy_cluster_has_no_findings()
    {
        var diagnosed = Diagnosis.Diagnose(TestClusters.Healthy());

        diagnosed.Findings.Should().BeEmpty();
        diagnosed.IsHealthy.Should().BeTrue();
    }

    /// <summary>The finding is a warning, or a note if the bug requires a crash at a precise moment.</summary>
    [Theory]
    [InlineData("3.5.2", Severity.Warning)]
    [InlineData("3.5.13", Severity.Info)]
    public void Release_with_a_data_loss_bug_produces_one_finding_for_all_members(string release, object level)
    {
        var state = TestClusters.CreateState(
            [.. new ulong[] { 1, 2, 3 }.Select(
                n => TestClusters.CreateEndpoint((int)n, TestMembers.Status(n, 1) with { Version = release }))]);

        var finding = Diagnosis.Diagnose(state).Findings.Should().ContainSingle().Subject;

        finding.Should().BeEquivalentTo(new { Level = (Severity)level, Endpoint = (string?)null, IsFault = false });
        finding.Text.Should().StartWith($"m1, m2 and m3 run etcd {release}, which has known data loss or inconsistency bugs: ")
            .And.EndWith("a crash during compaction can revert a member to an earlier revision. Fixed in 3.5.14");
        finding.StepText.Should().StartWith(level is Severity.Warning ? "Compare the members' data" : "");
    }

    /// <summary>The baseline of 150 ms represents distant members or a distant exporter.</summary>
    [Theory]
    [InlineData(160, 150, null)]
    [InlineData(90, 0, null)]
    [InlineData(260, 150, "a put through m1:2379 (m1) took 260 ms: up to 150 ms of that is network delay")]
    [InlineData(110, 0, "a put through m1:2379 (m1) took 110 ms")]
    public void Write_is_slow_only_by_its_latency_above_the_baseline(int latencyMs, int baselineMs, string? expected)
    {
        var healthy = TestClusters.Healthy();
        var first = healthy.Endpoints[0];
        var put = first.Probes.FindOperation(ProbeOperation.Put)!;
        var last = put.Last!.Value with
        {
            Duration = TimeSpan.FromMilliseconds(latencyMs),
            BaselineLatency = TimeSpan.FromMilliseconds(baselineMs),
        };
        var slow = put with { Last = last };
        var probes = first.Probes with { Operations = [slow, .. first.Probes.Operations.Where(o => o.Operation != ProbeOperation.Put)] };

        var diagnosed = Diagnosis.Diagnose(healthy with { Endpoints = [first with { Probes = probes }, .. healthy.Endpoints.Skip(1)] });

        diagnosed.Findings.Select(f => f.Text).Should().Equal(new[] { expected }.OfType<string>());
    }

    [Fact]
    public void Hung_leader_is_reported_as_stale_with_the_true_leader()
    {
        var diagnosed = Diagnosis.Diagnose(TestClusters.HungLeader());

        diagnosed.IsHealthy.Should().BeFalse();
        diagnosed.Findings.Select(f => (f.Level, f.Runbook, f.Text)).Should().Equal(
            (Severity.Critical,
                "EtcdEndpointWriteStalled",
                "m1:2379 (m1) is not completing writes (write_stalled): raft index stopped at 10; put and get timed out after 5.00 s; "
                + "serializable read and status succeed"),
            (Severity.Warning,
                "EtcdFaultToleranceExhausted",
                "m1 is unavailable, so the failure of another member may stop all writes: "
                + "2 of 3 voting members participate, and quorum requires 2. Unavailable: "
                + "m1 (disk stalled)"),
            (Severity.Warning,
                "EtcdStaleLeader",
                "m1:2379 (m1) is a stale leader at term 12082, and the cluster follows m2:2379 (m2) at term 12083"));
    }

    [Fact]
    public void Quorum_loss_lists_failing_writes_first_and_each_down_endpoint_separately()
    {
        var state = TestClusters.CreateState(
            [
                TestClusters.CreateEndpoint(
                    1,
                    TestMembers.Status(1, 0),
                    3,
                    (ProbeOperation.Put, FailureReason.NoLeader, "etcdserver: no leader"),
                    (ProbeOperation.Get, FailureReason.NoLeader, "etcdserver: no leader")),
                CreateRefusingEndpoint(2, 3),
                CreateRefusingEndpoint(3, 3),
            ],
            writable: false,
            clusterFailure: FailureReason.NoLeader);

        Diagnosis.Diagnose(state).Findings.Select(f => $"{f.Runbook}: {f.Text}").Should().Equal(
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
    public void Quorum_loss_reports_how_many_members_to_bring_back(int alive, int members, string expected)
    {
        var state = TestClusters.CreateState(
            [
                .. Enumerable.Range(1, alive).Select(n => TestClusters.CreateEndpoint(
                    n, TestMembers.Status((ulong)n, 0), members, (ProbeOperation.Put, FailureReason.NoLeader, "etcdserver: no leader"))),
                .. Enumerable.Range(alive + 1, members - alive).Select(n => CreateRefusingEndpoint(n, members)),
            ],
            writable: false,
            clusterFailure: FailureReason.NoLeader);

        Diagnosis.Diagnose(state).Findings.Single(f => f.Runbook == "EtcdQuorumLost").Text.Should().Be($"quorum lost: {expected}");
    }

    [Fact]
    public void Responding_member_that_completes_no_write_does_not_prove_a_lost_quorum() =>
        Diagnosis.Diagnose(TestClusters.CreateState(
            [TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1), 1, (ProbeOperation.Put, FailureReason.Timeout, "timeout"))],
            writable: false,
            stateOverrides: (1, EndpointState.WriteStalled, StallLocation.Undetermined)))
            .Findings.Single(f => f.Runbook == "EtcdQuorumLost").Summary.Should().Be("quorum may be lost");

    [Fact]
    public void Headline_does_not_call_the_cluster_writable_just_after_several_members_failed() =>
        TestClusters.CreateReport(TestClusters.CreateState([.. Enumerable.Range(1, 3).Select(n => CreateRefusingEndpoint(n, 3))]))
            .Headline.Should().StartWith("m1:2379 is down").And.NotContain("writable");

    /// <summary>Two of three members were just killed, so the last acknowledged write is still recent.</summary>
    [Fact]
    public void Acknowledged_writes_without_a_visible_quorum_report_members_as_apparently_unavailable()
    {
        var state = TestClusters.CreateState(
            [TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1), 3), CreateRefusingEndpoint(2, 3), CreateRefusingEndpoint(3, 3)]);

        var acknowledged = state with { View = state.View with { FailureTolerance = 0 } };

        Diagnosis.Diagnose(acknowledged).Findings.Single(f => f.Runbook == "EtcdFaultToleranceExhausted").Text.Should().Be(
            "one more member failure may stop all writes: writes still succeed, although m2 (down) and m3 (down) appear to be unavailable");
    }

    [Fact]
    public void Leaderless_member_without_failed_requests_is_reported_as_having_no_leader()
    {
        var state = TestClusters.CreateState(
            [TestClusters.CreateEndpoint(1, TestMembers.Status(1, 0), 3), CreateRefusingEndpoint(2, 3), CreateRefusingEndpoint(3, 3)],
            writable: false, clusterFailure: FailureReason.NoLeader);

        Diagnosis.Diagnose(state).Findings.Should().Contain(f => f.Text == "m1:2379 (m1) has no leader");
    }

    [Fact]
    public void Learner_is_reported_with_its_lag_and_the_cluster_stays_healthy()
    {
        var learner = TestClusters.CreateEndpoint(4, TestMembers.Status(4, 1, applied: 3, learner: true), 4);
        var state = TestClusters.CreateState(
            [
                .. new ulong[] { 1, 2, 3 }.Select(
                    n => TestClusters.CreateEndpoint((int)n, TestMembers.Status(n, 1)) with { Members = TestMembers.MemberList(4, 4) }),
                learner with
                {
                    Operations = [.. learner.Operations.Where(o => o.Operation is ProbeOperation.GetLocal or ProbeOperation.Status)],
                },
            ]);

        var diagnosed = Diagnosis.Diagnose(state);

        diagnosed.IsHealthy.Should().BeTrue();
        diagnosed.Findings.Should().ContainSingle().Which.Text.Should().Be("m4:2379 (m4) is a learner, 7 entries behind");
        state.View.Voters.Should().HaveCount(3);
    }

    [Fact]
    public void Unprobed_members_are_listed_and_the_cluster_stays_healthy()
    {
        var diagnosed = Diagnosis.Diagnose(
            TestClusters.CreateState(
                [TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1)), TestClusters.CreateEndpoint(2, TestMembers.Status(2, 1))]));

        diagnosed.IsHealthy.Should().BeTrue();
        diagnosed.Findings.Should().ContainSingle().Which.Text.Should().Be("members that are in the member list but are not probed: m3");
    }

    [Fact]
    public void Two_member_cluster_gets_a_note_that_it_tolerates_no_failure()
    {
        var diagnosed = Diagnosis.Diagnose(
            TestClusters.CreateState([.. new[] { 1, 2 }.Select(n => TestClusters.CreateEndpoint(n, TestMembers.Status((ulong)n, 1), 2))]));

        diagnosed.IsHealthy.Should().BeTrue();
        diagnosed.Findings.Should().ContainSingle().Which.Text.Should().Contain("the failure of either one stops all writes");
    }

    [Fact]
    public void Alarm_finding_names_the_member_that_the_alarm_was_raised_for()
    {
        var alarmed = TestMembers.Status(1, 1) with { Alarms = [new MemberAlarm(AlarmKind.NoSpace, 2)] };
        var diagnosed = Diagnosis.Diagnose(TestClusters.CreateState([TestClusters.CreateEndpoint(1, alarmed, 1)]));

        diagnosed.Findings.Should()
            .Contain(f =>
            f.Runbook == "EtcdAlarmNoSpace"
            && f.Text.StartsWith("m1:2379 (m1) has a NOSPACE alarm (raised for 2):", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(99, true, null)]
    [InlineData(100, true, Severity.Info)]
    [InlineData(500, true, Severity.Warning)]
    [InlineData(500, false, Severity.Info)]
    public void Single_slow_put_is_a_note_from_100_ms_and_fails_a_check_from_500_ms(int milliseconds, bool isCheck, object? level)
    {
        var endpoint = TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1), 1);
        var duration = TimeSpan.FromMilliseconds(milliseconds);
        var slow = endpoint with
        {
            Operations = [.. endpoint.Operations.Select(o => o with { Last = o.Last!.Value with { Duration = duration } })],
        };

        var findings = Diagnosis.Diagnose(TestClusters.CreateState([slow]) with { IsSingleCheck = isCheck }).Findings;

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
    public void Certificate_severity_depends_on_its_remaining_lifetime(int days, int hours, object? level)
    {
        var end = TestClusters.Now.AddHours(hours);
        var certificate = new CertificateValidity(end.AddDays(-days), end, end);
        var endpoint = TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1), 1) with { ServerCertificate = certificate };

        Diagnosis.Diagnose(TestClusters.CreateState([endpoint])).Findings.Select(f => ((object)f.Level, f.Runbook))
            .Should().Equal(level is null ? [] : [(level, "EtcdCertificateExpiring")]);
    }

    [Fact]
    public void Expiring_server_peer_client_and_CA_certificates_are_reported()
    {
        var endpoint = TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1), 1) with
        {
            ServerCertificate =
                new CertificateValidity(TestClusters.Now.AddDays(-60), TestClusters.Now.AddDays(13), TestClusters.Now.AddDays(2)),
            OptionalResults = default(OptionalProbeResults).With(new PeerCertificateResult(
                new CertificateValidity(TestClusters.Now.AddDays(-60), TestClusters.Now.AddHours(5), TestClusters.Now.AddHours(5)))),
            ClientCertificate = new(TestClusters.Now.AddYears(-1), TestClusters.Now.AddSeconds(-1), TestClusters.Now.AddSeconds(-1)),
        };

        Diagnosis.Diagnose(TestClusters.CreateState([endpoint])).Findings.Select(f => f.Text).Should().Equal(
            "the peer certificate of m1:2379 (m1) expires at 2026-03-01 08:00 UTC",
            "the exporter's client certificate for m1:2379 (m1) expired at 2026-03-01 02:59 UTC",
            "the certificate of m1:2379 (m1) expires at 2026-03-14 03:00 UTC",
            "a CA certificate in the chain of the certificate of m1:2379 (m1) expires at 2026-03-03 03:00 UTC");
    }

    [Fact]
    public void Consistency_violation_is_reported_for_one_hour()
    {
        ClusterState CreateStateWithViolation(int minutesAgo) => TestClusters.Healthy() with
        {
            Violations = [new RecordedViolation(
                TestClusters.Now.AddMinutes(-minutesAgo), new ConsistencyViolation(ViolationKind.LostWrite, "what"))],
        };

        Diagnosis.Diagnose(CreateStateWithViolation(59)).Findings.Should().ContainSingle().Which.Text.Should().Be(
            "a consistency guarantee was violated at 2026-03-01 02:01:00 UTC (lost_write): what");
        Diagnosis.Diagnose(CreateStateWithViolation(61)).Findings.Should().BeEmpty();
    }

    [Fact]
    public void Member_list_over_the_discovery_limit_produces_one_warning()
    {
        var finding = Diagnosis.Diagnose(TestClusters.Healthy() with { MembersOverDiscoveryLimit = 1968 }).Findings.Should().ContainSingle()
            .Subject;

        (finding.Level, finding.Text).Should().Be(
            (Severity.Warning, "the member list exceeds the discovery limit: 32 discovered members are probed and 1968 are not"));
    }

    private static EndpointSnapshot CreateRefusingEndpoint(int n, int members)
    {
        var refused = (ProbeOperation o) => (o, FailureReason.Connect, "connection refused");
        return TestClusters.CreateEndpoint(
            n, null, members, refused(ProbeOperation.Put), refused(ProbeOperation.Get), refused(ProbeOperation.GetLocal),
            refused(ProbeOperation.Status));
    }
}
