using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Lifecycle;
using EtcdProbeExporter.Diagnostics.Checks.Releases;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consistency;
using EtcdProbeExporter.Health.Stalls;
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

        var diagnosis = Diagnosis.Diagnose(state);
        var finding = diagnosis.Findings.Should().ContainSingle().Subject;

        finding.Should().BeEquivalentTo(new { Level = (Severity)level, Endpoint = (string?)null, IsFault = false });
        finding.Text.Should().Mention("m1", "m2", "m3", release, "data loss", "compaction", "3.5.14");
        (diagnosis.GetStep(finding)?.Cause).Should().Be(level is Severity.Warning ? ReleaseFindings.DataLossBug : null);
    }

    /// <summary>The baseline of 150 ms represents distant members or a distant exporter.</summary>
    [Theory]
    [InlineData(160, 150, false)]
    [InlineData(90, 0, false)]
    [InlineData(260, 150, true)]
    [InlineData(110, 0, true)]
    public void Write_is_slow_only_by_its_latency_above_the_baseline(int latencyMs, int baselineMs, bool isSlow)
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

        diagnosed.Findings.Should().HaveCount(isSlow ? 1 : 0);
        foreach (var finding in diagnosed.Findings)
        {
            finding.Text.Should().Mention("put", "m1:2379", $"{latencyMs} ms");
            finding.Text.Mentions($"{baselineMs} ms", "network").Should().Be(baselineMs > 0);
        }
    }

    [Fact]
    public void Hung_leader_is_reported_as_stale_with_the_true_leader()
    {
        var diagnosed = Diagnosis.Diagnose(TestClusters.HungLeader());

        diagnosed.IsHealthy.Should().BeFalse();
        diagnosed.Findings.Select(f => (f.Level, f.Runbook, f.Endpoint)).Should().Equal(
            (Severity.Critical, "EtcdEndpointWriteStalled", "m1:2379"),
            (Severity.Warning, "EtcdFaultToleranceExhausted", null),
            (Severity.Warning, "EtcdStaleLeader", "m1:2379"));
        diagnosed.Findings[0].Text.Should().Mention("m1", "write_stalled", "raft index", "10", "put", "get", "5.00 s");
        diagnosed.Findings[1].Text.Should().Mention("m1", "2 of 3", "quorum", "2");
        diagnosed.Findings[2].Text.Should().Mention("m1:2379", "12082", "m2:2379", "12083");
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

        var findings = Diagnosis.Diagnose(state).Findings;

        findings.Select(f => (f.Runbook, f.Cause!.Name, f.Endpoint)).Should().Equal(
            ("EtcdClusterWritesFailing", "writes_fail", null),
            ("EtcdClusterReadsFailing", "reads_fail", null),
            ("EtcdQuorumLost", "quorum_lost", null),
            ("EtcdNoLeader", "nobody_leads", null),
            ("EtcdNoLeader", "no_leader", "m1:2379"),
            ("EtcdEndpointDown", "down", "m2:2379"),
            ("EtcdEndpointDown", "down", "m3:2379"));
        findings.Take(2).Should().AllSatisfy(f => f.Evidence.Should().Mention("no leader", "told"));
        findings[2].Text.Should().Mention("quorum lost", "1 of 3", "2", "m2", "or", "m3");
        findings[4].Text.Should().Mention("m1:2379", "put", "get", "etcdserver: no leader");
        findings.Skip(5).Should().AllSatisfy(f => f.Text.Should().Mention(f.Endpoint!, "put", "status", "connection refused"));
    }

    [Theory]
    [InlineData(1, 4, "2 of", "m2", "m3", "m4")]
    [InlineData(2, 4, "m3", "or", "m4")]
    public void Quorum_loss_reports_how_many_members_to_bring_back(int alive, int members, params string[] needed)
    {
        var state = TestClusters.CreateState(
            [
                .. Enumerable.Range(1, alive).Select(n => TestClusters.CreateEndpoint(
                    n, TestMembers.Status((ulong)n, 0), members, (ProbeOperation.Put, FailureReason.NoLeader, "etcdserver: no leader"))),
                .. Enumerable.Range(alive + 1, members - alive).Select(n => CreateRefusingEndpoint(n, members)),
            ],
            writable: false,
            clusterFailure: FailureReason.NoLeader);

        Diagnosis.Diagnose(state).Findings.Single(f => f.Runbook == "EtcdQuorumLost").Text.Should()
            .Mention(["quorum lost", $"{alive} of {members}", "3", .. needed]);
    }

    [Fact]
    public void Responding_member_that_completes_no_write_does_not_prove_a_lost_quorum() =>
        Diagnosis.Diagnose(TestClusters.CreateState(
            [TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1), 1, (ProbeOperation.Put, FailureReason.Timeout, "timeout"))],
            writable: false,
            stateOverrides: (1, EndpointState.WriteStalled, StallLocation.Undetermined)))
            .Findings.Single(f => f.Runbook == "EtcdQuorumLost").Summary.Should().Mention("may");

    [Fact]
    public void Headline_does_not_call_the_cluster_writable_just_after_several_members_failed() =>
        TestClusters.CreateReport(TestClusters.CreateState([.. Enumerable.Range(1, 3).Select(n => CreateRefusingEndpoint(n, 3))]))
            .Headline.Should().Mention("m1:2379", ProcessCauses.Down.PresentTense).And.NotContain("writable");

    /// <summary>Two of three members were just killed, so the last acknowledged write is still recent.</summary>
    [Fact]
    public void Acknowledged_writes_without_a_visible_quorum_report_members_as_apparently_unavailable()
    {
        var state = TestClusters.CreateState(
            [TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1), 3), CreateRefusingEndpoint(2, 3), CreateRefusingEndpoint(3, 3)]);

        var acknowledged = state with { View = state.View with { FailureTolerance = 0 } };

        Diagnosis.Diagnose(acknowledged).Findings.Single(f => f.Runbook == "EtcdFaultToleranceExhausted").Text.Should()
            .Mention("writes", "succeed", "m2", "m3", "appear");
    }

    [Fact]
    public void Leaderless_member_without_failed_requests_is_reported_as_having_no_leader()
    {
        var state = TestClusters.CreateState(
            [TestClusters.CreateEndpoint(1, TestMembers.Status(1, 0), 3), CreateRefusingEndpoint(2, 3), CreateRefusingEndpoint(3, 3)],
            writable: false, clusterFailure: FailureReason.NoLeader);

        Diagnosis.Diagnose(state).Findings.Should().ContainSingle(f => f.Endpoint == "m1:2379")
            .Which.Should().BeEquivalentTo(new { Cause = new { Name = "no_leader" }, Evidence = "" });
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
        diagnosed.Findings.Should().ContainSingle().Which.Text.Should().Mention("m4:2379", "learner", "7 entries");
        state.View.Voters.Should().HaveCount(3);
    }

    [Fact]
    public void Unprobed_members_are_listed_and_the_cluster_stays_healthy()
    {
        var diagnosed = Diagnosis.Diagnose(
            TestClusters.CreateState(
                [TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1)), TestClusters.CreateEndpoint(2, TestMembers.Status(2, 1))]));

        diagnosed.IsHealthy.Should().BeTrue();
        diagnosed.Findings.Should().ContainSingle().Which.Text.Should().Mention("not probed", "m3").And.NotContainAny("m1", "m2");
    }

    [Fact]
    public void Two_member_cluster_gets_a_note_that_it_tolerates_no_failure()
    {
        var diagnosed = Diagnosis.Diagnose(
            TestClusters.CreateState([.. new[] { 1, 2 }.Select(n => TestClusters.CreateEndpoint(n, TestMembers.Status((ulong)n, 1), 2))]));

        diagnosed.IsHealthy.Should().BeTrue();
        diagnosed.Findings.Should().ContainSingle().Which.Should()
            .BeEquivalentTo(new { Level = Severity.Info, Runbook = "EtcdFaultToleranceExhausted" });
    }

    [Fact]
    public void Alarm_finding_names_the_member_that_the_alarm_was_raised_for()
    {
        var alarmed = TestMembers.Status(1, 1) with { Alarms = [new MemberAlarm(AlarmKind.NoSpace, 2)] };
        var diagnosed = Diagnosis.Diagnose(TestClusters.CreateState([TestClusters.CreateEndpoint(1, alarmed, 1)]));

        diagnosed.Findings.Should().Contain(f => f.Runbook == "EtcdAlarmNoSpace" && f.Text.Mentions("m1:2379", "NOSPACE", "for 2"));
    }

    [Fact]
    public void Alarm_without_a_member_ID_is_raised_for_the_cluster()
    {
        var alarmed = TestMembers.Status(1, 1) with { Alarms = [new MemberAlarm(AlarmKind.Corrupt, 0)] };
        var diagnosed = Diagnosis.Diagnose(TestClusters.CreateState([TestClusters.CreateEndpoint(1, alarmed, 1)]));

        diagnosed.Findings.Should().Contain(f => f.Text.Mentions("CORRUPT", "raised for the cluster"));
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

        Diagnosis.Diagnose(TestClusters.CreateState([endpoint])).Findings.Should().SatisfyRespectively(
            peer => peer.Text.Should().Mention("peer certificate", "m1:2379", "expires", "2026-03-01 08:00 UTC"),
            client => client.Text.Should().Mention("client certificate", "m1:2379", "expired", "2026-03-01 02:59 UTC"),
            server => server.Text.Should().Mention("certificate", "m1:2379", "expires", "2026-03-14 03:00 UTC").And.NotContain("CA"),
            ca => ca.Text.Should().Mention("CA certificate", "m1:2379", "expires", "2026-03-03 03:00 UTC"));
    }

    /// <summary>The exporter knows its own certificate before it has connected, so that finding is the older one.</summary>
    [Theory]
    [InlineData(5, 5, "client")]
    [InlineData(5, 6, "client")]
    [InlineData(5, 25, "exporter")] // Only the exporter's certificate is critical.
    [InlineData(48, 480, "exporter")]
    public void Certificate_of_etcd_is_renewed_first_if_it_expires_with_that_of_the_exporter(int exporterHours, int etcdHours, string cause)
    {
        var sequence = new DiagnosisSequence();
        var connecting = TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1), 1) with { ClientCertificate = ExpiringIn(exporterHours) };
        var connected = connecting with { ServerCertificate = ExpiringIn(etcdHours) };
        sequence.Run(TestClusters.CreateState([connecting]), seconds: 2);

        sequence.Run(TestClusters.CreateState([connected]), seconds: 2)[^1].FirstStep!.Cause.Name.Should().Be(cause);

        static CertificateValidity ExpiringIn(int hours) =>
            new(TestClusters.Now.AddYears(-1), TestClusters.Now.AddHours(hours), TestClusters.Now.AddHours(hours));
    }

    [Fact]
    public void Consistency_violation_is_reported_for_one_hour()
    {
        ClusterState CreateStateWithViolation(int minutesAgo) => TestClusters.Healthy() with
        {
            Violations = [new RecordedViolation(
                TestClusters.Now.AddMinutes(-minutesAgo), new ConsistencyViolation(ViolationKind.LostWrite, "what"))],
        };

        Diagnosis.Diagnose(CreateStateWithViolation(59)).Findings.Should().ContainSingle().Which.Text.Should()
            .Mention("2026-03-01 02:01:00 UTC", "lost_write", "what");
        Diagnosis.Diagnose(CreateStateWithViolation(61)).Findings.Should().BeEmpty();
    }

    [Fact]
    public void Member_list_over_the_discovery_limit_produces_one_warning()
    {
        var finding = Diagnosis.Diagnose(TestClusters.Healthy() with { MembersOverDiscoveryLimit = 1968 }).Findings.Should().ContainSingle()
            .Subject;

        finding.Level.Should().Be(Severity.Warning);
        finding.Text.Should().Mention("discovery limit", "32", "1968");
    }

    private static EndpointSnapshot CreateRefusingEndpoint(int n, int members)
    {
        var refused = (ProbeOperation o) => (o, FailureReason.Connect, "connection refused");
        return TestClusters.CreateEndpoint(
            n, null, members, refused(ProbeOperation.Put), refused(ProbeOperation.Get), refused(ProbeOperation.GetLocal),
            refused(ProbeOperation.Status));
    }
}
