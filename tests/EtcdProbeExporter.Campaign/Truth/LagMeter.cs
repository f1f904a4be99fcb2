namespace EtcdProbeExporter.Campaign.Truth;

/// <summary>
/// Measures host stalls with a thread that sleeps and records how late it wakes up. Several clusters and exporters share two cores, so the
/// exporter may be late by the same amount. That delay does not count against the detection deadline.
/// </summary>
internal sealed class LagMeter : IDisposable
{
    private static readonly TimeSpan Nap = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan Noticed = TimeSpan.FromMilliseconds(100);

    private readonly List<(TimeSpan At, TimeSpan Late)> _late = [];
    private readonly EpisodeClock _clock;
    private readonly ManualResetEventSlim _stop = new();
    private readonly Thread _thread;

    public LagMeter(EpisodeClock clock)
    {
        _clock = clock;
        _thread = new Thread(Measure) { IsBackground = true, Name = "lag meter" };
        _thread.Start();
    }

    /// <summary>The end time and duration of each stall.</summary>
    public IReadOnlyList<(TimeSpan At, TimeSpan Late)> Late
    {
        get
        {
            lock (_late)
            {
                return [.. _late];
            }
        }
    }

    public TimeSpan Total => new(Late.Sum(l => l.Late.Ticks));

    public void Dispose()
    {
        _stop.Set();
        _thread.Join();
        _stop.Dispose();
    }

    private void Measure()
    {
        var before = _clock.Now;
        while (!_stop.Wait(Nap))
        {
            var now = _clock.Now;
            var late = now - before - Nap;
            before = now;
            if (late >= Noticed)
            {
                lock (_late)
                {
                    _late.Add((now, late));
                }
            }
        }
    }
}
