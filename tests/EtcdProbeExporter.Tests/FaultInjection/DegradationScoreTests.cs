using EtcdProbeExporter.FaultInjection;
using EtcdProbeExporter.FaultInjection.Degradation;
using EtcdProbeExporter.FaultInjection.Reports;

namespace EtcdProbeExporter.Tests.FaultInjection;

public sealed class DegradationScoreTests
{
    private static readonly ExpectedDiagnosis Expected = new("slow_disk", ["a:2379"]);
    private static readonly ReportedStep Right = new("relieve", "slow_disk", "a:2379", "Reduce other I/O.");
    private static readonly ReportedStep WrongMember = Right with { Endpoint = "b:2379" };
    private static readonly ReportedStep WrongCause = Right with { Cause = "cpu_starvation" };

    [Fact]
    public void Any_step_during_a_routine_operation_is_a_false_alarm()
    {
        AdviceSample[] quiet = [new(1, null, ""), new(80, null, "")];

        DegradationScore.Evaluate(ExpectedDiagnosis.NoStep, quiet).IsRight.Should().BeTrue();
        DegradationScore.Evaluate(ExpectedDiagnosis.NoStep, [quiet[0], new(5, WrongCause, ""), quiet[1]]).IsRight.Should().BeFalse();
    }

    [Fact]
    public void Step_that_appears_once_and_stays_is_right_without_changes() =>
        Score((-1, null), (5, null), (12, Right), (60, Right with { Text = "new figures" }), (90, Right)).Should()
            .Be(new DegradationScore { IsRight = true, SecondsToRight = 12 });

    [Fact]
    public void Step_must_be_right_both_at_the_deadline_and_at_the_end()
    {
        Score((60, WrongMember), (61, Right), (90, Right)).IsRight.Should().BeFalse();
        Score((60, Right), (90, WrongCause)).IsRight.Should().BeFalse();
        Score((60, Right), (90, null)).IsRight.Should().BeFalse();
        Score().IsRight.Should().BeFalse();
    }

    [Fact]
    public void Another_cause_another_member_and_a_missing_step_are_changes() =>
        Score((5, WrongCause), (10, WrongMember), (15, Right), (20, null), (25, Right)).Should()
            .Be(new DegradationScore { IsRight = true, SecondsToRight = 15, Changes = 4, ChangesAfterRight = 2 });

    [Fact]
    public void Step_before_the_onset_is_recorded_but_is_not_a_detection() =>
        Score((-5, Right), (1, null)).Should().Be(new DegradationScore { HadEarlyStep = true });

    [Theory]
    [InlineData("wait", "Wait.", true, false)]
    [InlineData("look", "Read the log.", false, false)]
    [InlineData("look", "Follow \"Stop a member\".", false, true)]
    [InlineData("look", "Follow \"Restart a member\".", false, true)]
    [InlineData("look", "Follow \"Replace a member\".", false, true)]
    public void One_sample_is_enough_to_record_waiting_or_harm(string action, string text, bool advisedWaiting, bool isHarmful)
    {
        var score = Score((5, Right with { Action = action, Text = text }), (6, Right));

        (score.AdvisedWaiting, score.IsHarmful).Should().Be((advisedWaiting, isHarmful));
    }

    [Theory]
    [InlineData("Range requests grew to 90 per second.", true)]
    [InlineData("Put requests grew to 90 per second.", false)]
    [InlineData("", false)]
    public void Load_on_all_members_accepts_any_endpoint_but_needs_the_method_in_the_headline(string headline, bool isRight) =>
        new ExpectedDiagnosis("client_load", [], "Range")
            .Matches(new AdviceSample(60, WrongMember with { Cause = "client_load" }, headline)).Should().Be(isRight);

    [Fact]
    public void Report_counts_conclusive_trials_and_fills_only_its_own_block()
    {
        var right = new DegradationResult
        {
            Seed = 1,
            TrialNumber = 0,
            Kind = "slow disk",
            Release = "3.6",
            Revision = "abc",
            StartedAt = default,
            Score = Score((10, Right)),
        };
        var figures = DegradationReport.Format([right, right with { Score = Score((10, WrongCause)) }, right with { Score = null }]);
        var page = File.ReadAllText(AccuracyReport.ReadmePath);

        figures.Should().Contain("right in 1 of 2 trials (50%)").And.Contain("not counted: 1.")
            .And.Contain("| slow disk | 2 | 1 | 10s | 2 | 0 | 0 | 0 | 0 |");
        AccuracyReport.TryUpdate(page, figures, out var updated, out _, DegradationReport.BlockName).Should().BeTrue();
        updated.Should().Contain($"<!-- degradation:begin -->\n{figures}\n<!-- degradation:end -->").And.Contain("were misclassified");
    }

    [Fact]
    public void Consecutive_trials_cover_every_kind() =>
        Enumerable.Range(0, DegradationKinds.All.Count).Select(n => DegradationPlan.Create(DegradationKinds.All, ["3.5"], 1, n).Kind)
            .Should().Equal(DegradationKinds.All);

    [Theory]
    [InlineData("--degradation --trials 9 --seed 1 --fault-seconds 20", null)]
    [InlineData("--degradation --write", null)]
    [InlineData("--degradation --trials 0 --seed 1", "--trials: invalid value '0'")]
    [InlineData("--degradation --trials 2 --trial 1 --seed 1", "--trials cannot be combined with --trial or --agreement")]
    [InlineData("--degradation --agreement --seed 1", "--degradation cannot be combined with --agreement")]
    [InlineData("--minutes 3 --seed 1 --fault-seconds 20", "--fault-seconds requires --degradation")]
    public void Degradation_options_are_validated(string arguments, string? error) =>
        FaultInjectionOptions.Parse(arguments.Split(' ')).Error.Should().Be(error);

    private static DegradationScore Score(params (double Seconds, ReportedStep? Step)[] samples) =>
        DegradationScore.Evaluate(Expected, [.. samples.Select(s => new AdviceSample(s.Seconds, s.Step, ""))]);
}
