namespace EtcdProbeExporter.Etcd;

/// <summary>The results of sampling a stalled member's storage metrics.</summary>
/// <param name="Samples">The last two samples, oldest first.</param>
/// <param name="Error">The reason why the latest fetch failed, or null if it succeeded.</param>
internal sealed record StorageSamples(IReadOnlyList<MemberMetricsSample> Samples, string? Error)
{
    public static readonly StorageSamples None = new([], null);

    /// <summary>The first sample taken since the stall began.</summary>
    private MemberMetricsSample? First { get; init; }

    /// <summary>Whether more samples are expected that may explain the stall.</summary>
    public bool NeedsMoreSamples => Error is null && Samples.Count < 2;

    /// <summary>
    /// Whether the member responds to the leader while its WAL does not advance. The WAL could accept entries, but receives none.
    /// </summary>
    public bool IsRespondingWithoutWrites =>
        Samples is [var previous, var current] && current.HasRespondedToLeaderSince(previous) && !current.HasWalAdvancedSince(previous);

    /// <summary>Whether any read has waited for the leader since the first sample.</summary>
    public bool HasSlowReads => Samples is [.., var current] && First is { } first && current.SlowReads > first.SlowReads;

    /// <summary>The time between the first and the latest sample.</summary>
    public TimeSpan Duration =>
        Samples is [.., var current] && First is { } first ? current.RequestedAt - first.RequestedAt : TimeSpan.Zero;

    public StorageSamples WithSample(MemberMetricsSample sample) => new([.. Samples.TakeLast(1), sample], null) { First = First ?? sample };

    public StorageSamples WithError(string error) => this with { Error = error };
}
