using System.Text;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Views;

/// <summary>Runbooks for a terminal: prose is broken at its width, commands never, so that they can be copied. Pure.</summary>
internal static class RunbookText
{
    /// <summary>Longer lines are hard to read.</summary>
    private const int Widest = 100;

    /// <summary>Stands for a space within a command while lines are broken.</summary>
    private const char Unbroken = '\u00a0';

    /// <summary>Null: there is no such runbook.</summary>
    /// <param name="values">What is known of the cluster that it is for.</param>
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
                // Commands are set off, so that it shows where to begin with the mouse and where to end.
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

    /// <summary>The names of all, with what they are about.</summary>
    public static string List()
    {
        var alerts = Alerts.All.DistinctBy(alert => alert.Name).OrderBy(alert => alert.Name, StringComparer.Ordinal).ToList();
        var column = alerts.Max(alert => alert.Name.Length) + 2;
        return string.Concat(alerts.Select(alert => $"{alert.Name.PadRight(column)}{alert.Summary}\n"));
    }
}

/// <summary>
/// The line that prints the runbook of a finding with the cluster's own addresses, to be pasted where <c>check</c> was called. Never a
/// password: the runbook has no use for one. Pure.
/// </summary>
internal static class RunbookLine
{
    /// <param name="round">Of the same cluster; its endpoints are those that were found, too.</param>
    public static string Of(Finding finding, Round round, ClusterConfiguration cluster)
    {
        var (tls, addresses) = (cluster.Tls, round.Endpoints.Select(e => e.Probes.Address).ToList());

        // Beside an option for TLS an address without a scheme is https.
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
