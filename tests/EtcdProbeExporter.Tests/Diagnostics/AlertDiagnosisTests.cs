using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.FaultInjection.Recorder.Diagnoses;
using EtcdProbeExporter.Tests.Diagnostics.Scorecard;

namespace EtcdProbeExporter.Tests.Diagnostics;

public sealed class AlertDiagnosisTests
{
    private static readonly string[] Members = ["m0", "m1", "m2"];

    /// <summary>The text is a label value, so each change creates a series.</summary>
    [Theory]
    [InlineData("very-slow-disks", "slow_disk", "WAL fsync", "all members", "m0")]
    [InlineData("all-disks-slow", "slow_disk", "WAL fsync", "all members")]
    [InlineData("leader-disk-hangs", "disk_hangs", "m0")]
    [InlineData("two-members-killed", "down", "m0", "m2", Phrases.SameProblem, "quorum")]
    [InlineData("leader-starved-of-cpu", "cpu_starvation", "m0", "CPU")]
    public void Lasting_fault_has_one_diagnosis_with_the_step_of_the_status_page(string scenario, string cause, params string[] facts)
    {
        var replay = new Replay(InputRecording.Load(scenario), scrapeInterval: null);
        var lasting = replay.Evaluations.Where(e => e.Time is > 30 and < 45).Select(evaluation => evaluation.Diagnosis).ToList();

        var text = lasting.Select(diagnosis => AlertDiagnosis.Format(diagnosis)).Distinct().Should().ContainSingle().Subject;

        var problem = lasting[0].Problem!;
        problem.Cause!.Name.Should().Be(cause);
        text.Should().Contain(problem.Headline ?? problem.Cause.PresentTense).And.Mention(facts).And.NotContainAny(Members.Except(facts));
        lasting.Should().AllSatisfy(diagnosis => diagnosis.ProblemStep!.Text.Should().Be(diagnosis.FirstStep!.Text));
    }

    /// <summary>The alert names the member that raised the alarm, which need not be the one whose finding ranks first.</summary>
    [Fact]
    public void Diagnosis_of_a_full_database_names_no_member_and_leads_to_defragmenting_and_disarming()
    {
        var full = new Replay(InputRecording.Load("quota-exceeded"), scrapeInterval: null).Evaluations
            .Select(evaluation => evaluation.Diagnosis).Last(diagnosis => diagnosis.Problem?.Cause?.Name is "no_space" or "fragmented");

        AlertDiagnosis.Format(full).Should().Be("The cluster is out of database space.");
        full.ProblemStep!.Text.Should().MatchRegex("[Dd]efragment.*Disarm");
    }

    [Theory]
    [InlineData("compaction")]
    [InlineData("many-clients")]
    [InlineData("open-files-nearly-exhausted")]
    public void Cluster_that_serves_its_clients_has_no_diagnosis(string scenario) =>
        new Replay(InputRecording.Load(scenario), scrapeInterval: null).Evaluations
            .Select(evaluation => AlertDiagnosis.Format(evaluation.Diagnosis)).Should().OnlyContain(diagnosis => diagnosis == null);
}
