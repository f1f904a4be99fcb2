namespace EtcdProbeExporter.FaultInjection.GroundTruth;

/// <summary>
/// Measures host stalls with a thread that sleeps and records how late it wakes up. Several clusters and exporters share two cores, so the
/// exporter may be late by the same amount. That delay does not count against the detection deadline.
/// </summary>
internal sealed class HostLagMonitor : IDisposable
{
    private static readonly TimeSpan SleepInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan MinStallDuration = TimeSpan.FromMilliseconds(100);

    private readonly List<(TimeSpan At, TimeSpan Duration)> _stalls = [];
    private readonly TrialClock _clock;
    private readonly ManualResetEventSlim _stop = new();
    private readonly Thread _thread;

    public HostLagMonitor(TrialClock clock)
    {
        _clock = clock;
        _thread = new Thread(Measure) { IsBackground = true, Name = "lag meter" };
        _thread.Start();
    }

    /// <summary>The end time and duration of each stall.</summary>
    public IReadOnlyList<(TimeSpan At, TimeSpan Duration)> Stalls
    {
        get
        {
            lock (_stalls)
            {
                return [.. _stalls];
            }
        }
    }

    public TimeSpan Total => new(Stalls.Sum(l => l.Duration.Ticks));

    public void Dispose()
    {
        _stop.Set();
        _thread.Join();
        _stop.Dispose();
    }

    private void Measure()
    {
        var previous = _clock.Now;
        while (!_stop.Wait(SleepInterval))
        {
            var now = _clock.Now;
            var lag = now - previous - SleepInterval;
            previous = now;
            if (lag >= MinStallDuration)
            {
                lock (_stalls)
                {
                    _stalls.Add((now, lag));
                }
            }
        }
    }
}
