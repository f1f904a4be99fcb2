using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Recorder.Diagnoses;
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

        var text = lasting.Select(diagnosis => AlertDiagnosis.Create(diagnosis)!.Text).Distinct().Should().ContainSingle().Subject;

        var problem = lasting[0].Problem!;
        problem.Cause!.Name.Should().Be(cause);
        text.Should().Contain(problem.Headline ?? problem.Cause.PresentTense).And.Mention(facts).And.NotContainAny(Members.Except(facts));
        lasting.Should().AllSatisfy(diagnosis => AlertDiagnosis.Create(diagnosis)!.FirstStep.Should().Be(diagnosis.FirstStep!.Text));
    }

    [Theory]
    [InlineData("leader-disk-hangs", "EtcdDiskStalled", "m0", true)]
    [InlineData("leader-disk-hangs", "EtcdEndpointWriteStalled", "m0", true)]
    [InlineData("leader-disk-hangs", "EtcdDiskStalled", "m1", false)]
    [InlineData("leader-disk-hangs", "EtcdConsistencyViolation", "", false)]
    [InlineData("leader-disk-hangs", "EtcdWriteErrorBudgetBurn", "", false)]
    [InlineData("very-slow-disks", "EtcdBackendCommitSlow", "m1", true)]
    [InlineData("very-slow-disks", "EtcdWriteLatencyBudgetBurn", "", true)]
    [InlineData("leader-starved-of-cpu", "EtcdWalFsyncSlow", "m0", true)]
    [InlineData("two-members-killed", "EtcdWriteErrorBudgetBurn", "", true)]
    [InlineData("leader-starved-of-cpu", "EtcdHeartbeatsLate", "m0", true)]
    [InlineData("two-members-killed", "EtcdEndpointDown", "m0", true)]
    [InlineData("two-members-killed", "EtcdEndpointDown", "m2", false)]
    [InlineData("two-members-killed", "EtcdWalFsyncSlow", "m1", false)]
    [InlineData("two-members-killed", "EtcdAlarmNoSpace", "", false)]
    [InlineData("very-slow-disks", "EtcdFrequentLeaderChanges", "", true)]
    public void Diagnosis_explains_only_the_alerts_that_follow_from_it(string scenario, string alert, string member, bool isExplained) =>
        new Replay(InputRecording.Load(scenario), scrapeInterval: null).Evaluations.Where(e => e.Time is > 30 and < 45)
            .Select(evaluation => ExplainedAlerts.Find(evaluation.Diagnosis).Contains((alert, member)))
            .Distinct().Should().Equal(isExplained);

    [Theory]
    [InlineData("leader-disk-hangs", true)]
    [InlineData("two-members-killed", true)]
    [InlineData("all-disks-slow", false)]
    public void Failing_member_replaces_the_steps_that_restart_or_defragment_another(string scenario, bool isReplaced)
    {
        var diagnosis = new Replay(InputRecording.Load(scenario), scrapeInterval: null).Evaluations.First(e => e.Time > 40).Diagnosis;
        (string, string)[] warnings = [("EtcdVersionsDiffer", ""), ("EtcdDatabaseFragmented", "m1"), ("EtcdWatchStarved", "m1")];

        diagnosis.Problem.Should().NotBeNull();
        ExplainedAlerts.Find(diagnosis).Intersect(warnings).Should().HaveCount(isReplaced ? warnings.Length : 0);
    }

    [Fact]
    public void Evidence_about_data_replaces_the_steps_that_move_clients_or_start_or_defragment_a_member()
    {
        var diagnosis = new Replay(InputRecording.Load("corrupted-key"), scrapeInterval: null).Evaluations
            .Select(evaluation => evaluation.Diagnosis).First(candidate => candidate.Problem is { IsAboutData: true });

        ExplainedAlerts.Find(diagnosis).Should().Contain(Members.Select(member => ("EtcdWalFsyncSlow", member)))
            .And.Contain([("EtcdDatabaseFragmented", "m0"), ("EtcdEndpointDown", "m0")]).And.NotContain(("EtcdDiskStalled", "m0"));
    }

    [Theory]
    [InlineData("compaction")]
    [InlineData("many-clients")]
    [InlineData("open-files-nearly-exhausted")]
    public void Cluster_that_serves_its_clients_has_no_diagnosis(string scenario) =>
        new Replay(InputRecording.Load(scenario), scrapeInterval: null).Evaluations
            .Select(evaluation => AlertDiagnosis.Create(evaluation.Diagnosis)).Should().OnlyContain(diagnosis => diagnosis == null);
}
