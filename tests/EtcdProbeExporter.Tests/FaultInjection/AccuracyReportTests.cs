using EtcdProbeExporter.Common;
using EtcdProbeExporter.FaultInjection.Trials;
using EtcdProbeExporter.FaultInjection.Reports;

namespace EtcdProbeExporter.Tests.FaultInjection;

public sealed class AccuracyReportTests
{
    private const string Page = $"before\n{AccuracyReport.BeginMarker}\nold\n{AccuracyReport.EndMarker}\nafter\n";

    private static readonly string Version = BuildInformation.Current.Version;

    private static readonly DateTimeOffset Start = new(2027, 1, 2, 3, 4, 5, TimeSpan.Zero);

    private static readonly TrialResult Correct = new()
    {
        Seed = 3,
        TrialNumber = 0,
        Faults = ["kill"],
        Releases = ["3.5-root"],
        MemberCount = 3,
        Security = "plain",
        IntervalSeconds = 5,
        TimeoutSeconds = 5,
        StartedAt = Start,
        Revision = "abc1234",
        Detections = [new FaultDetection("kill", 0, 5), new FaultDetection("kill", null, 5), new FaultDetection("kill", 1.25, 5)],
        ConfusionMatrix = [new ConfusionMatrixCell("kill", "unreachable", 7)],
    };

    private static readonly TrialResult Misclassified = Correct with
    {
        Seed = 4,
        TrialNumber = 1,
        Releases = ["3.4", "3.5"],
        Revision = "def5678",
        IntervalSeconds = 1,
        HasAlerting = true,
        Misclassifications = ["alerts: no ticket for EtcdEndpointDown"],
    };

    [Fact]
    public void Figures_count_misclassifications_alerts_and_default_settings() =>
        AccuracyReport.Format([Correct, Correct with { TrialNumber = 2, TimeoutSeconds = 1 }, Misclassified]).Split('\n').Should()
            .Equal(
            $"- **1 of 3 trials (33.3%) were misclassified** with {Version} on etcd 3.4, 3.5, "
                + "pooled from 2 seeds (3 at `abc1234`, 4 at `def5678`).",
            "- Of 1 trials with alerting, 0 sent a false page and 1 missed an expected alert.",
            "- 1 trials used the default interval and timeout, 0 of them with alerting.");

    [Fact]
    public void Figures_end_with_the_inconclusive_trials() =>
        AccuracyReport.Format([Correct], inconclusive: 2).Should().EndWith("- Inconclusive trials, which are not counted above: 2.");

    [Fact]
    public void Replay_keeps_the_evidence_of_the_first_attempt()
    {
        var directory = Directory.CreateTempSubdirectory("etcd-probe-results-");
        try
        {
            var store = new ResultStore(directory.FullName);
            var first = store.SaveEvidence("trial-1-2", "first");

            store.SaveEvidence("trial-1-2", "replay").Should().NotBe(first);
            File.ReadAllText(first).Should().Be("first");
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    [Fact]
    public void Store_pools_all_seeds_and_revisions_of_the_current_version_and_no_other_version()
    {
        var directory = Directory.CreateTempSubdirectory("etcd-probe-results-");
        try
        {
            var store = new ResultStore(directory.FullName);
            ResultStore.Append(store.CreateFilePath(Correct.Seed), Correct);
            ResultStore.Append(store.CreateFilePath(Misclassified.Seed), Misclassified);
            ResultStore.Append(Path.Combine(directory.FullName, "run-0.1.0_20260102-030405-seed5-1.jsonl"), Correct with { Seed = 5 });

            store.ReadTrials().Select(trial => trial.Seed).Should().BeEquivalentTo([Correct.Seed, Misclassified.Seed]);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Later_attempt_never_replaces_the_first_attempt(bool isReplay)
    {
        var later = Start.AddDays(1);

        ResultStore.SelectFirstAttempts(
            [Misclassified with { StartedAt = later, IsReplay = isReplay, Misclassifications = [] }, Misclassified])
            .Should().Equal(Misclassified);
    }

    [Fact]
    public void Replays_and_inconclusive_trials_do_not_count()
    {
        ResultStore.SelectFirstAttempts([Correct with { IsReplay = true }, Misclassified with { InconclusiveReason = "did not start" }])
            .Should().BeEmpty();
    }

    [Fact]
    public void Same_seed_and_number_with_other_faults_is_a_separate_trial() =>
        ResultStore.SelectFirstAttempts([Correct, Correct with { Faults = ["freeze"] }]).Should().HaveCount(2);

    [Fact]
    public void Result_line_omits_empty_fields_and_round_trips()
    {
        var line = ResultStore.Serialize(Correct);

        line.Should().NotContain("plan").And.NotContain("misclassifications").And.NotContain("tickets");
        ResultStore.Deserialize([line]).Should().ContainSingle().Which.Should().BeEquivalentTo(Correct);
    }

    [Fact]
    public void Update_replaces_only_the_text_between_the_markers()
    {
        AccuracyReport.TryUpdate(Page, "new", out var updated, out _).Should().BeTrue();

        updated.Should().Be(Page.Replace("old", "new", StringComparison.Ordinal));
    }

    [Fact]
    public void Update_fails_without_results()
    {
        AccuracyReport.TryUpdate(Page, AccuracyReport.Format([]), out _, out var error).Should().BeFalse();

        error.Should().StartWith("no first attempts");
    }

    [Theory]
    [InlineData(AccuracyReport.BeginMarker)]
    [InlineData(AccuracyReport.EndMarker)]
    [InlineData(AccuracyReport.EndMarker + AccuracyReport.BeginMarker)]
    public void Update_fails_without_both_markers_in_order(string page) =>
        AccuracyReport.TryUpdate(page, "new", out _, out _).Should().BeFalse();

    [Fact]
    public void Published_page_has_both_markers() =>
        AccuracyReport.TryUpdate(File.ReadAllText(AccuracyReport.ReadmePath), "new", out _, out _).Should().BeTrue();
}
