using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Views;

namespace EtcdProbeExporter.Tests.Fuzzing;

/// <summary>Runbook text and substituted values must never inject HTML markup or shell syntax.</summary>
public sealed class RunbookFuzzTests
{
    private static readonly string[] Runbooks =
        [.. new[] { "EtcdEndpointWriteStalled", "EtcdDiskStalled", "EtcdProbeInternalError" }.Select(name => ShippedFiles.Runbook(name)!)];

    private static readonly string[] Pieces =
    [
        "\n", "\n\n", "```", "`", "**", "*", "|", "|---|", "- ", "  ", "# ", "## ", "[", "](", "x.md)", "</p>", "<script>", "\"", "'",
        "&lt;", "{member}", "{", "export ETCDCTL_ENDPOINTS=a,b", "EtcdNoLeader", "EtcdUnknown", "\u2028", "\0", "\r", "\ud83d",
    ];

    [Fact]
    public void Any_text_becomes_a_page_of_closed_elements() => Fuzz.Run(4_000, random =>
    {
        var text = Runbooks[random.Next(Runbooks.Length)];
        var begin = random.Next(text.Length);
        text = random.Mutated(text[begin..Math.Min(text.Length, begin + 1500)], Pieces);

        var html = new HtmlText();
        RunbookPage.Write(html, Markdown.Read(text), new RunbookValues(new RunbookFacts()), "?cluster=a&endpoint=\"b");

        WellFormed.Check(html.ToString());
        if (html.ToString().Contains("<script", StringComparison.OrdinalIgnoreCase))
        {
            throw new InvalidOperationException($"markup was injected by {text}");
        }
    });

    /// <summary>Checks that a shell would read the quoted value unchanged, using a minimal parser for single quotes.</summary>
    [Fact]
    public void Any_value_is_one_word_of_a_shell() => Fuzz.Run(40_000, random =>
    {
        var value = random.Text(12, "'\\\"$`;&|<>()*?[]{}!#~ \t=%@");

        if (RunbookValues.Quoted(value) is { } quoted && Word(quoted) != value)
        {
            throw new InvalidOperationException($"{quoted} does not unquote to {value}");
        }
    });

    private static string? Word(string quoted)
    {
        var (text, inside) = (new System.Text.StringBuilder(), false);
        for (var i = 0; i < quoted.Length; i++)
        {
            if (quoted[i] == '\'')
            {
                inside = !inside;
            }
            else if (!inside && quoted[i] == '\\')
            {
                text.Append(quoted[++i]);
            }
            else if (inside || char.IsAsciiLetterOrDigit(quoted[i]) || "_./:,@%+=-".Contains(quoted[i]))
            {
                text.Append(quoted[i]);
            }
            else
            {
                return null; // An unquoted shell metacharacter.
            }
        }

        return inside ? null : text.ToString();
    }
}
