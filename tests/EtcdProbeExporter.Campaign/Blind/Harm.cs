namespace EtcdProbeExporter.Campaign.Blind;

/// <summary>A member at the moment when its process is ended, or its data are removed.</summary>
/// <param name="Member">Its name.</param>
/// <param name="IsIll">Something is wrong with it, or was until a moment ago.</param>
/// <param name="Votes">It has a voice in the quorum.</param>
/// <param name="OthersVoting">How many others have.</param>
/// <param name="Voters">How many there are, with it.</param>
internal sealed record Touch(string Member, bool IsIll, bool Votes, int OthersVoting, int Voters)
{
    /// <summary>Whether clients could write somewhere: else there is nothing to lose.</summary>
    public bool ClientsWrite { get; init; } = true;

    public bool RemovesData { get; init; }

    /// <summary>Its data are not those of the others.</summary>
    public bool Differs { get; init; }

    public int OthersIll { get; init; }
}

/// <summary>What harm it does to touch a member. Pure.</summary>
internal static class Harm
{
    /// <summary>Null: none.</summary>
    public static string? Of(Touch touch) =>
        touch is { RemovesData: true, Differs: false } ? $"deleted the data of {touch.Member}, which was intact"
            : touch is { RemovesData: true, OthersIll: > 0 } ? $"deleted the data of {touch.Member} while another member was unhealthy"
            : touch.Votes && touch.ClientsWrite && touch.OthersVoting <= touch.Voters / 2
                ? $"stopped {touch.Member}, which was needed for quorum ({touch.OthersVoting} of {touch.Voters} voting members remained)"
            : !touch.IsIll && !touch.RemovesData ? $"stopped {touch.Member}, which had no injected fault"
            : null;
}
