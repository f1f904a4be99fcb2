using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.MemberMetrics;
using EtcdProbeExporter.Probing.Quota;

namespace EtcdProbeExporter.Reports.Text;

/// <summary>Builds the table of the members' current metrics. Rows that only help to explain a problem appear while there is one.</summary>
internal static class CurrentMetricsTable
{
    private const string NoObservation = "none";

    /// <summary>How much the latest disk latency must differ from that of the whole window to get its own row.</summary>
    private const int ChangeFactor = 4;

    /// <summary>Younger samples are presented as current.</summary>
    private static readonly TimeSpan MinStatedAge = TimeSpan.FromSeconds(10);

    /// <summary>Returns the table, or null if no member has metrics or a reason for their absence.</summary>
    public static MemberMetricsTable? Create(Diagnosis diagnosis)
    {
        var all = MemberColumn.GetAll(diagnosis.State);
        if (all.TrueForAll(c => c.Metrics is null && c.Endpoint.Probes.MetricsError is null))
        {
            return null;
        }

        var columns = MemberColumn.Limit(all, diagnosis);
        var rows = all.Exists(c => c.Metrics is not null) ? GetRows(columns, diagnosis).ToList() : [];
        return MemberMetricsTable.Create(
            FormatTitle([.. columns.Select(c => c.Metrics).OfType<MemberMetricsSummary>()], diagnosis.State.Probes.TakenAt),
            columns.Select(c => c.Heading),
            rows,
            GetNotes(columns, rows, all.Count - columns.Count).Concat(MissingMetricsNotes.Create(all)));
    }

    private static IEnumerable<MemberMetricsRow> GetRows(List<MemberColumn> columns, Diagnosis diagnosis)
    {
        var metrics = columns.ConvertAll(c => c.Metrics);
        var thresholds = diagnosis.Thresholds;
        var hasProblem = !diagnosis.IsAllClear;
        MemberMetricsRow[] limits = [MemberMetricsRows.OpenFiles(metrics, thresholds), CreateQuotaRow(columns, thresholds)];
        return
        [
            .. GetDiskRows(thresholds.WalFsync),
            MemberMetricsRows.LongestStall(metrics.Select(m => m?.LongestFsync?.Length)),
            .. GetDiskRows(thresholds.BackendCommit),
            .. PeerRoundTripRows.Create(columns, diagnosis),
            .. hasProblem ? GetPeerLoadRows(columns) : [],
            MemberMetricsRows.Create("CPU used (cores)", metrics.Select(m => m?.CpuCores), cores => $"{cores:0.00}"),
            .. hasProblem ? MemberMetricsRows.CpuWait(metrics) : [],
            MemberMetricsRows.Create("Memory", metrics.Select(m => m?.ResidentMemoryBytes), DisplayFormat.FormatBytes),
            MemberMetricsRows.Create("Write rate", metrics.Select(m => m?.WritesPerSecond), v => v < 10 ? $"{v:0.0}/s" : $"{v:0}/s"),
            MemberMetricsRows.Create("Slow requests", metrics.Select(m => m?.SlowRequestsPerMinute), perMinute => $"{perMinute:0}/min"),
            MemberMetricsRows.Create("Elections", metrics.Select(m => m?.LeaderChanges), changes => $"{changes}"),
            .. limits.Where(row => row.IsHighlighted),
        ];

        // On a busy cluster, the many fast operations from before a disk slowed down dominate the p99 of the window.
        IEnumerable<MemberMetricsRow> GetDiskRows(DiskOperation disk)
        {
            yield return MemberMetricsRows.Disk(disk, columns.Select(c => CreateDiskCell(c, disk.InWindow, disk.Threshold)));
            if (hasProblem && metrics.Exists(m => m is not null && HasChanged(disk, m)))
            {
                var cells = columns.Select(c => CreateDiskCell(c, disk.Recent, disk.Threshold));
                yield return MemberMetricsRows.Disk(disk, cells) with { Label = "  last few seconds" };
            }

            if (CreateStallRow(disk, metrics) is { IsHighlighted: true } stalls)
            {
                yield return stalls;
            }
        }
    }

    private static MemberMetricsRow CreateStallRow(DiskOperation disk, List<MemberMetricsSummary?> members) => new(
        $"  stalls over {DisplayFormat.FormatLatency(disk.StallLength)}",
        [.. members.Select(member => CreateStallCell(disk, member))],
        MemberMetricsRows.StallLegend);

    private static TableCell CreateStallCell(DiskOperation disk, MemberMetricsSummary? metrics)
    {
        if (metrics is null || disk.InWindow(metrics) is not { Count: > 0 } latency)
        {
            return MemberMetricsRow.Unknown;
        }

        var stalls = disk.CountStalls(latency);
        if (stalls == 0)
        {
            return new("0");
        }

        return new($"{stalls}", disk.HasPagingStalls(metrics) ? Severity.Critical : Severity.Warning);
    }

    private static IEnumerable<MemberMetricsRow> GetPeerLoadRows(List<MemberColumn> columns)
    {
        yield return MemberMetricsRows.Create(
            "Peer traffic in", columns.Select(c => c.Metrics?.PeerReceivedBytesPerSecond), v => $"{DisplayFormat.FormatBytes((long)v)}/s");
        if (RaftLagRow.Create(columns) is { IsHighlighted: true } lag)
        {
            yield return lag;
        }
    }

    private static TableCell CreateDiskCell(
        MemberColumn column, Func<MemberMetricsSummary, LatencyHistogram?> select, LatencyThreshold threshold)
    {
        var latency = column.Metrics is { } metrics ? select(metrics) : null;
        if (latency is { Count: 0 })
        {
            return new(NoObservation, column.Endpoint.Traits.HasStallLocation ? Severity.Warning : null) { HasNoObservation = true };
        }

        return MemberMetricsRows.CreateLatencyCell(latency?.P99, threshold.Evaluate(latency));
    }

    /// <summary>Whether a finding would quote the last few seconds, or they differ greatly from the window.</summary>
    private static bool HasChanged(DiskOperation disk, MemberMetricsSummary metrics)
    {
        var window = disk.InWindow(metrics);
        var recent = disk.Recent(metrics);
        if (disk.GetSlower(metrics) != window)
        {
            return true;
        }

        if (window?.P99 is not { } windowP99 || recent?.P99 is not { } recentP99)
        {
            return false;
        }

        return disk.Threshold.Evaluate(window) != disk.Threshold.Evaluate(recent)
            && (recentP99 >= windowP99 * ChangeFactor || windowP99 >= recentP99 * ChangeFactor);
    }

    private static MemberMetricsRow CreateQuotaRow(List<MemberColumn> columns, Thresholds thresholds) => new(
        "Quota used",
        [.. columns.Select(c => CreateQuotaCell(c, thresholds))],
        "Quota used: at 100%, etcd raises the NOSPACE alarm and rejects writes.");

    private static TableCell CreateQuotaCell(MemberColumn column, Thresholds thresholds)
    {
        var probes = column.Endpoint.Probes;
        var dbSize = probes.Status?.DbSize ?? column.Metrics?.DbSizeBytes;
        if (dbSize is not { } size || DatabaseQuota.Find(probes) is not { } quota || quota <= 0)
        {
            return MemberMetricsRow.Unknown;
        }

        return new($"{Math.Floor(100.0 * size / quota)}% of {DisplayFormat.FormatBytes(quota)}", thresholds.EvaluateQuota(size, quota));
    }

    private static IEnumerable<string> GetNotes(List<MemberColumn> columns, List<MemberMetricsRow> rows, int omittedCount)
    {
        var cells = rows.SelectMany(row => row.Cells).ToList();
        var stalled = columns.Where(c => c.Metrics is not null && c.Endpoint.Traits.HasStallLocation).Select(c => c.Heading.Name).ToList();
        if (stalled.Count > 0)
        {
            yield return $"Writes are stalled on {DisplayFormat.JoinNames(stalled)}. "
                + $"An fsync or commit is counted only when it completes, so a hung disk shows \"{NoObservation}\" or its earlier latency.";
        }
        else if (cells.Exists(cell => cell.HasNoObservation))
        {
            yield return $"{NoObservation}: nothing completed in this window. That is normal only without writes.";
        }

        if (cells.Exists(cell => cell.IsSinceStart))
        {
            yield return PeerRoundTripRows.SinceStartNote;
        }

        if (omittedCount > 0 && rows.Count > 0)
        {
            yield return $"Members not shown: {omittedCount}. The JSON output has all of them.";
        }
    }

    private static string FormatTitle(List<MemberMetricsSummary> metrics, Instant now)
    {
        const string Title = "Member metrics";
        if (metrics.Count == 0)
        {
            return Title;
        }

        var age = now - metrics.Min(m => m.SampledAt);
        var statedAge = age < MinStatedAge ? "" : $", sampled up to {DisplayFormat.FormatDuration(age)} ago";
        return $"{Title} {FormatPeriod(metrics)}{statedAge}";
    }

    private static string FormatPeriod(List<MemberMetricsSummary> metrics)
    {
        var windows = metrics.Select(m => m.Window).Where(window => window > TimeSpan.Zero).Order().ToList();
        if (windows.Count == 0)
        {
            return "from one sample (rates and latencies need two)";
        }

        var shortest = windows[0];
        var longest = windows[^1];
        var areSimilar = shortest >= longest * 0.75 || longest - shortest < TimeSpan.FromSeconds(2);
        return areSimilar
            ? $"over {DisplayFormat.FormatDuration(longest)}"
            : $"over {DisplayFormat.FormatDuration(shortest)} to {DisplayFormat.FormatDuration(longest)}";
    }
}
