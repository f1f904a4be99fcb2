using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Etcd.Sampling;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Checks.Disk;

/// <summary>
/// The step for a slow disk, with the quickest relief first: transfer leadership, move the pinned clients, and then find the cause. The
/// step in the alert's <c>first_steps</c> leaves it to the reader which of those would help. The members' metrics usually answer that.
/// </summary>
/// <remarks>The text is a metric label and members can have long names, so it names each member only once.</remarks>
internal sealed record SlowDiskStep : IWindowStep
{
    private const string CheckForPauses =
        "Check the disk, the CPU load and the memory pressure of node {node}, and the CPU limit of member {member}. "
        + "Only some of its fsyncs are slow, which a process that pauses also reports.";

    private const string CheckSharedStorage = "check the host, the datastore or the volumes' limits.";

    /// <summary>The endpoint of the leader for which the moves were estimated, or null if none was.</summary>
    public string? Leader { get; init; }

    /// <summary>The endpoint of the voter that should replace the leader, or null if a transfer would not clearly help.</summary>
    public string? Successor { get; init; }

    /// <summary>The names of the members whose clients another member would serve clearly faster.</summary>
    public IReadOnlyList<string> MembersToLeave { get; init; } = [];

    /// <summary>The name of the member for those clients, or null if every other member would serve them faster.</summary>
    public string? Destination { get; init; }

    /// <summary>Whether several disks are about as slow as each other, which points to storage that they share.</summary>
    public bool AreSlowTogether { get; init; }

    /// <summary>Whether so few fsyncs are slow that the process may be pausing instead.</summary>
    public bool MayBePausing { get; init; }

    /// <summary>Returns whether the member is a healthy voter that has not just lost the leadership.</summary>
    public static bool CanTakeOver(MemberWindow member, ClusterWindow window)
    {
        // A leader whose disk hangs is replaced before its state or its figures show that.
        var state = window.State;
        var wasJustReplaced = member.Label == state.PreviousLeader?.Endpoint && state.TakenAt - state.LeaderSince < 3 * window.Timeout;
        if (wasJustReplaced || member.Endpoint.Probes.Status is not { IsLearner: false })
        {
            return false;
        }

        // Writes through a healthy follower time out too if the leader is very slow.
        var waitsForLeader = member.Endpoint.Stall == StallLocation.Undetermined && window.Leader is { Endpoint.Traits.FailsWrites: true };
        return member.Endpoint.Traits.IsUsable || waitsForLeader;
    }

    /// <summary>Returns the step that the previous evaluation proposed for a slow disk, or null.</summary>
    public static SlowDiskStep? FindPrevious(ClusterWindow window) => window.PreviousSteps.OfType<SlowDiskStep>().FirstOrDefault();

    public string Format(ClusterWindow window, Signal? grownWork)
    {
        var sentences = MayBePausing ? [grownWork?.Check, CheckForPauses] : DescribeRelief(window).Append(DescribeRepair(grownWork));
        return string.Join(' ', sentences.OfType<string>());
    }

    private IEnumerable<string?> DescribeRelief(ClusterWindow window)
    {
        if (Leader == window.Leader?.Label && window.FindMember(Successor) is { } successor && CanTakeOver(successor, window))
        {
            yield return $"Transfer leadership to {successor.Name} (etcdctl move-leader).";
        }

        if (MembersToLeave.Count > 0)
        {
            var noun = MembersToLeave.Count == 1 ? "member" : "members";
            var destination = Destination ?? "the faster members";
            yield return $"Move clients that are pinned to {noun} {DisplayFormat.JoinNames(MembersToLeave)} to {destination}.";
        }
    }

    private string DescribeRepair(Signal? grownWork)
    {
        var owner = MembersToLeave.Count == 0 ? "member {member} on node {node}" : "node {node}";
        return (AreSlowTogether, grownWork) switch
        {
            (false, null) => $"Reduce other I/O on the disk of {owner}: find the process or the limit that slows it.",
            (false, { } work) => $"{work.Check} Check the disk of {owner} for a throughput limit and other I/O.",
            (true, null) => $"Reduce other I/O on the storage that the slow disks likely share: {CheckSharedStorage}",
            (true, { } work) => $"{work.Check} Several disks are slow together, so {CheckSharedStorage}",
        };
    }
}
