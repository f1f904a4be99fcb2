using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>
/// Describes a member that is stalled, is slow or delivers no watch events: the stall location, the evidence and the impact on the cluster.
/// </summary>
internal static class StallMessages
{
    private const string StillCountsTowardQuorum = "The member still counts toward quorum";

    /// <summary>Describes a member that does not complete writes.</summary>
    public static (string Summary, string Evidence) DescribeWriteStall(EndpointHealth endpoint, ClusterState state)
    {
        var (probes, endpointName) = (endpoint.Probes, DisplayFormat.FormatEndpoint(endpoint.Probes, state.View));
        return endpoint.Stall switch
        {
            StallLocation.Apply => (
                $"{endpointName} is not applying changes (apply_stalled)",
                $"it persists committed entries but does not apply them{DescribeApplyLag(probes)}. The likely cause is a large delete, a "
                + $"compaction or a slow CPU. {DescribeClientImpact(state)}. {StillCountsTowardQuorum}"),
            StallLocation.Defragmentation => (
                $"{endpointName} is defragmenting its database",
                $"requests that need the backend are blocked until it finishes. {DescribeClientImpact(state)}. {StillCountsTowardQuorum}"),
            StallLocation.Log => DescribeStall("its raft index has stopped advancing, so a WAL write is likely blocked"),
            StallLocation.Database => DescribeStall(
                "its metrics show WAL writes but no backend commits. The likely cause is a long transaction or the disk that holds the "
                + $"database. {StillCountsTowardQuorum}"),
            StallLocation.Disk => DescribeStall("its metrics show no WAL writes and no backend commits, so its disk is likely stalled"),
            StallLocation.Backend => DescribeStall(
                $"its backend is blocked, likely by a defragmentation, a snapshot or the disk{DescribeMetricsError(probes)}"),
            _ when !probes.Kind.RepresentsMember() => DescribeStall("its responses do not show where it is stalled"),
            _ when probes.Storage is { IsRespondingWithoutWrites: true } storage => DescribeStall(
                "its metrics show that it responds to the leader's heartbeats, but no entries reach its WAL. Large packets are likely "
                + (storage.HasSlowReads ? "being dropped" : "being dropped, or its log output is blocked")),
            _ => DescribeStall("its responses do not show where it is stalled. The likely cause is its disk or the network to its peers"),
        };

        (string, string) DescribeStall(string location) =>
            ($"{endpointName} is not completing writes (write_stalled)",
                JoinSentences(location, FormatFailures(probes), DescribeSuccesses(probes), DescribeClientImpact(state)));
    }

    /// <summary>Describes a cluster in which every voting member persists entries and none applies them; otherwise null.</summary>
    public static string? DescribeClusterApplyStall(ClusterState state) =>
        IsApplyStalledOnAllVoters(state)
            ? $"all {state.View.Voters!.Count} members persist committed entries, but none applies them. The likely cause is a very "
                + "large delete or compaction, or slow CPUs. The cluster has quorum and a leader. Writes and linearizable reads are "
                + "blocked until the entries are applied"
            : null;

    /// <summary>Describes a cluster in which every voting member responds and none completes a write; otherwise null.</summary>
    public static string? DescribeClusterCommitStall(ClusterState state) =>
        state.View.Voters is { Count: > 1 } voters && voters.All(v => v.Endpoint?.Stall == StallLocation.Unclear)
            ? $"all {voters.Count} members respond, but none completes writes. Large messages between the members may be "
                + "dropped (a wrong MTU), or their disks may be very slow"
            : null;

    public static bool IsApplyStalledOnAllVoters(ClusterState state) =>
        state.View.Voters is { Count: > 1 } voters && voters.All(v => v.Endpoint?.Stall == StallLocation.Apply);

    /// <summary>Describes a slow endpoint by the operation with the most skipped or timed-out probes.</summary>
    public static (string Summary, string Evidence) DescribeSlowEndpoint(EndpointHealth endpoint, ClusterState state)
    {
        var worst = endpoint.Probes.Operations.Where(o => o.Operation != ProbeOperation.Watch)
            .MaxBy(o => o.RecentTicks.Count(s => s.Outcome is TickOutcome.Skipped or TickOutcome.TimedOut))!;
        var (skipped, timedOut) = (worst.RecentTicks.Count(s => s.Outcome == TickOutcome.Skipped),
            worst.RecentTicks.Count(s => s.Outcome == TickOutcome.TimedOut));
        var missed = skipped == 0 ? $"{timedOut} of the last {worst.RecentTicks.Count} scheduled probes timed out"
            : $"{skipped} of the last {worst.RecentTicks.Count} scheduled probes {(skipped == 1 ? "was" : "were")} skipped"
                + (timedOut > 0 ? $" and {timedOut} timed out" : "");
        var latencies = worst.RecentResults.TakeLast(OperationState.MaxRecentTicks).Where(p => p.Failure is null).Select(p => p.Duration)
            .Order()
            .ToList();
        var median = latencies.Count > 0 ? $" (median {DisplayFormat.FormatLatency(latencies[latencies.Count / 2])})" : "";
        return (
            $"{GetPluralName(worst.Operation)} through {DisplayFormat.FormatEndpoint(endpoint.Probes, state.View)} are slow{median}",
            JoinSentences(missed, endpoint.Probes.Kind.RepresentsMember() ? StillCountsTowardQuorum : ""));
    }

    public static (string Summary, string Evidence) DescribeReadStall(EndpointHealth endpoint, ClusterState state) => (
        $"{DisplayFormat.FormatEndpoint(endpoint.Probes, state.View)} is not serving linearizable reads (read_stalled)",
        JoinSentences(
            "puts and serializable reads still succeed",
            FormatFailures(endpoint.Probes),
            endpoint.Probes.Storage?.HasSlowReads == true ? "Its metrics show that the leader does not respond to its read requests"
                : EndpointCauses.Find(endpoint, state) == EndpointCauses.LogOutputBlocksReads
                    ? "Its metrics count no slow reads, so its log output is likely blocked" : "",
            "Clients that read through this endpoint, such as an API server, hang",
            StillCountsTowardQuorum));

    public static (string Summary, string Evidence) DescribeWatchStall(EndpointHealth endpoint, ClusterState state)
    {
        var watch = endpoint.Probes.FindOperation(ProbeOperation.Watch)!;
        var missing = watch.RecentTicks.Reverse().TakeWhile(s => s.Outcome != TickOutcome.Succeeded).Count();
        var events = missing >= OperationState.MaxRecentTicks ? $"none of the last {missing} expected events arrived"
            : $"the last {missing} expected events did not arrive";
        var failure = watch.Last is { } last ? DisplayFormat.FormatFailure(last) : "no recent result";
        return (
            $"{DisplayFormat.FormatEndpoint(endpoint.Probes, state.View)} is not delivering watch events (watch_stalled)",
            $"{events} ({failure}). Put and get still succeed. Clients that watch through this "
                + $"endpoint, "
            + "such as an API server, see no changes");
    }

    /// <summary>The failed operations, grouped by outcome: <c>put and get timed out after 5.00 s</c>.</summary>
    public static string FormatFailures(EndpointSnapshot probes) => FormatFailures(probes, (operations, result) =>
        result.Failure == FailureReason.Timeout
            ? $"{DisplayFormat.JoinNames(operations)} timed out after {DisplayFormat.FormatLatency(result.Duration)}"
            : $"{DisplayFormat.JoinNames(operations)} failed ({DisplayFormat.FormatFailure(result)})");

    /// <summary>The failed operations with the label of each reason: <c>put, get: timeout after 5.00 s</c>.</summary>
    public static string FormatLabeledFailures(EndpointSnapshot probes) =>
        FormatFailures(probes, (operations, result) => $"{string.Join(", ", operations)}: {DisplayFormat.FormatLabeledFailure(result)}");

    private static string FormatFailures(EndpointSnapshot probes, Func<IReadOnlyList<string>, ProbeResult, string> format)
    {
        var failed = probes.Operations.Select(o => o.Last).OfType<ProbeResult>()
            .Where(last => !last.Succeeded && last.Operation != ProbeOperation.Watch);
        var groups = failed.GroupBy(last => (last.Failure, last.Failure == FailureReason.Timeout ? "" : last.Detail));
        return string.Join(
            "; ", groups.Select(g => format([.. g.Select(last => DisplayFormat.FormatOperation(last.Operation))], g.First())));
    }

    private static string DescribeSuccesses(EndpointSnapshot probes)
    {
        var succeeded = probes.Operations.Where(o => o.Last is { Succeeded: true } && o.Operation != ProbeOperation.Watch)
            .Select(o => DisplayFormat.FormatOperation(o.Operation)).ToList();
        return succeeded.Count == 0 ? "Member list requests still succeed"
            : $"{DisplayFormat.JoinNames(succeeded)} still {(succeeded.Count > 1 ? "succeed" : "succeeds")}";
    }

    /// <summary>Joins the nonempty sentences. The first one follows a colon, so it is not capitalized.</summary>
    private static string JoinSentences(string first, params IEnumerable<string> rest) =>
        first + string.Concat(rest.Where(text => text.Length > 0).Select(text => $". {char.ToUpperInvariant(text[0])}{text[1..]}"));

    private static string DescribeClientImpact(ClusterState state) => state.Probes.IsWritable == true
        ? "Writes fail for clients that use only this endpoint, but succeed through other endpoints"
        : "Writes fail for clients that use only this endpoint";

    private static string DescribeApplyLag(EndpointSnapshot probes) => probes.Status is { } s && s.RaftIndex > s.RaftAppliedIndex
        ? $" ({s.RaftIndex - s.RaftAppliedIndex} {(s.RaftIndex - s.RaftAppliedIndex == 1 ? "entry" : "entries")} behind)"
        : "";

    private static string DescribeMetricsError(EndpointSnapshot probes) =>
        probes.Storage?.Error is { } error ? $". Its metrics would show which, but they are unavailable ({error})" : "";

    private static string GetPluralName(ProbeOperation operation) => operation switch
    {
        ProbeOperation.Status => "status requests",
        var other => DisplayFormat.FormatOperation(other) + "s",
    };
}
