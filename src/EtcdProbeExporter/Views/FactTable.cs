using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Views;

/// <summary>A table of endpoints, most severe state first. The status page and the terminal output share this model.</summary>
internal sealed record FactTable(IReadOnlyList<string> Columns, IReadOnlyList<IReadOnlyList<Fact>> Rows)
{
    /// <summary>The columns of the probe results table.</summary>
    public static readonly IReadOnlyList<string> ProbeColumns = ["Endpoint", "Name", "State", "Put", "Get", "Serializable", "Status"];

    /// <summary>The columns of the member table, which correspond to those of <c>etcdctl endpoint status</c>.</summary>
    public static readonly IReadOnlyList<string> MemberColumns =
        ["Endpoint", "ID", "Version", "DB size", "Leader", "Learner", "Term", "Index", "Applied", "Errors"];

    private static readonly ProbeOperation[] Operations =
        [ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status];

    public static FactTable OfProbes(Round round) => new(ProbeColumns, [.. WorstFirst(round).Select(e => ProbeRow(e, round))]);

    public static FactTable OfMembers(Round round) => new(
        MemberColumns, [.. WorstFirst(round).Where(e => e.Probes.Kind.SpeaksForAMember()).Select(e => MemberRow(e.Probes, round.View))]);

    public static IReadOnlyList<Fact> ProbeRow(EndpointVerdict endpoint, Round round) =>
    [
        new(endpoint.Label),
        new(Wording.Behind(endpoint.Probes, round.View)),
        new(endpoint.State.Label(), LevelOf(endpoint, round)),
        .. Operations.Select(operation => OfOperation(endpoint, operation)),
    ];

    public static IReadOnlyList<Fact> MemberRow(EndpointSnapshot probes, ClusterView view) => probes.Status is not { } status
        ?
        [
            new(probes.Address.Label),
            new(probes.LastMemberId is { } last ? EtcdId.Format(last) : "-"),
            .. Enumerable.Repeat(new Fact("-"), MemberColumns.Count - 3),
            new(""),
        ]
        :
        [
            new(probes.Address.Label),
            new(EtcdId.Format(status.MemberId)),
            new(Wording.OfVersion(status)),
            new(Wording.OfSize(status)),
            new(Bool(status.ClaimsLeadership), status.ClaimsLeadership && view.Claims.Count > 1 ? Severity.Critical : null),
            new(Bool(status.IsLearner)),
            new(Number(status.Term)),
            new(Number(status.RaftIndex)),
            new(Number(status.RaftAppliedIndex)),
            new(string.Join("; ", status.Errors)),
        ];

    public static IEnumerable<EndpointVerdict> WorstFirst(Round round) => round.Endpoints.OrderBy(e => LevelOf(e, round));

    /// <summary>Returns the severity of the alert for the endpoint's state.</summary>
    public static Severity LevelOf(EndpointVerdict endpoint, Round round) =>
        EndpointCauses.LevelOf(endpoint.State, round.View.HasLeader == true);

    // Puts are rarely attempted while an alarm is active, so the last result may be an outdated success.
    private static Fact OfOperation(EndpointVerdict endpoint, ProbeOperation operation) =>
        operation == ProbeOperation.Put && endpoint.Traits.IsAlarmed
            ? new("rejected", Severity.Critical)
            : endpoint.Probes.Operation(operation) is var probed && probed?.Last is { Succeeded: false }
                ? new(Wording.OfRunning(probed), Severity.Critical)
                : new(Wording.OfRunning(probed));

    private static string Bool(bool value) => value ? "true" : "false";

    private static string Number(ulong value) => value.ToString();
}

/// <summary>A table cell. <c>Level</c> is the severity to highlight it with, or null for no highlighting.</summary>
internal readonly record struct Fact(string Text, Severity? Level = null);
