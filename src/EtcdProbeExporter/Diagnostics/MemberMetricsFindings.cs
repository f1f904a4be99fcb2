using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;
using static EtcdProbeExporter.Diagnostics.DisplayFormat;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>
/// Notes the members' own measurements that are beyond the thresholds of the alerts on etcd's metrics. Whether a latency needs action is
/// up to <see cref="DegradationCauses"/>.
/// </summary>
internal static class MemberMetricsFindings
{
    public static IEnumerable<Finding> Evaluate(ClusterState state, Thresholds thresholds)
    {
        var members = state.Members.Where(e => e.Probes.Metrics is not null).ToList();
        return members.Count == 0 ? [] :
        [
            .. CheckDisk(thresholds.WalFsync, AlertCatalog.WalFsyncSlowTicket, members, state),
            .. CheckPeerNetwork(members, state, thresholds),
            .. CheckDisk(thresholds.BackendCommit, AlertCatalog.BackendCommitSlowTicket, members, state),
            .. DiskStallFindings.Evaluate(members, state, thresholds),
            .. members.SelectMany(member => CheckMember(member, state, thresholds)),
        ];
    }

    private static IEnumerable<Finding> CheckDisk(DiskOperation operation, Alert alert, List<EndpointHealth> members, ClusterState state)
    {
        List<string> values =
        [
            .. from member in members
               let latency = operation.InWindow(member.Probes.Metrics!)
               where operation.Threshold.Evaluate(latency) is not null
               select $"{GetShortName(member.Probes, state.View)} {FormatLatency(latency.P99!.Value)}"
                   + (member.Probes.Metrics!.HasSentSnapshot ? " while it sent a snapshot" : ""),
        ];
        return values.Count == 0 ? [] :
            [CreateLatencyNote(alert, $"{operation.Name} was recently slow", JoinFirst(values), operation.Threshold, members)];
    }

    private static IEnumerable<Finding> CheckPeerNetwork(List<EndpointHealth> members, ClusterState state, Thresholds thresholds)
    {
        if (members.Exists(member => member.Probes.Metrics!.PeerRoundTrips.Any(peer => thresholds.EvaluatePeerRoundTrip(peer) is not null))
            && PeerLink.FindAll(state).FindAll(link => thresholds.PeerRoundTrip.Evaluate(link.Latency) is not null) is { Count: > 0 } links)
        {
            yield return CreateLatencyNote(
                AlertCatalog.PeerNetworkSlow, "the peer round-trip time is high", PeerLink.Format(links, state),
                thresholds.PeerRoundTrip, members);
        }
    }

    private static IEnumerable<Finding> CheckMember(EndpointHealth member, ClusterState state, Thresholds thresholds)
    {
        var metrics = member.Probes.Metrics!;
        var label = member.Label;
        if (thresholds.EvaluateOpenFiles(metrics) is not null)
        {
            yield return Finding.Create(
                LatentCauses.OpenFilesHigh,
                label,
                $"{FormatEndpoint()} has {metrics.OpenFiles} open files, and its limit is {metrics.MaxOpenFiles}",
                $"etcd accepts no new clients beyond {metrics.MaxOpenFiles - Thresholds.ReservedFiles} connections") with
            {
                DegradedEndpoints = [label],
            };
        }

        if (metrics.LateHeartbeats > thresholds["EtcdHeartbeatsLate.more_than"])
        {
            yield return CreateNote(AlertCatalog.HeartbeatsLate, $"sent {metrics.LateHeartbeats} heartbeats late in {FormatWindow()}");
        }

        if (metrics.SnapshotSendFailures > 0)
        {
            yield return CreateNote(AlertCatalog.SnapshotSendFailing, $"failed to send a snapshot to a peer in {FormatWindow()}");
        }

        if (metrics.SlowWatchers > thresholds["EtcdWatchersSlow.more_than"]
            || metrics.PendingWatchEvents > thresholds["EtcdWatchersSlow.pending_events"])
        {
            yield return CreateNote(
                AlertCatalog.WatchersSlow,
                $"had slow watchers throughout {FormatWindow()} (watchers: {metrics.SlowWatchers ?? 0}, pending events: {metrics.PendingWatchEvents ?? 0})");
        }

        string FormatEndpoint() => DisplayFormat.FormatEndpoint(member.Probes, state.View);

        string FormatWindow() => $"the last {FormatDuration(metrics.Window)}";

        Finding CreateNote(Alert alert, string predicate) => Finding.CreatePendingNote(alert, label, $"{FormatEndpoint()} {predicate}");
    }

    private static Finding CreateLatencyNote(
        Alert alert, string symptom, string values, LatencyThreshold threshold, List<EndpointHealth> members) => Finding.CreatePendingNote(
        alert,
        null,
        $"{symptom}: {values} (p99 over {FormatDuration(members.Max(m => m.Probes.Metrics!.Window))}; "
            + $"warning from {FormatLatency(threshold.Warning)})");
}
