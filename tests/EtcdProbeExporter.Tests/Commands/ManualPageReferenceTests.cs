using System.Text;
using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Tests.Commands;

/// <summary>Verifies that the packaged man page matches the help text. Run with UPDATE_REFERENCE=1 to regenerate it.</summary>
public sealed class ManualPageReferenceTests
{
    private const string Head = """
        .\" Generated from --help. To regenerate: UPDATE_REFERENCE=1 dotnet test --filter Reference
        .TH ETCD\-PROBE\-EXPORTER 1 "" "" "User Commands"
        .SH NAME
        etcd\-probe\-exporter \- Prometheus exporter that probes etcd with writes and reads

        """;

    private const string Files = """
        .SH FILES
        .TP
        .I /etc/etcd\-probe\-exporter/clusters.yml
        Configuration file of the systemd service. Lists the clusters to probe.
        .TP
        .I /etc/default/etcd\-probe\-exporter
        Flags and environment variables for the systemd service.
        .TP
        .I /var/lib/etcd\-probe\-exporter
        State directory of the systemd service, for the optional journal.

        """;

    [Fact]
    public void The_manual_page_says_what_the_help_says() =>
        ReferenceFile.ShouldBe("deploy/debian/etcd-probe-exporter.1", Manual());

    private static string Manual()
    {
        // The paragraphs are the description, the usage, the examples, the flags, and finally the exit codes.
        var help = HelpText.Page.Split("\n\n");
        var text = new StringBuilder(Head)
            .Append(".SH DESCRIPTION\n").Append(Escaped(help[0])).Append('\n')
            .Append(".SH COMMANDS\n").Append(Entries(help[1]))
            .Append(".SH OPTIONS\n");
        foreach (var topic in SettingTable.Topics)
        {
            Section(topic.Heading, topic.Rows.Where(setting => setting.Flag is not null)
                .Select(setting => (HelpText.Names(setting), string.Join(' ', HelpText.Explanation(setting)))));
            text.Append(topic.Note is null ? "" : $".PP\n{Escaped(topic.Note)}\n");
        }

        Section("Flags for the rules subcommand:", Options("rules"));
        Section("Flags for the report subcommand:", Options("report"));
        Section("Flags for the runbook subcommand:", Options("runbook"));
        return text.Append(".SH EXAMPLES\n").Append(Entries(help[2]))
            .Append(Files)
            .Append(".SH EXIT STATUS\n").Append(Escaped(help[^1].Replace("Exit codes: ", "", StringComparison.Ordinal)))
            .ToString();

        void Section(string heading, IEnumerable<(string Names, string Explanation)> options)
        {
            text.Append(".SS ").Append(Escaped(heading.TrimEnd(':'))).Append('\n');
            foreach (var (names, explanation) in options)
            {
                text.Append(Entry(names, explanation));
            }
        }
    }

    private static IEnumerable<(string Names, string Explanation)> Options(string verb) =>
        Verb.Named(verb).Flags.Select(option => (HelpText.Names(option), option.Help));

    /// <summary>
    /// Converts a help paragraph to man page entries. Each entry is a command followed by a more deeply indented description.
    /// </summary>
    private static string Entries(string paragraph)
    {
        var text = new StringBuilder();
        var (typed, explanation) = ("", "");
        foreach (var line in paragraph.Split('\n').Skip(1).Append("  "))
        {
            if (typed.EndsWith('\\'))
            {
                typed = $"{typed[..^1]}{line.Trim()}";
            }
            else if (line.StartsWith("      ", StringComparison.Ordinal))
            {
                explanation += $" {line.Trim()}";
            }
            else
            {
                text.Append(typed.Length == 0 ? "" : Entry(typed, explanation.Trim()));
                (typed, explanation) = (line.Trim(), "");
            }
        }

        return text.ToString();
    }

    private static string Entry(string typed, string explanation) => $".TP\n\\fB{Escaped(typed)}\\fR\n{Escaped(explanation)}\n";

    /// <summary>
    /// Escapes backslashes, hyphens (so that they can be copied), and lines that would be read as requests. See groff(7).
    /// </summary>
    private static string Escaped(string text) => string.Join('\n', text
        .Replace("\\", "\\e", StringComparison.Ordinal)
        .Replace("-", "\\-", StringComparison.Ordinal)
        .Split('\n')
        .Select(line => line.StartsWith('.') || line.StartsWith('\'') ? $"\\&{line}" : line));
}
