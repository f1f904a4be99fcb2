using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Hosting;

/// <summary>
/// Decides when a <see cref="ClusterReporter"/> publishes, and when it stops. When a reload changes a cluster, the new reporter starts on
/// standby. Its predecessor keeps probing and publishing until the new reporter has completed a probe round, so that the series have
/// neither a gap nor stale values.
/// </summary>
internal sealed class ClusterHandover
{
    /// <summary>Limits how long the previous configuration stays in use if the new probe interval is very long.</summary>
    private static readonly TimeSpan MaxStandbyDuration = TimeSpan.FromMinutes(2);

    private readonly TimeProvider _time;
    private readonly Action _activate;
    private readonly Func<Task> _stop;
    private readonly Lock _lock = new(); // A successor takes its own lock before its predecessor's.
    private readonly long _standbyStartedAt; // Inherited from a predecessor on standby, so that reloads do not extend the limit.
    private Task _predecessorStopTask = Task.CompletedTask;
    private Task? _stopTask;
    private bool _isRetired; // Whether the reporter has stopped publishing.
    private bool _isOnStandby;
    private volatile ClusterReporter? _predecessor;

    /// <param name="activate">Exports the reporter's series in place of the predecessor's.</param>
    /// <param name="stop">Stops and disposes the reporter.</param>
    public ClusterHandover(ClusterReporter? predecessor, TimeProvider time, Action activate, Func<Task> stop)
    {
        _predecessor = predecessor;
        _isOnStandby = predecessor is not null;
        _time = time;
        _activate = activate;
        _stop = stop;
        _standbyStartedAt = predecessor?.Handover is { Predecessor: not null } standby ? standby._standbyStartedAt : time.GetTimestamp();
        WasPredecessorReady = predecessor?.IsReady == true;
    }

    /// <summary>The reporter with the previous configuration. It is null once this one has published.</summary>
    public ClusterReporter? Predecessor => _predecessor;

    public bool WasPredecessorReady { get; }

    /// <summary>
    /// Retires the predecessor if the first probe round is complete. Returns whether this reporter is now the one that publishes.
    /// </summary>
    /// <param name="probes">The probe results, or null to end the standby in any case.</param>
    public bool TryEndStandby(ClusterSnapshot? probes)
    {
        lock (_lock)
        {
            if (_isOnStandby && !_isRetired && IsDue())
            {
                _predecessor?.Handover.Retire();
                _isOnStandby = false;
            }

            return !_isOnStandby && !_isRetired;
        }

        bool IsDue() => probes is null || probes.IsFirstRoundComplete || _time.GetElapsedTime(_standbyStartedAt) >= MaxStandbyDuration;
    }

    /// <summary>Publishes the result of an evaluation unless the reporter is on standby or retired, and stops any predecessor.</summary>
    public void Publish(Action publish)
    {
        lock (_lock)
        {
            if (_isOnStandby || _isRetired)
            {
                return;
            }

            publish();
            if (_predecessor is { } predecessor)
            {
                _activate();
                _predecessor = null;
                _predecessorStopTask = Task.WhenAll(_predecessorStopTask, predecessor.StopAsync());
            }
        }
    }

    /// <summary>Stops a predecessor that is on standby itself, so that rapid reloads do not multiply the load.</summary>
    public void SkipPredecessorOnStandby()
    {
        lock (_lock)
        {
            if (_predecessor?.Handover.StopIfOnStandby() is var (active, stopTask))
            {
                _predecessor = active;
                _predecessorStopTask = stopTask;
            }
        }
    }

    /// <summary>Stops and disposes the reporter and its predecessors.</summary>
    public Task StopAsync()
    {
        lock (_lock)
        {
            _isRetired = true;
            return _stopTask ??= Task.WhenAll(_predecessor?.StopAsync() ?? Task.CompletedTask, _predecessorStopTask, _stop());
        }
    }

    /// <returns>The active reporter, which the caller must stop later, and the stop task. Null if this reporter is active.</returns>
    private (ClusterReporter Active, Task StopTask)? StopIfOnStandby()
    {
        lock (_lock)
        {
            if (!_isOnStandby || _predecessor is not { } active)
            {
                return null;
            }

            _isRetired = true;
            _stopTask ??= Task.WhenAll(_predecessorStopTask, _stop());
            return (active, _stopTask);
        }
    }

    private void Retire()
    {
        lock (_lock)
        {
            _isRetired = true;
            _predecessor?.Handover.Retire();
        }
    }
}
