using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Reports.Text;

namespace EtcdProbeExporter.Cli.CheckData;

/// <summary>The output of <c>check-data</c>. It has no key and no value.</summary>
internal sealed record DataReport(DataVerdict Verdict, MemberData Data)
{
    private static readonly JsonSerializerOptions Indented =
        new() { WriteIndented = true, Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Whether the subject is a snapshot or a copied database, instead of a member's directory.</summary>
    public bool IsFile { get; init; }

    public DataSummary? Summary { get; init; }

    public IReadOnlyList<RunningMember> Members { get; init; } = [];

    public IReadOnlyList<FailedRequest> Failures { get; init; } = [];

    /// <summary>A running member may have committed between the first read and the scan.</summary>
    private long? Revision => Summary?.LastApplicationPut > Data.Revision ? Summary.LastApplicationPut : Data.Revision;

    private string FirstLine => (IsFile, Verdict.IsRefusal) switch
    {
        (false, false) when Verdict.NotTested.Count > 0 => $"OK to start, but some tests were not made: {Verdict.Explanation}.",
        (false, false) => $"OK to start: {Verdict.Explanation}.",
        (false, true) => $"Do not start: {Verdict.Explanation}.",
        (true, false) => $"OK: {Verdict.Explanation}.",
        (true, true) => $"Do not restore: {Verdict.Explanation}.",
    };

    /// <summary>The lines are not wrapped, because scripts read the first one.</summary>
    public string FormatVerdict()
    {
        var text = new StringBuilder(FirstLine).Append('\n');
        if (Verdict.Runbook is { } runbook)
        {
            text.Append($"Follow \"{runbook.FindHeading()}\" in the runbook {runbook.Page}: {RunbookLink.GetCommand(runbook.Page)}\n");
        }

        foreach (var tests in Verdict.NotTested.GroupBy(test => test.Why, test => test.Test.Label()))
        {
            text.Append($"Not tested: {string.Join(", ", tests)}, because {tests.Key}.\n");
        }

        foreach (var failure in Members.Count == 0 ? Failures : [])
        {
            text.Append($"  {failure.Address}: {failure.Error}\n");
        }

        return text.ToString();
    }

    public string FormatSummary(int width)
    {
        if (Data.IsEmpty && !IsFile && Members.Count == 0)
        {
            return "";
        }

        object?[] own =
            ["this data", Data.Wal?.ClusterId, Data.Wal?.MemberId, Revision, Summary?.ApplicationKeys, Summary?.LastApplicationPut];
        var running = Members.Select(member =>
            new object?[] { member.Address, member.ClusterId, member.MemberId, member.Revision, member.ApplicationKeys, null });
        var text = new StringBuilder("\n");
        TextTableWriter.Write(
            text,
            ["SOURCE", "CLUSTER ID", "MEMBER ID", "REVISION", "APPLICATION KEYS", "LAST APPLICATION PUT"],
            [.. running.Prepend(own).Select(row => Array.ConvertAll(row, value => new TableCell($"{value}")))],
            (Math.Max(width, 120), int.MaxValue),
            (cell, _, _) => cell);
        return text.ToString();
    }

    /// <summary>No field name occurs at two levels, so that a shell script can find a field with grep.</summary>
    public string FormatJson() => new JsonObject
    {
        ["verdict"] = Verdict.IsRefusal ? "refused" : "ok",
        ["reason"] = Verdict.Reason.Label(),
        ["message"] = FirstLine,
        ["runbook"] = Verdict.Runbook is { } runbook ? $"{runbook.Page}#{runbook.Anchor}" : null,
        ["safe_to_replace"] = Verdict.IsSafeToReplace,
        ["not_tested"] = new JsonArray([.. Verdict.NotTested.Select(FormatSkippedTest)]),
        ["data"] = new JsonObject
        {
            ["cluster_id"] = Data.Wal?.ClusterId.ToString(),
            ["member_id"] = Data.Wal?.MemberId.ToString(),
            ["revision"] = Revision,
            ["application_keys"] = Summary?.ApplicationKeys,
            ["last_application_put"] = Summary?.LastApplicationPut,
        },
        ["members"] = new JsonArray([.. Members.Select(FormatMember)]),
    }.ToJsonString(Indented) + "\n";

    private static JsonObject FormatSkippedTest(SkippedTest test) => new() { ["test"] = test.Test.Label(), ["why"] = test.Why };

    private static JsonObject FormatMember(RunningMember member) => new()
    {
        ["address"] = member.Address,
        ["running_cluster_id"] = member.ClusterId.ToString(),
        ["running_member_id"] = member.MemberId?.ToString(),
        ["running_revision"] = member.Revision,
        ["running_application_keys"] = member.ApplicationKeys,
    };
}
