using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>
/// Notes the members' own measurements that are beyond the thresholds of the alerts on etcd's metrics. Whether a latency needs action is
/// up to <see cref="DegradationCauses"/>.
/// </summary>
internal static class MemberMetricsFindings
{
    private static readonly double MaxLateHeartbeats = RuleValues.Default.GetNumber("EtcdHeartbeatsLate.more_than");
    private static readonly double MaxSlowWatchers = RuleValues.Default.GetNumber("EtcdWatchersSlow.more_than");
    private static readonly double MaxPendingEvents = RuleValues.Default.GetNumber("EtcdWatchersSlow.pending_events");

    public static IEnumerable<Finding> Evaluate(ClusterState state)
    {
        var members = state.Endpoints.Where(e => e is { Probes.Metrics: not null, State: not EndpointState.Foreign })
            .DistinctBy(e => (object?)e.LastMemberId ?? e.Label).ToList();
        return members.Count == 0 ? [] :
        [
            .. CheckDisk(DiskOperation.WalFsync, AlertCatalog.WalFsyncSlowTicket, members, state),
            .. CheckPeerNetwork(members, state),
            .. CheckDisk(DiskOperation.BackendCommit, AlertCatalog.BackendCommitSlowTicket, members, state),
            .. members.SelectMany(member => CheckMember(member, state)),
        ];
    }

    private static IEnumerable<Finding> CheckDisk(DiskOperation operation, Alert alert, List<EndpointHealth> members, ClusterState state)
    {
        List<string> values =
        [
            .. from member in members
               let latency = operation.InWindow(member.Probes.Metrics!)
               where operation.Threshold.Evaluate(latency) is not null
               select $"{DisplayFormat.GetShortName(member.Probes, state.View)} {DisplayFormat.FormatLatency(latency.P99!.Value)}"
                   + (member.Probes.Metrics!.HasSentSnapshot ? " while it sent a snapshot" : ""),
        ];
        return values.Count == 0 ? [] :
        [
            CreateLatencyNote(
                alert,
                $"{operation.Name} was recently slow",
                DisplayFormat.JoinFirst(values),
                operation.Threshold,
                members),
        ];
    }

    private static IEnumerable<Finding> CheckPeerNetwork(List<EndpointHealth> members, ClusterState state) =>
        !members.Exists(member => member.Probes.Metrics!.PeerRoundTrips.Any(peer => MemberThresholds.EvaluatePeerRoundTrip(peer) != null))
        || PeerLink.FindAll(state).FindAll(link => link.IsAboveThreshold) is not { Count: > 0 } links ? [] :
        [
            CreateLatencyNote(
                AlertCatalog.PeerNetworkSlow,
                "the peer round-trip time is high",
                PeerLink.Format(links, state),
                MemberThresholds.PeerRoundTrip,
                members),
        ];

    private static IEnumerable<Finding> CheckMember(EndpointHealth member, ClusterState state)
    {
        var (metrics, label) = (member.Probes.Metrics!, member.Label);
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
                $"had slow watchers throughout {FormatWindow()} (watchers: {metrics.SlowWatchers ?? 0}, pending events: {metrics.PendingWatchEvents ?? 0})");
        }

        string FormatEndpoint() => DisplayFormat.FormatEndpoint(member.Probes, state.View);

        string FormatWindow() => $"the last {DisplayFormat.FormatDuration(metrics.Window)}";

        Finding CreateNote(Alert alert, string predicate) => Finding.CreatePendingNote(alert, label, $"{FormatEndpoint()} {predicate}");
    }

    private static Finding CreateLatencyNote(
        Alert alert, string symptom, string values, LatencyThreshold threshold, List<EndpointHealth> members) => Finding.CreatePendingNote(
        alert,
        null,
        $"{symptom}: {values} (p99 over {DisplayFormat.FormatDuration(members.Max(m => m.Probes.Metrics!.Window))}; alert threshold {DisplayFormat.FormatLatency(threshold.Warning)})");
}
