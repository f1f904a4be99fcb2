using System.Text;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Views;

/// <summary>Formats runbooks for a terminal. Prose is wrapped, but commands are not, so that they can be copied.</summary>
internal static class RunbookText
{
    /// <summary>Longer lines are hard to read.</summary>
    private const int Widest = 100;

    /// <summary>Replaces spaces in inline code during wrapping, which keeps the code on one line.</summary>
    private const char Unbroken = '\u00a0';

    /// <summary>Formats a runbook, or returns null if there is no runbook with that name.</summary>
    /// <param name="values">The cluster's values to substitute.</param>
    public static string? Of(string name, RunbookValues values, int width)
    {
        if (Alerts.All.FirstOrDefault(alert => alert.Name == name) is not { } alert || ShippedFiles.Runbook(name) is not { } runbook)
        {
            return null;
        }

        var text = new StringBuilder(name).Append('\n');
        var facts = values.Facts;
        Line(text, facts.Wrong ?? alert.Summary, "", "");
        if (facts.Notice is { } notice && facts.Wrong is null)
        {
            Line(text, notice, "", "");
        }

        foreach (var section in RunbookSections.Of(runbook))
        {
            text.Append('\n').Append(section.Title).Append('\n');
            MarkdownBlock? before = null;
            foreach (var block in section.Title == DoNow.Section && facts.DoNow is { } step
                ? [new MarkdownBlock(MarkdownKind.Text, [step])]
                : section.Blocks)
            {
                // Blank lines around commands make them easier to select with a mouse.
                var isSetOff = before is not null && (before.Kind == MarkdownKind.Commands || block.Kind == MarkdownKind.Commands);
                text.Append(isSetOff ? "\n" : "");
                Block(block);
                before = block;
            }
        }

        return text.ToString();

        void Block(MarkdownBlock block)
        {
            switch (block.Kind)
            {
                case MarkdownKind.Commands:
                    text.AppendJoin("", block.Lines.SelectMany(values.Commands).Select(line => $"    {line}\n"));
                    break;
                case MarkdownKind.List:
                    Each(block.Lines, "  - ", "    ");
                    break;
                case MarkdownKind.Table:
                    Each(block.Lines.Skip(1).Select(Row), "  - ", "    ");
                    break;
                default:
                    Each(block.Lines, "  ", "  ");
                    break;
            }
        }

        void Each(IEnumerable<string> lines, string first, string others)
        {
            foreach (var line in lines)
            {
                Line(text, line, first, others);
            }
        }

        void Line(StringBuilder to, string line, string first, string others)
        {
            var words = string.Concat(Markdown.Spans(line).Select(span => span.Kind switch
            {
                SpanKind.Code => $"`{values.Code(span.Text).Replace(' ', Unbroken)}`",
                SpanKind.Text => values.Text(span.Text),
                _ => span.Text,
            }));
            to.Append(first).Append(WrappedText.Of(words, first.Length, others, Math.Min(width, Widest)).Replace(Unbroken, ' '));
        }
    }

    private static string Row(string row) => string.Join("; ", Markdown.Cells(row).Where(cell => cell.Length > 0));

    /// <summary>Lists the name and summary of every runbook.</summary>
    public static string List()
    {
        var alerts = Alerts.All.DistinctBy(alert => alert.Name).OrderBy(alert => alert.Name, StringComparer.Ordinal).ToList();
        var column = alerts.Max(alert => alert.Name.Length) + 2;
        return string.Concat(alerts.Select(alert => $"{alert.Name.PadRight(column)}{alert.Summary}\n"));
    }
}

/// <summary>
/// Builds the command line that prints a finding's runbook with the cluster's own addresses. It is meant to be pasted into the shell that
/// ran <c>check</c>. It never includes a password, because the runbook does not need one.
/// </summary>
internal static class RunbookLine
{
    /// <param name="round">The state of the same cluster, which also includes discovered endpoints.</param>
    public static string Of(Finding finding, Round round, ClusterConfiguration cluster)
    {
        var (tls, addresses) = (cluster.Tls, round.Endpoints.Select(e => e.Probes.Address).ToList());

        // If any TLS flag is given, an address without a scheme means https.
        var isPlain = addresses.TrueForAll(a => !a.IsTls) && (tls.CaFile ?? tls.CertFile) is null && !tls.InsecureSkipVerify;
        var endpoints = addresses.Select(a => (a.Name is null ? "" : $"{a.Name}=") + (isPlain ? a.Authority : a.ToString()));
        (string Flag, string? Value)[] flags =
        [
            (ClusterSettings.Endpoints.Flag!, string.Join(',', endpoints)),
            (TlsSettings.CaFile.Flag!, tls.CaFile),
            (TlsSettings.CertFile.Flag!, tls.CertFile),
            (TlsSettings.KeyFile.Flag!, tls.KeyFile),
            (AuthSettings.Username.Flag!, cluster.Auth?.Username),
            ("--endpoint", finding.Endpoint),
        ];
        var given = flags.Select(flag => (flag.Flag, Value: flag.Value is null ? null : RunbookValues.Quoted(flag.Value)))
            .Where(flag => flag.Value is not null).Select(flag => $" {flag.Flag} {flag.Value}");
        return $"etcd-probe-exporter runbook {finding.Runbook}{string.Concat(given)}"
            + (tls.InsecureSkipVerify ? $" {TlsSettings.InsecureSkipVerify.Flag}" : "");
    }
}
