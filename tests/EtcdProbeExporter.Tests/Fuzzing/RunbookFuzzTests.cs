using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Runbooks;
using EtcdProbeExporter.Tests.StatusPage;

namespace EtcdProbeExporter.Tests.Fuzzing;

/// <summary>Runbook text and substituted values must never inject HTML markup or shell syntax.</summary>
public sealed class RunbookFuzzTests
{
    private static readonly string[] Runbooks =
        [.. new[] { "EtcdEndpointWriteStalled", "EtcdDiskStalled", "EtcdProbeInternalError" }.Select(
            name => ShippedFiles.FindRunbook(name)!)];

    private static readonly string[] Fragments =
    [
        "\n", "\n\n", "```", "`", "**", "*", "|", "|---|", "- ", "  ", "# ", "## ", "[", "](", "x.md)", "</p>", "<script>", "\"", "'",
        "### ", "1. ", "x.md#a)", "#a)", "https://a/\"><script>)", "\\|",
        "&lt;", "{member}", "{", "export ETCDCTL_ENDPOINTS=a,b", "EtcdNoLeader", "EtcdUnknown", "\u2028", "\0", "\r", "\ud83d",
    ];

    [Fact]
    public void Mutated_runbook_renders_as_well_formed_html_without_scripts() => Fuzz.Run(4_000, random =>
    {
        var text = Runbooks[random.Next(Runbooks.Length)];
        var begin = random.Next(text.Length);
        text = random.Mutate(text[begin..Math.Min(text.Length, begin + 1500)], Fragments);

        var html = new HtmlBuilder();
        new RunbookHtmlWriter(html, new RunbookSubstitutions(new RunbookContext()), "?cluster=a&endpoint=\"b")
            .WriteBlocks(MarkdownParser.Parse(text));

        HtmlInspector.EnsureWellFormed(html.ToString());
        if (html.ToString().Contains("<script", StringComparison.OrdinalIgnoreCase))
        {
            throw new InvalidOperationException($"markup was injected by {text}");
        }
    });

    /// <summary>Checks that a shell would read the quoted value unchanged, using a minimal parser for single quotes.</summary>
    [Fact]
    public void Random_value_is_quoted_as_a_single_shell_word() => Fuzz.Run(40_000, random =>
    {
        var value = random.NextText(12, "'\\\"$`;&|<>()*?[]{}!#~ \t=%@");

        if (Shell.Quote(value) is { } quoted && ParseShellWord(quoted) != value)
        {
            throw new InvalidOperationException($"{quoted} does not unquote to {value}");
        }
    });

    private static string? ParseShellWord(string quoted)
    {
        var (text, inQuotes) = (new System.Text.StringBuilder(), false);
        for (var i = 0; i < quoted.Length; i++)
        {
            if (quoted[i] == '\'')
            {
                inQuotes = !inQuotes;
            }
            else if (!inQuotes && quoted[i] == '\\')
            {
                text.Append(quoted[++i]);
            }
            else if (inQuotes || char.IsAsciiLetterOrDigit(quoted[i]) || "_./:,@%+=-".Contains(quoted[i]))
            {
                text.Append(quoted[i]);
            }
            else
            {
                return null; // An unquoted shell metacharacter.
            }
        }

        return inQuotes ? null : text.ToString();
    }
}
