using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Etcd.Sampling;

namespace EtcdProbeExporter.Diagnostics.Checks.Disk;

/// <summary>Decides from a WriteEstimate whether moving the leadership or the clients would help.</summary>
internal static class DiskRelief
{
    /// <summary>A transfer is advised if it makes commits this many times as fast. Disks that differ less are slow together.</summary>
    public const double ReliefFactor = 3;

    /// <summary>The same for moving clients. They gain less, because they wait for the commit wherever they are.</summary>
    private const double ClientReliefFactor = 1.5;

    /// <summary>A write through a slow member can wait for an earlier WAL fsync, its own, and the two of a backend commit.</summary>
    private const int MaxFsyncsPerWrite = 4;

    private delegate TimeSpan? DiskStatistic(DiskOperation operation, MemberMetricsSummary metrics);

    /// <summary>Returns the step, or null if the figures are missing and the cause's own, conditional step applies.</summary>
    public static SlowDiskStep? CreateDiskStep(MemberWindow suspect, ClusterWindow window)
    {
        var fsync = window.Thresholds.WalFsync;
        var metrics = suspect.Metrics;
        var previous = SlowDiskStep.FindPrevious(window);
        if (fsync.GetSeverity(metrics) == Severity.Warning && !fsync.IsSlowOnAverage(metrics) && !metrics.HasLongFsync)
        {
            // The mean also drops between the bursts of a disk that is known to be slow.
            var isKnownToBeSlow = previous?.MembersToLeave.Contains(suspect.Name) == true;
            return isKnownToBeSlow ? previous : new SlowDiskStep { MayBePausing = true };
        }

        // An election or a missed sample does not change the step. The doubt about pauses ends without an estimate too.
        var statistic = SelectStatistic(suspect, window);
        var estimate = WriteEstimate.Create(window, member => MeasureDisk(member, statistic, window));
        if (estimate is null || window.Leader is not { } leader || !estimate.Disks.ContainsKey(leader))
        {
            return previous is { MayBePausing: true } ? null : previous;
        }

        var slow = estimate.Disks.Where(voter => voter.Value.Delay >= fsync.Threshold.Warning).ToDictionary();
        var slowestTwo = slow.Values.Select(disk => disk.Delay).OrderDescending().Take(2).ToList();
        var areSlowTogether = slowestTwo is [var first, var second]
            && !Exceeds(first, second, ReliefFactor, heldBefore: previous?.AreSlowTogether == false);
        var isLeaderBusy = slow.TryGetValue(leader, out var leaderDisk) && MayBeBusy(leader, leaderDisk.Delay, window);
        if (isLeaderBusy)
        {
            slow.Remove(leader);
        }

        var successor = slow.ContainsKey(leader) ? SelectSuccessor(leader, estimate, window) : null;
        var (toLeave, destination) = SelectClientMoves(slow.Keys, successor ?? leader, estimate, window);
        return new SlowDiskStep
        {
            Leader = isLeaderBusy ? null : leader.Label,
            Successor = successor?.Label,
            MembersToLeave = [.. toLeave.Select(member => member.Name).Order(StringComparer.Ordinal)],
            Destination = destination?.Name,
            AreSlowTogether = areSlowTogether,
        };
    }

    private static MemberWindow? SelectSuccessor(MemberWindow leader, WriteEstimate estimate, ClusterWindow window)
    {
        var fsync = window.Thresholds.WalFsync;
        DiskStatistic usualLatency = (operation, metrics) => operation.GetUsual(metrics);
        var usual = WriteEstimate.Create(window, member => MeasureDisk(member, usualLatency, window));
        var advised = window.FindMember(SlowDiskStep.FindPrevious(window)?.Successor);
        var helpful = estimate.Disks.Keys
            .Where(voter => SlowDiskStep.CanTakeOver(voter, window) && !CpuEvidence.WaitsForCpu(voter, window))
            .Where(voter => !voter.Metrics.HasLongFsync || leader.Metrics.HasLongFsync) // A leader's stall causes an election.
            .Where(voter => !fsync.HasFrequentStalls(voter.Metrics) || !StallsLonger(voter, leader, fsync))
            .Where(voter => CommitsFaster(voter, estimate) || CommitsFasterBetweenStalls(voter))
            .ToDictionary(voter => voter, voter => estimate.GetClientTime(voter, leader: voter));

        // A leader's stall delays every write. The name decides between similar voters, so that check and every exporter agree.
        return helpful.Keys.OrderBy(voter => fsync.GetLongest(voter.Metrics) >= fsync.Threshold.Critical)
            .ThenByDescending(voter => voter == advised)
            .ThenBy(voter => helpful[voter] >= ClientReliefFactor * helpful.Values.Min())
            .ThenBy(voter => voter.Name, StringComparer.Ordinal)
            .FirstOrDefault();

        bool CommitsFaster(MemberWindow voter, WriteEstimate figures) =>
            Exceeds(figures.GetCommitTime(leader), figures.GetCommitTime(voter), ReliefFactor, voter == advised);

        // A quorum covers for a follower's stalls. They do not count if the leader is always slow, and the voter is never slower.
        bool CommitsFasterBetweenStalls(MemberWindow voter) =>
            usual is not null
            && usual.Disks[leader].Delay >= fsync.Threshold.Warning
            && fsync.GetLongest(voter.Metrics) <= fsync.GetLongest(leader.Metrics)
            && CommitsFaster(voter, usual);
    }

    /// <summary>Returns the members whose clients should move, and a destination unless any other member will do.</summary>
    private static (List<MemberWindow> ToLeave, MemberWindow? Destination) SelectClientMoves(
        IEnumerable<MemberWindow> slow, MemberWindow leader, WriteEstimate estimate, ClusterWindow window)
    {
        var fsync = window.Thresholds.WalFsync;
        var times = estimate.Disks.Keys.ToDictionary(member => member, member => estimate.GetClientTime(member, leader));
        var toLeave = slow.Where(member => times.Keys.Any(other => IsWorthMoving(other, member))).ToList();

        // A distant member can be slower for clients although its disk is fast.
        var others = times.Keys.Except(toLeave).ToList();
        var better = others.FindAll(other => toLeave.TrueForAll(member => times[other] < times[member] && !AddsStalls(other, member)));
        if (better.Count == others.Count)
        {
            return (toLeave, null);
        }

        // The fastest of several similar members changes with each sample.
        return (toLeave, better.Contains(leader) ? leader : better.MinBy(member => times[member]));

        // One stall is a reason to prefer another destination, but not to stay on a slow disk.
        bool IsWorthMoving(MemberWindow to, MemberWindow from)
        {
            var wasAdvised = SlowDiskStep.FindPrevious(window)?.MembersToLeave.Contains(from.Name) == true;
            var keepsAddingStalls = fsync.HasFrequentStalls(to.Metrics) && AddsStalls(to, from);
            return !keepsAddingStalls && Exceeds(times[from], times[to], ClientReliefFactor, wasAdvised);
        }

        // Clients wait for the leader's stalls wherever they are.
        bool AddsStalls(MemberWindow to, MemberWindow from) => StallsLonger(to, from, fsync) && StallsLonger(to, leader, fsync);
    }

    /// <summary>
    /// Returns whether a member has stalled for longer than any write through the other takes. The estimate misses that on a busy
    /// member, whose stalls barely raise the mean.
    /// </summary>
    private static bool StallsLonger(MemberWindow member, MemberWindow other, DiskOperation fsync) =>
        fsync.GetLongest(member.Metrics) is { } longest
        && longest >= fsync.StallLength
        && longest >= ReliefFactor * fsync.GetLongest(other.Metrics)
        && longest > MaxFsyncsPerWrite * fsync.GetP99(other.Metrics);

    /// <summary>What held before needs only half the margin, so that the step does not change with each sample.</summary>
    private static bool Exceeds(TimeSpan value, TimeSpan other, double factor, bool heldBefore) =>
        value >= (heldBefore ? (1 + factor) / 2 : factor) * other;

    /// <summary>
    /// The mean is the steadier figure, but hides the stalls of a disk that is usually fast. The suspect decides which one is used for all
    /// members.
    /// </summary>
    private static DiskStatistic SelectStatistic(MemberWindow suspect, ClusterWindow window)
    {
        var fsync = window.Thresholds.WalFsync;
        var onlyStalls = suspect.Metrics.HasLongFsync && suspect.Metrics.WalFsync!.Usual < fsync.Threshold.Warning;
        var isSlowOnAverage = fsync.IsSlowOnAverage(suspect.Metrics) || window.Thresholds.BackendCommit.IsSlowOnAverage(suspect.Metrics);
        if (isSlowOnAverage && !onlyStalls)
        {
            return (operation, metrics) => operation.GetMean(metrics);
        }

        return (operation, metrics) => operation.GetLongest(metrics);
    }

    private static WriteEstimate.Disk? MeasureDisk(MemberWindow member, DiskStatistic statistic, ClusterWindow window)
    {
        if (statistic(window.Thresholds.WalFsync, member.Metrics) is not { } walFsync)
        {
            return null;
        }

        // A commit makes two fsyncs. On a busy member, it also waits for the requests that use the backend, such as large lists.
        var isBusy = ClientWork.FindGrowth(member, window).Exists(change => change.Signal == Signals.Cpu);
        var backendFsync = isBusy ? null : statistic(window.Thresholds.BackendCommit, member.Metrics) / 2;
        return new WriteEstimate.Disk(walFsync, walFsync.AtLeast(backendFsync ?? TimeSpan.Zero));
    }

    /// <summary>Waiting for CPU prolongs fsyncs too. They point to the disk only if they take far longer than other work.</summary>
    private static bool MayBeBusy(MemberWindow leader, TimeSpan diskDelay, ClusterWindow window)
    {
        var metrics = leader.Metrics;
        var response = CpuEvidence.ExcludeCommitWait(metrics.ResponseTime, metrics) - metrics.NetworkDelay;

        // A member with enough CPU can also need tens of milliseconds to render its metrics.
        var slowResponse = response >= LatencyLimits.StarvedResponse ? response : null;
        var cpuDelay = new[] { slowResponse, metrics.MeanGcPause }.Max() ?? TimeSpan.Zero;
        return !Exceeds(diskDelay, cpuDelay, ReliefFactor, SlowDiskStep.FindPrevious(window)?.Leader == leader.Label);
    }
}
