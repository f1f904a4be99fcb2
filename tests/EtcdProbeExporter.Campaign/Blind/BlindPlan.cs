using EtcdProbeExporter.Campaign.Episodes;

namespace EtcdProbeExporter.Campaign.Blind;

/// <summary>When the second fault comes.</summary>
internal enum Timing
{
    /// <summary>There is none.</summary>
    Alone,

    /// <summary>A second after the first.</summary>
    Together,

    /// <summary>Some seconds after the first, whether that was healed or not.</summary>
    Soon,

    /// <summary>Some seconds after the first was healed.</summary>
    After,
}

/// <summary>An episode in which nobody repairs anything but a blind operator.</summary>
/// <param name="Episode">The cluster, the faults, and how the exporter is set.</param>
/// <param name="Timing">When the second fault comes.</param>
/// <param name="Gap">How many seconds that are.</param>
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
