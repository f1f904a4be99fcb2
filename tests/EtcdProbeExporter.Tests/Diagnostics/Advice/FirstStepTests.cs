using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Stalls;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Reports.Json;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Incidents;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Diagnostics.Advice;

/// <summary>Tests the first step that findings recommend.</summary>
public sealed class FirstStepTests
{
    [Fact]
    public void Step_for_a_stalled_disk_names_the_member_and_the_sections()
    {
        var diagnosis = DiagnosisSequence.Sustain(TestClusters.HungLeader());
        var finding = diagnosis.Findings.First(f => f.Runbook == "EtcdEndpointWriteStalled");

        diagnosis.GetStep(finding)
            .Should().BeEquivalentTo(new { Action = RemediationAction.Stop, Member = "m1" });
        diagnosis.GetStepText(finding).Should().Mention("node m1", "WAL", "member m1", "Move the clients");
        diagnosis.GetStepText(finding).Should().NotContain("Stop a member", "packet loss between the peers looks the same at first");
        new FindingDocument(finding, diagnosis, new Uri("http://e/")).RunbookUrl.Should()
            .Be("http://e/runbooks/EtcdEndpointWriteStalled?cluster=prod&endpoint=m1%3A2379");
    }

    [Theory]
    [InlineData("etcd-0.etcd-headless.app.svc.cluster.local", "of the node of pod etcd-0 ")]
    [InlineData("db1.example.com", "of node db1.example.com ")]
    public void Step_does_not_call_a_pod_a_node(string host, string expected)
    {
        var state = TestClusters.HungLeader();
        var hung = state.Endpoints[0];
        var address = new EndpointAddress("http", host, 2379) { Name = hung.Label };
        state = state with { Endpoints = [hung with { Probes = hung.Probes with { Address = address } }, .. state.Endpoints.Skip(1)] };

        DiagnosisSequence.Sustain(state).FirstStep!.Text.Should().Contain(expected);
    }

    [Fact]
    public void Failing_writes_use_the_first_step_of_the_root_cause()
    {
        var hung = TestClusters.HungLeader();
        var state = hung with { Probes = TestClusters.CreateSnapshot(hung.Probes.Endpoints, writable: false, FailureReason.Timeout) };

        var diagnosis = DiagnosisSequence.Sustain(state);
        var findings = diagnosis.Findings;

        findings[0].Runbook.Should().Be("EtcdClusterWritesFailing");
        diagnosis.GetStep(findings[0]).Should().BeEquivalentTo(new { Action = RemediationAction.Stop, Member = "m1", Node = "m1" });
    }

    [Fact]
    public void Failing_writes_without_a_known_cause_use_their_own_first_step()
    {
        var healthy = TestClusters.Healthy();
        var state = healthy with { Probes = TestClusters.CreateSnapshot(healthy.Probes.Endpoints, writable: false, FailureReason.Timeout) };

        var diagnosis = Diagnosis.Diagnose(state);

        diagnosis.GetStep(diagnosis.Findings[0])!.Cause.Should().Be(ClusterCauses.WritesFailing);
    }

    [Fact]
    public void Unresponsive_member_is_investigated_before_a_slow_one()
    {
        var healthy = TestClusters.Healthy().Probes.Endpoints;
        var state = TestClusters.CreateState(
            healthy, stateOverrides: [(1, EndpointState.Slow, null), (2, EndpointState.Unresponsive, null)]);

        Diagnosis.Diagnose(state).FirstStep!.Endpoint.Should().Be("m2:2379");
    }

    /// <summary>Two members lost their data and bootstrapped an empty cluster (etcd issue 12227).</summary>
    [Theory]
    [InlineData(true, "original_cluster")]
    [InlineData(false, "foreign")]
    public void Member_that_kept_the_previous_cluster_ID_is_not_called_a_wrong_address(bool hasIdChanged, string cause)
    {
        var healthy = TestClusters.Healthy().Probes.Endpoints;
        var survivor = TestClusters.CreateEndpoint(1, TestMembers.Status(1, 0) with { ClusterId = 77 });
        var state = TestClusters.CreateState([survivor, .. healthy.Skip(1)]) with { PreviousClusterId = hasIdChanged ? 77UL : null };

        Diagnosis.Diagnose(state).FirstStep!.Cause.Name.Should().Be(cause);
    }

    [Theory]
    [InlineData(FailureReason.Connect, "connection refused")]
    [InlineData(FailureReason.Timeout, "timeout")]
    internal void Member_that_was_removed_and_added_again_is_started_instead_of_unconfigured(FailureReason reason, string detail)
    {
        ProbeOperation[] all = [ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status];
        ClusterMember[] list = [.. TestMembers.MemberList(2), new ClusterMember(9, "", [], false) { PeerUrls = ["http://m3:2380"] }];
        var others = TestClusters.Healthy().Probes.Endpoints.Take(2).Select(e => e with { Members = list });
        var replaced = TestClusters.CreateEndpoint(3, null, 3, [.. all.Select(o => (o, reason, detail))]);
        var state = TestClusters.CreateState([.. others, replaced]);

        var step = Diagnosis.Diagnose(state).FirstStep!;

        (step.Cause.Name, step.Action).Should().Be(("never_started", RemediationAction.Start));
        step.Text.Should().Mention("http://m3:2380");
    }

    [Fact]
    public void Only_actionable_findings_have_a_first_step()
    {
        var diagnosis = Diagnosis.Diagnose(TestClusters.HungLeader());
        var findings = diagnosis.Findings.ToList();

        findings.Should().HaveCountGreaterThan(2);
        findings.Should().OnlyContain(f => (f.Level == Severity.Info) == (diagnosis.GetStepText(f).Length == 0));
        findings.Should().OnlyContain(f => !diagnosis.GetStepText(f).Contains('{'));
    }

    [Fact]
    public void Incident_records_the_first_step_of_its_cause()
    {
        var recorder = new TestIncidentRecorder();
        recorder.Record(TestClusters.Healthy());
        recorder.RecordResampled(TestClusters.HungLeader(), 10);

        var step = recorder.LatestReport!.Diagnosis.FirstStep!;
        (step.Action, step.Member).Should().Be((RemediationAction.Stop, "m1"));
        recorder.LatestIncident.Cause.DoNow.Should().Be(step.Text);
    }

    [Fact]
    public void Incident_drops_a_stop_that_is_no_longer_advised()
    {
        var (recorder, hung) = (new TestIncidentRecorder(), TestClusters.HungLeader());
        recorder.RecordResampled(hung, 10);

        var unclear = hung with { Endpoints = [hung.Endpoints[0] with { Stall = StallLocation.Undetermined }, .. hung.Endpoints.Skip(1)] };
        recorder.Record(DiagnosisSequence.At(unclear, 110));

        recorder.LatestIncident.Cause.DoNow.Should().StartWith(Phrases.CauseNotDetermined);
    }

    [Fact]
    public void Headline_without_history_gives_durations_as_lower_bounds() =>
        TestClusters.CreateReport(TestClusters.HungLeader()).Headline.Should().Mention("through m1", Phrases.HaveFailed, "at least 5 s");
}
