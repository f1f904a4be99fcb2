using EtcdProbeExporter.Diagnostics.Degradation;

namespace EtcdProbeExporter.Diagnostics.Causes;

/// <summary>
/// The causes that are found by comparing the members over about a minute. This file sets their priority. The other files of the class
/// define them, one for each resource. None of them has a disruptive step.
/// </summary>
internal static partial class DegradationCauses
{
    /// <summary>A resource is ruled out if the slow requests take this many times as long as it does.</summary>
    private const int RuleOutFactor = 8;

    /// <summary>
    /// The searches, highest priority first. A cause precedes those that it can be mistaken for: load uses up the CPU, a lack of CPU
    /// raises the peer RTT, and each of them can cause elections.
    /// </summary>
    private static readonly Func<ClusterWindow, IEnumerable<DegradationEvidence>>[] Searches =
    [
        FindClientLoad, FindSlowFsyncs, FindCpuStarvation, FindSlowCommits, FindSlowPeerLink, FindRepeatedElections, FindSlowPeerNetwork,
        FindSlowRequests, FindSlowBackend,
    ];

    public static IReadOnlyList<Cause> All => [ClientLoad, SlowFsyncs, CpuStarvation, SlowCommits, SlowPeerLink, RepeatedElections];

    /// <summary>
    /// Returns the evidence for each cause that has any, best first. Evidence that cannot account for the slow requests comes last.
    /// </summary>
    public static IReadOnlyList<IReadOnlyList<DegradationEvidence>> FindEvidence(ClusterWindow window) =>
    [
        .. from search in Searches.Index()
           let found = search.Item(window).Select(evidence => evidence with { Priority = search.Index }).ToList()
           where found.Count > 0
           orderby !new Attribution(found[0], window).ExplainsSlowestMember
           select found,
    ];

    private static Finding CreateFinding(
        Cause cause, MemberWindow? suspect, IEnumerable<MemberWindow> degraded, string summary, string evidence = "") =>
        Finding.Create(cause, suspect?.Label, summary, evidence) with { DegradedEndpoints = [.. degraded.Select(m => m.Label)] };

    /// <summary>
    /// Returns the latency of a resource for which requests queue without limit. etcd does not measure that queue, so the requests through
    /// the member itself show its length. A member whose own requests are fast explains nothing.
    /// </summary>
    private static TimeSpan GetQueueDelay(MemberWindow member) => member.Delay ?? TimeSpan.Zero;

    /// <summary>Lists a latency for each member. The suspect is first and the rest keep their order, so that the text is stable.</summary>
    private static string FormatLatencies(IEnumerable<MemberWindow> members, MemberWindow suspect, Func<MemberWindow, TimeSpan?> get) =>
        DisplayFormat.JoinFirst([.. members.OrderBy(m => m != suspect).Select(m => $"{m.Name} {Format(get(m))}")]);

    private static string Format(TimeSpan? latency) => latency is { } known ? DisplayFormat.FormatRoundedLatency(known) : "unknown";
}
