using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>Describes the quorum: how many members participate, how many are required, and which ones to bring back.</summary>
internal static class QuorumMessages
{
    /// <summary>
    /// Describes a lost quorum: <c>1 of 3 voting members responds, and quorum requires 2. Bring back m1 (down) or m2 (unresponsive)</c>.
    /// </summary>
    public static string DescribeQuorumLoss(ClusterState state)
    {
        var view = state.View;
        var voters = view.Voters!;
        var responding = view.RespondingVoterCount;
        var quorum = view.QuorumSize;
        var missing = DescribeMissingVoters(state).ToList();
        var anyMissing = string.Join(" or ", missing);
        if (responding < quorum)
        {
            var verb = responding == 1 ? "responds" : "respond";
            var needed = quorum - responding == 1 ? anyMissing : $"{quorum - responding} of {string.Join(", ", missing)}";
            return $"{responding} of {voters.Count} voting members {verb}, and quorum requires {quorum}. Bring back {needed}";
        }

        return $"{responding} of {voters.Count} voting members respond, but fewer than the required {quorum} participate. "
            + $"Check {anyMissing}";
    }

    /// <summary>
    /// Returns a fault if one more member failure would stop all writes. Clusters with one or two voting members are excluded, because they
    /// tolerate no failure by design. So is a cluster that lacks only a member that was just added, which has its own finding.
    /// </summary>
    public static IEnumerable<Finding> CheckFailureTolerance(ClusterState state)
    {
        var unavailable = state.View.Voters?.Where(v => !v.ParticipatesInQuorum(state.View.HasEffectiveLeader)) ?? [];
        if (state.IsMembershipChanging && unavailable.All(v => v.Member.NeverStarted))
        {
            yield break;
        }

        if (state.View is { FailureTolerance: 0, Voters: { Count: > 2 } voters, QuorumSize: { } quorum } view)
        {
            var participants = voters.Count(v => v.ParticipatesInQuorum(view.HasEffectiveLeader));
            var missing = DescribeMissingVoters(state).ToList();
            if (participants < quorum)
            {
                yield return Finding.CreateFault(
                    ClusterCauses.FailureToleranceExhausted,
                    null,
                    "one more member failure may stop all writes",
                    $"requests still succeed, although {DisplayFormat.JoinNames(missing)} appear to be unavailable");
                yield break;
            }

            var names = unavailable.Select(v => v.DisplayName).Order(StringComparer.Ordinal).ToList();
            var verb = names.Count == 1 ? "is" : "are";
            var summary = $"{DisplayFormat.JoinNames(names)} {verb} unavailable, so the failure of another member may stop all writes";
            var evidence = $"{participants} of {voters.Count} voting members participate, and quorum requires {quorum}"
                + (missing.Count > 0 ? $". Unavailable: {string.Join(", ", missing)}" : "");
            yield return Finding.CreateFault(ClusterCauses.FailureToleranceExhausted, null, summary, evidence);
        }
    }

    private static IEnumerable<string> DescribeMissingVoters(ClusterState state) => state.View.Voters!
        .Where(v => !v.ParticipatesInQuorum(state.View.HasEffectiveLeader))
        .OrderBy(v => v.DisplayName, StringComparer.Ordinal) // The member list is ordered by ID.
        .Select(v => $"{v.DisplayName} ({DescribeAbsence(v, state)})");

    private static string DescribeAbsence(Voter voter, ClusterState state) =>
        voter.Endpoint is not { } endpoint ? "never started"
        : EndpointCauses.Find(new(endpoint, state, DiagnosisMemory.None, []))?.ShortText ?? endpoint.Traits.DisplayName;
}
