using EtcdProbeExporter.Common;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Verdicts;

/// <summary>How often a cluster is judged, and for how long what was seen of it counts, by how it is probed. Pure.</summary>
internal sealed class RoundTiming(ProbeConfiguration probe)
{
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(1);

    /// <summary>From one round to the next.</summary>
    public TimeSpan Every => probe.Interval.AtMost(Longest);

    /// <summary>For how long a claim to lead counts that is not seen again; see <see cref="Consensus.SplitBrainJudge"/>.</summary>
    public TimeSpan ClaimMemory => probe.Interval + probe.Timeout;

    public StallPatience Patience => StallPatience.For(probe.Interval, probe.Timeout);
}

/// <summary>
/// How long to delay reporting a hang whose cause is unknown. A hang is to be reported within the timeout, two intervals and a
/// second of its beginning: one interval may pass before a probe meets it, and rounds are up to a second apart. Where the wait runs out
/// between two rounds, or indexes need longer, it is later than that: docs/states.md says by how much.
/// </summary>
/// <param name="Indexes">Of a member that reports its indexes, from the first round on that shows the hang: where the timeout is short,
/// indexes must have stood still for long enough to mean anything.</param>
/// <param name="Silence">Of one whose Status hangs as well, from when that was noticed: nothing more is to come but its metrics, which
/// the first round asks for.</param>
internal readonly record struct StallPatience(TimeSpan Indexes, TimeSpan Silence)
{
    /// <summary>Two further looks at the member, or one answer of its metrics.</summary>
    public static readonly StallPatience Longest = new(TimeSpan.FromSeconds(3), TimeSpan.FromSeconds(3));

    public static StallPatience For(TimeSpan interval, TimeSpan timeout)
    {
        var needed = StallEvidence.Still + TimeSpan.FromSeconds(0.5) - timeout;
        var silence = interval.AtMost(Longest.Silence);
        return new StallPatience(needed.AtLeast(silence).AtMost(Longest.Indexes), silence);
    }

    /// <param name="noticed">When the first operation ran out of time.</param>
    /// <param name="first">The first round that did not know where it hangs.</param>
    public bool Ends(bool inStatus, TimeSpan noticed, TimeSpan first, TimeSpan now) =>
        inStatus ? now > first && now - noticed >= Silence : now - first >= Indexes;
}
