using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health.SplitBrain;
using EtcdProbeExporter.Health.Stalls;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Health;

/// <summary>
/// Turns each snapshot of one configuration's probe results into a <see cref="ClusterState"/>. It evaluates the endpoints, and passes them
/// to the <see cref="ClusterHistory"/>. This class performs no I/O and reads no clock. Evaluations must not overlap.
/// </summary>
internal sealed class ClusterEvaluator
{
    private readonly TimeSpan _claimRetention;
    private readonly RaftTiming _raftTiming;
    private readonly EndpointHealthEvaluator _endpointEvaluator;
    private IReadOnlyList<EndpointHealth> _endpointHealth = [];
    private ClusterHistory? _standbyHistory;

    /// <param name="claimRetention">See <see cref="SplitBrainDetector"/>.</param>
    /// <param name="stallGracePeriod">See <see cref="EndpointHealthEvaluator"/>. If null, the maximum grace period is used.</param>
    /// <param name="raftTiming">If null, etcd's default election timeout is assumed.</param>
    /// <param name="history">The history, or null for a new one. If another evaluator owns it, this one starts on standby.</param>
    public ClusterEvaluator(
        TimeSpan claimRetention, StallGracePeriod? stallGracePeriod = null, RaftTiming? raftTiming = null, ClusterHistory? history = null)
    {
        _claimRetention = claimRetention;
        _raftTiming = raftTiming ?? RaftTiming.Default;
        _endpointEvaluator = new EndpointHealthEvaluator(stallGracePeriod ?? StallGracePeriod.Max);
        History = history ?? new ClusterHistory(new ClusterIdentity());
        if (History.Owner is null)
        {
            TakeOver();
        }
    }

    public ClusterHistory History { get; }

    /// <summary>Whether the evaluator of another configuration owns the history. The states are then not fit to be reported.</summary>
    public bool IsOnStandby => History.Owner != this;

    /// <summary>Whether the latest evaluation found something that needs an immediate status refresh.</summary>
    public bool NeedsStatusRefresh => History.NeedsStatusRefresh || _endpointHealth.Any(health => health.NeedsStatusRefresh);

    /// <summary>Makes this evaluator the one that continues the history.</summary>
    public void TakeOver()
    {
        History.SetOwner(this, _claimRetention, _raftTiming);
        _standbyHistory = null;
    }

    /// <param name="now">The current time on the monotonic clock that the samples use.</param>
    public ClusterState Evaluate(ClusterSnapshot probes, Instant now)
    {
        _endpointHealth = _endpointEvaluator.Evaluate(_endpointHealth, probes, now);
        return History.Update(this, _endpointHealth, probes, now) ?? EvaluateOnStandby(probes, now);
    }

    /// <summary>
    /// Discovery and sampling need a state during the first probe round, whose partial results must not enter the history.
    /// </summary>
    private ClusterState EvaluateOnStandby(ClusterSnapshot probes, Instant now)
    {
        _standbyHistory ??= new ClusterHistory(History.Identity);
        _standbyHistory.SetOwner(this, _claimRetention, _raftTiming);
        return _standbyHistory.Update(this, _endpointHealth, probes, now)!;
    }
}
