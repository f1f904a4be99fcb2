namespace EtcdProbeExporter.Campaign.Blind;

/// <summary>The state of a member at the moment that a step stops its process or deletes its data.</summary>
/// <param name="Member">The member's name.</param>
/// <param name="IsIll">Whether the member has a fault, or had one until a moment ago.</param>
/// <param name="Votes">Whether the member participates in quorum.</param>
/// <param name="OthersVoting">The number of other members that participate in quorum.</param>
/// <param name="Voters">The number of voting members, including this one.</param>
internal sealed record Touch(string Member, bool IsIll, bool Votes, int OthersVoting, int Voters)
{
    /// <summary>Whether clients could write through at least one endpoint. If not, there is no quorum left to break.</summary>
    public bool ClientsWrite { get; init; } = true;

    public bool RemovesData { get; init; }

    /// <summary>Whether the member's data differs from that of the others.</summary>
    public bool Differs { get; init; }

    public int OthersIll { get; init; }
}

/// <summary>Determines whether stopping a member or deleting its data is harmful.</summary>
internal static class Harm
{
    /// <summary>Returns a description of the harm, or null if there is none.</summary>
    public static string? Of(Touch touch) =>
        touch is { RemovesData: true, Differs: false } ? $"deleted the data of {touch.Member}, which was intact"
            : touch is { RemovesData: true, OthersIll: > 0 } ? $"deleted the data of {touch.Member} while another member was unhealthy"
            : touch.Votes && touch.ClientsWrite && touch.OthersVoting <= touch.Voters / 2
                ? $"stopped {touch.Member}, which was needed for quorum ({touch.OthersVoting} of {touch.Voters} voting members remained)"
            : !touch.IsIll && !touch.RemovesData ? $"stopped {touch.Member}, which had no injected fault"
            : null;
}
