using System.Net;
using System.Text.Encodings.Web;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Runbooks;
using Markdig.Syntax;

namespace EtcdProbeExporter.Tests.Runbooks;

/// <summary>Tests how Markdown and cluster values appear on the page and in the terminal.</summary>
public sealed class RunbookRenderingTests
{
    private const string Procedure = """
        # A procedure

        Introduction.

        ## First part
        See [the steps](#the-steps), [a check](EtcdNoLeader.md#diagnosis), EtcdQuorumLost and [etcd](https://etcd.io/docs/).

        | Log line | Cause | Fix |
        |---|---|---|
        | `a \| b` | A pipe | |

        ### The steps
        1. Run this
           command:
           ```bash
           uptime     # the load
           ```
        2. Wait.
        """;

    [Fact]
    public void Page_has_anchors_links_tables_and_numbered_steps() => RenderPage(Procedure, new RunbookContext()).Should()
        .ContainAll(
            "<h1>A procedure</h1>\n<p>Introduction.</p>", "<h2 id=\"first-part\">First part</h2>", "<h3 id=\"the-steps\">The steps</h3>",
            "<a href=\"#the-steps\">the steps</a>", "<a href=\"EtcdNoLeader?cluster=a#diagnosis\">a check</a>",
            "<a href=\"EtcdQuorumLost?cluster=a\">", "<a href=\"https://etcd.io/docs/\" rel=\"noreferrer\">etcd</a>",
            "<code>a | b</code>", "<li>Run this command:<div", "<code>uptime</code> <small>the load</small>", "<li>Wait.</li>")
        .And.NotContain("Do now");

    [Fact]
    public void Code_inside_bold_text_keeps_its_markup() =>
        RenderPage("# A procedure\n\n**Skip the `export` lines.**", new RunbookContext()).Should()
            .Contain("<strong>Skip the <code>export</code> lines.</strong>");

    [Theory]
    [InlineData("<script>a</script>")]
    [InlineData("a <b>c</b> <https://d/> &lt;")]
    [InlineData("> a")]
    public void Raw_HTML_and_other_unsupported_syntax_stay_text(string markdown)
    {
        RenderPage(markdown, new RunbookContext()).Should().Contain($"<p>{HtmlEncoder.Default.Encode(markdown)}</p>");
        FormatText(markdown, new RunbookContext()).Should().EndWith($"  {markdown}\n");
    }

    [Fact]
    public void Link_with_another_scheme_is_only_text() =>
        RenderPage("[a](javascript:b)", new RunbookContext()).Should().Contain("<p>a</p>");

    [Fact]
    public void Terminal_text_names_link_targets_and_table_columns() => FormatText(Procedure, new RunbookContext()).Should().Be("""
        Procedure
        A procedure

          Introduction.

        First part
          See the steps (see that section), a check (runbook EtcdNoLeader, "Diagnosis"), EtcdQuorumLost and
          etcd (https://etcd.io/docs/).

          - `a | b`
              Cause: A pipe

          The steps
          ---------
          1. Run this command:

            uptime     # the load

          2. Wait.

        """);

    [Fact]
    public void Only_a_page_that_runs_the_exporter_says_how_to_get_the_command_on_a_node()
    {
        const string Pointer = "\"Run the exporter's commands\"";

        Regex.Replace(FormatText("```\netcd-probe-exporter check\n```", new RunbookContext()), @"\s+", " ").Should().Contain(Pointer);
        FormatText("```\njournalctl -u etcd-probe-exporter -n 1\n```", new RunbookContext()).Should().NotContain("Platforms");
    }

    [Theory]
    [InlineData("if true; then\n  echo a  # b\nfi")]
    [InlineData("echo a \\\nb")]
    [InlineData("cat <<EOF\na\nEOF")]
    public void Command_that_spans_lines_is_copied_as_a_whole(string script) =>
        GetCommands(RenderPage($"```\n{script}\n```", new RunbookContext())).Should().Equal(script);

    [Fact]
    public void Members_are_requested_once_above_the_first_block_that_selects_them()
    {
        const string Block = "```\nexport ETCDCTL_ENDPOINTS=etcd1.invalid:2379\n```\n";
        const string Markdown = $"```\nuptime\n```\n{Block}{Block}";
        const string Order = @"(?s)uptime.*cluster full.*MEMBERS_\w+=.*export ETCDCTL_ENDPOINTS.*export ETCDCTL_ENDPOINTS";
        var context = new RunbookContext { Cluster = "full" };

        new[] { RenderPage(Markdown, context), FormatText(Markdown, context) }.Should().AllSatisfy(page =>
            page.Should().MatchRegex(Order).And.MatchRegex(@"MEMBERS_\w+=", Exactly.Once()));
        FormatText("```\netcdctl alarm list\n```", context).Should().NotContain("MEMBERS_");
    }

    [Fact]
    public void Block_without_a_command_has_no_copy_button() =>
        RenderPage("```\nexport ENDPOINT=etcd1.invalid:2379\n```", new RunbookContext()).Should()
            .Contain("export ENDPOINT=&lt;host1&gt;:2379").And.NotContain("<button>");

    [Fact]
    public void No_command_that_is_not_filled_in_shows_an_example_member() => Runbook.All
        .SelectMany(runbook => runbook.Blocks.Descendants<CodeBlock>()).SelectMany(block => block.GetCommands())
        .SelectMany(new RunbookSubstitutions(new RunbookContext()).ExpandCommand).Should()
        .NotContain(line => Regex.IsMatch(line, @"=m\d\b|\betcd-\d\b|etcd\d\.invalid"));

    [Fact]
    public void Markdown_has_the_same_commands_as_the_page() => Runbook.All.Should().AllSatisfy(runbook =>
    {
        var values = new RunbookSubstitutions(CreateContext("`a` $1") with { Cluster = "prod", Endpoints = ["a:2379"], HasUsers = true });

        var markdown = RunbookMarkdownFormatter.Format(ShippedFiles.FindRunbook(runbook.Name)!, values, "?cluster=prod");

        MarkdownParser.Parse(markdown).Descendants<CodeBlock>().SelectMany(block => block.GetCommands()).Should()
            .Equal(runbook.Blocks.Descendants<CodeBlock>().SelectMany(block => values.ExpandBlock(block.GetCommands())));
    });

    [Fact]
    public void Cluster_name_stays_text_in_Markdown() => RunbookMarkdownFormatter
        .Format("# A\n", new RunbookSubstitutions(new RunbookContext { Cluster = "[a](b)\n<i>" }), "")
        .Should().Be("# A\n\nThis runbook is for cluster \\[a\\](b) \\<i\\>.\n");

    [Fact]
    public void Here_document_is_not_indented_in_the_terminal() =>
        FormatText("```\ncat <<EOF\na\nEOF\n```", new RunbookContext()).Should().EndWith("\ncat <<EOF\na\nEOF\n");

    /// <summary>Cutting the value at its <c>#</c> would leave a quote open, which would unquote the value on the next line.</summary>
    [Fact]
    public void Member_name_that_looks_like_a_comment_stays_quoted()
    {
        const string Markdown = "```\nexport MEMBER=m1     # the member\n```";
        var context = CreateContext("a  # b");

        GetCommands(RenderPage(Markdown, context)).Should().Equal("export MEMBER='a  # b'");
        FormatText(Markdown, context).Should().EndWith("    export MEMBER='a  # b'\n");
    }

    [Fact]
    public void Member_name_is_not_interpreted_as_markup()
    {
        const string Name = "**a** `$NODE` [b](https://b/) {cluster} <i>";
        var context = new RunbookContext { Cluster = "a", Headline = Name, DoNow = Name, DoNowSection = new("Restore", "1-stop") };
        var runbook = Runbook.Parse("EtcdDiskStalled", "");

        Regex.Count(RunbookTextFormatter.Format(runbook, new RunbookSubstitutions(context), 100), Regex.Escape(Name)).Should().Be(2);
        var page = RunbookPage.Render(runbook, new RunbookSubstitutions(context), "");
        page.Should().NotContain("<i>");
        Regex.Count(WebUtility.HtmlDecode(page), Regex.Escape(Name)).Should().Be(2);
    }

    [Fact]
    public void Control_characters_in_a_member_name_do_not_reach_the_terminal() =>
        FormatText("", new RunbookContext { Headline = "a\nb\u001b[2J" }).Should().EndWith("\na\ufffdb\ufffd[2J\n");

    private static RunbookContext CreateContext(string member) => new()
    {
        Concerned = new() { Label = "a:2379", Address = "a:2379", Node = "a", Member = member, IsReplacementCandidate = true },
    };

    private static string RenderPage(string markdown, RunbookContext context) =>
        RunbookPage.Render(Runbook.Parse("Procedure", markdown), new RunbookSubstitutions(context), "?cluster=a");

    private static string FormatText(string markdown, RunbookContext context) =>
        RunbookTextFormatter.Format(Runbook.Parse("Procedure", markdown), new RunbookSubstitutions(context), 100);

    private static IEnumerable<string> GetCommands(string page) =>
        Regex.Matches(page, "<code>([^<]*)</code>").Select(match => WebUtility.HtmlDecode(match.Groups[1].Value));
}
