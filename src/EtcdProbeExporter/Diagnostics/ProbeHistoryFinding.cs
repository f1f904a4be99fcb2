using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>Notes that <see cref="HistoryGuard"/> has paused puts. Clients are not affected, and writes are still measured.</summary>
internal static class ProbeHistoryFinding
{
    public static IEnumerable<Finding> Evaluate(ClusterState state)
    {
        if (state.Probes.ExcessHistory is not var (history, quota))
        {
            return [];
        }

        var symptom = history.CompactRevision is { } revision
            ? $"etcd is not being compacted often enough (last at revision {revision})"
            : "etcd is not being compacted";
        var limit = quota is { } known
            ? $"the {DisplayFormat.FormatBytes(known)} quota"
            : $"etcd's default quota of {DisplayFormat.FormatBytes(HistoryGuard.DefaultQuota)} (the actual quota is unknown)";
        var hasWatch = state.Probes.Endpoints.Any(e => e.FindOperation(ProbeOperation.Watch) is not null);
        var text = $"{symptom}: old revisions of the probe keys use about {DisplayFormat.FormatBytes(history.Bytes)}, "
            + $"more than a tenth of {limit}. Until the next compaction, {(hasWatch ? "the watch probe is paused and " : "")}"
            + "no-op transactions replace the puts, so writes are still measured. "
            + (history.CompactRevision is null
                ? "Set --auto-compaction-retention=1h on every member"
                : "Set or shorten --auto-compaction-retention on every member");
        return [Finding.CreateNote(AlertCatalog.DatabaseQuotaLow, null, text)];
    }
}
