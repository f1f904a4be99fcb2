using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.MemberMetrics;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Incidents.Tracking;

/// <summary>Adds the members' current metrics to the worst values that an incident has recorded.</summary>
internal static class WorstMetricsAccumulator
{
    /// <summary>Bounds the size of a journal line. Members with a fault, and then those with the slowest disks, are kept.</summary>
    public const int MaxMembers = 9;

    /// <summary>Returns the new worst values, or null if no member has been sampled since the incident began.</summary>
    public static IReadOnlyList<WorstMemberMetrics>? Update(Incident incident, ClusterState state, Incident? previous)
    {
        var members = incident.MemberMetrics?.ToList() ?? [];
        foreach (var endpoint in state.Endpoints.Select(e => e.Probes))
        {
            if (endpoint.Metrics is not { } metrics)
            {
                continue;
            }

            var sampledAt = state.TakenAt - (state.Probes.TakenAt - metrics.SampledAt);
            if (sampledAt < incident.Began || previous?.Overlaps(sampledAt - metrics.Window, sampledAt) == true)
            {
                continue;
            }

            var index = members.FindIndex(m => m.Endpoint == endpoint.Address.Label);
            if (index < 0)
            {
                index = members.Count;
                members.Add(new WorstMemberMetrics { Endpoint = endpoint.Address.Label, Member = "" });
            }

            members[index] = Add(members[index], endpoint, metrics, state.View);
        }

        if (members.Count == 0)
        {
            return null;
        }

        var kept = members
            .OrderByDescending(m => incident.Faults.Any(f => f.Endpoint == m.Endpoint))
            .ThenByDescending(m => m.WalFsyncP99Seconds)
            .Take(MaxMembers);
        return [.. kept.OrderBy(m => m.Member, StringComparer.Ordinal).ThenBy(m => m.Endpoint, StringComparer.Ordinal)];
    }

    private static WorstMemberMetrics Add(
        WorstMemberMetrics worst, EndpointSnapshot endpoint, MemberMetricsSummary metrics, ClusterView view)
    {
        var peer = metrics.PeerRoundTrips.Where(p => !p.IsSinceStart && view.MemberList?.Any(m => m.Id == p.PeerId) != false)
            .MaxBy(p => p.Latency.P99);
        var roundTrip = Max(worst.PeerRoundTripP99Seconds, peer?.Latency.P99?.TotalSeconds);
        var openFiles = Max(worst.OpenFiles, metrics.OpenFiles);
        var name = DisplayFormat.GetUniqueMemberName(endpoint, view);
        var slowestPeer = roundTrip == worst.PeerRoundTripP99Seconds
            ? worst.SlowestPeer
            : MemberNames.Format(peer!.PeerId, view.MemberList);
        return worst with
        {
            Member = name.Length > 0 ? name : worst.Member,
            WalFsyncP99Seconds = Max(worst.WalFsyncP99Seconds, GetP99(metrics.WalFsync, metrics.RecentWalFsync)),
            LongestWalFsyncSeconds = Max(worst.LongestWalFsyncSeconds, metrics.LongestFsync?.Length.TotalSeconds),
            BackendCommitP99Seconds = Max(worst.BackendCommitP99Seconds, GetP99(metrics.BackendCommit, metrics.RecentBackendCommit)),
            PeerRoundTripP99Seconds = roundTrip,
            SlowestPeer = slowestPeer,
            CpuCores = Max(worst.CpuCores, metrics.CpuCores),
            GcPauseSeconds = Max(worst.GcPauseSeconds, metrics.MeanGcPause?.TotalSeconds),
            ResponseTimeSeconds = Max(worst.ResponseTimeSeconds, metrics.ResponseTime?.TotalSeconds),
            ResidentMemoryBytes = Max(worst.ResidentMemoryBytes, metrics.ResidentMemoryBytes),
            WritesPerSecond = Max(worst.WritesPerSecond, metrics.WritesPerSecond),
            LeaderChanges = Max(worst.LeaderChanges, metrics.LeaderChanges),
            OpenFiles = openFiles,
            MaxOpenFiles = openFiles == worst.OpenFiles ? worst.MaxOpenFiles : metrics.MaxOpenFiles,
        };
    }

    // In a short incident on a busy cluster, the slow operations are less than a hundredth of the window.
    private static double? GetP99(LatencyHistogram? window, LatencyHistogram? recent) =>
        Max(window?.P99?.TotalSeconds, recent?.P99?.TotalSeconds);

    // JSON cannot represent NaN or infinity. Rounding keeps the journal lines short.
    private static double? Max(double? worst, double? current) =>
        current is { } value && double.IsFinite(value) && (worst is null || value > worst) ? Math.Round(value, 6) : worst;

    private static long? Max(long? worst, long? current) => worst is null || current > worst ? current : worst;
}
