using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>
/// Reports the members' own measurements that are beyond the thresholds of the alerts on etcd's metrics. A latency gets one finding for
/// the whole cluster, which names the worst member first.
/// </summary>
internal static class MemberMetricsFindings
{
    private const int MaxListedValues = 7;

    private static readonly double MaxLateHeartbeats = RuleValues.Default.GetNumber("EtcdHeartbeatsLate.more_than");
    private static readonly double MaxSlowWatchers = RuleValues.Default.GetNumber("EtcdWatchersSlow.more_than");
    private static readonly double MaxPendingEvents = RuleValues.Default.GetNumber("EtcdWatchersSlow.pending_events");

    private static readonly DiskOperation WalFsync =
        new("WAL fsync", MemberThresholds.WalFsync, LatentCauses.SlowWalFsync, m => m.WalFsync, m => m.RecentWalFsync);

    private static readonly DiskOperation BackendCommit = new(
        "backend commit", MemberThresholds.BackendCommit, LatentCauses.SlowBackendCommit, m => m.BackendCommit, m => m.RecentBackendCommit);

    public static IEnumerable<Finding> Evaluate(ClusterState state)
    {
        var members = state.Endpoints.Where(e => e is { Probes.Metrics: not null, State: not EndpointState.Foreign })
            .DistinctBy(e => (object?)e.LastMemberId ?? e.Label).Select(e => new Member(e, e.Probes.Metrics!)).ToList();
        return members.Count == 0 ? [] :
        [
            .. CheckCpu(members, state),
            .. CheckDisk(WalFsync, members, state),
            .. CheckPeerNetwork(members, state),
            .. CheckDisk(BackendCommit, members, state), // A member that catches up after a network fault also has slow commits.
            .. members.SelectMany(member => CheckMember(member, state)),
        ];
    }

    /// <summary>Reports the members that wait for CPU while puts are slow. That also raises their other latencies.</summary>
    private static IEnumerable<Finding> CheckCpu(List<Member> members, ClusterState state) =>
        !state.Endpoints.Any(e => e.Probes.SlowPuts is { DelayedCount: > 1, IsStillDelayed: true }) ? [] :
        from member in members
        where IsExplainedByCpu(member.Metrics.WalFsync?.P99, member, members)
        let pause = member.Metrics.MeanGcPause is { } mean ? $", and a GC pause takes {DisplayFormat.FormatLatency(mean)}" : ""
        select Finding.Create(
            LatentCauses.CpuStarvation,
            member.Endpoint.Label,
            $"{DisplayFormat.FormatEndpoint(member.Endpoint.Probes, state.View)} is likely waiting for CPU",
            $"it serves its metrics from memory in {DisplayFormat.FormatLatency(member.Metrics.ResponseTime ?? TimeSpan.Zero)}{pause}") with
        {
            DegradedEndpoints = [member.Endpoint.Label],
        };

    private static IEnumerable<Finding> CheckDisk(DiskOperation operation, List<Member> members, ClusterState state)
    {
        var slow = members.FindAll(m => operation.Threshold.Evaluate(operation.InWindow(m.Metrics)) is not null);
        if (slow.Count == 0)
        {
            return [];
        }

        slow = [.. slow.OrderByDescending(m => operation.InWindow(m.Metrics)!.P99)];
        var values = FormatValues(
            slow.Select(m => $"{GetName(m, state)} {DisplayFormat.FormatLatency(operation.InWindow(m.Metrics)!.P99!.Value)}"));
        var limit = FormatLimit(slow, operation.Threshold);

        // The window still shows a stall that has ended, but there is nothing left to do about it.
        var ongoing = slow.FindAll(m => operation.Threshold.EvaluateSustained(operation.Recent(m.Metrics)) is not null);
        if (ongoing.Count == 0)
        {
            return [Finding.CreatePendingNote(operation.Cause.Alert, null, $"{operation.Name} was recently slow: {values} {limit}")];
        }

        // Among members that are about equally slow, the step names the leader, so that it does not change with every sample.
        var highest = operation.InWindow(ongoing[0].Metrics)!;
        var worst = members.Where(m => ongoing.Contains(m) && 2 * operation.InWindow(m.Metrics)!.P99 >= highest.P99)
            .MaxBy(m => m.Endpoint.Label == state.View.Leader?.Endpoint)!;

        // A commit also does work in memory, so it points to the disk only if fsyncs are slow too.
        var cause = IsExplainedByCpu(highest.P99, worst, members) ? LatentCauses.CpuStarvation
            : worst.Metrics.WalFsync?.P99 >= SyncedFile.RecommendedMaxP99 ? operation.Cause
            : LatentCauses.SlowWrites;
        var scope = slow.Count > 1 && slow.Count == state.View.MemberList?.Count ? " on all members" : "";
        return
        [
            Finding.Create(cause, worst.Endpoint.Label, $"{operation.Name} is slow{scope}: {values} {limit}") with
            {
                Level = ongoing.SelectMany(m => new[] { operation.InWindow(m.Metrics), operation.Recent(m.Metrics) })
                    .Min(operation.Threshold.EvaluateSustained)!.Value,
                Runbook = operation.Cause.Alert.Name,
                DegradedEndpoints = [.. ongoing.Select(m => m.Endpoint.Label)],
            },
        ];
    }

    private static IEnumerable<Finding> CheckPeerNetwork(List<Member> members, ClusterState state)
    {
        var links = (from member in members
                     from peer in member.Metrics.PeerRoundTrips
                     where MemberThresholds.EvaluatePeerRoundTrip(peer) is not null
                         && state.View.MemberList?.Any(listed => listed.Id == peer.PeerId) != false
                     orderby peer.Latency.P99 descending
                     select (From: member, To: peer.PeerId, P99: peer.Latency.P99!.Value)).ToList();
        if (links.Count == 0)
        {
            return [];
        }

        var values = FormatValues(
            from link in links.DistinctBy(link => Order(link.From.Endpoint.LastMemberId ?? 0, link.To))
            let peer = MemberNames.Format(link.To, state.View.MemberList)
            select $"{GetName(link.From, state)} to {peer} {DisplayFormat.FormatLatency(link.P99)}");
        var limit = FormatLimit([.. links.Select(link => link.From)], MemberThresholds.PeerRoundTrip);
        var text = $"the peer round-trip time is high: {values} {limit}";

        // The suspect is the member that the most slow links have in common.
        var suspect = members.MaxBy(m => links.Count(link => link.From == m || link.To == m.Endpoint.LastMemberId))!;
        var cause = IsExplainedByCpu(links[0].P99, suspect, members) ? LatentCauses.CpuStarvation : LatentCauses.HighPeerRoundTrip;
        var label = suspect.Endpoint.Label;

        // etcd smooths the value, so it stays high for minutes after a member was paused. It needs action only while writes are slow.
        return suspect.Endpoint is { IsHealthy: true, Probes.SlowPuts.IsStillDelayed: false }
            ? [Finding.CreatePendingNote(AlertCatalog.PeerNetworkSlow, null, text)]
            : [Finding.Create(cause, label, text) with { DegradedEndpoints = [label] }];

        static (ulong, ulong) Order(ulong first, ulong second) => (Math.Min(first, second), Math.Max(first, second));
    }

    private static IEnumerable<Finding> CheckMember(Member member, ClusterState state)
    {
        var (metrics, label) = (member.Metrics, member.Endpoint.Label);
        if (MemberThresholds.EvaluateOpenFiles(metrics) is not null)
        {
            yield return Finding.Create(
                LatentCauses.OpenFilesHigh,
                label,
                $"{FormatEndpoint()} has {metrics.OpenFiles} open files, and its limit is {metrics.MaxOpenFiles}",
                $"etcd accepts no new clients beyond {metrics.MaxOpenFiles - MemberThresholds.ReservedFiles} connections") with
            {
                DegradedEndpoints = [label],
            };
        }

        if (metrics.LateHeartbeats > MaxLateHeartbeats)
        {
            yield return CreateNote(AlertCatalog.HeartbeatsLate, $"sent {metrics.LateHeartbeats} heartbeats late in {FormatWindow()}");
        }

        if (metrics.SnapshotSendFailures > 0)
        {
            yield return CreateNote(AlertCatalog.SnapshotSendFailing, $"failed to send a snapshot to a peer in {FormatWindow()}");
        }

        if (metrics.SlowWatchers > MaxSlowWatchers || metrics.PendingWatchEvents > MaxPendingEvents)
        {
            yield return CreateNote(
                AlertCatalog.WatchersSlow,
                $"had slow watchers throughout {FormatWindow()} (watchers: {metrics.SlowWatchers ?? 0}, pending events: "
                    + $"{metrics.PendingWatchEvents ?? 0})");
        }

        string FormatEndpoint() => DisplayFormat.FormatEndpoint(member.Endpoint.Probes, state.View);

        string FormatWindow() => $"the last {DisplayFormat.FormatDuration(metrics.Window)}";

        Finding CreateNote(Alert alert, string predicate) => Finding.CreatePendingNote(alert, label, $"{FormatEndpoint()} {predicate}");
    }

    private static bool IsExplainedByCpu(TimeSpan? latency, Member suspect, List<Member> members) =>
        MemberThresholds.IsExplainedByCpu(latency, suspect.Metrics, members.Select(m => m.Metrics));

    private static string GetName(Member member, ClusterState state) =>
        DisplayFormat.GetUniqueMemberName(member.Endpoint.Probes, state.View) is { Length: > 0 } name ? name : member.Endpoint.Label;

    private static string FormatValues(IEnumerable<string> values) => values.ToList() is var all && all.Count <= MaxListedValues
        ? string.Join(", ", all)
        : $"{string.Join(", ", all.Take(MaxListedValues))} and {all.Count - MaxListedValues} more";

    private static string FormatLimit(List<Member> members, LatencyThreshold threshold) =>
        $"(p99 over {DisplayFormat.FormatDuration(members.Max(m => m.Metrics.Window))}; alert threshold "
        + $"{DisplayFormat.FormatLatency(threshold.Warning)})";

    private sealed record Member(EndpointHealth Endpoint, MemberMetricsSummary Metrics);

    private sealed record DiskOperation(
        string Name,
        LatencyThreshold Threshold,
        Cause Cause,
        Func<MemberMetricsSummary, LatencyHistogram?> InWindow,
        Func<MemberMetricsSummary, LatencyHistogram?> Recent);
}
