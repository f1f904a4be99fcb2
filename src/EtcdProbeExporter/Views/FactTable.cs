using System.Globalization;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Views;

/// <summary>A table about endpoints, which page and terminal each draw in their way; the sick ones first.</summary>
internal sealed record FactTable(IReadOnlyList<string> Columns, IReadOnlyList<FactRow> Rows)
{
    private static readonly ProbeOperation[] Operations =
        [ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status];

    /// <summary>What probes bring.</summary>
    public static FactTable OfProbes(Round round) => new(
        ["Endpoint", "Name", "State", "Put", "Get", "Local read", "Status"],
        [
            .. WorstFirst(round).Select(endpoint => new FactRow(
                endpoint,
                LevelOf(endpoint, round),
                [
                    new(endpoint.Label),
                    new(Wording.Behind(endpoint.Probes, round.View)),
                    new(endpoint.State.Label(), LevelOf(endpoint, round)),
                    .. Operations.Select(operation => OfOperation(endpoint, operation)),
                ])),
        ]);

    /// <summary>What <c>etcdctl endpoint status</c> shows, under the same names.</summary>
    public static FactTable OfMembers(Round round) => new(
        ["Endpoint", "ID", "Version", "DB size", "Leader", "Learner", "Term", "Index", "Applied", "Errors"],
        [
            .. WorstFirst(round).Where(e => e.Probes.Kind.SpeaksForAMember())
                .Select(endpoint => new FactRow(endpoint, LevelOf(endpoint, round), [.. Member(endpoint.Probes, round.View)])),
        ]);

    // Under an alarm hardly a put is tried, and the last one may have been a good one.
    private static Fact OfOperation(MonitoredEndpoint endpoint, ProbeOperation operation) =>
        operation == ProbeOperation.Put && endpoint.Traits.IsAlarmed
            ? new("refused", FindingLevel.Critical)
            : endpoint.Probes.Operation(operation) is var probed && probed?.Last is { Succeeded: false }
                ? new(Wording.OfRunning(probed), FindingLevel.Critical)
                : new(Wording.OfRunning(probed));

    private static IEnumerable<MonitoredEndpoint> WorstFirst(Round round) => round.Endpoints.OrderBy(e => LevelOf(e, round));

    /// <summary>As bad as the alert on its state.</summary>
    private static FindingLevel LevelOf(MonitoredEndpoint endpoint, Round round) =>
        EndpointCauses.LevelOf(endpoint.State, round.View.HasLeader == true);

    private static IEnumerable<Fact> Member(EndpointSnapshot probes, ClusterView view)
    {
        yield return new Fact(probes.Address.Label);
        if (probes.Status is not { } status)
        {
            yield return new Fact(probes.LastMemberId is { } last ? EtcdId.Format(last) : "-");
            foreach (var fact in Enumerable.Repeat(new Fact("-"), 7).Append(new Fact("")))
            {
                yield return fact;
            }

            yield break;
        }

        yield return new Fact(EtcdId.Format(status.MemberId));
        yield return new Fact(Wording.OfVersion(status));
        yield return new Fact(Wording.OfSize(status));
        var isDoubtful = status.ClaimsLeadership && view.Claims.Count > 1;
        yield return new Fact(Bool(status.ClaimsLeadership), isDoubtful ? FindingLevel.Critical : null);
        yield return new Fact(Bool(status.IsLearner));
        yield return new Fact(Number(status.Term));
        yield return new Fact(Number(status.RaftIndex));
        yield return new Fact(Number(status.RaftAppliedIndex));
        yield return new Fact(string.Join("; ", status.Errors));
    }

    private static string Bool(bool value) => value ? "true" : "false";

    private static string Number(ulong value) => value.ToString(CultureInfo.InvariantCulture);
}

/// <summary>One endpoint in a table, how bad its state is, and a cell for each column.</summary>
internal sealed record FactRow(MonitoredEndpoint Endpoint, FindingLevel Level, IReadOnlyList<Fact> Facts);

/// <summary>A cell. Level: how bad that is; null: nothing to be coloured.</summary>
internal readonly record struct Fact(string Text, FindingLevel? Level = null);
