using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using static EtcdProbeExporter.Diagnostics.Model.DisplayFormat;

namespace EtcdProbeExporter.Diagnostics.Checks.Load;

/// <summary>Reports a member that is running out of files, or is behind with heartbeats, snapshots or watchers.</summary>
internal static class MemberLoadFindings
{
    public static readonly Cause OpenFilesHigh = new("open_files_high", AlertCatalog.OpenFilesHigh, RemediationAction.Investigate)
    {
        RequiredEvidence = "A member is close to its open file limit.",
        StepTemplate = "Find the client that holds the most connections to member {member}: on node {node}, ss -tn lists them. Fix that "
            + "client, or follow {EtcdOpenFilesHigh: Mitigation}.",
    };

    public static IEnumerable<Finding> Evaluate(EndpointHealth member, ClusterState state, Thresholds thresholds)
    {
        var metrics = member.Probes.Metrics!;
        var label = member.Label;
        if (thresholds.EvaluateOpenFiles(metrics) is not null)
        {
            yield return Finding.Create(
                OpenFilesHigh,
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
}
