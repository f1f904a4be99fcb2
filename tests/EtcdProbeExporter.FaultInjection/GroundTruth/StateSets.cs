namespace EtcdProbeExporter.FaultInjection.GroundTruth;

/// <summary>
/// Defines the endpoint states that are correct for each condition of a member. Where a condition is ambiguous, its set contains several
/// states. Remove a state from a set to make the check stricter.
/// </summary>
internal static class StateSets
{
    public static readonly string[] Healthy = ["healthy"];

    /// <summary>The process accepts connections but does not respond, for example because it is frozen.</summary>
    public static readonly string[] Unresponsive = ["unresponsive"];

    /// <summary>Packets are dropped, so open connections hang and new connections are never established.</summary>
    public static readonly string[] Blackholed = ["unresponsive", "unreachable"];

    /// <summary>No process listens on the port.</summary>
    public static readonly string[] Unreachable = ["unreachable"];

    /// <summary>The WAL fdatasync hangs.</summary>
    public static readonly string[] WalHung = ["write_stalled"];

    /// <summary>The backend fdatasync hangs.</summary>
    public static readonly string[] BackendHung = ["write_stalled"];

    /// <summary>The member is partitioned from its peers.</summary>
    public static readonly string[] Partitioned = ["no_leader"];

    /// <summary>Some operations succeed again, but the latest result of others is still a timeout.</summary>
    public static readonly string[] Recovering = ["write_stalled"];

    /// <summary>
    /// A long defragmentation was injected. The exporter needs two samples of the member's metrics to distinguish this from a hung backend,
    /// and may report a stall only until then.
    /// </summary>
    public static readonly string[] LongDefragmentation = ["defragmenting"];

    public static readonly string[] NoSpace = ["no_space"];

    public static readonly string[] Corrupt = ["corrupt"];

    public static readonly string[] Learner = ["learner"];

    public static readonly string[] Foreign = ["foreign"];

    public static readonly string[] Unauthorized = ["unauthorized"];

    /// <summary>A put was slow.</summary>
    public static readonly string[] Slow = ["slow", "read_stalled", "watch_stalled"];

    /// <summary>No put completed within the timeout.</summary>
    public static readonly string[] Stalled = ["slow", "write_stalled", "apply_stalled", "read_stalled", "watch_stalled"];

    /// <summary>The member reports that apply is thousands of entries behind.</summary>
    public static readonly string[] Overloaded = ["slow", "apply_stalled"];

    /// <summary>Both a put and Status timed out.</summary>
    public static readonly string[] Hung =
        ["slow", "write_stalled", "apply_stalled", "read_stalled", "watch_stalled", "defragmenting", "unresponsive"];

    /// <summary>A probe timed out recently. By design, the state stays slow for ten more ticks.</summary>
    public static readonly string[] RecentlySlow = ["slow"];

    /// <summary>The number of ticks for which <see cref="RecentlySlow"/> is accepted.</summary>
    public const int RecentlySlowTicks = 11;

    /// <summary>A Status request was slow, which a defragmentation can cause.</summary>
    public static readonly string[] Defragmenting = ["defragmenting"];

    public static readonly string[] NoLeader = ["no_leader"];

    /// <summary>No probe has completed yet.</summary>
    public static readonly string[] Unknown = ["unknown"];
}
