using EtcdProbeExporter.Diagnostics.Degradation;
using EtcdProbeExporter.Etcd.Sampling;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Causes;

/// <summary>
/// The step for a slow disk, with the quickest relief first: transfer leadership, move the pinned clients, and then find the cause. The
/// step in the alert's <c>first_steps</c> leaves it to the reader which of those would help. The members' metrics usually answer that.
/// </summary>
/// <remarks>The text is a metric label and members can have long names, so it names each member only once.</remarks>
internal sealed record SlowDiskStep
{
    private const string CheckForPauses =
        "Check the disk, the CPU load and the memory pressure of node {node}, and the CPU limit of member {member}. "
        + "Only some of its fsyncs are slow, which a process that pauses also reports.";

    /// <summary>The endpoint of the leader if its own disk is slow, or null.</summary>
    public string? SlowLeader { get; init; }

    /// <summary>The endpoint of the voter that should replace <see cref="SlowLeader"/>, or null if none is known to be faster.</summary>
    public string? Successor { get; init; }

    /// <summary>Whether another member has a much faster disk than the suspect, or null if the figures are missing.</summary>
    public bool? HasFasterMember { get; init; }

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

    /// <summary>An exporter that probes only one member sees no quorum agree on the leader.</summary>
    public static MemberWindow? FindLeader(ClusterWindow window) =>
        window.Members is [{ Endpoint.Probes.Status.ClaimsLeadership: true } only] ? only : window.Leader;

    /// <summary>Returns the template of the step.</summary>
    /// <param name="window">The current window. The step outlives its evidence, and the leader may have changed since.</param>
    /// <param name="grownWork">The client work that may exhaust the disk, or null.</param>
    public string Format(ClusterWindow window, Signal? grownWork)
    {
        var sentences = MayBePausing ? [grownWork?.Check, CheckForPauses] : DescribeRelief(window).Append(DescribeRepair(grownWork));
        return string.Join(' ', sentences.OfType<string>());
    }

    private IEnumerable<string?> DescribeRelief(ClusterWindow window)
    {
        var isStillLeader = SlowLeader is not null && SlowLeader == FindLeader(window)?.Label;
        if (isStillLeader && window.FindMember(Successor) is { } successor && CanTakeOver(successor, window))
        {
            yield return $"Transfer leadership to {successor.Name} (etcdctl move-leader).";
        }

        if (HasFasterMember == true)
        {
            yield return "Move clients that are pinned to member {member} to the faster members.";
        }
        else if (HasFasterMember is null)
        {
            var transfer = isStillLeader && Successor is null ? "transfer leadership to it (etcdctl move-leader), and " : "";
            yield return $"If another member has a much faster disk, {transfer}move clients that are pinned to member {{member}} there.";
        }
    }

    private string DescribeRepair(Signal? grownWork)
    {
        var owner = HasFasterMember == false ? "member {member} on node {node}" : "node {node}";
        return grownWork is null
            ? $"Reduce other I/O on the disk of {owner}: find the process or the limit that slows it."
            : $"{grownWork.Check} Check the disk of {owner} for a throughput limit and other I/O.";
    }
}
