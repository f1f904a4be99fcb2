using System.Text.RegularExpressions;
using EtcdProbeExporter.Rules;

namespace EtcdProbeExporter.Tests.Rules;

/// <summary>Tests the first steps that alerts and findings take from the runbooks.</summary>
public sealed class DoNowTests
{
    public static TheoryData<string> Names { get; } = [.. Alerts.All.Select(alert => alert.Name).Distinct()];

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_runbook_begins_with_one_sentence_for_each_case(string name)
    {
        var runbook = File.ReadAllText(Path.Combine(RuleFiles.Folder, "runbooks", name + ".md"));

        runbook.Should().StartWith($"# {name}\n\n## Do now\n");
        DoNow.Of(name).Cases.Should().NotBeEmpty().And.AllSatisfy(advice =>
        {
            advice.Sentence.Should().MatchRegex("^[A-Z].*[^.]\\.$").And.NotContain("`");
            advice.Sentence.Split(". ").Should().HaveCountLessThan(4, "a first step has at most three sentences");
            advice.Sentence.Length.Should().BeLessThan(200, "a first step must be readable on a phone");
            Regex.Matches(advice.Sentence, @"\{\w*\}").Select(m => m.Value).Should()
                .BeSubsetOf(["{endpoint}", "{member}", "{node}", "{cluster}"]);
        });
        DoNow.Of(name).Cases.SelectMany(advice => advice.When).Should().OnlyHaveUniqueItems();
        DoNow.Of(name).Cases[^1].When.Should().Equal("otherwise");
    }

    /// <summary>A step that refers to an endpoint needs labels that only per-endpoint alerts have.</summary>
    [Fact]
    public void Descriptions_end_with_it_and_use_only_labels_that_the_alert_has() => RuleFiles.Alerts.Should().AllSatisfy(alert =>
    {
        var (before, after) = alert.Annotations["description"].Split(" Do now: ") is [var what, var first] ? (what, first) : ("", "");

        after.Should().NotBeEmpty(alert.Alert);
        Regex.Matches(after, @"\$labels\.\w+").Select(m => m.Value).Where(label => !before.Contains(label)).Should().BeEmpty(alert.Alert);
        after.Should().NotMatchRegex(@"\{(endpoint|member|node|cluster)\}");
    });

    [Fact]
    public void The_do_now_placeholder_expands_to_the_default_sentence_of_the_runbook() => Alerts.All.Zip(RuleFiles.Alerts)
        .Where(pair => pair.First.Template.Contains("${do_now}", StringComparison.Ordinal)).Should().NotBeEmpty().And.AllSatisfy(pair =>
            pair.Second.Annotations["description"].Should()
                .Contain("Do now: " + DoNow.Of(pair.First.Name).Cases[^1].Sentence.Split('{')[0]));

    /// <summary>Only the exporter knows whether the cluster would keep quorum, so only its first step may give this advice.</summary>
    [Fact]
    public void No_description_advises_stopping_or_restarting_a_member() => RuleFiles.Alerts.Should().AllSatisfy(alert =>
        alert.Annotations["description"].Should()
            .NotMatchRegex(@"(?i)(?<!not |never )\b(stop|restart|kill) (the |that |this )?(member|etcd\b(?!-)|\{\{)", alert.Alert));

    [Fact]
    public void Every_place_where_a_member_hangs_has_its_sentence()
    {
        var known = DoNow.Of("EtcdEndpointWriteStalled");

        known.For(["disk"]).Should().Be(known.For(["log"])).And.Be(DoNow.Of("EtcdDiskStalled").For([])).And.StartWith("Stop member");
        known.For(["apply"]).Should().StartWith("Wait").And.Contain("do not restart");
        known.For(["nothing", "cluster"]).Should().StartWith("Wait, and do not restart any member");
        known.For(["unclear", "write_stalled"]).Should().Be(known.Cases[^1].Sentence);
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("# A\n\n## Do now\nGo.\n\n## More\nStay.\n", "Go.")]
    [InlineData("# A\n\n## Do now\n- disk: Stop.\n- otherwise: Go.", "Go.")]
    public void A_text_is_read_like_this(string runbook, string otherwise) => DoNow.Read(runbook).For(["x"]).Should().Be(otherwise);
}
