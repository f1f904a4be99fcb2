using EtcdProbeExporter.Campaign.Episodes;

namespace EtcdProbeExporter.Campaign.Blind;

/// <summary>When the second fault is injected.</summary>
internal enum Timing
{
    /// <summary>There is no second fault.</summary>
    Alone,

    /// <summary>One second after the first fault.</summary>
    Together,

    /// <summary>Several seconds after the first fault, whether or not it has been repaired.</summary>
    Soon,

    /// <summary>Several seconds after recovery from the first fault.</summary>
    After,
}

/// <summary>The plan of a trial in which only the automated operator repairs faults.</summary>
/// <param name="Episode">The cluster, the faults and the exporter's settings.</param>
/// <param name="Timing">When the second fault is injected.</param>
/// <param name="Gap">The delay before the second fault.</param>
internal sealed record BlindPlan(EpisodePlan Episode, Timing Timing, TimeSpan Gap)
{
    public override string ToString()
    {
        var faults = string.Join(
            Timing switch
            {
                Timing.Together => " with ",
                Timing.Soon => FormattableString.Invariant($", {Gap.TotalSeconds:0} s later "),
                _ => FormattableString.Invariant($", {Gap.TotalSeconds:0} s after recovery "),
            },
            Episode.Faults.Select(f => f.Fault.Name));
        return FormattableString.Invariant(
            $"{Episode.Cluster}; interval {Episode.Interval.TotalSeconds} s, timeout {Episode.Timeout.TotalSeconds} s; {faults}");
    }
}
