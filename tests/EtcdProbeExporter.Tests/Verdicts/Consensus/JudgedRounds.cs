using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Tests.Verdicts.Consensus;

/// <summary>A base class for tests that pass a sequence of member reports to a split-brain detector.</summary>
public abstract class JudgedRounds
{
    private protected SplitBrainJudge Judge { get; } = new(TimeSpan.FromSeconds(3));

    private protected SplitBrainVerdict HungLeader(double now) => Round(now, (1, 1, 7, 10), (2, 2, 8, 10), (3, 2, 8, 10));

    /// <summary>Evaluates one report per member. A negative member number means that the member's endpoint is unreachable.</summary>
    private protected SplitBrainVerdict Round(double now, params (int Member, ulong Leader, ulong Term, int Commit)[] told)
    {
        var list = Told.List(Math.Max(told.Max(t => Math.Abs(t.Member)), 3));
        return Look(now, [.. told.Select(t => t.Member < 0
            ? Told.Endpoint($"m{-t.Member}:2379", null, state: EndpointState.Unreachable, lastMember: (ulong)-t.Member)
            : Told.Endpoint($"m{t.Member}:2379", Told.Status((ulong)t.Member, t.Leader, t.Term, (ulong)t.Commit), now, list))]);
    }

    private protected SplitBrainVerdict Look(double now, EndpointVerdict[] observations) => Judge.Judge(
        observations, ClusterView.Of(
            observations, new ViewContext { ClaimedSince = Judge.ClaimedSince, ClusterId = Told.ClusterId }), TimeSpan.FromSeconds(now));
}
