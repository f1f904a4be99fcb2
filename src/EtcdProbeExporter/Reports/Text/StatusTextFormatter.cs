using System.Text;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Reports.Json;
using EtcdProbeExporter.Runbooks;
using EtcdProbeExporter.Upgrade;

namespace EtcdProbeExporter.Reports.Text;

/// <summary>
/// Formats a cluster's status for a terminal. Problems and the first step come first, followed by each endpoint's probe results, the
/// members' own metrics and the equivalent of <c>etcdctl endpoint status -w table</c>.
/// </summary>
internal static class StatusTextFormatter
{
    private const string Red = "31";
    private const string Yellow = "33";
    private const string Green = "32";
    private const string Bold = "1";
    private const string Indent = "          ";

    /// <param name="useColor">Whether to emit ANSI escape sequences.</param>
    /// <param name="incident">The open incident reported by a running exporter, or null if none is known.</param>
    /// <param name="cluster">The connection settings to include in the runbook command, or null if they are unknown.</param>
    public static string Format(
        ClusterReport report, bool useColor, int width = 80, OpenIncidentDocument? incident = null, ClusterConfiguration? cluster = null)
    {
        var state = report.State;
        var text = new StringBuilder();
        var scope = DescribePartialView(state) is { } partial ? $" ({partial}): " : ": ";
        text.Append(Colorize(Bold, state.Name, useColor)).Append(scope)
            .Append(TextWrapper.Wrap(GetHeadline(report, incident), state.Name.Length + scope.Length, "  ", width));
        if (report.Diagnosis.FirstStep is { } step)
        {
            text.Append("  ").Append(Colorize(Bold, "first step:", useColor)).Append(' ')
                .Append(TextWrapper.WrapBeforeCommand(step.Text, step.Command, "  first step: ".Length, "  ", width));
        }

        if (report.Diagnosis.FirstStep is not null || incident is not null || report.Headline is not null
            || StatusWording.FindNotice(report.Diagnosis) is not null)
        {
            text.Append("  ");
            var since = incident is null ? ""
                : $"since {DisplayFormat.FormatTimestamp(incident.Began)}, for {DisplayFormat.FormatDuration(TimeSpan.FromSeconds(incident.DurationSeconds))}; now ";
            text.Append(TextWrapper.Wrap(since + ClusterSummary.Format(report.Diagnosis), 2, "  ", width));
        }

        text.Append('\n');
        if (report.Upgrade is { } upgrade)
        {
            WriteUpgrade(text, upgrade, useColor, width);
            if (report.Diagnosis.Findings.Count > 0)
            {
                text.Append('\n');
            }
        }

        if (report.Upgrade is null || report.Diagnosis.Findings.Count > 0)
        {
            WriteFindings(text, report.Diagnosis, useColor, width, cluster);
        }

        if (state.Probes.HasMembers)
        {
            text.Append(TextWrapper.Wrap(DescribeCoverage(state.View), 0, "", width));
        }

        if (report.Changes is { } changes)
        {
            text.Append('\n').Append(ChangeWording.FormatText(changes, width));
        }

        text.Append('\n');
        WriteTable(EndpointTable.CreateProbeTable(report.Diagnosis));
        if (state.Probes.Operations.Any(o => o.Last is not null))
        {
            text.Append("cluster probe: ")
                .AppendJoin(", ", state.Probes.Operations.Select(
                    o => $"{DisplayFormat.FormatOperation(o.Operation)} {DisplayFormat.FormatLatestResult(o)}")).Append('\n');
        }

        if (CurrentMetricsTable.Create(report.Diagnosis) is { } metrics)
        {
            MemberMetricsTextWriter.Write(text.Append('\n'), metrics, width, StyleCell);
        }

        if (state.Probes.HasMembers)
        {
            text.Append('\n');
            WriteTable(EndpointTable.CreateMemberTable(report.Diagnosis));
        }

        return text.ToString();

        void WriteTable(EndpointTable table) => TextTableWriter.Write(text, table, width, StyleCell);

        string StyleCell(string cell, Severity? level, bool isHeading)
        {
            if (isHeading)
            {
                return Colorize(Bold, cell, useColor);
            }

            return level is { } severity ? Colorize(GetColor(severity), cell, useColor) : cell;
        }
    }

    /// <summary>Describes the main problem, or summarizes the cluster if there is none.</summary>
    private static string GetHeadline(ClusterReport report, OpenIncidentDocument? incident)
    {
        var diagnosis = report.Diagnosis;

        // The exporter's sentence lacks the evidence about data that this check has found.
        var remote = StatusWording.FindDataEvidence(diagnosis) is null ? incident?.Sentence : null;
        if ((remote ?? report.Headline) is { } sentence)
        {
            return sentence;
        }

        if (diagnosis.MostUrgent is { } urgent)
        {
            return urgent.IsDegradation ? $"{urgent.Summary}." : $"{urgent.Text}.";
        }

        if (StatusWording.FindNotice(diagnosis) is { } notice)
        {
            return $"{notice.Summary}.";
        }

        return ClusterSummary.Format(diagnosis);
    }

    /// <summary>Says how many members the result covers. Returns null if it covers all of them, or if none was identified.</summary>
    private static string? DescribePartialView(ClusterState state)
    {
        if (!state.Probes.HasMembers)
        {
            return null;
        }

        if (state.View.Voters is not { } voters)
        {
            return state.View.Members.Count > 0 ? $"saw {state.View.Members.Count} of an unknown number of members" : null;
        }

        var covered = CountCovered(voters, state.View);
        return covered < voters.Count ? $"saw only {covered} of {voters.Count} voting members" : null;
    }

    /// <summary>Says how many voting members were probed. One that was not can be down without causing a finding.</summary>
    private static string DescribeCoverage(ClusterView view)
    {
        if (view.Voters is not { } voters)
        {
            return "The number of voting members is unknown, because no endpoint returned the member list.";
        }

        var covered = CountCovered(voters, view);
        var coverage = $"This result covers {covered} of {voters.Count} voting {(voters.Count == 1 ? "member" : "members")}.";
        return covered == voters.Count ? coverage : $"{coverage} To check them all, list each one's own address in the endpoints.";
    }

    /// <summary>A member that has become a separate cluster matches no voter, but it was probed.</summary>
    private static int CountCovered(IEnumerable<Voter> voters, ClusterView view) =>
        voters.Count(voter => voter.IsKnown || view.IsSplitOff(voter.Member));

    private static void WriteFindings(
        StringBuilder text, Diagnosis diagnosis, bool useColor, int width, ClusterConfiguration? cluster)
    {
        if (diagnosis.IsAllClear)
        {
            var result = DescribePartialView(diagnosis.State) is null
                ? Colorize(Green, "No problems found.", useColor)
                : "No problems found on the probed members. Another may be down.";
            text.Append(result).Append('\n');
        }
        else if (diagnosis.IsHealthy)
        {
            text.Append(TextWrapper.Wrap(StatusWording.GetNoticeSentence(diagnosis), 0, "", width));
        }

        foreach (var (finding, description, step, consequences) in diagnosis.FormatFindings())
        {
            var severityLabel = finding.Level switch
            {
                Severity.Critical => "CRITICAL",
                Severity.Warning => "WARNING ",
                _ => StatusWording.GetLabel(finding).PadRight("CRITICAL".Length),
            };
            text.Append(Colorize(StatusWording.IsNotice(finding) ? Bold : GetColor(finding.Level), severityLabel, useColor)).Append("  ")
                .Append(TextWrapper.Wrap($"{description} [{finding.Runbook}]", Indent.Length, Indent, width));
            if (step.Length > 0)
            {
                text.Append(Indent).Append(Colorize(Bold, "then:", useColor)).Append(' ')
                    .Append(TextWrapper.WrapBeforeCommand(
                        step, diagnosis.GetStep(finding)?.Command, Indent.Length + "then: ".Length, Indent, width));
            }

            foreach (var consequence in consequences)
            {
                text.Append(Indent).Append("- ").Append(TextWrapper.Wrap(consequence.Summary, Indent.Length + 2, Indent + "  ", width));
            }
        }

        if (diagnosis.MostUrgent is { } first)
        {
            text.Append(Colorize(Bold, "runbook:", useColor)).Append(' ')
                .Append(cluster is null ? RunbookLink.GetCommand(first.Runbook) : RunbookCommandLine.Build(first, diagnosis.State, cluster))
                .Append('\n');
        }
    }

    private static void WriteUpgrade(StringBuilder text, UpgradePlan upgrade, bool useColor, int width)
    {
        var status = upgrade.IsReady ? "READY" : "NOT READY";
        text.Append(Colorize(Bold, status, useColor)).Append(' ', Indent.Length - status.Length)
            .Append(TextWrapper.Wrap(upgrade.Summary, Indent.Length, Indent, width));
        text.Append(Indent).Append(upgrade.GuideUrl).Append('\n');
        foreach (var advice in upgrade.Advice.OrderByDescending(advice => advice.IsBlocker))
        {
            var label = advice.IsBlocker ? Colorize(Red, "BLOCKER ", useColor) : Colorize(Green, "note    ", useColor);
            text.Append(label).Append("  ").Append(TextWrapper.Wrap(advice.Text, Indent.Length, Indent, width));
            if (advice.Source is not null && advice.Source != upgrade.GuideUrl)
            {
                text.Append(Indent).Append(advice.Source).Append('\n');
            }
        }
    }

    private static string GetColor(Severity level) => level switch
    {
        Severity.Critical => Red,
        Severity.Warning => Yellow,
        _ => Green,
    };

    private static string Colorize(string code, string text, bool useColor) => useColor ? $"\e[{code}m{text}\e[0m" : text;
}
