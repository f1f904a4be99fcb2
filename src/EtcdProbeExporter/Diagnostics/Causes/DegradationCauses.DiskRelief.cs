using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Degradation;
using EtcdProbeExporter.Etcd.Sampling;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Causes;

// Compares the members' disks, to decide whether moving the leadership or the clients would help.
internal static partial class DegradationCauses
{
    /// <summary>A move is advised if a disk is this many times as slow as another.</summary>
    private const int ReliefFactor = 3;

    /// <summary>The advice then stays down to this factor, so that it does not change with each sample.</summary>
    private const int KeptReliefFactor = 2;

    private static SlowDiskStep? CreateDiskStep(MemberWindow suspect, ClusterWindow window)
    {
        var fsync = window.Thresholds.WalFsync;
        var metrics = suspect.Metrics;
        if (fsync.GetSeverity(metrics) == Severity.Warning && !fsync.IsSlowOnAverage(metrics) && !metrics.HasLongFsync)
        {
            return new SlowDiskStep { MayBePausing = true };
        }

        // Without permission to read the status, any member may be the leader. The cause's own step allows for that.
        if (window.Members.All(member => member.Endpoint.Probes.Status is null && member.Endpoint.Traits.IsUsable))
        {
            return null;
        }

        var step = new SlowDiskStep { HasFasterMember = HasFasterMember(suspect, window) };
        if (SlowDiskStep.FindLeader(window) is not { } leader || FindDelaysNotDueToLoad(leader, window) is not [_, ..] delays)
        {
            return step;
        }

        return step with { SlowLeader = leader.Label, Successor = SelectSuccessor(leader, delays, window)?.Label };
    }

    private static bool? HasFasterMember(MemberWindow suspect, ClusterWindow window)
    {
        var factor = window.PreviousDiskStep?.HasFasterMember == true ? KeptReliefFactor : ReliefFactor;
        var serving = window.Members.Where(member => member.Endpoint is { IsResponding: true, State: not EndpointState.Learner }).ToList();
        if (serving.Exists(member => IsFaster(member, FindDiskDelays(suspect, window), factor)))
        {
            return true;
        }

        var hasUnprobedVoter = window.State.View.Voters?.Count > window.Members.Count;
        return hasUnprobedVoter || serving.Exists(member => member.Metrics.WalFsync is null) ? null : false;
    }

    private static MemberWindow? SelectSuccessor(MemberWindow leader, List<DiskDelay> delays, ClusterWindow window)
    {
        var voters = window.Members
            .Where(member => SlowDiskStep.CanTakeOver(member, window) && !WaitsForCpu(member, window) && !IsSlower(member, leader))
            .ToList();
        var advised = voters.Find(voter => voter.Label == window.PreviousDiskStep?.Successor);
        if (advised is not null && IsFaster(advised, delays, KeptReliefFactor))
        {
            return advised;
        }

        // The name decides between similar disks, so that check and every exporter name the same voter.
        return voters.Where(voter => IsFaster(voter, delays, ReliefFactor))
            .OrderBy(voter => voters.Exists(other => IsSlower(voter, other)))
            .ThenBy(voter => voter.Name, StringComparer.Ordinal)
            .FirstOrDefault();

        bool IsSlower(MemberWindow member, MemberWindow other) => IsFaster(other, FindDiskDelays(member, window), KeptReliefFactor);
    }

    private static bool IsFaster(MemberWindow member, IEnumerable<DiskDelay> delays, int factor) =>
        delays.Any(delay => delay.Latency >= factor * delay.Measure(member.Metrics));

    private static IEnumerable<DiskDelay> FindDiskDelays(MemberWindow member, ClusterWindow window)
    {
        var metrics = member.Metrics;
        var fsync = window.Thresholds.WalFsync;
        foreach (var operation in new[] { fsync, window.Thresholds.BackendCommit })
        {
            // The p99 of a few operations is only the slowest one, so the mean is the steadier figure.
            if (operation.IsSlowOnAverage(metrics))
            {
                yield return new DiskDelay(operation, operation.GetMean(metrics), operation.GetMean);
            }
            else if (operation.GetSeverity(metrics) == Severity.Critical || (operation == fsync && metrics.HasLongFsync))
            {
                yield return new DiskDelay(operation, operation.GetLongest(metrics), operation.GetLongest);
            }
        }
    }

    /// <summary>
    /// Waiting for CPU prolongs fsyncs and commits even if no member stands out as starved. They point to the disk only if they take
    /// several times as long as work that needs no disk.
    /// </summary>
    private static List<DiskDelay> FindDelaysNotDueToLoad(MemberWindow leader, ClusterWindow window)
    {
        // One slow response postpones the advice, but only a series of them withdraws it.
        var metrics = leader.Metrics;
        var usualResponse = CpuEvidence.ExcludeCommitWait(metrics.ResponseTime, metrics) ?? TimeSpan.Zero;
        var minLatency = window.PreviousDiskStep?.SlowLeader == leader.Label
            ? KeptReliefFactor * (usualResponse - metrics.NetworkDelay)
            : ReliefFactor * (GetCpuDelay(leader) - metrics.NetworkDelay);
        var delays = FindDiskDelays(leader, window).Where(delay => delay.Latency >= minLatency).ToList();

        // A commit also waits for the requests that use the backend, such as large lists.
        var isBusy = FindGrowth(leader, window).Exists(change => change.Signal == Signals.Cpu);
        return isBusy ? delays.FindAll(delay => delay.Operation == window.Thresholds.WalFsync) : delays;
    }

    /// <summary>An operation that is slow on one member.</summary>
    /// <param name="Measure">Returns the figure of another member to compare with <paramref name="Latency"/>.</param>
    private sealed record DiskDelay(DiskOperation Operation, TimeSpan? Latency, Func<MemberMetricsSummary, TimeSpan?> Measure);
}
