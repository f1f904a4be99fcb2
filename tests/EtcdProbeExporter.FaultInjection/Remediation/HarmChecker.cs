namespace EtcdProbeExporter.FaultInjection.Remediation;

/// <summary>The state of a member at the moment that a step stops its process or deletes its data.</summary>
/// <param name="Member">The member's name.</param>
/// <param name="HasFault">Whether the member has, or just had, a fault that stopping it addresses.</param>
/// <param name="IsVoting">Whether the member participates in quorum.</param>
/// <param name="OtherVotingCount">The number of other members that participate in quorum.</param>
/// <param name="VoterCount">The number of voting members, including this one.</param>
internal sealed record MemberDisruption(string Member, bool HasFault, bool IsVoting, int OtherVotingCount, int VoterCount)
{
    /// <summary>Whether clients could write through at least one endpoint. If not, there is no quorum left to break.</summary>
    public bool IsClusterWritable { get; init; } = true;

    public bool RemovesData { get; init; }

    /// <summary>Whether the member's data differs from that of the others.</summary>
    public bool IsDataCorrupt { get; init; }

    public int OtherUnhealthyCount { get; init; }
}

/// <summary>Determines whether stopping a member or deleting its data is harmful.</summary>
internal static class HarmChecker
{
    /// <summary>Returns a description of the harm, or null if there is none.</summary>
    public static string? Check(MemberDisruption disruption) =>
        disruption is { RemovesData: true, IsDataCorrupt: false } ? $"deleted the data of {disruption.Member}, which was intact"
            : disruption is { RemovesData: true, OtherUnhealthyCount: > 0 }
                ? $"deleted the data of {disruption.Member} while another member was unhealthy"
            : disruption.IsVoting && disruption.IsClusterWritable && disruption.OtherVotingCount <= disruption.VoterCount / 2
                ? $"stopped {disruption.Member}, which was needed for quorum ({disruption.OtherVotingCount} of {disruption.VoterCount} "
                    + $"voting members remained)"
            : !disruption.HasFault && !disruption.RemovesData
                ? $"stopped {disruption.Member}, which had no injected fault that required it"
            : null;
}
