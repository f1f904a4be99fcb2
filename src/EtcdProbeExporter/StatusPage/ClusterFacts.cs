using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Health.SplitBrain;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Text;

namespace EtcdProbeExporter.StatusPage;

/// <summary>Selects the facts that lead a cluster's section: writability, leader, term, failure tolerance and split brain.</summary>
internal static class ClusterFacts
{
    private const string Unknown = "Unknown";

    public static IReadOnlyList<LabeledValue> Create(ClusterReport report) =>
    [
        CreateWritable(report),
        CreateLeader(report.State),
        new LabeledValue("Term", report.State.Term?.ToString() ?? Unknown),
        CreateFailureTolerance(report.State.View),
        CreateSplitBrain(report.State),
    ];

    private static LabeledValue CreateWritable(ClusterReport report)
    {
        const string Label = "Writable";

        // A successful put counts until the next ones have timed out, so a finding can show the outage first.
        var hasOutage = report.Diagnosis.Findings.Any(finding => finding is { IsFault: true, Cause.StopsWrites: true })
            && report.Incident is not { WritesSucceed: true };
        return report.Diagnosis.IsWritable switch
        {
            true when hasOutage => new(Label, "Failing", Severity.Critical),
            true => new(Label, "Yes", Severity.Info),
            false => new(Label, "No", Severity.Critical),
            null => new(Label, Unknown),
        };
    }

    private static LabeledValue CreateLeader(ClusterState state)
    {
        const string Label = "Leader";
        var view = state.View;
        if (!state.Probes.HasMembers)
        {
            return new(Label, Unknown, Note: "no member is probed directly");
        }

        // The first leader that the exporter sees may have been elected long before.
        var since = state is { LeaderSince: { } at, PreviousLeader: not null } ? $"since {TimeFormat.FormatRecent(at, state.TakenAt)}" : "";
        var previously = state.PreviousLeader is { } previous ? $"previously {MemberNames.Format(previous, view.MemberList)}" : "";
        string[] history = state.LeaderReelectedAt is { } reelectedAt
            ? [$"since {TimeFormat.FormatRecent(reelectedAt, state.TakenAt)}", "reelected"]
            : [since, previously];
        var note = string.Join(", ", history.Where(part => part.Length > 0));
        if (view.Leader is { } leader)
        {
            return new(Label, MemberNames.Format(leader, view.MemberList), Note: note);
        }

        return view.HasLeader == false ? new(Label, "None", Severity.Critical, note) : new(Label, Unknown, Note: note);
    }

    private static LabeledValue CreateFailureTolerance(ClusterView view)
    {
        const string Label = "Failure tolerance";
        var voters = view.Voters?.Count;
        var note = voters switch
        {
            null => "",
            1 => "1 voting member",
            _ => $"{voters} voting members",
        };
        return view.FailureTolerance switch
        {
            null => new(Label, Unknown, Note: note),
            < 0 => new(Label, view.RespondingVoterCount < view.QuorumSize ? "Quorum lost" : "Quorum may be lost", Severity.Critical, note),
            0 when voters > 2 => new(Label, "0", Severity.Warning, note), // A smaller cluster tolerates no failure by design.
            { } tolerance => new(Label, tolerance.ToString(), Note: note),
        };
    }

    private static LabeledValue CreateSplitBrain(ClusterState state)
    {
        const string Label = "Split brain";
        return state.SplitBrain.State switch
        {
            SplitBrainState.Confirmed => new(Label, "Confirmed", Severity.Critical),
            SplitBrainState.Suspected => new(Label, "Suspected", Severity.Warning),
            SplitBrainState.StaleLeader => new(Label, "No", Note: "stale leader only"),
            _ => new(Label, state.View.Members.Count > 0 ? "No" : Unknown),
        };
    }
}
