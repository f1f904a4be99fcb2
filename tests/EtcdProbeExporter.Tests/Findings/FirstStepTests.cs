using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Tests.Views;

namespace EtcdProbeExporter.Tests.Findings;

/// <summary>Tests the first step that findings recommend.</summary>
public sealed class FirstStepTests
{
    [Fact]
    public void A_member_whose_disk_hangs_is_to_be_stopped_by_its_name()
    {
        var finding = Diagnosis.Of(Reported.HungLeader()).Findings.First(f => f.Runbook == "EtcdEndpointWriteStalled");

        finding.DoNow.Should().Be("Stop member m1 on node m1: its disk is hung. It serves no writes and does not participate in quorum. "
            + "Stopping it lets clients with other endpoints fail over.");
        finding.RunbookUrl(new Uri("http://e/")).Should()
            .Be("http://e/runbooks/EtcdEndpointWriteStalled?cluster=prod&endpoint=m1%3A2379");
    }

    [Fact]
    public void Where_writes_fail_the_first_step_is_that_of_the_cause()
    {
        var hung = Reported.HungLeader();
        var report = hung with { Probes = Reported.Snapshot(hung.Probes.Endpoints, writable: false, FailureReason.Timeout) };

        var findings = Diagnosis.Of(report).Findings;

        findings[0].Runbook.Should().Be("EtcdClusterWritesFailing");
        findings[0].DoNow.Should().StartWith("Stop member m1 on node m1");
    }

    [Fact]
    public void Where_writes_fail_for_no_other_reason_that_is_known_the_first_step_is_their_own()
    {
        var healthy = Reported.Healthy();
        var report = healthy with { Probes = Reported.Snapshot(healthy.Probes.Endpoints, writable: false, FailureReason.Timeout) };

        Diagnosis.Of(report).Findings[0].DoNow.Should().StartWith("Repair the first problem shown on the status page");
    }

    [Fact]
    public void Only_what_asks_for_action_has_a_first_step()
    {
        var findings = Diagnosis.Of(Reported.HungLeader()).Findings.ToList();

        findings.Should().HaveCountGreaterThan(2);
        findings.Should().OnlyContain(f => (f.Level == Severity.Info) == (f.DoNow.Length == 0));
        findings.Should().OnlyContain(f => !f.DoNow.Contains('{'));
    }

    [Fact]
    public void An_incident_keeps_the_first_step_of_its_cause()
    {
        var rounds = new WatchedRounds();
        rounds.Watch(Reported.Healthy());
        rounds.Watch(Reported.HungLeader());

        rounds.Newest.Cause.DoNow.Should().StartWith("Stop member m1 on node m1");
    }
}
