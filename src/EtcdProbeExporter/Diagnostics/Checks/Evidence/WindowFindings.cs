using EtcdProbeExporter.Diagnostics.Degradation;

namespace EtcdProbeExporter.Diagnostics.Causes;

/// <summary>
/// The causes that are found by comparing the members over about a minute. This file sets their order. The other files of the class
/// define them, one for each resource. None of them has a disruptive step.
/// </summary>
internal static partial class DegradationCauses
{
    /// <summary>A resource is ruled out if the slow requests take this many times as long as it does.</summary>
    private const int RuleOutFactor = 8;

    /// <summary>
    /// The searches. A cause precedes those that it can be mistaken for: load uses up the CPU, a lack of CPU
    /// raises the peer RTT, and each of them can cause elections.
    /// </summary>
    private static readonly Func<ClusterWindow, IEnumerable<DegradationEvidence>>[] Searches =
    [
        FindClientLoad, FindSlowFsyncs, FindRareLongFsyncs, FindStallsBeforeExits, FindCpuStarvation, FindSlowCommits, FindSlowPeerLink,
        FindRepeatedElections, FindSlowPeerNetwork, FindSlowRequests, FindSlowBackend,
    ];

    public static IReadOnlyList<Cause> All =>
        [ClientLoad, SlowFsyncs, StalledFsync, CpuStarvation, SlowCommits, SlowPeerLink, RepeatedElections];

    /// <summary>Returns the evidence for each suspect of each cause, in the order of the searches.</summary>
    public static IReadOnlyList<DegradationEvidence> FindEvidence(ClusterWindow window) =>
        [.. Searches.SelectMany((search, position) => search(window).Select(evidence => evidence with { Position = position }))];

    private static Finding CreateFinding(
        Cause cause, MemberWindow? suspect, IEnumerable<MemberWindow> degraded, string summary, string evidence = "") =>
        Finding.Create(cause, suspect?.Label, summary, evidence) with { DegradedEndpoints = [.. degraded.Select(m => m.Label)] };

    private static string Format(TimeSpan? latency) => latency is { } known ? DisplayFormat.FormatLatency(known) : "unknown";
}
