using EtcdProbeExporter.Campaign.Clusters;
using EtcdProbeExporter.Campaign.Episodes;
using EtcdProbeExporter.Campaign.Faults;

namespace EtcdProbeExporter.Campaign.Blind;

/// <summary>
/// Generates remediation trials. Every fourth trial has one fault, and the others have two. Faults and pairs are used in rotation, and each
/// seed starts at a different offset, so that all of them are eventually covered.
/// </summary>
internal sealed class BlindDraw
{
    private static readonly int[] Sizes = [3, 3, 3, 3, 3, 5];

    private static readonly double[] Intervals = [0.5, 0.5, 1, 1, 1, 1, 1, 1, 1, 5];

    /// <summary>The faults that can be paired with themselves, on two members or twice on one.</summary>
    private static readonly HashSet<Fault> OfMembers = [.. ProcessFaults.All, .. DiskFaults.All, .. NetworkFaults.All];

    private readonly IReadOnlyList<Fault> _alone;
    private readonly IReadOnlyList<string> _releases;

    public BlindDraw(IReadOnlyList<Fault> faults, IReadOnlyList<string> releases)
    {
        (_alone, _releases) = (Shuffled(faults), releases);
        var paired = faults.Where(f => !f.Heavy && !f.Long).ToList();
        Pairs = Shuffled([.. paired.SelectMany((f, i) => paired.Skip(i).Where(g => Fit(f, g)).Select(g => (f, g)))]);
    }

    /// <summary>All pairs of faults that can share a cluster, in rotation order.</summary>
    public IReadOnlyList<(Fault First, Fault Second)> Pairs { get; }

    public BlindPlan Episode(int seed, int number)
    {
        var random = new Random(unchecked((seed * 1_000_003) + number));
        var isAlone = number % 4 == 0 || Pairs.Count == 0;
        var (first, second) = isAlone
            ? (_alone[At(_alone, seed, Pairs.Count == 0 ? number : number / 4)], null)
            : Pairs[At(Pairs, seed, number - (number / 4) - 1)];
        List<Fault> chosen = second is null ? [first] : random.Next(2) == 0 ? [first, second] : [second, first];
        var interval = TimeSpan.FromSeconds(Intervals[random.Next(Intervals.Length)]);
        var timeout = TimeSpan.FromSeconds(interval.TotalSeconds > 1 ? 5 : 1 + random.Next(2));
        var bound = timeout + (2 * interval) + TimeSpan.FromSeconds(1);
        var plan = new EpisodePlan(seed, number, ClusterOf(chosen, random),
        [
            .. chosen.Select(f =>
                new PlannedFault(f, (Victim)random.Next(3), random.Next(), bound + TimeSpan.FromSeconds(3 + (5 * random.NextDouble())))),
        ])
        {
            Interval = interval,
            Timeout = timeout,
        };
        var timing = isAlone ? Timing.Alone : (Timing)random.Next((int)Timing.Together, (int)Timing.After + 1);
        var gap = timing == Timing.Together ? 1 : 5 + (25 * Math.Pow(random.NextDouble(), 2)); // Favor short gaps.
        return new BlindPlan(plan, timing, TimeSpan.FromSeconds(gap));
    }

    // A one-hour run has about 300 trials and 225 pairs. The next seed continues roughly where that run ends.
    private static int At<T>(IReadOnlyList<T> all, int seed, int number) => (int)(((seed * 211L) + number) % all.Count);

    private static bool Fit(Fault one, Fault other)
    {
        Fault[] both = [one, other];
        return Draw.Securities(both).Count > 0
            && !(both.Any(f => f.OnLoopback) && both.Any(f => f.Namespaced || f.Discovers))
            && (one != other || OfMembers.Contains(one))
            && both.Count(f => f.Arguments.Count > 0) <= 1;
    }

    private ClusterPlan ClusterOf(List<Fault> chosen, Random random)
    {
        var least = chosen.Max(f => f.LeastMembers);
        var size = chosen.Count == 1 && least == 1 && random.Next(4) == 0 ? 1 : Sizes[random.Next(Sizes.Length)];
        var securities = Draw.Securities(chosen);
        var release = chosen.Select(f => f.Release).FirstOrDefault(r => r is not null) ?? _releases[random.Next(_releases.Count)];
        return new ClusterPlan(
            [.. Enumerable.Repeat(release, size)],
            securities[random.Next(securities.Count)],
            chosen.Exists(f => f.Namespaced),
            [.. chosen.SelectMany(f => f.Arguments)])
        {
            RelaysPeers = chosen.Exists(f => f.RelaysPeers),
            EndsPeerCertificates = chosen.Exists(f => f.EndsPeerCertificates),
        };
    }

    private static T[] Shuffled<T>(IReadOnlyList<T> all)
    {
        T[] shuffled = [.. all];
        new Random(1).Shuffle(shuffled);
        return shuffled;
    }
}
