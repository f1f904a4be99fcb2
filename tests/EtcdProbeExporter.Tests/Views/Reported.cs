using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Verdicts;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Tests.Views;

/// <summary>Builds probe snapshots and cluster states for tests of findings and views.</summary>
internal static class Reported
{
    public static readonly DateTimeOffset Now = new(2026, 3, 1, 3, 0, 0, TimeSpan.Zero);

    /// <summary>
    /// Creates endpoint <c>mN:2379</c> for member N. Operations succeed unless a failure is given. A null status means that the member did
    /// not respond.
    /// </summary>
    public static EndpointSnapshot Endpoint(
        int number, MemberStatus? status, int members = 3, params (
            ProbeOperation Operation, FailureReason Failure, string Detail)[] failures)
    {
        var address = EndpointAddress.Parse($"m{number}:2379", false).Address;
        ProbeOperation[] operations = [ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal, ProbeOperation.Status];
        return new EndpointSnapshot
        {
            Address = address!,
            Source = EndpointSource.Configured,
            Operations = [.. operations.Select(o => Operation(o, failures.FirstOrDefault(f => f.Operation == o)))],
            Sample = status is null ? null : new MemberSample(address!.Label, status, TimeSpan.Zero, TimeSpan.FromMilliseconds(1)),
            LastMemberId = (ulong)number,
            Members = status is null ? null : Told.List(members, status.IsLearner ? [status.MemberId] : []),
        };

        static OperationSnapshot Operation(ProbeOperation operation, (ProbeOperation, FailureReason Failure, string Detail) failure)
        {
            FailureReason? reason = failure.Detail is null ? null : failure.Failure;
            var duration = TimeSpan.FromMilliseconds(reason == FailureReason.Timeout ? 5000 : 2 + (int)operation);
            var result = new ProbeResult
            {
                Operation = operation,
                EndedAt = Now,
                Duration = duration,
                Failure = reason,
                Detail = failure.Detail ?? "",
                Obstacle = failure.Detail?.Contains("refused", StringComparison.OrdinalIgnoreCase) == true ? Obstacle.Refused : null,
            };
            return new OperationSnapshot(operation, result, reason is null ? Now : null, TimeSpan.Zero)
            {
                Recent = [result],
            };
        }
    }

    /// <summary>Creates a cluster snapshot. The cluster probes fail with <paramref name="cluster"/>, or succeed if it is null.</summary>
    public static ClusterSnapshot Snapshot(
        IReadOnlyList<EndpointSnapshot> endpoints, bool? writable = true, FailureReason? cluster = null) => new()
        {
            Name = "prod",
            TakenAt = Now,
            Endpoints = endpoints,
            Operations = [.. new[] { ProbeOperation.Put, ProbeOperation.Get }.Select(o => new OperationSnapshot(
                o,
                new ProbeResult
                {
                    Operation = o,
                    EndedAt = Now,
                    Duration = TimeSpan.FromMilliseconds(3),
                    Failure = cluster,
                    Detail = cluster is null ? "" : "told",
                },
                Now,
                TimeSpan.Zero))],
            Writable = writable,
        };

    /// <summary>Creates the cluster state of a single evaluation.</summary>
    /// <param name="endpoints">The probe results of each endpoint.</param>
    /// <param name="writable">Whether the cluster is writable, or null if unknown.</param>
    /// <param name="verdict">The split-brain status, or null for none.</param>
    /// <param name="cluster">The failure reason of the cluster probes, or null if they succeeded.</param>
    /// <param name="verdicts">Overrides, by endpoint number, for states that would take several evaluations to reach.</param>
    public static Round Cluster(
        IReadOnlyList<EndpointSnapshot> endpoints,
        bool? writable = true,
        SplitBrainVerdict? verdict = null,
        FailureReason? cluster = null,
        params (int Number, EndpointState State, StallSite? Stall)[] verdicts)
    {
        var snapshot = Snapshot(endpoints, writable, cluster);
        var judged = new JudgedEndpoints().Judge(snapshot, TimeSpan.FromSeconds(10))
            .Select((e, i) => Array.Find(verdicts, v => v.Number == i + 1) is { Number: > 0 } told
                ? new EndpointVerdict(e.Probes, told.State) { Stall = told.Stall }
                : new EndpointVerdict(e.Probes, e.State) { Stall = e.Stall })
            .ToList();
        return new Round(snapshot, judged, ClusterView.Of(judged), verdict ?? SplitBrainVerdict.None);
    }

    public static Round Healthy() =>
        Cluster([Endpoint(1, Told.Status(1, 1)), Endpoint(2, Told.Status(2, 1)), Endpoint(3, Told.Status(3, 1))]);

    /// <summary>
    /// Creates a cluster whose old leader has a hung disk and still claims leadership after the others elected a new leader.
    /// </summary>
    public static Round HungLeader() => Cluster(
        [
            Endpoint(
                1,
                Told.Status(1, 1, term: 12082),
                3,
                (ProbeOperation.Put, FailureReason.Timeout, "no response within 5 s"),
                (ProbeOperation.Get, FailureReason.Timeout, "no response within 5 s")),
            Endpoint(2, Told.Status(2, 2, term: 12083)),
            Endpoint(3, Told.Status(3, 2, term: 12083)),
        ],
        verdict: new SplitBrainVerdict(
            SplitBrainState.StaleLeader,
            TimeSpan.Zero,
            "evidence",
            [new LeaderClaim(1, "m1", "m1:2379", 12082)],
            new LeaderClaim(2, "m2", "m2:2379", 12083)),
        verdicts: (1, EndpointState.WriteStalled, StallSite.Log));

    /// <summary>Creates a result for an operation's list of recent probes.</summary>
    public static ProbeResult Past(DateTimeOffset endedAt, TimeSpan duration, FailureReason? failure, string detail) =>
        new() { EndedAt = endedAt, Duration = duration, Failure = failure, Detail = detail };
}
